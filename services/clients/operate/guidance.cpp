// The Session methods that compose the message at the top of the screen.
#include <fmt/format.h>

#include "services/clients/operate/session.h"

namespace cohort::services::operate {

namespace {

/// Says how to continue with a lot that is held after an undo or abort.
std::string unresolved_advice(const LotStep& lot) {
  return lot.ended_ms
             ? "Correct the entries and tap Track out, or tap Not done if the op never ran."
             : "Tap Track out only if the op was completed, or Not done to run it again.";
}

Message advice_with_warnings(const std::string& warnings, const std::string& advice) {
  return {warnings.empty() ? Tone::kPrompt : Tone::kWarning, join_sentences(warnings, advice)};
}

}  // namespace

Message Session::message(const std::optional<ValueCell>& cursor) const {
  if (state_.pending) return pending_message(*state_.pending);
  if (!environment_.problem.text.empty()) return environment_.problem;
  if (!fault_.empty()) return {Tone::kError, "Cannot update this screen. " + as_sentence(fault_)};
  Message shown = state_.confirmed_command.empty() ? state_.message : confirmation();
  if (state_.panel.kind != Panel::Kind::kNone && shown.tone != Tone::kError) {
    const Panel& panel = state_.panel;
    if (panel.kind == Panel::Kind::kProblem) return {Tone::kPrompt, "Tap the kind of problem."};
    const bool lacks_slots = panel.kind == Panel::Kind::kBrokenWafer && panel.broken_slots.empty();
    return {Tone::kPrompt,
            lacks_slots ? "Tap the slot of each broken wafer." : "Give a reason, then confirm."};
  }
  if (shown.tone == Tone::kPrompt) {
    shown = guidance(cursor);
    shown.text = join_sentences(state_.message.text, shown.text);
  }
  shown.text = environment_.clock.with_times(shown.text);
  return shown;
}

Message Session::pending_message(const PendingCommand& pending) const {
  const std::string title =
      catalog::fill_in(pending.command.description().title, pending.command.arguments);
  if (!pending.is_outcome_unknown) {
    return {Tone::kPrompt, join_sentences(title + ": waiting for the reply…", state_.message.text)};
  }
  const std::string text = fmt::format(
      "{}: {} {}", title,
      pending.command.name == command::kTrackIn ? "no reply. Do not start processing."
                                                : "no reply, so the outcome is unknown.",
      environment_.is_connected ? "Tap Send again; it cannot take effect twice."
                                : "Send it again when the connection is back.");
  return {Tone::kError, join_sentences(text, state_.message.text)};
}

/// Returns the message that confirms a command, followed by what happens to the lot next.
Message Session::confirmation() const {
  const LotStep* const lot = single_lot();
  const std::string& name = state_.confirmed_command;
  const bool moves_lot = name == command::kTrackOut || name == command::kAbort ||
                         name == command::kUndo || name == command::kResolve;
  if (lot == nullptr || !state_.is_data_current || !moves_lot) return state_.message;
  std::string next =
      fmt::format("Next: {} on {}.", step_name(position_of(*lot)), allowed_tools_text(*lot));
  if (lot->recipe.empty()) next = as_sentence(lot->status);
  if (!lot->hold.empty()) next = fmt::format("On hold: {}.", lot->hold);
  if (lot->next_step.awaits_track_out) next = unresolved_advice(*lot);
  const bool has_rest = !state_.remaining_batch_lots.empty();
  if (has_rest) next += fmt::format(" Still in the tool: {}.", joined(state_.remaining_batch_lots));
  return {!lot->hold.empty() || has_rest ? Tone::kWarning : state_.message.tone,
          join_sentences(state_.message.text, next)};
}

Message Session::guidance(const std::optional<ValueCell>& cursor) const {
  if (environment_.needs_login) return {Tone::kWarning, "Log in to track lots in and out."};
  if (!state_.is_data_current) return {Tone::kPrompt, "Loading…"};
  if (state_.lots.empty()) {
    return {Tone::kPrompt, state_.station_name.empty() ? "Scan a tool or a lot."
                                                       : "Scan a lot, or tap one in the list."};
  }
  if (const TrackOutEntries* const entries = track_out_entries())
    return track_out_guidance(*entries, cursor);
  const LotStep* const lot = single_lot();
  if (lot == nullptr || is_ready_for_track_in()) return track_in_guidance();
  if (!lot->job) return {Tone::kPrompt, as_sentence(lot_status_text(*lot))};
  return {Tone::kPrompt, fmt::format("{} has a job at {}, which reports the end of the job itself.",
                                     lot->lot, lot->job->station)};
}

Message Session::track_in_guidance() const {
  const SelectedLots& lots = state_.lots;
  const TrackInEntries& entries = state_.track_in;
  for (const LotStep& lot : lots) {
    if (lot.hold.empty()) continue;
    return {Tone::kError,
            fmt::format("Cannot track in: {}. Ask an engineer.", lot_status_text(lot))};
  }
  const LotStep& first = lots.front();
  if (state_.station_name.empty()) {
    return {Tone::kPrompt, fmt::format("Scan the tool: {}.", allowed_tools_text(first))};
  }
  std::string warnings;
  for (const LotStep& lot : lots) {
    if (!lot.can_track_in) {
      return {Tone::kError,
              fmt::format("Cannot track in: {}.", lot.refusal.empty() ? lot.status : lot.refusal)};
    }
    warnings = join_sentences(warnings, as_sentence(lot.warning));
  }
  if (const std::string refusal = refusal_of(command::kTrackIn); !refusal.empty()) {
    return {Tone::kWarning, as_sentence(refusal)};
  }
  std::string next = entries.missing(state_.station, lots);
  if (entries.has_wrong_mask(first)) return {Tone::kError, next};
  if (const auto changed = entries.materials_with_new_batch(lots); !changed.empty()) {
    warnings = join_sentences(
        warnings, fmt::format("New batch of {}: check the ID.", joined(changed, " and ")));
  }
  if (next.empty() && entries.mask != first.next_step.mask) {
    next = fmt::format("Scan mask {} to check it, then tap Track in.", first.next_step.mask);
  } else if (next.empty()) {
    next = std::ssize(lots) < first.max_batch_lots
               ? "Tap Track in, or scan another lot for the batch."
               : "Tap Track in.";
  }
  return advice_with_warnings(warnings, next);
}

Message Session::track_out_guidance(const TrackOutEntries& entries,
                                    const std::optional<ValueCell>& cursor) const {
  if (const std::string refusal = refusal_of(command::kTrackOut); !refusal.empty()) {
    return {Tone::kWarning, as_sentence(refusal)};
  }
  const LotStep& lot = state_.lots.front();
  const Clock& clock = environment_.clock;
  const StepEnd end = entries.end(lot, clock);
  std::string warnings;
  std::string next = "Tap Track out when the op is complete.";
  if (lot.job && !state_.station_name.empty() && lot.job->station != state_.station_name) {
    warnings = fmt::format("{} has not been tracked out of {}.", lot.lot, lot.job->station);
    next = clock.origin_ms ? "If the op is done, tap when it ended, then Track out."
                           : "If the op is done, tap Track out.";
  }
  if (const int violations = entries.values.count_violations(); violations > 0) {
    warnings = join_sentences(warnings,
                              fmt::format("{} {} out of spec, so the lot will be held.", violations,
                                          violations == 1 ? "value is" : "values are"));
  }
  if (lot.is_unresolved) next = unresolved_advice(lot);
  if (end.utc_ms) {
    next = fmt::format("Tap Track out to record the end at {}.",
                       clock.format(*end.utc_ms - clock.origin_ms.value_or(0)));
  }
  std::string missing = entries.values.missing(cursor);
  if (missing.empty()) missing = end.problem;
  if (!missing.empty()) {
    const bool needs_advice = lot.is_unresolved && !cursor && !lot.ended_ms;
    next = needs_advice ? join_sentences(unresolved_advice(lot), missing) : missing;
  }
  return advice_with_warnings(warnings, next);
}

}  // namespace cohort::services::operate
