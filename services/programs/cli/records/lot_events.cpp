#include "services/programs/cli/records/lot_events.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include <set>

#include "services/plant_book/rules/measurements.h"

namespace cohort::cli {
namespace {

namespace dispatch = services::dispatch;
using dispatch::Lot;
using dispatch::LotNote;
using dispatch::NoteKind;

constexpr std::int64_t kNsInMs = 1'000'000;

/// Returns the index of the lot's first own note. A child's notes start with its parent's.
std::size_t first_own_note(const Lot& lot) {
  for (std::size_t index = lot.notes.size(); index > 0; --index) {
    if (dispatch::lots_of_split(lot.notes[index - 1]).child == lot.id) return index;
  }
  return 0;
}

std::string operation_at(const LotNote& note) {
  if (!note.details.operation.empty()) return note.details.operation;
  return note.details.recipe.empty() ? std::string() : fmt::format("S{}", note.step);
}

/// Returns the time for which the hold in `lot.notes[placed]` has stopped this lot, if it has.
std::optional<Period> find_held_period(const LotRecord& record, std::size_t placed,
                                       std::size_t own) {
  const Lot& lot = record.lot;
  const LotNote& hold = lot.notes[placed];
  const auto first_later = lot.notes.begin() + static_cast<std::ptrdiff_t>(placed) + 1;
  const auto end = std::find_if(first_later, lot.notes.end(), [&hold](const LotNote& note) {
    return note.hold == hold.hold && note.kind != NoteKind::kHold;
  });
  const bool has_ended = end != lot.notes.end();
  if (has_ended && static_cast<std::size_t>(end - lot.notes.begin()) < own) return std::nullopt;
  const bool is_open = std::ranges::count(lot.holds, hold.hold, &dispatch::Hold::number) > 0;
  if (hold.text.starts_with("before step ") &&
      !hold.text.starts_with(fmt::format("before step {}:", has_ended ? end->step : lot.step)))
    return std::nullopt;
  Period held{hold.details.completed_utc_ms, lot.facts.closed_utc_ms};
  if (has_ended) {
    held.to_ms = end->details.completed_utc_ms;
  } else if (is_open && (lot.state == dispatch::LotState::kHeld || lot.facts.awaits_shipment)) {
    held.to_ms = record.read_at.ns / kNsInMs;
  } else if (!dispatch::is_over(lot.state) || lot.state == dispatch::LotState::kFinished) {
    return std::nullopt;
  }
  // A hold takes effect when the running step has ended, and a child lot exists from its split.
  const std::size_t steps =
      std::min<std::size_t>(has_ended ? end->history_size : SIZE_MAX, lot.history.size());
  if (steps > hold.history_size)
    held.from_ms = std::max(held.from_ms, lot.history[steps - 1].details.completed_utc_ms);
  if (placed < own)
    held.from_ms = std::max(held.from_ms, lot.notes[own - 1].details.completed_utc_ms);
  held.from_ms = std::min(held.from_ms, held.to_ms);
  return held;
}

void add_scraps(const LotRecord& record, std::vector<LotEvent>& events) {
  const Lot& lot = record.lot;
  for (const dispatch::WaferScrap& scrap : lot.genealogy.scraps) {
    const auto elapsed_ms =
        static_cast<double>(scrap.at_ms - lot.released_ms) / record.clock_factor;
    LotEvent event{.kind = "scrap",
                   .utc_ms = lot.facts.started_utc_ms + static_cast<std::int64_t>(elapsed_ms),
                   .wafers = 1,
                   .wafer = record.name_of(scrap.wafer),
                   .operation = fmt::format("S{}", scrap.step),
                   .reason = scrap.reason};
    for (const LotNote& note : lot.notes) {
      if (note.kind != NoteKind::kScrap || note.at_ms != scrap.at_ms || note.step != scrap.step)
        continue;
      // Commands between two ticks share their time.
      if (note.reason != scrap.reason || note.station != scrap.station) continue;
      event.utc_ms = note.details.completed_utc_ms;
      event.operation = operation_at(note);
      event.user = note.details.user;
    }
    // A scrap that was entered with a paper traveler happened before the next recorded step ended.
    if (scrap.history_size < lot.history.size())
      event.utc_ms =
          std::min(event.utc_ms, lot.history[scrap.history_size].details.completed_utc_ms);
    if (event.operation.empty())
      event.operation = lot.history.empty() ? "end of route" : operation_of(lot.history.back());
    events.push_back(std::move(event));
  }
  // The last scraps may have followed the finish.
  const auto late = std::min<std::ptrdiff_t>(lot.facts.closed_wafers - std::ssize(lot.wafers),
                                             std::ssize(lot.genealogy.scraps));
  if (lot.state != dispatch::LotState::kFinished || late <= 0) return;
  for (auto event = events.end() - late; event != events.end(); ++event)
    event->operation = kAfterFinish;
}

}  // namespace

Period Period::of(const services::scheduling::RecordFilter& filter) {
  Period period;
  if (filter.from) period.from_ms = filter.from->ns / kNsInMs;
  if (filter.to) period.to_ms = filter.to->ns / kNsInMs;
  return period;
}

std::string operation_of(const dispatch::StepRecord& step) {
  return step.details.operation.empty() ? fmt::format("S{}", step.step) : step.details.operation;
}

std::vector<RunStep> list_run_steps(const LotRecord& record) {
  const Lot& lot = record.lot;
  std::map<std::uint32_t, std::string> ancestors;  // Keyed by the number of steps at their split.
  std::string heir = lot.id;
  for (auto note = lot.notes.rbegin(); note != lot.notes.rend(); ++note) {
    const dispatch::SplitLots split = dispatch::lots_of_split(*note);
    if (split.child == heir) heir = ancestors[note->history_size] = split.parent;
  }
  const std::vector<bool> is_void = dispatch::find_void_records(lot.history.size(), lot.notes);
  std::vector<RunStep> steps;
  std::set<std::string> seen;
  std::string previous;
  for (std::uint32_t position = 0; position < lot.history.size(); ++position) {
    const dispatch::StepRecord& step = lot.history[position];
    if (is_void[position] || step.is_skipped()) continue;
    // A step number alone can mean another step after a route change.
    std::string key =
        operation_of(step) + (step.details.operation.empty() ? step.details.recipe : "");
    const bool measures_again = key == previous && (!step.quantities.empty() || step.measured);
    const bool is_rework = !seen.insert(key).second && !measures_again;
    const auto ancestor = ancestors.upper_bound(position);
    steps.push_back(
        {step, position, ancestor == ancestors.end() ? lot.id : ancestor->second, is_rework});
    previous = std::move(key);
  }
  return steps;
}

std::vector<LotEvent> list_events(const LotRecord& record) {
  const Lot& lot = record.lot;
  const dispatch::LotFacts& facts = lot.facts;
  std::vector<LotEvent> events;
  if (lot.parent.empty())
    events.push_back(
        {facts.is_imported ? "import" : "start", facts.started_utc_ms, facts.started_wafers});
  const std::size_t own = first_own_note(lot);
  for (std::size_t index = 0; index < lot.notes.size(); ++index) {
    const LotNote& note = lot.notes[index];
    LotEvent event{.kind = std::string(to_string(note.kind)),
                   .utc_ms = note.details.completed_utc_ms,
                   .operation = operation_at(note),
                   .user = note.details.user,
                   .text = note.text,
                   .reason = note.reason};
    if (note.kind == NoteKind::kHold) event.held = find_held_period(record, index, own);
    if (index < own && event.held) event.utc_ms = event.held->from_ms;
    if (note.kind == NoteKind::kShipment && facts.shipment) {
      event.utc_ms = facts.shipment->utc_ms;
      event.wafers = std::ssize(lot.wafers);
      event.text = facts.shipment->recipient;
    }
    if ((index >= own || event.held) && note.kind != NoteKind::kScrap)
      events.push_back(std::move(event));
  }
  add_scraps(record, events);
  const std::int64_t wafers = std::max<std::int64_t>(facts.closed_wafers, std::ssize(lot.wafers));
  if (lot.state == dispatch::LotState::kFinished)
    events.push_back({"out", facts.closed_utc_ms, wafers});
  if (lot.state == dispatch::LotState::kCancelled) {
    events.push_back({.kind = "cancel",
                      .utc_ms = facts.closed_utc_ms,
                      .wafers = wafers,
                      .reason = lot.end_reason});
  }
  std::multimap<std::int64_t, LotEvent> by_time;
  for (LotEvent& event : events) by_time.emplace(event.utc_ms, std::move(event));
  events.clear();
  for (auto& [utc_ms, event] : by_time) events.push_back(std::move(event));
  return events;
}

std::string describe_event(const LotEvent& event, const services::catalog::Calendar& calendar) {
  const bool is_plant_text = event.kind == "waiver" || event.kind == "correction" ||
                             event.kind == "amendment" ||
                             (event.kind == "hold" && event.user.empty());
  return is_plant_text ? calendar.with_dates(event.text) : event.text;
}

std::optional<double> cycle_time_hours(const Lot& lot) {
  if (lot.state != dispatch::LotState::kFinished || lot.facts.is_imported) return std::nullopt;
  return static_cast<double>(dispatch::out_time(lot) - lot.released_ms) / stations::kPlantHour;
}

std::vector<dispatch::QuantityValues> quantities_of(const dispatch::StepRecord& step) {
  if (!step.quantities.empty() || (step.values.wafers.empty() && !step.measured))
    return step.quantities;
  dispatch::QuantityValues quantity;
  quantity.name = "measured";
  for (const auto& [wafer, value] : step.values.wafers)
    quantity.wafers.push_back({wafer, {{0, value}}});
  if (quantity.wafers.empty()) quantity.wafers.push_back({{}, {{0, step.measured.value_or(0)}}});
  return {quantity};
}

std::string judge_value(const dispatch::QuantityValues& quantity, double value) {
  if (quantity.unit == stations::kPassFailUnit) return value == stations::kPass ? "pass" : "fail";
  if (!quantity.low && !quantity.high) return {};
  return value >= quantity.low.value_or(value) && value <= quantity.high.value_or(value) ? "pass"
                                                                                         : "fail";
}

std::string judge_wafer(const dispatch::QuantityValues& quantity,
                        const dispatch::WaferValues& wafer) {
  const dispatch::QuantityValues own{
      quantity.name,     quantity.unit,      quantity.low,      quantity.high, {wafer}, 0,
      quantity.mean_low, quantity.mean_high, quantity.max_range};
  if (!dispatch::describe_violations(own).empty()) return "fail";
  const bool has_limit = own.low || own.high || own.mean_low || own.mean_high || own.max_range;
  return has_limit || own.unit == stations::kPassFailUnit ? "pass" : "";
}

}  // namespace cohort::cli
