// The OperateSession methods that send commands and compose the message.
#include <QRandomGenerator>
#include <algorithm>
#include <limits>

#include "console/models/common/translate.h"
#include "console/models/operate/operate_session.h"
#include "console/models/operate/operate_text.h"
#include "console/models/operations/approval_text.h"
#include "console/models/operations/command_text.h"
#include "console/models/state/plan_time.h"

namespace cohort::console {

namespace {

using Tone = OperateMessage::Tone;

/// Time without a reply after which a command's outcome is shown as unknown.
constexpr qint64 kReplyTimeoutMs = 10'000;
/// Time without a reply after which the data is shown as outdated.
constexpr qint64 kDataTimeoutMs = 3'000;

QString joinSentences(const QString& first, const QString& second) {
  return (first + u' ' + second).trimmed();
}

/// Turns a service's text into a sentence.
QString asSentence(const QString& text) {
  if (text.isEmpty()) return text;
  return text.left(1).toUpper() + text.mid(1) + (text.endsWith(u'.') ? QString() : tr("."));
}

/// Says how to continue with a lot that is held after an undo or abort.
QString unresolvedAdvice(const scheduling::LotStep& lot) {
  return lot.ended_ms
             ? tr("Correct the entries and tap Track out, or tap Not done if the step never ran.")
             : tr("Tap Track out only if the step was completed, or Not done to run it again.");
}

}  // namespace

bool OperateSession::canSend(CommandAction action) const {
  const bool isSettled = isDataCurrent_ && !pending_ && scans_.isEmpty();
  if (!isSettled || isOutdated() || !commandRefused(*state_, shell_, action).isEmpty())
    return false;
  if (action == CommandAction::kTrackIn) {
    return isReadyForTrackIn() && std::ranges::all_of(lots_, &scheduling::LotStep::can_track_in) &&
           trackIn_.missing(station_, lots_).isEmpty();
  }
  const scheduling::LotStep* const lot = singleLot();
  if (lot == nullptr) return false;
  if (action == CommandAction::kAbortStep) return lot->can_abort;
  if (action == CommandAction::kUndoTrackOut) return lot->undoable_step != 0;
  if (action == CommandAction::kResolveLot)
    return lot->next_step.awaits_track_out && lot->is_unresolved;
  return lot->next_step.awaits_track_out && trackOuts_.last().second.values.missing().isEmpty() &&
         stepEnd(*lot).problem.isEmpty();
}

bool OperateSession::canChooseEnd() const {
  return hasDates(*state_);
}

QString OperateSession::formatTime(qint64 plantMs) const {
  return planTimeText(*state_, plantMs, zone_);
}

/// Requires: the lot is the only selected one, and can be tracked out.
StepEnd OperateSession::stepEnd(const scheduling::LotStep& lot) const {
  return trackOuts_.last().second.end(*state_, lot, nowMs_, zone_);
}

void OperateSession::trackIn() {
  if (!canSend(CommandAction::kTrackIn)) return;
  const scheduling::StationQueue& tool = station_;
  QString text = tool.is_manual ? tr("Start processing %1 on %2, recipe %3.")
                                : tr("Tracked in %1. %2 will start recipe %3 by itself.");
  if (tool.is_manual && !lots_.front().next_step.values.empty()) {
    text += tr(" The track-out needs measurements.");
  }
  send(trackIn_.draft(tool, lots_), {},
       text.arg(lotNames_.join(QStringLiteral(", ")), toQString(tool.station),
                toQString(lots_.front().recipe)));
}

void OperateSession::trackOut() {
  if (!canSend(CommandAction::kTrackOut)) return;
  const auto& [lot, entries] = trackOuts_.constLast();
  const StepEnd end = stepEnd(lots_.front());
  const QString text = tr("Tracked out %1 from %2").arg(lot, stepName(entries.position));
  CommandDraft draft = entries.draft(lot, end);
  if (lots_.front().track_out_resolves) draft.arguments["resolve"] = catalog::kTrue;
  if (!end.utcMs) {
    const bool needsReason = lots_.front().track_out_resolves && !lots_.front().ended_ms;
    return send(std::move(draft), needsReason ? tr("Confirmed on the Operate screen") : QString(),
                tr("%1.").arg(text));
  }
  send(std::move(draft), tr("End time entered on the Operate screen"),
       tr("%1, as of %2.").arg(text, formatTime(plantAtUtc(*state_, *end.utcMs))));
}

void OperateSession::abort(bool isNotStarted, const QString& reason) {
  if (!canSend(CommandAction::kAbortStep) || reason.isEmpty()) return;
  const scheduling::LotStep& lot = lots_.front();
  send(abortDraft(lot, isNotStarted), reason,
       tr("Aborted %1 of %2.").arg(stepName(positionOf(lot)), nameOf(lot)));
}

void OperateSession::undo(const QString& reason) {
  if (!canSend(CommandAction::kUndoTrackOut) || reason.isEmpty()) return;
  const scheduling::LotStep& lot = lots_.front();
  send(undoDraft(lot), reason,
       tr("Undid the track-out of %1 from %2.").arg(nameOf(lot), stepName(undoableStep(lot))));
}

void OperateSession::resolveNotDone(const QString& reason) {
  if (!canSend(CommandAction::kResolveLot) || reason.isEmpty()) return;
  const scheduling::LotStep& lot = lots_.front();
  send(
      draftOf(CommandAction::kResolveLot, nameOf(lot), {{"not_done", std::string(catalog::kTrue)}}),
      reason, tr("Recorded %1 of %2 as not done.").arg(stepName(positionOf(lot)), nameOf(lot)));
}

void OperateSession::send(CommandDraft draft, const QString& reason, const QString& confirmation) {
  draft.requestId =
      QRandomGenerator::system()->bounded(qint64{1}, std::numeric_limits<qint64>::max());
  pending_ = PendingCommand{draft, reason, confirmation, nowMs_, state_->linkChangedMs};
  pending_->otherJobLots = namesFrom(lots_.front().other_job_lots);
  dismissMessage();
  submit_(draft, reason);
}

void OperateSession::sendAgain() {
  if (!pending_ || !canSendAgain()) return;
  const QString id = QString::number(pending_->draft.requestId);
  const auto record = std::ranges::find(state_->commands, id, &CommandRecord::id);
  pending_->previousAttemptMs = record == state_->commands.cend() ? 0 : record->changedMs;
  pending_->sentMs = nowMs_;
  pending_->linkChangedMs = state_->linkChangedMs;
  pending_->isOutcomeUnknown = false;
  dismissMessage();
  submit_(pending_->draft, pending_->reason);
}

void OperateSession::followCommand() {
  if (!pending_) return;
  const QString id = QString::number(pending_->draft.requestId);
  const auto record = std::ranges::find(state_->commands, id, &CommandRecord::id);
  const bool hasReply = record != state_->commands.cend() && !isPending(*record) &&
                        record->changedMs != pending_->previousAttemptMs;
  if (hasReply && record->phase != CommandPhase::kOutcomeUnknown) return finishCommand(*record);
  // A reply cannot arrive over another connection.
  if (hasReply || state_->linkChangedMs != pending_->linkChangedMs ||
      nowMs_ - pending_->sentMs > kReplyTimeoutMs) {
    pending_->isOutcomeUnknown = true;
  }
}

void OperateSession::finishCommand(const CommandRecord& record) {
  if (!pending_) return;
  const PendingCommand command = *std::exchange(pending_, std::nullopt);
  if (record.needsApproval) {
    setMessage(Tone::kWarning,
               tr("%1: %2").arg(commandTitle(*state_, record), approvalAdvice(*state_, record)));
    return requestData();
  }
  if (record.phase == CommandPhase::kRejected) {
    const QString text = command.previousAttemptMs
                             ? tr("The repeated command was refused. %1 Check below whether the "
                                  "first one took effect.")
                             : tr("Refused. %1");
    setMessage(Tone::kError, text.arg(asSentence(record.answer)));
    return requestData();
  }
  setMessage(record.answer.isEmpty() ? Tone::kDone : Tone::kWarning,
             joinSentences(command.confirmation, asSentence(record.answer)));
  confirmedAction_ = command.draft.action;
  messageMs_ = record.changedMs;  // Another screen may have been shown since then.
  hasSentCommand_ = true;
  trackIn_ = {};
  // The lots of a batch are tracked out one by one.
  lotNames_ = {command.draft.target};
  remainingBatchLots_ = command.otherJobLots;
  if (lots_.size() > 1) lots_.resize(1);
  for (auto& [lot, entries] : trackOuts_) {
    if (lot == command.draft.target) entries.position = {};  // Discards them at the next reply.
  }
  requestData();
}

QString OperateSession::connectionProblem() const {
  if (shell_ == ShellState::kPast) {
    return tr("This screen shows no past data. Press Esc to return to live data.");
  }
  if (shell_ != ShellState::kLive || state_->recorded) {
    return commandRefused(*state_, shell_, CommandAction::kTrackIn);
  }
  if (!fault_.isEmpty()) return tr("Cannot update this screen. %1").arg(asSentence(fault_));
  const bool isOverdue = isDataRequested_ && nowMs_ - requestedMs_ > kDataTimeoutMs;
  return isOverdue ? tr("Cannot update this screen: the scheduling service is not responding.")
                   : QString();
}

OperateMessage OperateSession::message() const {
  if (pending_) {
    const QString title = commandTitle(*state_, pending_->draft);
    if (!pending_->isOutcomeUnknown) {
      return {Tone::kPrompt,
              joinSentences(tr("%1: waiting for the reply…").arg(title), message_.text)};
    }
    const QString warning = pending_->draft.action == CommandAction::kTrackIn
                                ? tr("%1: no reply. Do not start processing.")
                                : tr("%1: no reply, so the outcome is unknown.");
    const QString advice = canSendAgain() ? tr("Tap Send again; it cannot take effect twice.")
                                          : tr("Send it again when the connection is back.");
    return {Tone::kError, joinSentences(warning.arg(title), advice)};
  }
  if (const QString problem = connectionProblem(); !problem.isEmpty()) {
    const bool isExpected = state_->recorded || shell_ == ShellState::kPast;
    return {isExpected ? Tone::kPrompt : Tone::kError, problem};
  }
  OperateMessage shown = confirmedAction_ ? confirmation() : message_;
  if (shown.tone == Tone::kPrompt) {
    shown = guidance();
    shown.text = joinSentences(message_.text, shown.text);
  }
  shown.text = withPlanTimes(*state_, shown.text, zone_);
  return shown;
}

/// Returns the message that confirms a command, followed by what happens to the lot next.
OperateMessage OperateSession::confirmation() const {
  const scheduling::LotStep* const lot = singleLot();
  if (lot == nullptr || !isDataCurrent_ || confirmedAction_ == CommandAction::kTrackIn) {
    return message_;
  }
  QString next = tr("Next: %1 on %2.").arg(stepName(positionOf(*lot)), allowedToolsText(*lot));
  if (lot->recipe.empty()) next = asSentence(toQString(lot->status));
  if (!lot->hold.empty()) next = tr("On hold: %1.").arg(toQString(lot->hold));
  if (lot->next_step.awaits_track_out) next = unresolvedAdvice(*lot);
  if (!remainingBatchLots_.isEmpty()) {
    next += tr(" Still in the tool: %1.").arg(remainingBatchLots_.join(QStringLiteral(", ")));
  }
  const bool needsAttention = !lot->hold.empty() || !remainingBatchLots_.isEmpty();
  return {needsAttention ? Tone::kWarning : message_.tone, joinSentences(message_.text, next)};
}

OperateMessage OperateSession::guidance() const {
  if (state_->person.hasUsers && state_->person.user.isEmpty()) {
    return {Tone::kWarning, tr("Log in to track lots in and out.")};
  }
  if (!isDataCurrent_) return {Tone::kPrompt, tr("Loading…")};
  if (lots_.empty()) {
    return {Tone::kPrompt, stationName_.isEmpty() ? tr("Scan a tool or a lot.")
                                                  : tr("Scan a lot, or tap one in the list.")};
  }
  const scheduling::LotStep* const lot = singleLot();
  if (lot != nullptr && lot->next_step.awaits_track_out) return trackOutGuidance(*lot);
  if (lot != nullptr && !isReadyForTrackIn()) {
    return {Tone::kPrompt, lot->job
                               ? tr("%1 has a job at %2, which reports the end of the job itself.")
                                     .arg(nameOf(*lot), toQString(lot->job->station))
                               : asSentence(lotStatusText(*lot))};
  }
  return trackInGuidance();
}

OperateMessage OperateSession::trackInGuidance() const {
  for (const scheduling::LotStep& lot : lots_) {
    if (lot.hold.empty()) continue;
    return {Tone::kError, tr("Cannot track in: %1. Ask an engineer.").arg(lotStatusText(lot))};
  }
  if (stationName_.isEmpty()) {
    return {Tone::kPrompt, tr("Scan the tool: %1.").arg(allowedToolsText(lots_.front()))};
  }
  QString warnings;
  for (const scheduling::LotStep& lot : lots_) {
    if (!lot.can_track_in) {
      return {Tone::kError, tr("Cannot track in: %1.")
                                .arg(toQString(lot.refusal.empty() ? lot.status : lot.refusal))};
    }
    warnings = joinSentences(warnings, asSentence(toQString(lot.warning)));
  }
  const QString refusal = commandRefused(*state_, shell_, CommandAction::kTrackIn);
  if (!refusal.isEmpty()) return {Tone::kWarning, asSentence(refusal)};
  const scheduling::LotStep& first = lots_.front();
  QString next = trackIn_.missing(station_, lots_);
  if (trackIn_.hasWrongMask(first)) return {Tone::kError, next};
  if (const QStringList changed = trackIn_.materialsWithNewBatch(lots_); !changed.isEmpty()) {
    warnings = joinSentences(warnings,
                             tr("New batch of %1: check the ID.").arg(changed.join(tr(" and "))));
  }
  if (next.isEmpty()) {
    next = std::ssize(lots_) < first.max_batch_lots
               ? tr("Tap Track in, or scan another lot for the batch.")
               : tr("Tap Track in.");
    if (trackIn_.mask != maskOf(first)) {
      next = tr("Scan mask %1 to check it, then tap Track in.").arg(maskOf(first));
    }
  }
  return {warnings.isEmpty() ? Tone::kPrompt : Tone::kWarning, joinSentences(warnings, next)};
}

OperateMessage OperateSession::trackOutGuidance(const scheduling::LotStep& lot) const {
  const QString refusal = commandRefused(*state_, shell_, CommandAction::kTrackOut);
  if (!refusal.isEmpty()) return {Tone::kWarning, asSentence(refusal)};
  const ValueSheet& values = trackOuts_.last().second.values;
  const StepEnd end = stepEnd(lot);
  const bool isForgotten =
      lot.job && !stationName_.isEmpty() && toQString(lot.job->station) != stationName_;
  QString warnings;
  if (isForgotten) {
    warnings =
        tr("%1 has not been tracked out of %2.").arg(nameOf(lot), toQString(lot.job->station));
  }
  if (const int violations = values.countViolations(); violations > 0) {
    const QString count = violations == 1 ? tr("1 value is") : tr("%1 values are").arg(violations);
    warnings = joinSentences(warnings, tr("%1 out of spec, so the lot will be held.").arg(count));
  }
  QString next = tr("Tap Track out when the step is complete.");
  if (isForgotten) {
    next = canChooseEnd() ? tr("If the step is done, tap when it ended, then Track out.")
                          : tr("If the step is done, tap Track out.");
  }
  if (lot.is_unresolved) next = unresolvedAdvice(lot);
  if (end.utcMs) {
    next = tr("Tap Track out to record the end at %1.")
               .arg(formatTime(plantAtUtc(*state_, *end.utcMs)));
  }
  QString missing = values.missing(cursor_);
  if (missing.isEmpty()) missing = end.problem;
  if (!missing.isEmpty()) {
    next = lot.is_unresolved && !cursor_ && !lot.ended_ms
               ? joinSentences(unresolvedAdvice(lot), missing)
               : missing;
  }
  return {warnings.isEmpty() ? Tone::kPrompt : Tone::kWarning, joinSentences(warnings, next)};
}

}  // namespace cohort::console
