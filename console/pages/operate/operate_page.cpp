#include "console/pages/operate/operate_page.h"

#include <QApplication>
#include <QBoxLayout>
#include <QScrollArea>
#include <QScrollBar>
#include <QTimer>
#include <utility>

#include "console/pages/common/click_guard.h"
#include "console/pages/common/label.h"
#include "console/pages/operate/control_panel.h"
#include "console/pages/operate/touch_widgets.h"
#include "console/pages/operate/user_panel.h"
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
  actions_ = makeControlPanel(kTouchRowHeight, this);
  right->addWidget(actions_);
  columns->addLayout(right, 7);
  content()->addLayout(columns, 1);
  connect(qApp, &QApplication::focusChanged, this,
          [this](QWidget*, QWidget* focused) { keepFocus(focused); });
}

TouchButton* OperatePage::makeButton(std::function<void()> action) {
  auto* const button = new TouchButton({}, this);
  connect(button, &QPushButton::clicked, this, [this, run = std::move(action)] {
    focusMain();
    run();
    afterInput();
  });
  return button;
}

ControlPanel* OperatePage::makeControlPanel(int buttonHeight, QWidget* parent) {
  auto* const panel = new ControlPanel(buttonHeight, parent);
  connect(panel, &ControlPanel::tapped, this, [this](const QString& name) {
    session_.rules().tap(name.toStdString());
    afterInput();
  });
  connect(panel, &ControlPanel::edited, this, [this](const QString& name, const QString& text) {
    session_.rules().edit({{name.toStdString(), text.toStdString()}});
    afterInput();
  });
  connect(panel, &ControlPanel::entered, this,
          [this](const QString& name, const QString& keys, const QString& textBefore) {
            session_.rules().enter(name.toStdString(), keys.toStdString(),
                                   textBefore.toStdString());
            afterInput();
          });
  connect(panel, &ControlPanel::focusReleased, this, &OperatePage::focusMain);
  return panel;
}

QLayout* OperatePage::makeToolColumn() {
  scan_ = new TouchEdit(tr("Scan"), this);
  scan_->setFont(touchFont(24));
  scan_->setFixedHeight(kTouchRowHeight);
  scan_->setPlaceholderText(tr("Scan or type an ID"));
  connect(scan_, &QLineEdit::returnPressed, this, &OperatePage::scan);
  tool_ = makeButton([this] { session_.rules().select_station({}); });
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
  user_ = makeButton([this] {
    showUserPanel(true);
    userPanel_->begin();
  });
  constexpr int kUserButtonWidth = 132;
  user_->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
  user_->setFixedSize(kUserButtonWidth, kTouchRowHeight);
  user_->setAccessibleName(tr("Change user"));
  setTip(user_, tr("Change user (F9)"));
  auto* const row = new QHBoxLayout;
  row->setSpacing(kGap);
  row->addWidget(banner_, 1);
  row->addWidget(user_);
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
  form_ = makeControlPanel(kTouchHeight, lotPanel_);
  auto* const lotBox = new QVBoxLayout(lotPanel_);
  lotBox->setContentsMargins(0, 0, 0, 0);
  lotBox->setSpacing(kGap / 2);
  for (Label* const label : {lotTitle_, lotFacts_, instructions_}) lotBox->addWidget(label);
  lotBox->addWidget(form_);
  auto* const box = new QVBoxLayout(all);
  box->setContentsMargins(kGap / 2, 0, kGap / 2, 0);
  box->addWidget(lotPanel_);
  box->addWidget(userPanel_);
  box->addStretch(1);
  panels_ = makeTouchScrollArea(all, this);
  showUserPanel(false);
  connect(userPanel_, &UserPanel::finished, this, [this] {
    focusMain();
    showUserPanel(false);
    redraw();
  });
  connect(userPanel_, &UserPanel::logInWanted, this, &OperatePage::logInWanted);
  connect(userPanel_, &UserPanel::logOutWanted, this, &OperatePage::logOutWanted);
  return panels_;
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
  if (!snapshot().past && !state().recorded) session_.rules().scan(id.toStdString());
  afterInput();
}

void OperatePage::scan() {
  const QString text = scan_->text();
  scan_->clear();
  if (!text.trimmed().isEmpty()) showUserPanel(false);
  open(text);
}

bool OperatePage::escape() {
  if (snapshot().past) return false;
  const bool hasPanel = session_.state().panel.kind != operate::Panel::Kind::kNone;
  const bool isEditing =
      lotPanel_->isHidden() || window()->focusWidget() != scan_ || !scan_->text().isEmpty();
  if ((hasPanel || !isEditing) && !session_.rules().go_back()) return false;
  scan_->clear();
  focusMain();
  showUserPanel(false);
  afterInput();
  return true;
}

QList<Binding> OperatePage::keys() {
  const auto key = [this](const char* name, const QString& what) {
    return Binding{title(), QKeySequence(QString::fromLatin1(name)), what,
                   [this, name] { actions_->pressKey(name); }};
  };
  return {key("F2", tr("Abort the op")),
          key("F3", tr("Undo the last track-out")),
          key("F4", tr("Mark an undone or aborted op as not done")),
          key("F5", tr("Send a command again that had no reply")),
          key("F6", tr("Report a problem")),
          key("F7", tr("Track in")),
          key("F8", tr("Track out")),
          {title(), QKeySequence(Qt::Key_F9), tr("Change user"), [this] { user_->click(); }}};
}

QString OperatePage::message() const {
  return toQString(banner_->message().text);
}

void OperatePage::take(const HistoryAnswer& answer) {
  if (session_.take(answer)) redraw();
}

void OperatePage::refresh() {
  session_.update(snapshot().state, snapshot().shell, snapshot().nowMs, snapshot().zone);
  userPanel_->present(snapshot().state);
  redraw();
}

void OperatePage::showUserPanel(bool isShown) {
  userPanel_->setVisible(isShown);
  lotPanel_->setVisible(!isShown);
}

void OperatePage::afterInput() {
  session_.flush();
  redraw();
  const std::optional<std::string> field = session_.rules().take_focus_request();
  if (!field) return;
  if (!form_->focusField(toQString(*field))) focusMain();
  redraw();  // The message names the cell that has the cursor.
}

void OperatePage::redraw() {
  const operate::Screen screen = session_.screen(form_->focusedField(), snapshot().area);
  const QString heading = toQString(screen.title);
  if (heading != lotTitle_->text()) panels_->verticalScrollBar()->setValue(0);
  lotTitle_->setText(heading);
  lotFacts_->setText(withUnbrokenNames(screen.facts));
  instructions_->setText(toQString(screen.instructions));
  for (Label* const label : {lotTitle_, lotFacts_, instructions_})
    label->setVisible(!label->text().isEmpty());
  form_->present(screen.form, screen.subject);
  actions_->present({screen.actions});
  actions_->setEnabled(!lotPanel_->isHidden());
  for (QAbstractButton* const button : actions_->findChildren<QAbstractButton*>()) {
    setTarget(button, QString::number(session_.state().external_changes));
  }
  const bool asksForName = lotPanel_->isHidden() && screen.message.tone != operate::Tone::kError;
  banner_->setMessage(asksForName ? operate::Message{.text = "Enter your name."} : screen.message);
  const QString name = userPanel_->user();
  user_->setText(name.isEmpty() ? tr("Log in") : tr("User\n%1").arg(buttonText(name.left(12))));
  user_->setEnabled(!state().recorded && !snapshot().past);
  showList(screen);
}

void OperatePage::showList(const operate::Screen& screen) {
  const QString toolState = toQString(session_.state().station.state);
  const bool hasTool = !selectedId().isEmpty();
  const QString toolName = hasTool ? buttonText(selectedId()) : tr("No tool selected");
  if (!tool_->text().startsWith(toolName)) list_->verticalScrollBar()->setValue(0);
  tool_->setText(toolState.isEmpty() ? toolName : tr("%1 · %2").arg(toolName, toolState));
  tool_->setEnabled(hasTool);
  while (rows_.size() < std::ssize(screen.rows)) {
    auto* const button = new RowButton(list_->widget());
    connect(button, &QPushButton::clicked, this, [this, button] {
      const operate::Row row = button->row();
      row.is_station ? session_.rules().select_station(row.name)
                     : session_.rules().tap_lot(row.name);
      focusMain();
      showUserPanel(false);
      afterInput();
    });
    listBox_->insertWidget(int(rows_.size()), button);
    rows_.append(button);
  }
  for (std::size_t index = 0; RowButton* const button : std::as_const(rows_)) {
    button->setVisible(index < screen.rows.size());
    if (index >= screen.rows.size()) continue;
    button->setRow(screen.rows.at(index++), session_.rules().is_outdated());
    button->setEnabled(user_->isEnabled());
  }
  listNote_->setText(toQString(screen.list_note));
  listNote_->setVisible(!screen.list_note.empty());
}

}  // namespace cohort::console
