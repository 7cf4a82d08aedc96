#include "console/pages/operate/operate_page.h"

#include <QApplication>
#include <QBoxLayout>
#include <QScrollArea>
#include <QScrollBar>
#include <QTimer>
#include <algorithm>

#include "console/pages/common/click_guard.h"
#include "console/pages/common/label.h"
#include "console/pages/operate/operate_panels.h"
#include "console/pages/operate/step_form.h"
#include "console/pages/operate/touch_widgets.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

OperatePage::OperatePage(const QString& account, QWidget* parent)
    : Page(tr("Operate"), false, parent),
      session_([this](const HistoryQuestion& question) { emit asked(question); },
               [this](const CommandDraft& draft, const QString& reason) {
                 emit submitted(draft, userPanel_->user(), reason);
               }),
      userPanel_(new UserPanel(account, this)) {
  auto* const columns = new QHBoxLayout;
  columns->setSpacing(kGap);
  columns->addLayout(makeToolColumn(), 3);
  auto* const right = new QVBoxLayout;
  right->setSpacing(kGap);
  right->addLayout(makeMessageRow());
  right->addWidget(makePanels(), 1);
  right->addLayout(makeActionRow());
  columns->addLayout(right, 7);
  content()->addLayout(columns, 1);
  connect(qApp, &QApplication::focusChanged, this,
          [this](QWidget*, QWidget* focused) { keepFocus(focused); });
}

TouchButton* OperatePage::makeActionButton(const QString& text, bool isPrimary,
                                           std::function<void()> action) {
  using Kind = TouchButton::Kind;
  auto* const button = new TouchButton(text, this, isPrimary ? Kind::kPrimary : Kind::kPlain);
  button->setFixedHeight(kTouchRowHeight);
  connect(button, &QPushButton::clicked, this, [this, run = std::move(action)] {
    focusMain();
    run();
    redraw();
  });
  return button;
}

QLayout* OperatePage::makeToolColumn() {
  scan_ = new TouchEdit(tr("Scan"), this);
  scan_->setFont(touchFont(24));
  scan_->setFixedHeight(kTouchRowHeight);
  scan_->setPlaceholderText(tr("Scan or type an ID"));
  connect(scan_, &QLineEdit::returnPressed, this, &OperatePage::scan);
  tool_ = makeActionButton({}, false, [this] { session_.selectStation({}); });
  tool_->setFixedHeight(kTouchHeight);
  tool_->setFont(touchFont(20, true));
  tool_->setAccessibleName(tr("Change tool"));
  setTip(tool_, tr("Choose another tool"));
  auto* const rows = new QWidget;
  listBox_ = new QVBoxLayout(rows);
  listBox_->setContentsMargins(0, 0, 0, 0);
  listBox_->setSpacing(kGap / 2);
  listNote_ = makeTouchLabel(touchFont(16), rows);
  listBox_->addWidget(listNote_);
  listBox_->addStretch(1);
  list_ = makeTouchScrollArea(rows, this);
  list_->setAccessibleName(tr("Dispatch list"));
  auto* const column = new QVBoxLayout;
  column->setSpacing(kGap);
  column->addWidget(scan_);
  column->addWidget(tool_);
  column->addWidget(list_, 1);
  return column;
}

QLayout* OperatePage::makeMessageRow() {
  banner_ = new MessageBanner(this);
  sendAgain_ = makeActionButton(tr("Send again"), true, [this] { session_.sendAgain(); });
  user_ = makeActionButton({}, false, [this] {
    showPanel(userPanel_);
    userPanel_->begin();
  });
  user_->setAccessibleName(tr("Change user"));
  setTip(user_, tr("Change user (F9)"));
  auto* const row = new QHBoxLayout;
  row->setSpacing(kGap);
  row->addWidget(banner_, 1);
  for (TouchButton* const button : {sendAgain_, user_}) {
    constexpr int kSideButtonWidth = 132;
    button->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    button->setFixedWidth(kSideButtonWidth);
    row->addWidget(button);
  }
  sendAgain_->hide();
  return row;
}

QWidget* OperatePage::makePanels() {
  auto* const all = new QWidget;
  lotPanel_ = new QWidget(all);
  lotTitle_ = makeTouchLabel(touchFont(24, true), lotPanel_);
  lotFacts_ = makeTouchLabel(touchFont(16), lotPanel_);
  instructions_ = makeTouchLabel(touchFont(20), lotPanel_);
  instructions_->setAccessibleName(tr("Instructions"));
  instructions_->setAutoFillBackground(true);
  instructions_->setBackgroundRole(QPalette::Base);
  instructions_->setMargin(kGap);
  form_ = new StepForm(&session_, lotPanel_);
  auto* const lotBox = new QVBoxLayout(lotPanel_);
  lotBox->setContentsMargins(0, 0, 0, 0);
  lotBox->setSpacing(kGap / 2);
  for (Label* const label : {lotTitle_, lotFacts_, instructions_}) lotBox->addWidget(label);
  lotBox->addWidget(form_);
  reasonPanel_ = new ReasonPanel(&session_, all);
  auto* const box = new QVBoxLayout(all);
  box->setContentsMargins(kGap / 2, 0, kGap / 2, 0);
  box->addWidget(lotPanel_);
  box->addWidget(reasonPanel_);
  box->addWidget(userPanel_);
  box->addStretch(1);
  panels_ = makeTouchScrollArea(all, this);
  showPanel(lotPanel_);

  const auto backToLot = [this] {
    focusMain();
    showPanel(lotPanel_);
    redraw();
  };
  connect(form_, &StepForm::edited, this, [this] {
    session_.dismissMessage();
    redraw();
  });
  connect(form_, &StepForm::sessionChanged, this, &OperatePage::redraw);
  connect(form_, &StepForm::focusReleased, this, &OperatePage::focusMain);
  connect(reasonPanel_, &ReasonPanel::focusReleased, this, &OperatePage::focusMain);
  connect(reasonPanel_, &ReasonPanel::finished, this, backToLot);
  connect(userPanel_, &UserPanel::finished, this, backToLot);
  connect(userPanel_, &UserPanel::logInWanted, this, &OperatePage::logInWanted);
  connect(userPanel_, &UserPanel::logOutWanted, this, &OperatePage::logOutWanted);
  return panels_;
}

QLayout* OperatePage::makeActionRow() {
  const auto askForReason = [this](CommandAction action) {
    return [this, action] {
      showPanel(reasonPanel_);
      reasonPanel_->begin(action);
    };
  };
  clear_ = makeActionButton(tr("Deselect"), false, [this] { session_.clearLots(); });
  abort_ = makeActionButton(tr("Abort…"), false, askForReason(CommandAction::kAbortStep));
  notDone_ = makeActionButton(tr("Not done…"), false, askForReason(CommandAction::kResolveLot));
  notDone_->hide();
  undo_ = makeActionButton(tr("Undo…"), false, askForReason(CommandAction::kUndoTrackOut));
  // These are separate buttons, so that a double tap cannot track a lot in and straight out again.
  trackIn_ = makeActionButton(tr("Track in"), true, [this] { session_.trackIn(); });
  trackOut_ = makeActionButton(tr("Track out"), true, [this] { session_.trackOut(); });
  auto* const row = new QHBoxLayout;
  row->setSpacing(kGap);
  for (TouchButton* const button : {clear_, abort_, notDone_, undo_}) row->addWidget(button, 2);
  for (TouchButton* const button : {trackIn_, trackOut_}) row->addWidget(button, 3);
  return row;
}

void OperatePage::focusMain() {
  scan_->setFocus();
}

/// Outside this screen's text fields, a scanner's keys would trigger shortcuts or press a button.
void OperatePage::keepFocus(QWidget* focused) {
  if (!isVisible() || focused == nullptr || focused->window() != window()) return;
  QTimer::singleShot(0, this, [this] {
    auto* const field = qobject_cast<QLineEdit*>(window()->focusWidget());
    if (!isAncestorOf(field) && isVisible()) focusMain();
    if (field != nullptr && panels_->isAncestorOf(field)) {
      panels_->ensureWidgetVisible(field, 0, kTouchHeight);
    }
    if (isVisible()) redraw();  // The message names the cell that has the cursor.
  });
}

void OperatePage::open(const QString& id) {
  focusMain();
  session_.scan(id);
  redraw();
}

void OperatePage::scan() {
  const QString text = scan_->text();
  scan_->clear();
  if (!text.trimmed().isEmpty()) showPanel(lotPanel_);
  open(text);
}

bool OperatePage::escape() {
  if (snapshot().past) return false;
  const bool isEditing =
      currentPanel_ != lotPanel_ || window()->focusWidget() != scan_ || !scan_->text().isEmpty();
  if (!isEditing && session_.lots().empty()) return false;
  if (!isEditing) session_.clearLots();
  scan_->clear();
  focusMain();
  showPanel(lotPanel_);
  redraw();
  return true;
}

QList<Binding> OperatePage::keys() {
  const auto key = [this](const char* keys, const QString& what, TouchButton* button) {
    return Binding{title(), QKeySequence(QString::fromLatin1(keys)), what,
                   [button] { button->click(); }};
  };
  return {key("F2", tr("Abort the step"), abort_),
          key("F3", tr("Undo the last track-out"), undo_),
          key("F4", tr("Mark an undone or aborted step as not done"), notDone_),
          key("F5", tr("Send a command again that had no reply"), sendAgain_),
          key("F7", tr("Track in"), trackIn_),
          key("F8", tr("Track out"), trackOut_),
          key("F9", tr("Change user"), user_)};
}

void OperatePage::take(const HistoryAnswer& answer) {
  if (session_.take(answer)) redraw();
}

void OperatePage::refresh() {
  session_.update(snapshot().state, snapshot().shell, snapshot().nowMs, snapshot().zone);
  userPanel_->present(snapshot().state);
  redraw();
}

void OperatePage::showPanel(QWidget* panel) {
  currentPanel_ = panel;
  for (QWidget* const each : QList<QWidget*>{lotPanel_, reasonPanel_, userPanel_}) {
    each->setVisible(each == panel);
  }
}

void OperatePage::redraw() {
  if (currentPanel_ == reasonPanel_ && !reasonPanel_->present()) {
    focusMain();
    showPanel(lotPanel_);
  }
  showLot();
  session_.setCursor(form_->focusedCell());
  OperateMessage shown = session_.message();
  if (currentPanel_ != lotPanel_ && shown.tone != OperateMessage::Tone::kError) {
    shown = {OperateMessage::Tone::kPrompt, currentPanel_ == userPanel_
                                                ? tr("Enter your name.")
                                                : tr("Give a reason, then confirm.")};
  }
  banner_->setMessage(shown);
  const QString name = userPanel_->user();
  user_->setText(name.isEmpty() ? tr("Log in") : tr("User\n%1").arg(buttonText(name.left(12))));
  user_->setEnabled(!state().recorded && !snapshot().past);
  showList();
  showActions();
}

void OperatePage::showList() {
  const scheduling::StationQueue& station = session_.station();
  const SelectedLots& lots = session_.lots();
  const bool hasTool = !session_.stationName().isEmpty();
  const QString toolName = hasTool ? buttonText(session_.stationName()) : tr("No tool selected");
  const QString toolText =
      station.state.empty() ? toolName : tr("%1 · %2").arg(toolName, toQString(station.state));
  if (!tool_->text().startsWith(toolName)) list_->verticalScrollBar()->setValue(0);
  tool_->setText(toolText);
  tool_->setEnabled(hasTool);
  const QStringList allowedTools =
      lots.empty() ? QStringList() : namesFrom(lots.front().next_step.stations);
  const QList<OperateRow> rows = hasTool ? queueRows(state(), station, snapshot().zone)
                                         : toolRows(state(), allowedTools, snapshot().area);
  while (rows_.size() < rows.size()) {
    auto* const button = new RowButton(list_->widget());
    connect(button, &QPushButton::clicked, this, [this, button] {
      const OperateRow row = button->row();
      row.isStation ? session_.selectStation(row.name) : session_.tapLot(row.name);
      focusMain();
      showPanel(lotPanel_);
      redraw();
    });
    listBox_->insertWidget(int(rows_.size()), button);
    rows_.append(button);
  }
  for (qsizetype index = 0; index < rows_.size(); ++index) {
    RowButton* const button = rows_.at(index);
    button->setVisible(index < rows.size());
    if (index >= rows.size()) continue;
    const OperateRow& row = rows.at(index);
    const bool isSelected = !row.isStation && std::ranges::count(lots, row.name, nameOf) > 0;
    button->setRow(row, isSelected, session_.isOutdated());
    button->setEnabled(user_->isEnabled());
  }
  const QString note = listNote(state(), session_.stationName(), station, rows.size());
  listNote_->setText(note);
  listNote_->setVisible(!note.isEmpty());
}

void OperatePage::showLot() {
  const SelectedLots& lots = session_.lots();
  QStringList facts;
  for (const scheduling::LotStep& lot : lots) {
    const QString text = lotFactsText(state(), lot, snapshot().zone);
    facts += lots.size() == 1 ? text
                              : tr("%1, %2:  %3").arg(nameOf(lot), stepName(positionOf(lot)), text);
  }
  const QString heading = lotsTitle(lots);
  if (heading != lotTitle_->text()) panels_->verticalScrollBar()->setValue(0);
  lotTitle_->setText(heading);
  lotFacts_->setText(facts.join(u'\n'));
  instructions_->setText(instructionsText(lots));
  instructions_->setVisible(!instructions_->text().isEmpty());
  form_->present();
}

void OperatePage::showActions() {
  const qsizetype lots = std::ssize(session_.lots());
  const TrackOutEntries* const entries = session_.trackOutEntries();
  const bool willHold = entries != nullptr && entries->values.countViolations() > 0;
  trackIn_->setText(lots > 1 ? tr("Track in %1 lots").arg(lots) : tr("Track in"));
  trackOut_->setText(willHold ? tr("Track out and hold") : tr("Track out"));
  const bool isUnresolved = entries != nullptr && session_.lots().front().is_unresolved;
  abort_->setVisible(!isUnresolved);
  notDone_->setVisible(isUnresolved);
  const bool showsLot = currentPanel_ == lotPanel_;
  clear_->setEnabled(showsLot && lots > 0);
  const QList<std::pair<TouchButton*, CommandAction>> commands = {
      {abort_, CommandAction::kAbortStep},
      {notDone_, CommandAction::kResolveLot},
      {undo_, CommandAction::kUndoTrackOut},
      {trackIn_, CommandAction::kTrackIn},
      {trackOut_, CommandAction::kTrackOut}};
  for (const auto& [button, action] : commands) {
    button->setEnabled(showsLot && session_.canSend(action));
    setTip(button, commandRefused(state(), snapshot().shell, action));
    setTarget(button, QString::number(session_.externalChanges()));
  }
  sendAgain_->setVisible(session_.isOutcomeUnknown());
  sendAgain_->setEnabled(session_.canSendAgain());
}

}  // namespace cohort::console
