#include "services/plant_book/types/lot.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace cohort::services::dispatch {
namespace {

struct Transition {
  LotState from;
  LotEvent event;
  LotState to;
};

constexpr std::array kTransitions{
    Transition{LotState::kAwaitingMove, LotEvent::kMoveOrdered, LotState::kMoving},
    Transition{LotState::kAwaitingMove, LotEvent::kHold, LotState::kHeld},
    Transition{LotState::kAwaitingMove, LotEvent::kCancel, LotState::kCancelled},
    Transition{LotState::kMoving, LotEvent::kMoved, LotState::kWaiting},
    Transition{LotState::kMoving, LotEvent::kMovedOut, LotState::kFinished},
    Transition{LotState::kMoving, LotEvent::kNeverStarted, LotState::kAwaitingMove},
    Transition{LotState::kMoving, LotEvent::kOutcomeUnknown, LotState::kHeld},
    Transition{LotState::kWaiting, LotEvent::kStepOrdered, LotState::kReserved},
    Transition{LotState::kWaiting, LotEvent::kHold, LotState::kHeld},
    Transition{LotState::kWaiting, LotEvent::kCancel, LotState::kCancelled},
    Transition{LotState::kReserved, LotEvent::kStepStarted, LotState::kProcessing},
    Transition{LotState::kReserved, LotEvent::kStepDone, LotState::kAwaitingMove},
    Transition{LotState::kReserved, LotEvent::kNeverStarted, LotState::kWaiting},
    Transition{LotState::kReserved, LotEvent::kOutcomeUnknown, LotState::kHeld},
    Transition{LotState::kProcessing, LotEvent::kStepDone, LotState::kAwaitingMove},
    Transition{LotState::kProcessing, LotEvent::kNeverStarted, LotState::kWaiting},
    Transition{LotState::kProcessing, LotEvent::kOutcomeUnknown, LotState::kHeld},
    Transition{LotState::kHeld, LotEvent::kCancel, LotState::kCancelled},
    Transition{LotState::kAwaitingMove, LotEvent::kScrap, LotState::kScrapped},
    Transition{LotState::kWaiting, LotEvent::kScrap, LotState::kScrapped},
    Transition{LotState::kHeld, LotEvent::kScrap, LotState::kScrapped},
    Transition{LotState::kAwaitingMove, LotEvent::kMerge, LotState::kMerged},
    Transition{LotState::kWaiting, LotEvent::kMerge, LotState::kMerged},
    Transition{LotState::kHeld, LotEvent::kMerge, LotState::kMerged},
};

bool has_begun(const Lot& lot, const Hold& hold) {
  return hold.at_step <= lot.step;
}

}  // namespace

void apply_amendments(std::vector<StepRecord>& steps, const std::vector<LotNote>& notes) {
  for (const LotNote& note : notes) {
    if (note.amended.empty() || note.amended_position >= steps.size()) continue;
    StepRecord& record = steps[note.amended_position];
    // The positions are shifted if the archive has lost some of the lot's steps.
    if (record.step == note.amended.front().step && record.pass == note.amended.front().pass)
      record = note.amended.front();
  }
}

std::vector<bool> find_void_records(std::size_t steps, const std::vector<LotNote>& notes) {
  std::vector<bool> is_void(steps);
  for (const LotNote& note : notes) {
    const std::size_t end = std::min<std::size_t>(note.history_size, steps);
    for (std::size_t at = end - std::min<std::size_t>(end, note.void_records); at < end; ++at)
      is_void[at] = true;
  }
  return is_void;
}

SplitLots lots_of_split(const LotNote& note) {
  // The text ends with "lot PARENT to lot CHILD", and lot names have no spaces.
  constexpr std::string_view kSeparator = " to lot ";
  const std::size_t end = note.text.rfind(kSeparator);
  if (note.kind != NoteKind::kSplit || end == std::string::npos || end == 0) return {};
  const std::size_t start = note.text.rfind(' ', end - 1) + 1;
  return {note.text.substr(start, end - start), note.text.substr(end + kSeparator.size())};
}

const PendingCheck* awaited_check(const Lot& lot) {
  for (const WaferGroup& group : lot.groups) {
    for (const PendingCheck& check : group.past.pending_checks) {
      if (!check.is_waived) return &check;
    }
  }
  return nullptr;
}

bool must_hold(const Lot& lot) {
  return std::ranges::any_of(lot.holds, [&lot](const Hold& hold) { return has_begun(lot, hold); });
}

std::string hold_text(const Lot& lot) {
  std::string text;
  for (const Hold& hold : lot.holds) {
    if (has_begun(lot, hold)) text += (text.empty() ? "" : "; ") + hold.reason;
  }
  return text;
}

/// A step follows the one before it, or the lot was sent back to an earlier one, or to another
/// version of its route.
Result<void> check_history(const Lot& lot) {
  std::uint16_t pass = lot.earlier.last_pass;
  auto next = static_cast<std::uint16_t>(lot.earlier.last_step + 1);
  const auto is_rerouted = [&](std::uint16_t until) {
    return std::ranges::any_of(lot.rerouted,
                               [&](std::uint16_t began) { return began > pass && began <= until; });
  };
  const auto follows = [&](std::uint16_t step, std::uint16_t on_pass) {
    if (on_pass == pass) return step == next;
    return on_pass > pass && step >= 1 && (step <= next || is_rerouted(on_pass));
  };
  for (const StepRecord& record : lot.history) {
    if (!follows(record.step, record.pass)) {
      return make_error(Errc::kCorrupt,
                        fmt::format("lot {}: step {} out of order", lot.id, record.step));
    }
    pass = record.pass;
    next = static_cast<std::uint16_t>(record.step + 1);
  }
  if (follows(lot.step, lot.pass)) return {};
  return make_error(Errc::kCorrupt,
                    fmt::format("lot {}: history of {} steps does not lead to step {}", lot.id,
                                lot.history.size(), lot.step));
}

std::optional<PlantTime> deadline_of(const Lot& lot) {
  const auto first = std::ranges::min_element(lot.timers, {}, &QueueTimer::until_ms);
  return first == lot.timers.end() ? std::nullopt : std::optional(first->until_ms);
}

std::optional<LotState> next_state(LotState state, LotEvent event) {
  for (const Transition& transition : kTransitions) {
    if (transition.from == state && transition.event == event) return transition.to;
  }
  return std::nullopt;
}

}  // namespace cohort::services::dispatch
