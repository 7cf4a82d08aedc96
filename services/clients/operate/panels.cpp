// The row of actions, and the panels that ask for the reason of a correction or a problem report.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "services/clients/operate/form.h"

namespace cohort::services::operate {

namespace {

constexpr const char* kReasonField = "Reason";

bool is_logged_down(const scheduling::StationQueue& station) {
  return station.state.ends_with("-down");
}

}  // namespace

void Form::add_actions() {
  const bool shows_lot = state_.panel.kind == Panel::Kind::kNone;
  const TrackOutEntries* const entries = session_.track_out_entries();
  const auto add_command = [&](const std::string& text, const char* key, std::string_view name,
                               std::function<void()> press) {
    add_button({.kind = Kind::kPrimaryButton,
                .name = text,
                .span = 3,
                .hint = session_.refusal_of(name),
                .is_enabled = shows_lot && session_.can_send(name),
                .sends_command = true,
                .key = key},
               std::move(press));
  };
  add_grid(14);
  add_button({.kind = Kind::kButton,
              .name = "Deselect",
              .span = 2,
              .is_enabled = shows_lot && !state_.lot_names.empty()},
             [this] { session_.clear_lots(); });
  if (state_.pending && state_.pending->is_outcome_unknown) {
    add_button({.kind = Kind::kPrimaryButton,
                .name = "Send again",
                .span = 6,
                .is_enabled = session_.environment_.is_connected,
                .sends_command = true,
                .key = "F5"},
               [this, &pending = *state_.pending] {
                 pending.is_sent = pending.is_outcome_unknown = false;
                 pending.is_repeated = true;
                 session_.dismiss_message();
               });
  } else {
    if (entries != nullptr && state_.lots.front().is_unresolved) {
      add_panel_button("Not done…", Panel::Kind::kNotDone, command::kResolve).key = "F4";
    } else {
      add_panel_button("Abort…", Panel::Kind::kAbort, command::kAbort).key = "F2";
    }
    add_panel_button("Undo…", Panel::Kind::kUndo, command::kUndo).key = "F3";
    const bool has_lot = session_.can_send(command::kHold);
    add_panel_button("Problem…", Panel::Kind::kProblem,
                     has_lot ? command::kHold : command::kLogDown)
        .key = "F6";
  }
  // These are separate buttons, so that a double tap cannot track a lot in and straight out again.
  const std::size_t count = state_.lots.size();
  add_command(count > 1 ? fmt::format("Track in {} lots", count) : "Track in", "F7",
              command::kTrackIn, [this] { session_.track_in(); });
  const bool will_hold = entries != nullptr && entries->values.count_violations() > 0;
  add_command(will_hold ? "Track out and hold" : "Track out", "F8", command::kTrackOut,
              [this] { session_.track_out(); });
}

/// Adds a button that opens a panel, if the command `name` can be sent.
Control& Form::add_panel_button(const std::string& text, Panel::Kind kind, std::string_view name) {
  const bool is_problem = kind > Panel::Kind::kProblem;
  const bool is_reachable =
      state_.panel.kind == (is_problem ? Panel::Kind::kProblem : Panel::Kind::kNone);
  return add_button({.kind = Kind::kButton,
                     .name = text,
                     .span = 2,
                     .hint = session_.refusal_of(name),
                     .is_enabled = is_reachable && session_.can_send(name)},
                    [this, kind] {
                      state_.panel = {kind};
                      session_.dismiss_message();
                      if (kind != Panel::Kind::kProblem) session_.focus_ = kReasonField;
                    });
}

void Form::add_panel() {
  const Panel::Kind kind = state_.panel.kind;
  const LotStep* const lot = session_.single_lot();
  if (kind == Panel::Kind::kToolDown || kind == Panel::Kind::kToolUp) return add_tool_panel();
  if (kind == Panel::Kind::kProblem || lot == nullptr) return add_problem_choices();
  if (kind == Panel::Kind::kBrokenWafer) return add_broken_wafer_panel(*lot);
  if (kind != Panel::Kind::kHold) return add_correction_panel(*lot);
  add_reason(
      "Hold lot " + lot->lot,
      "A running op can still be tracked out. No further op starts until the hold is released.",
      {"Visual defect", "Process deviation", "Question for an engineer"});
  add_confirm_button(
      "Hold", {std::string(command::kHold), {{"lot", lot->lot}}},
      fmt::format("Lot {} is on hold{}.", lot->lot, lot->job ? " after this op" : ""));
}

void Form::add_problem_choices() {
  add_heading("Report a problem");
  add_grid(kColumns);
  add_panel_button("Hold lot…", Panel::Kind::kHold, command::kHold);
  add_panel_button("Wafer broken…", Panel::Kind::kBrokenWafer, command::kHold);
  if (is_logged_down(state_.station)) {
    add_panel_button("Tool up…", Panel::Kind::kToolUp, command::kLogUp);
  } else {
    add_panel_button("Tool down…", Panel::Kind::kToolDown, command::kLogDown);
  }
  if (session_.single_lot() == nullptr || state_.station.station.empty()) {
    add({.text = state_.station.station.empty()
                     ? "To log a tool down, scan it first."
                     : "To report a lot or a wafer, select one lot first.",
         .span = kColumns});
  }
  add_button({.kind = Kind::kButton, .name = "Back", .span = 2}, [this] { state_.panel = {}; });
}

/// Adds the panel's texts and its reason, and starts its last row of buttons.
void Form::add_reason(const std::string& heading, const std::string& effect,
                      const std::vector<std::string>& suggestions) {
  Panel& panel = state_.panel;
  if (!heading.empty()) add_heading(heading);
  add_grid(3);
  add({.text = effect, .span = 3});
  for (const std::string& suggestion : suggestions) {
    add_choice(suggestion, suggestion, panel.reason == suggestion,
               [&panel, suggestion] { panel.reason = suggestion; });
  }
  add_field({.kind = Kind::kTextField,
             .name = kReasonField,
             .text = panel.reason,
             .span = 3,
             .hint = "Type a reason, or tap one"},
            [&panel](const std::string& text) { panel.reason = text; });
  add_button({Kind::kButton, "Back"}, [&panel] { panel = {}; });
}

/// Adds a button that sends `request`. The reason follows any text that the request has for it.
void Form::add_confirm_button(const std::string& text, Command request, std::string confirmation) {
  const Panel& panel = state_.panel;
  const std::string reason = trimmed(panel.reason);
  const bool lacks_slots = panel.kind == Panel::Kind::kBrokenWafer && panel.broken_slots.empty();
  request.arguments["reason"] += reason;
  Control button{.kind = Kind::kPrimaryButton,
                 .name = text,
                 .hint = session_.refusal_of(request.name),
                 .is_enabled = !reason.empty() && !lacks_slots && session_.can_send(request.name),
                 .sends_command = true};
  add_button(std::move(button), [this, sent = std::move(request), done = std::move(confirmation)] {
    session_.send(sent, done);
  });
}

void Form::add_correction_panel(const LotStep& lot) {
  const std::string step = fmt::format("{} of {}", step_name(position_of(lot)), lot.lot);
  if (state_.panel.kind == Panel::Kind::kAbort) {
    add_reason("Abort " + step,
               "Not started: the wafers are untouched, and the lot returns to the queue.\n"
               "Abort and hold: the lot waits for an engineer's decision.",
               {"Wrong lot", "Wrong tool", "Tool fault"});
    const Command abort = command_at(command::kAbort, lot.lot, position_of(lot));
    Command not_started = abort;
    not_started.arguments["not_started"] = catalog::kTrue;
    add_confirm_button("Not started", std::move(not_started), fmt::format("Aborted {}.", step));
    add_confirm_button("Abort and hold", abort, fmt::format("Aborted {}.", step));
  } else if (state_.panel.kind == Panel::Kind::kUndo) {
    const std::string what =
        fmt::format("the track-out of {} from {}", lot.lot, step_name(undoable_step(lot)));
    add_reason("Undo " + what,
               "The op's record is marked as void. The lot is held until you track it out again, "
               "or mark the op as not done.",
               {"Wrong lot", "Wrong value", "Tracked out too early"});
    add_confirm_button("Undo track-out",
                       {std::string(command::kUndo),
                        {{"lot", lot.lot}, {"step", std::to_string(lot.undoable_step)}}},
                       fmt::format("Undid {}.", what));
  } else {
    add_reason(fmt::format("Mark {} as not done", step),
               "The lot returns to the queue, and the whole op runs again. Check the wafers "
               "first. If they may be partly processed, ask an engineer.",
               {"Wrong lot", "Wafers are unprocessed", "Engineer's decision"});
    add_confirm_button("Return to queue",
                       {std::string(command::kResolve),
                        {{"lot", lot.lot}, {"not_done", std::string(catalog::kTrue)}}},
                       fmt::format("Recorded {} as not done.", step));
  }
}

void Form::add_broken_wafer_panel(const LotStep& lot) {
  std::vector<std::int64_t>& broken = state_.panel.broken_slots;
  add_heading("Report a broken wafer of " + lot.lot);
  add_grid(2 * kColumns);
  add({.text = "Broken slots", .span = 2});
  for (const LotStep::Wafer& wafer : lot.wafer_slots) {
    add_choice(fmt::format("Slot {} is broken", wafer.slot), std::to_string(wafer.slot),
               std::ranges::count(broken, wafer.slot) > 0, [&broken, &wafer] {
                 if (std::erase(broken, wafer.slot) == 0) broken.push_back(wafer.slot);
                 std::ranges::sort(broken);
               });
  }
  const bool may_scrap = session_.refusal_of(command::kScrap).empty();
  add_reason({},
             may_scrap ? "Scrap: the wafers leave the lot for good, and the others continue.\n"
                         "Hold: the lot waits for an engineer's decision."
                       : "Only an engineer may scrap a wafer. The lot is held for that decision.",
             {"Dropped", "Broke in the tool", "Found broken"});
  const std::string slots =
      fmt::format("slot{} {}", broken.size() > 1 ? "s" : "", fmt::join(broken, ", "));
  add_confirm_button(
      "Hold",
      {std::string(command::kHold),
       {{"lot", lot.lot}, {"reason", "Broken wafer in " + slots + ": "}}},
      fmt::format("Reported {} of {} as broken, and held the lot. Ask an engineer to "
                  "scrap it; do not enter values for it.",
                  slots, lot.lot));
  add_confirm_button("Scrap",
                     {std::string(command::kScrap),
                      {{"lot", lot.lot},
                       {"slots", fmt::to_string(fmt::join(broken, ","))},
                       {"reason", "Broken wafer: "}}},
                     fmt::format("Scrapped {} of {}.", slots, lot.lot));
  grids.back().controls.back().kind = Kind::kButton;  // A scrap is final, so it is not the default.
}

void Form::add_tool_panel() {
  const std::string& tool = state_.station.station;
  if (state_.panel.kind == Panel::Kind::kToolUp) {
    add_reason(fmt::format("Return {} to production", tool), "Lots can be tracked in again.",
               {"Repaired", "Cleaned", "Checked; no fault found"});
    add_confirm_button("Return to production", {std::string(command::kLogUp), {{"station", tool}}},
                       tool + " is back in production.");
    return;
  }
  add_reason(fmt::format("Log {} down", tool),
             "The time counts as unscheduled downtime. No lot can be tracked in until the tool "
             "returns to production.",
             {"Tool fault", "Contamination", "Facilities outage"});
  add_confirm_button(
      "Log down",
      {std::string(command::kLogDown), {{"station", tool}, {"state", "unscheduled-down"}}},
      tool + " is logged down.");
}

}  // namespace cohort::services::operate
