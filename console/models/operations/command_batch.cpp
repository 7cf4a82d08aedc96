#include "console/models/operations/command_batch.h"

#include <QRandomGenerator>
#include <algorithm>
#include <limits>

#include "console/models/common/translate.h"
#include "platform/base/text.h"

namespace cohort::console {

namespace {

using BatchStatus = BatchRun::Status;

/// Keeps a workstation well below its gateway's limit on unanswered calls.
constexpr qsizetype kMaxRunningItems = 8;
constexpr qint64 kStepTimeoutMs = 30'000;
/// Limits of scheduling and of the sensor history.
constexpr int kMaxLotReasonLength = 256;
constexpr std::size_t kMaxAnnotationBytes = 400;
constexpr int kMaxTypedReasonLength = 200;
constexpr qsizetype kMaxSubjectLength = 90;
constexpr qsizetype kMaxAnnotatedNamesLength = 120;

qint64 randomCommandId() {
  return QRandomGenerator::global()->bounded(qint64(1), std::numeric_limits<qint64>::max());
}

QString decisionPrefix(const ChartDecision& decision) {
  return tr("%1 (%2): ").arg(decision.title, decision.subject.left(kMaxSubjectLength));
}

/// Joins as many names as fit, and counts the others.
QString joinNames(const QStringList& names) {
  QString text = names.value(0);
  qsizetype count = 1;
  for (; count < names.size(); ++count) {
    if (text.size() + names.at(count).size() > kMaxAnnotatedNamesLength) break;
    text += QStringLiteral(", ") + names.at(count);
  }
  return count >= names.size() ? text : tr("%1 and %2 more").arg(text).arg(names.size() - count);
}

/// Updates a running row from its command's record. Returns true if the step has succeeded.
bool collectStep(BatchRun::Row& row, const PlantState& state, qint64 nowMs) {
  const auto record = std::ranges::find(state.commands, row.commandId, &CommandRecord::id);
  const CommandPhase phase = record == state.commands.end() ? CommandPhase::kSent : record->phase;
  if (phase == CommandPhase::kReported) return true;
  if (phase == CommandPhase::kRejected || phase == CommandPhase::kOutcomeUnknown) {
    row.status = phase == CommandPhase::kRejected ? BatchStatus::kFailed : BatchStatus::kUnknown;
    row.error = record->answer;
  } else if (nowMs - row.sentMs >= kStepTimeoutMs) {
    row.status = BatchStatus::kUnknown;
    row.error = tr("no reply from the plant; check the history before you repeat the command");
  }
  return false;
}

}  // namespace

int maxReasonLength(const CommandBatch& batch) {
  if (!batch.decision) return kMaxTypedReasonLength;
  const auto prefixLength = int(decisionPrefix(*batch.decision).size());
  return std::min(kMaxTypedReasonLength, kMaxLotReasonLength - prefixLength);
}

BatchRun::BatchRun(const QList<BatchItem>& items, std::optional<ChartDecision> decision,
                   QString reason)
    : decision_(std::move(decision)),
      reason_(std::move(reason)),
      isAnnotationDue_(decision_.has_value()),
      id_(randomCommandId()) {
  rows_.reserve(items.size() + 1);
  for (const BatchItem& item : items) {
    const bool isExcluded = !item.refusal.isEmpty() || item.steps.isEmpty();
    rows_.append({item, isExcluded ? Status::kExcluded : Status::kWaiting, item.refusal});
  }
}

QList<BatchRun::Outgoing> BatchRun::advance(const PlantState& state, qint64 nowMs) {
  QList<Outgoing> commands;
  for (Row& row : rows_) {
    if (row.status != Status::kRunning || !collectStep(row, state, nowMs)) continue;
    if (++row.doneSteps == row.item.steps.size()) {
      row.status = Status::kDone;
    } else {
      commands += beginStep(row, nowMs);
    }
  }
  if (!hasOpenRows() && std::exchange(isAnnotationDue_, false)) addAnnotation();
  qsizetype running = std::ranges::count(rows_, Status::kRunning, &Row::status);
  for (Row& row : rows_) {
    if (row.status != Status::kWaiting || running == kMaxRunningItems) continue;
    commands += beginStep(row, nowMs);
    ++running;
  }
  return commands;
}

BatchRun::Outgoing BatchRun::beginStep(Row& row, qint64 nowMs) const {
  Outgoing command{row.item.steps.at(row.doneSteps), reason_};
  if (decision_) command.reason.prepend(decisionPrefix(*decision_));
  if (decision_ && command.draft.action == CommandAction::kCommentLot) {
    command.draft.arguments["text"] = command.reason.toStdString();
  }
  command.draft.requestId = randomCommandId();
  command.draft.batchId = id_;
  row.status = Status::kRunning;
  row.commandId = QString::number(command.draft.requestId);
  row.sentMs = nowMs;
  return command;
}

/// The annotation names only the lots for which the first step, which is the decision, succeeded.
void BatchRun::addAnnotation() {
  QStringList names;
  for (const Row& row : std::as_const(rows_)) {
    if (row.doneSteps > 0) names += row.item.name;
  }
  if (names.isEmpty() || !decision_) return;
  const QString text = tr("%1 (%2): %3").arg(decision_->title, joinNames(names), reason_);
  const std::string end = std::to_string(decision_->runEndNs);
  const CommandDraft annotation =
      draftOf(CommandAction::kAnnotate, {},
              {{"text", cut_text(text.toStdString(), kMaxAnnotationBytes)},
               {"sensor", decision_->sensor.toStdString()},
               {"from_ns", end},
               {"to_ns", end}});
  rows_.append(Row{BatchItem{.name = tr("Chart point"), .steps = {annotation}, .remark = text}});
}

void BatchRun::stop() {
  for (Row& row : rows_) {
    if (row.status == Status::kWaiting) row.status = Status::kStopped;
  }
}

bool BatchRun::hasOpenRows() const {
  return std::ranges::any_of(rows_, [](const Row& row) {
    return row.status == Status::kWaiting || row.status == Status::kRunning;
  });
}

bool BatchRun::isFinished() const {
  return !hasOpenRows() && !isAnnotationDue_;
}

}  // namespace cohort::console
