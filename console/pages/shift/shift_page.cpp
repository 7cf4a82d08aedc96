#include "console/pages/shift/shift_page.h"

#include <QFileDialog>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSaveFile>
#include <QScrollBar>
#include <QTextBrowser>
#include <QVBoxLayout>
#include <algorithm>

#include "console/models/common/moment_input.h"
#include "console/pages/common/label.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr quint64 kFirstShiftQueryId = 49'000'000'000;
constexpr qint64 kDefaultShiftMs = 8 * kHourMs;
constexpr qint64 kMinShiftRefreshMs = 15'000;
constexpr qint64 kShiftRetryMs = 3'000;
/// Ratio of the refresh interval to a request's duration. Limits the load on a large record.
constexpr qint64 kShiftRefreshRatio = 20;
constexpr int kTimeFieldWidth = 150;
constexpr int kSignerWidth = 240;

QString shiftStyleSheet() {
  return QStringLiteral(
             "h3 { font-size: medium; margin-top: 12px; margin-bottom: 2px }"
             "p { margin-top: 0; margin-bottom: 2px }"
             "th, .label { color: %1; font-weight: normal }"
             ".cell { white-space: pre }"
             ".cell, .text { border-bottom: 1px solid %2; padding: 2px 20px 2px 0 }"
             ".label { padding-top: 8px }"
             ".value { font-size: x-large; font-weight: bold }")
      .arg(theme().muted.name(), theme().grid.name());
}

}  // namespace

ShiftPage::ShiftPage(QWidget* parent)
    : Page(tr("Shift"), false, parent),
      requests_([this](const HistoryQuestion& question) { emit asked(question); },
                kFirstShiftQueryId) {
  from_ = addTimeField(tr("From"), tr("8 h earlier"));
  to_ = addTimeField(tr("To"), tr("now"));
  export_ = new QPushButton(tr("Export…"), this);
  export_->setFixedHeight(kButtonHeight);
  export_->setFocusPolicy(Qt::TabFocus);
  setTip(export_, tr("Save the report as a printable page (Ctrl+E)"));
  connect(export_, &QPushButton::clicked, this, &ShiftPage::exportAs);
  headerSlot()->addWidget(export_);
  view_ = new QTextBrowser(this);
  view_->setAccessibleName(tr("Shift report"));
  view_->document()->setDocumentMargin(kGap);
  content()->addWidget(view_, 1);
  addNoteEditor();
  showMessage(tr("Loading…"));
}

QLineEdit* ShiftPage::addTimeField(const QString& label, const QString& placeholder) {
  auto* field = new QLineEdit(this);
  field->setAccessibleName(label);
  field->setPlaceholderText(placeholder);
  setTip(field, tr("14:00, 2026-11-23 14:00, or 12 h for twelve hours ago"));
  field->setFixedSize(kTimeFieldWidth, kButtonHeight);
  field->installEventFilter(this);
  connect(field, &QLineEdit::editingFinished, this, &ShiftPage::applyTimeFields);
  headerSlot()->addWidget(new Label(label, this));
  headerSlot()->addWidget(field);
  return field;
}

void ShiftPage::addNoteEditor() {
  note_ = new QPlainTextEdit(this);
  note_->setAccessibleName(tr("Note for the next shift"));
  note_->setPlaceholderText(note_->accessibleName());
  note_->setTabChangesFocus(true);
  note_->setFixedHeight(2 * kButtonHeight + kGap);
  note_->installEventFilter(this);
  signer_ = new Label(this);
  signer_->setWordWrap(true);
  signer_->setFixedSize(kSignerWidth, note_->height());
  auto* row = new QHBoxLayout;
  row->setSpacing(kGap);
  row->addWidget(note_, 1);
  sign_ = addCommandButton(row, tr("Sign"), CommandAction::kSignShiftNote);
  row->addWidget(signer_);
  content()->addLayout(row);
  connect(sign_, &QPushButton::clicked, this, &ShiftPage::sign);
  connect(note_, &QPlainTextEdit::textChanged, this, &ShiftPage::updateSignButton);
}

QList<Binding> ShiftPage::keys() {
  return {{title(), QKeySequence(QStringLiteral("Ctrl+Return")), tr("Sign the note"),
           [this] { sign(); }},
          {title(), QKeySequence(QStringLiteral("Ctrl+E")), tr("Export the report"),
           [this] { exportAs(); }}};
}

void ShiftPage::focusMain() {
  if (state().recorded || snapshot().past) return view_->setFocus();
  note_->setFocus();
}

bool ShiftPage::escape() {
  if (!note_->hasFocus() && !from_->hasFocus() && !to_->hasFocus()) return false;
  view_->setFocus();
  return !snapshot().past;
}

bool ShiftPage::eventFilter(QObject* watched, QEvent* event) {
  // On Linux, text fields would take these shortcuts as editing commands.
  if (event->type() == QEvent::ShortcutOverride) {
    const QKeyCombination key = static_cast<QKeyEvent*>(event)->keyCombination();
    if (key == (Qt::CTRL | Qt::Key_E) || key == (Qt::CTRL | Qt::Key_K)) return true;
  }
  return Page::eventFilter(watched, event);
}

void ShiftPage::showEvent(QShowEvent* event) {
  requestedMs_ = 0;
  Page::showEvent(event);
}

void ShiftPage::applyTimeFields() {
  selection_.from = from_->text().trimmed();
  selection_.to = to_->text().trimmed();
  refresh();
}

void ShiftPage::refresh() {
  followSigning();
  updateSignButton();
  selection_.replayMs = snapshot().past ? snapshot().past->atMs : 0;
  selection_.zone = snapshot().zone;
  selection_.area = snapshot().area.name();
  to_->setPlaceholderText(snapshot().past ? timeText(selection_.replayMs, selection_.zone)
                                          : tr("now"));
  if (selection_ != requested_) showMessage(tr("Loading…"));
  const bool isDue = selection_ != requested_ || requestedMs_ == 0 ||
                     std::abs(snapshot().nowMs - requestedMs_) >= intervalMs_;
  if (isDue && !requests_.waiting()) requestReport();
  updateView();
}

void ShiftPage::requestReport() {
  const qint64 nowMs = snapshot().nowMs;
  requested_ = selection_;
  requestedMs_ = nowMs;
  intervalMs_ = kMinShiftRefreshMs;
  const auto parse = [&](const QString& text, qint64 defaultMs, BareDate bareDate) {
    return text.isEmpty()
               ? defaultMs
               : momentFrom(text, nowMs * kNsPerMs, selection_.zone, bareDate).value_or(0) /
                     kNsPerMs;
  };
  const qint64 toMs = parse(selection_.to, nowMs, BareDate::kEndOfDay);
  const qint64 fromMs = parse(selection_.from, toMs - kDefaultShiftMs, BareDate::kStartOfDay);
  if (toMs == 0 || fromMs == 0) {
    return showMessage(tr("\"%1\" is not a valid time. Enter %2.")
                           .arg(toMs == 0 ? selection_.to : selection_.from, to_->toolTip()));
  }
  if (fromMs >= std::min(toMs, nowMs)) {
    return showMessage(
        tr("From (%1) must be earlier than To (%2). Add a date, or clear To for the current shift.")
            .arg(dateTimeText(fromMs, selection_.zone),
                 dateTimeText(std::min(toMs, nowMs), selection_.zone)));
  }
  requests_.forget(title());
  requests_.want(title(), ShiftQuery{fromMs, toMs < nowMs ? toMs : selection_.replayMs,
                                     selection_.zone, selection_.area});
}

void ShiftPage::take(const HistoryAnswer& answer) {
  if (requests_.take(answer).first.isEmpty()) return;
  if (selection_ != requested_) return requestReport();
  const auto* report = std::get_if<ShiftReport>(&answer.body);
  if (report == nullptr) {
    intervalMs_ = kShiftRetryMs;
    return showMessage(tr("Shift report unavailable: %1").arg(answer.fault));
  }
  if (requestedMs_ != 0) {
    intervalMs_ = std::max(intervalMs_, kShiftRefreshRatio * (snapshot().nowMs - requestedMs_));
  }
  report_ = *report;
  updateView();
}

void ShiftPage::showMessage(const QString& text) {
  report_ = {Html("<p>{}</p>", {text}).markup(), {}};
  updateView();
}

void ShiftPage::updateView() {
  export_->setEnabled(!report_.page.isEmpty());
  const QString style = shiftStyleSheet();
  if (rendered_ == style + report_.body) return;
  rendered_ = style + report_.body;
  const int position = view_->verticalScrollBar()->value();
  view_->document()->setDefaultStyleSheet(style);
  view_->setHtml(report_.body);
  view_->verticalScrollBar()->setValue(position);
}

const CommandRecord* ShiftPage::lastNoteCommand() const {
  const QList<CommandRecord>& commands = state().commands;
  const auto last = std::ranges::find(commands.crbegin(), commands.crend(),
                                      CommandAction::kSignShiftNote, &CommandRecord::action);
  return last == commands.crend() ? nullptr : &*last;
}

void ShiftPage::sign() {
  if (!sign_->isEnabled()) return;
  const CommandRecord* previous = lastNoteCommand();
  previousCommandId_ = previous == nullptr ? QString() : previous->id;
  submittedNote_ = note_->toPlainText().trimmed();
  updateSignButton();
  CommandDraft draft;
  draft.action = CommandAction::kSignShiftNote;
  draft.target = submittedNote_;
  emit commandGiven(draft);
}

/// Clears the editor only when the plant confirms the note, so that a refusal loses no text.
void ShiftPage::followSigning() {
  if (submittedNote_.isEmpty() || snapshot().past) return;
  const CommandRecord* command = lastNoteCommand();
  const bool isNew = command != nullptr && command->id != previousCommandId_;
  if ((!isNew || isPending(*command)) && !stale()) return;
  if (isNew && command->phase == CommandPhase::kReported && command->target == submittedNote_) {
    note_->clear();
    if (note_->hasFocus()) view_->setFocus();
    to_->clear();  // Extend the report to include the new note.
    selection_.to.clear();
    // A running request predates the note, and a large plant's next report can take seconds.
    requests_.forget(title());
    report_.body.prepend(
        Html("<h3>{}</h3><p>{}</p>", {tr("Note signed; updating the report…"), submittedNote_})
            .markup());
  }
  submittedNote_.clear();
  requestedMs_ = 0;
}

void ShiftPage::updateSignButton() {
  const bool isWaiting = !submittedNote_.isEmpty();
  const QString refusal =
      isWaiting ? tr("Waiting for the plant to confirm the note…")
                : commandRefused(state(), snapshot().shell, CommandAction::kSignShiftNote);
  const QString& user = state().person.user;
  const QString signer = user.isEmpty() ? tr("the current OS user") : user;
  signer_->setText(refusal.isEmpty() ? tr("Sign as %1 (Ctrl+Return)").arg(signer) : refusal);
  if (note_->isReadOnly() != isWaiting) note_->setReadOnly(isWaiting);
  const bool isEmpty = note_->toPlainText().trimmed().isEmpty();
  sign_->setProperty("refused", isEmpty ? tr("Write a note first.") : refusal);
  updateCommandButtons();
}

QString ShiftPage::exportTo(const QString& path) const {
  if (report_.page.isEmpty()) return tr("no report is displayed");
  QSaveFile file(path);
  const bool isSaved =
      file.open(QIODevice::WriteOnly) && file.write(report_.page.toUtf8()) >= 0 && file.commit();
  return isSaved ? QString() : file.errorString();
}

void ShiftPage::exportAs() {
  if (!export_->isEnabled()) return;
  const QString time = dateTimeText(snapshot().nowMs, snapshot().zone)
                           .section(QLatin1Char(':'), 0, 1)
                           .remove(QLatin1Char(':'))
                           .replace(QLatin1Char(' '), QLatin1Char('-'));
  auto* dialog = new QFileDialog(this, tr("Export the shift report"),
                                 QStringLiteral("shift-%1.html").arg(time), tr("HTML (*.html)"));
  dialog->setAttribute(Qt::WA_DeleteOnClose);
  dialog->setAcceptMode(QFileDialog::AcceptSave);
  dialog->setDefaultSuffix(QStringLiteral("html"));
  connect(dialog, &QFileDialog::fileSelected, this, [this](const QString& path) {
    showWritten(this, tr("Shift report"), path, exportTo(path));
  });
  dialog->open();
}

}  // namespace cohort::console
