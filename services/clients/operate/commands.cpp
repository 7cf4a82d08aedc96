// The Session methods that send commands and take their replies.
#include <fmt/format.h>

#include <algorithm>

#include "services/clients/operate/session.h"

namespace cohort::services::operate {

std::string Session::refusal_of(std::string_view name) const {
  return environment_.refusal(Command{std::string(name), {}}.description());
}

bool Session::can_send(std::string_view name) const {
  const bool is_settled = state_.is_data_current && !state_.pending && scans_.empty();
  if (!is_settled || is_outdated() || !refusal_of(name).empty()) return false;
  if (name == command::kLogDown || name == command::kLogUp) return !state_.station.station.empty();
  if (name == command::kTrackIn) {
    return is_ready_for_track_in() && std::ranges::all_of(state_.lots, &LotStep::can_track_in) &&
           state_.track_in.missing(state_.station, state_.lots).empty();
  }
  const LotStep* const lot = single_lot();
  if (lot == nullptr) return false;
  if (name == command::kHold || name == command::kScrap) return !lot->wafer_slots.empty();
  if (name == command::kAbort) return lot->can_abort;
  if (name == command::kUndo) return lot->undoable_step != 0;
  if (name == command::kResolve) return lot->next_step.awaits_track_out && lot->is_unresolved;
  const TrackOutEntries* const entries = track_out_entries();
  return entries != nullptr && entries->values.missing().empty() &&
         entries->end(*lot, environment_.clock).problem.empty();
}

void Session::track_in() {
  const scheduling::StationQueue& tool = state_.station;
  const LotStep& first = state_.lots.front();
  const std::string lots = joined(state_.lot_names);
  std::string text =
      tool.is_manual
          ? fmt::format("Start processing {} on {}, recipe {}.", lots, tool.station, first.recipe)
          : fmt::format("Tracked in {}. {} will start recipe {} by itself.", lots, tool.station,
                        first.recipe);
  if (tool.is_manual && !first.next_step.values.empty())
    text += " The track-out needs measurements.";
  send(state_.track_in.to_command(tool, state_.lots), std::move(text));
}

void Session::track_out() {
  const TrackOutEntries& entries = state_.track_outs.back();
  const Clock& clock = environment_.clock;
  const StepEnd end = entries.end(state_.lots.front(), clock);
  const std::string time =
      end.utc_ms ? ", as of " + clock.format(*end.utc_ms - clock.origin_ms.value_or(0)) : "";
  send(entries.to_command(state_.lots.front(), end),
       fmt::format("Tracked out {} from {}{}.", entries.lot, step_name(entries.position), time));
}

void Session::send(Command request, std::string confirmation) {
  request.request_id = environment_.request_id(request);
  PendingCommand pending{std::move(request), std::move(confirmation)};
  if (!state_.lots.empty()) pending.other_job_lots = state_.lots.front().other_job_lots;
  state_.pending = std::move(pending);
  state_.panel = {};
  dismiss_message();
}

std::optional<Command> Session::take_command_request() {
  if (!state_.pending || std::exchange(state_.pending->is_sent, true)) return std::nullopt;
  return state_.pending->command;
}

void Session::take_reply(const CommandReply& reply) {
  using Outcome = CommandReply::Outcome;
  if (!state_.pending) return;
  if (reply.outcome == Outcome::kUnknown) {
    state_.pending->is_outcome_unknown = true;
    return discard_scans();
  }
  const PendingCommand pending = std::move(*state_.pending);
  state_.pending.reset();
  request_view();
  if (reply.outcome == Outcome::kDone) return confirm(pending, reply);
  if (reply.outcome == Outcome::kAwaitsApproval) {
    set_message(Tone::kWarning, reply.text);
  } else if (pending.is_repeated) {
    set_message(Tone::kError, "The repeated command was refused. " + as_sentence(reply.text) +
                                  " Check below whether the first one took effect.");
  } else {
    set_message(Tone::kError, "Refused. " + as_sentence(reply.text));
  }
  discard_scans();
}

/// Scans that waited for a failed command would replace its message before anyone has read it.
void Session::discard_scans() {
  if (scans_.empty()) return;
  scans_.clear();
  state_.message.text = join_sentences(state_.message.text, "Repeat the scans that followed.");
}

void Session::confirm(const PendingCommand& pending, const CommandReply& reply) {
  const std::string& name = pending.command.name;
  set_message(reply.text.empty() ? Tone::kDone : Tone::kWarning,
              join_sentences(pending.confirmation, as_sentence(reply.text)));
  state_.confirmed_command = name;
  state_.message_ms = reply.at_ms.value_or(state_.message_ms);
  const std::string lot = catalog::text_of(pending.command.arguments, "lot");
  // A problem report leaves the step as it is, with its selection and its entries.
  if (lot.empty() || name == command::kHold || name == command::kScrap) return;
  state_.has_sent_command = true;
  state_.track_in = {};
  // The lots of a batch are tracked out one by one.
  state_.lot_names = {lot};
  state_.remaining_batch_lots = pending.other_job_lots;
  if (state_.lots.size() > 1) state_.lots.resize(1);
  for (TrackOutEntries& entries : state_.track_outs) {
    if (entries.lot == lot) entries.position = {};  // Discards them at the next reply.
  }
}

}  // namespace cohort::services::operate
