#include "console/pages/commands/command_dialog.h"

#include <QFormLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSpinBox>
#include <QVBoxLayout>

#include "console/pages/commands/downtime_fields.h"
#include "console/pages/commands/lot_fields.h"
#include "console/pages/common/click_guard.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kWidth = 460;
constexpr int kMinutesShelvedMost = 720;
constexpr int kMinutesOutMost = 30 * 24 * 60;
/// Of a text: what the plant says is short; a longer one must not push the buttons off the screen.
constexpr int kShownOfTitle = 80;
constexpr int kShownOfText = 500;

QString shortened(const QString& text, int most) {
  return text.size() <= most ? text : text.left(most) + QChar(0x2026);
}

/// What is for a time needs an end and a reason.
bool needsMinutes(CommandAction action) {
  return action == CommandAction::kShelveAlarm || action == CommandAction::kTakeHostOut;
}

/// The reason is all that has to be typed: it has the focus at once, and Enter passes over the
/// other fields, which have their usual values. Tab leads to them.
bool beginsWithReason(CommandAction action) {
  return needsMinutes(action) || action == CommandAction::kHoldLot ||
         action == CommandAction::kSetStationDown;
}

}  // namespace

CommandDialog::CommandDialog(const PlantStatePtr& state, const CommandDraft& draft, QWidget* parent)
    : ActionDialog(parent),
      state_(state),
      draft_(draft),
      heading_(new QLabel(this)),
      consequence_(new QLabel(this)),
      notice_(new QLabel(this)),
      missing_(new QLabel(this)),
      reason_(new QLineEdit(this)),
      confirm_(new QPushButton(this)),
      cancel_(new QPushButton(tr("Cancel"), this)) {
  auto* box = new QVBoxLayout(this);
  box->setContentsMargins(2 * kGap, 2 * kGap, 2 * kGap, 2 * kGap);
  box->setSpacing(kGap);
  setMinimumWidth(kWidth);
  consequence_->setWordWrap(true);
  notice_->setWordWrap(true);
  notice_->setFont(strongFont());
  auto* form = new QFormLayout;
  form->setSpacing(kGap);
  reason_->setPlaceholderText(tr("saved in the audit trail"));
  reason_->setMaxLength(200);
  if (beginsWithReason(draft.action)) addReason(form);
  makeLotFields(form);
  if (needsMinutes(draft.action)) makeMinutes(form);
  if (!beginsWithReason(draft.action)) addReason(form);
  if (endangersService(*state, draft)) {
    typed_ = new QLineEdit(this);
    typed_->setPlaceholderText(draft.target);
    form->addRow(tr("Type \"%1\" to confirm").arg(draft.target), typed_);
    addField(typed_);
    connect(typed_, &QLineEdit::textChanged, this, &CommandDialog::refresh);
  }
  heading_->setFont(titleFont());
  box->addWidget(heading_);
  box->addWidget(consequence_);
  box->addWidget(notice_);
  if (draft.action == CommandAction::kSetStationDown) {
    downtime_ = new DowntimeFields(&draft_, form, this);
    box->addWidget(downtime_->forecastView());
    connect(downtime_, &DowntimeFields::changed, this, &CommandDialog::refresh);
  }
  box->addStretch(1);
  box->addLayout(form);
  makeButtons(box);
  refresh();
  focusFirstField();
}

void CommandDialog::startForecast(PlantSource* source, const Snapshot& snapshot) {
  if (downtime_ != nullptr) downtime_->startForecast(source, snapshot);
}

void CommandDialog::addReason(QFormLayout* form) {
  form->addRow(tr("Reason"), reason_);
  addField(reason_);
}

void CommandDialog::makeButtons(QVBoxLayout* box) {
  missing_->setWordWrap(true);
  missing_->setMinimumHeight(2 * missing_->fontMetrics().lineSpacing());
  box->addWidget(missing_);
  auto* row = new QHBoxLayout;
  row->setSpacing(kGap);
  row->addStretch(1);
  row->addWidget(confirm_);
  row->addWidget(cancel_);
  box->addLayout(row);
  confirm_->setAutoDefault(false);
  cancel_->setAutoDefault(false);
  setConfirmButton(confirm_);
  connect(confirm_, &QPushButton::clicked, this, &QDialog::accept);
  connect(cancel_, &QPushButton::clicked, this, &QDialog::reject);
}

void CommandDialog::makeLotFields(QFormLayout* form) {
  fields_ = new LotFields(*state_, &draft_, form, this);
  if (!beginsWithReason(draft_.action)) {
    for (QWidget* const field : fields_->widgets()) addField(field);
  }
  connect(fields_, &LotFields::changed, this, [this] {
    refresh();
    emit draftChanged(draft_);
  });
}

void CommandDialog::makeMinutes(QFormLayout* form) {
  count_ = new QSpinBox(this);
  count_->setRange(
      1, draft_.action == CommandAction::kTakeHostOut ? kMinutesOutMost : kMinutesShelvedMost);
  count_->setValue(draft_.count);
  count_->setSuffix(tr(" min"));
  form->addRow(tr("Duration"), count_);
  connect(count_, &QSpinBox::valueChanged, this, [this](int minutes) {
    draft_.count = minutes;
    refresh();
  });
  connect(reason_, &QLineEdit::textChanged, this, &CommandDialog::refresh);
}

QString CommandDialog::reason() const {
  return reason_->text().trimmed();
}

/// A person about to press the button must look again: it loses the focus, and ignores a click that
/// was meant for what was there before. A person who is typing goes on undisturbed.
void CommandDialog::lookAgain(const QString& changed) {
  QString text = shortened(changed, kShownOfText);
  if (!text.endsWith(QLatin1Char('.'))) text += QLatin1Char('.');
  notice_->setText(tr("%1 Review the effect before confirming.").arg(text));
  notice_->show();
  fitText();
  setTarget(confirm_, changed);
  if (focusWidget() != confirm_) return;
  focusFirstField();
  reason_->deselect();  // the next key would replace it
}

void CommandDialog::setState(const PlantStatePtr& state, const QString& refused) {
  const QString before = commandConsequence(*state_, draft_);
  state_ = state;
  refused_ = refused;
  const QString moved = viewMoved(*state, draft_);
  if (!moved.isEmpty()) {
    lookAgain(moved);
    draft_.viewSeen = viewOf(*state, draft_.target);
  }
  const Foresight* foresight = foresightOf(*state, draft_);
  if (foresight != nullptr && (draft_.seen.isEmpty() || !foresight->changed.isEmpty())) {
    if (!foresight->changed.isEmpty() && draft_.seen != foresight->seen) {
      lookAgain(foresight->changed);
    }
    draft_.seen = foresight->seen;
  }
  const bool isRefused =
      !refused.isEmpty() || (foresight != nullptr && !foresight->refusal.isEmpty());
  if (before != commandConsequence(*state_, draft_) || isRefused || !confirm_->isEnabled()) {
    refresh();
  }
}

void CommandDialog::refresh() {
  const QString title = shortened(commandTitle(*state_, draft_), kShownOfTitle);
  setWindowTitle(title);
  heading_->setText(title);
  confirm_->setText(title);
  consequence_->setText(shortened(commandConsequence(*state_, draft_), kShownOfText));
  QString missing = refused_;
  const Foresight* foresight = foresightOf(*state_, draft_);
  if (missing.isEmpty() && foresight != nullptr) missing = foresight->refusal;
  if (missing.isEmpty()) missing = fields_->missing();
  if (missing.isEmpty() && needsMinutes(draft_.action) && reason().isEmpty()) {
    missing = tr("Enter a reason. Other users will see it.");
  }
  if (missing.isEmpty() && typed_ != nullptr && typed_->text() != draft_.target) {
    missing = tr("The service will drop below its minimum. Type its name to confirm.");
  }
  confirm_->setEnabled(missing.isEmpty());
  missing_->setText(shortened(missing, kShownOfText));
  // A refusal does not report the lot's state, so the last change notice may be out of date.
  const bool isRefused = foresight != nullptr && !foresight->refusal.isEmpty();
  notice_->setVisible(!notice_->text().isEmpty() && !isRefused);
  fitText();
}

}  // namespace cohort::console
