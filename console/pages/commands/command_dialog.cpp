#include "console/pages/commands/command_dialog.h"

#include <QFormLayout>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QSpinBox>
#include <QVBoxLayout>

#include "console/models/state/plan_time.h"
#include "console/pages/commands/command_form.h"
#include "console/pages/commands/downtime_fields.h"
#include "console/pages/common/click_guard.h"
#include "console/pages/common/label.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kWidth = 520;
constexpr int kMinutesOutMost = 30 * 24 * 60;
/// Of a text: what the plant says is short; a longer one must not push the buttons off the screen.
constexpr int kShownOfTitle = 80;
constexpr int kShownOfText = 500;

QString shortened(const QString& text, int most) {
  return text.size() <= most ? text : text.left(most) + QChar(0x2026);
}

/// The reason is all that has to be typed: it has the focus at once, and Enter passes over the
/// other fields, which have their usual values. Tab leads to them.
bool beginsWithReason(const CommandDraft& draft) {
  using enum CommandAction;
  if (draft.arguments.contains("slots") &&
      (draft.action == kScrapWafers || draft.action == kSplitLot))
    return true;
  if (draft.action == kSetStationDown) return draft.arguments.contains("state");
  if (draft.action == kSignOffPm) return draft.arguments.contains("plan");
  if (draft.action == kQualify || draft.action == kDisqualify) {
    return draft.arguments.contains("recipe");
  }
  return !draft.target.isEmpty() &&
         (draft.action == kShelveAlarm || draft.action == kTakeHostOut || draft.action == kHoldLot);
}

/// Makes Tab follow the rows of `form`, and then the buttons.
void setTabOrderByRows(const QFormLayout& form, const QList<QWidget*>& buttons) {
  QList<QWidget*> order;
  for (int row = 0; row < form.rowCount(); ++row) {
    order += form.itemAt(row, QFormLayout::FieldRole)->widget();
  }
  order += buttons;
  for (qsizetype i = 1; i < order.size(); ++i) QWidget::setTabOrder(order.at(i - 1), order.at(i));
}

}  // namespace

CommandDialog::CommandDialog(const PlantStatePtr& state, const CommandDraft& draft, QWidget* parent,
                             Zone zone)
    : ActionDialog(parent),
      state_(state),
      draft_(draft),
      heading_(new Label(this)),
      consequence_(new Label(this)),
      notice_(new Label(this)),
      missing_(new Label(this)),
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
  makeFields(form, zone);
  if (endangersService(*state, draft)) {
    typed_ = new QLineEdit(this);
    typed_->setPlaceholderText(draft.target);
    addFormRow(form, tr("Type \"%1\" to confirm").arg(draft.target), typed_);
    addField(typed_);
    connect(typed_, &QLineEdit::textChanged, this, &CommandDialog::refresh);
  }
  heading_->setFont(titleFont());
  box->addWidget(heading_);
  box->addWidget(consequence_);
  box->addWidget(notice_);
  if (downtime_ != nullptr) box->addWidget(downtime_->forecastView());
  box->addStretch(1);
  box->addLayout(form);
  makeButtons(box);
  setTabOrderByRows(*form, {confirm_, cancel_});
  refresh();
  focusFirstField();
}

void CommandDialog::startQueries(PlantSource* source, const Snapshot& snapshot) {
  fields_->startQueries(source);
  if (downtime_ != nullptr) downtime_->startForecast(source, snapshot);
}

void CommandDialog::makeFields(QFormLayout* form, Zone zone) {
  const bool isReasonFirst = beginsWithReason(draft_);
  reason_->setObjectName(QStringLiteral("reason"));
  reason_->setPlaceholderText(tr("saved in the audit trail"));
  reason_->setMaxLength(200);
  reason_->setText(toQString(catalog::text_of(draft_.arguments, "reason")));
  draft_.arguments.erase("reason");
  connect(reason_, &QLineEdit::textChanged, this, &CommandDialog::refresh);
  if (isReasonFirst) addFormRow(form, tr("Reason"), reason_);
  fields_ = new CommandForm(state_, zone, &draft_, form, this);
  connect(fields_, &CommandForm::changed, this, [this] {
    if (downtime_ != nullptr) downtime_->requestForecast();
    refresh();
    emit draftChanged(draft_);
  });
  if (draft_.action == CommandAction::kTakeHostOut) makeMinutes(form);
  if (draft_.action == CommandAction::kSetStationDown) {
    downtime_ = new DowntimeFields(&draft_, form, this);
    connect(downtime_, &DowntimeFields::changed, this, &CommandDialog::refresh);
  }
  if (!isReasonFirst) {
    addFormRow(form, tr("Reason"), reason_);
    for (QWidget* const input : fields_->mainInputs()) addField(input);
  }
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

void CommandDialog::makeMinutes(QFormLayout* form) {
  count_ = new QSpinBox(this);
  count_->setRange(1, kMinutesOutMost);
  count_->setValue(draft_.count);
  count_->setSuffix(tr(" min"));
  addFormRow(form, tr("Duration"), count_);
  connect(count_, &QSpinBox::valueChanged, this, [this](int minutes) {
    draft_.count = minutes;
    refresh();
  });
}

bool CommandDialog::skipsField(const QWidget* field) const {
  return fields_->isUnusedAlternative(field);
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
  fields_->setState(state);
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
  confirm_->setText(buttonText(title));
  // An approver must see the whole request, which the operators service limits in size.
  const QString consequence =
      withPlanTimes(*state_, commandConsequence(*state_, draft_), fields_->zone());
  consequence_->setText(draft_.action == CommandAction::kApprove
                            ? consequence
                            : shortened(consequence, kShownOfText));
  QString missing = refused_;
  const Foresight* foresight = foresightOf(*state_, draft_);
  if (missing.isEmpty()) missing = fields_->missing();
  if (missing.isEmpty() && foresight != nullptr)
    missing = withPlanTimes(*state_, foresight->refusal, fields_->zone());
  if (missing.isEmpty() && needsReason(draft_.action) && reason().isEmpty()) {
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
