#include "console/pages/commands/batch_dialog.h"

#include <QSet>
#include <algorithm>

#include "console/models/common/translate.h"
#include "console/models/state/plan_time.h"

namespace cohort::console {

namespace {

constexpr QLatin1String kPreviewKey("previews");
/// Each preview copies the plant book, so lots that change are not previewed more often than this.
constexpr qint64 kPreviewIntervalMs = 2'000;

/// Returns true if the command is right wherever the lot is by the time that it arrives.
bool ignoresPosition(const CommandDraft& draft) {
  using enum CommandAction;
  return draft.action == kHoldLot || draft.action == kCommentLot || draft.action == kExpediteLot;
}

QString batchStatusText(BatchRun::Status status) {
  switch (status) {
    case BatchRun::Status::kWaiting:
      return tr("waiting");
    case BatchRun::Status::kRunning:
      return tr("sent");
    case BatchRun::Status::kDone:
      return tr("done");
    case BatchRun::Status::kExcluded:
      return tr("excluded");
    case BatchRun::Status::kStopped:
      return tr("not sent");
    case BatchRun::Status::kFailed:
      return tr("refused");
    case BatchRun::Status::kUnknown:
      return tr("outcome unknown");
  }
  return {};
}

}  // namespace

BatchDialog::BatchDialog(const Snapshot& snapshot, PlantSource* source, CommandBatch batch,
                         const QString& user, QWidget* parent)
    : LotListDialog(
          snapshot, source,
          {batch.title, batch.effect, batch.form, batch.draft, maxReasonLength(batch), user},
          parent),
      batch_(std::move(batch)) {
  BatchDialog::refresh();
}

void BatchDialog::refresh() {
  if (!run_) {
    requestPreviews();
    return showView(previewView());
  }
  for (const auto& [draft, text] : run_->advance(*snapshot().state, snapshot().nowMs)) {
    source().submit(draft, user(), text);
  }
  showView(resultView());
}

void BatchDialog::requestPreviews() {
  if (!isFormComplete()) {
    items_.clear();
    return plannedArguments_.reset();
  }
  const bool isNewPlan = plannedArguments_ != arguments();
  if (!isNewPlan && snapshot().nowMs - previewedMs_ < kPreviewIntervalMs) return;
  previewedMs_ = snapshot().nowMs;
  if (isNewPlan) {
    plannedArguments_ = arguments();
    items_ = batch_.plan(arguments());
  }
  QSet<QString> names;
  PreviewQuery query;
  for (const BatchItem& item : std::as_const(items_)) {
    if (!item.refusal.isEmpty()) continue;
    names.insert(item.name);
    CommandDraft& first = query.drafts.emplace_back(item.steps.first());
    if (first.seen.isEmpty()) first.seen = firstSeen_.value(item.name);
    query.drafts += item.checks;
  }
  QList<Lot> lots;
  for (const Lot& lot : snapshot().state->lots) {
    if (names.contains(lot.name)) lots += lot;
  }
  if (!isNewPlan && lots == previewedLots_ && previewError_.isEmpty()) return;
  // A change during a running request must lead to another one.
  if (!isNewPlan && requests().waiting()) return;
  previewedLots_ = lots;
  requests().want(kPreviewKey, query);
  requests().renew(kPreviewKey);
}

void BatchDialog::take(const QuestionDesk::Body& query, const HistoryAnswer& answer) {
  const auto* const reply = std::get_if<Previews>(&answer.body);
  const QList<CommandDraft>& drafts = std::get<PreviewQuery>(query).drafts;
  previewError_ = answer.fault;
  previews_.clear();
  for (qsizetype index = 0; reply != nullptr && index < reply->previews.size(); ++index) {
    const CommandDraft& draft = drafts.at(index);
    const Foresight& preview = reply->previews.at(index);
    previews_.insert(actId(draft), preview);
    if (firstSeen_.value(draft.target).isEmpty()) firstSeen_.insert(draft.target, preview.seen);
  }
  refresh();
}

std::optional<BatchItem> BatchDialog::previewed(BatchItem item) const {
  if (!item.refusal.isEmpty()) return item;
  for (const CommandDraft& draft : item.checks + item.steps.first(1)) {
    const auto preview = previews_.constFind(actId(draft));
    if (preview == previews_.cend()) return std::nullopt;
    if (item.refusal.isEmpty()) item.refusal = preview->refusal;
  }
  CommandDraft& first = item.steps.first();
  const Foresight preview = previews_.value(actId(first));
  if (ignoresPosition(first)) {
    first.seen.clear();
  } else if (item.refusal.isEmpty() && !preview.changed.isEmpty()) {
    item.refusal = tr("%1; open this dialog again to include it").arg(preview.changed);
  } else if (first.seen.isEmpty()) {
    first.seen = firstSeen_.value(item.name);
  }
  // The service previews only the first of several releases, and no later effect of downtime.
  const bool isPreviewPartial =
      first.action == CommandAction::kResumeLot || first.action == CommandAction::kSetStationDown;
  if (isPreviewPartial && !item.remark.isEmpty()) return item;
  QStringList effects = {item.remark, preview.consequence};
  effects.removeAll(QString());
  item.remark = effects.join(QStringLiteral("; "));
  return item;
}

LotListDialog::View BatchDialog::previewView() const {
  View view;
  qsizetype ready = 0;
  bool isComplete = true;
  for (const BatchItem& planned : items_) {
    const std::optional<BatchItem> item = previewed(planned);
    const bool isExcluded = item && !item->refusal.isEmpty();
    const QString details = !item ? QString() : isExcluded ? item->refusal : item->remark;
    const QString status = !item ? tr("checking…") : isExcluded ? tr("excluded") : tr("ready");
    view.rows += makeRow(planned.name, status,
                         withPlanTimes(*snapshot().state, details, snapshot().zone), isExcluded);
    isComplete = isComplete && item;
    if (item && !isExcluded) ++ready;
  }
  view.emptyText = tr("Complete the form to see the preview.");
  view.message = refusal();
  if (view.message.isEmpty()) view.message = previewError_;
  if (view.message.isEmpty() && !isComplete) view.message = tr("Waiting for the preview…");
  if (view.message.isEmpty() && ready == 0)
    view.message = tr("Nothing can be sent. See the details above.");
  if (view.message.isEmpty() && batch_.needsReason && reason().isEmpty()) {
    view.message = tr("Enter a reason. Other users will see it.");
  }
  view.canConfirm = view.message.isEmpty();
  const bool isPartial = isComplete && ready > 0 && ready < items_.size();
  if (view.canConfirm && isPartial) {
    view.message = tr("Excluded: %1 of %2. These lots stay as they are.")
                       .arg(items_.size() - ready)
                       .arg(items_.size());
  }
  view.confirmText =
      isPartial ? tr("Apply to %1 of %2 lots").arg(ready).arg(items_.size()) : batch_.title;
  view.closeText = tr("Cancel");
  return view;
}

LotListDialog::View BatchDialog::resultView() const {
  View view;
  view.isConfirmed = true;
  view.closeText = isFinished() ? tr("Close") : tr("Stop");
  if (!run_) return view;
  QMap<QString, int> counts;
  for (const BatchRun::Row& row : run_->rows()) {
    const bool isPartial = !row.error.isEmpty() && row.doneSteps > 0;
    const QString status = isPartial ? tr("partly done") : batchStatusText(row.status);
    QString details = row.error.isEmpty() ? row.item.remark : row.error;
    if (row.status == BatchRun::Status::kStopped) details.clear();
    if (isPartial) {
      const CommandDraft& failed = row.item.steps.at(row.doneSteps);
      details =
          tr("%1: %2 (%3)")
              .arg(commandTitle(*snapshot().state, failed), batchStatusText(row.status), row.error);
    }
    view.rows +=
        makeRow(row.item.name, status, withPlanTimes(*snapshot().state, details, snapshot().zone),
                !row.error.isEmpty());
    // The chart's annotation is counted only if it needs attention.
    if (view.rows.size() <= items_.size() || !row.error.isEmpty()) ++counts[status];
  }
  QStringList parts;
  for (const auto [status, count] : counts.asKeyValueRange())
    parts += tr("%1 %2").arg(count).arg(status);
  view.message =
      (isFinished() ? tr("Result: %1.") : tr("Sending: %1.")).arg(parts.join(QStringLiteral(", ")));
  return view;
}

void BatchDialog::confirm() {
  QList<BatchItem> items;
  items.reserve(items_.size());
  for (const BatchItem& planned : std::as_const(items_)) {
    const std::optional<BatchItem> item = previewed(planned);
    if (!item) return;
    items += *item;
  }
  requests().forget(kPreviewKey);
  run_.emplace(items, batch_.decision, reason());
  refresh();
}

void BatchDialog::reject() {
  if (!run_ || run_->isFinished()) return QDialog::reject();
  run_->stop();
  refresh();
}

}  // namespace cohort::console
