#include "services/planning/forecast/engine/lot_script.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "platform/base/feature_table.h"
#include "services/plant_book/rules/lots.h"
#include "services/plant_book/rules/working_time.h"
#include "services/plant_book/state/wafer_groups.h"
#include "stations/model/lot_draws.h"

namespace cohort::services::planning {

using simulation::NextStep;
using simulation::StartingState;
using stations::LotDraws;

static_assert(simulation::kMaxLotWait == dispatch::limits::kMaxWait &&
              simulation::kMaxHotLotWait == dispatch::limits::kMaxHotLotWait);

LotScript::LotScript(const ForecastFab& fab, ToolCalendars& calendars,
                     stations::PlantTime origin_ms, Ms length, std::uint64_t max_recorded_jobs)
    : fab_(fab),
      calendars_(calendars),
      origin_ms_(origin_ms),
      length_(length),
      max_recorded_jobs_(max_recorded_jobs),
      derives_rules_(fab.book.rules().has(feature::kDerivedRules)),
      has_vehicles_(!fab.book.model.has_manual_transport),
      vehicles_(fab),
      upstream_(fab.plant.fab) {}

// ---- adding lots

LotScript::Lot& LotScript::add_lot(ForecastLot result, std::uint32_t route_version,
                                   dispatch::Priority priority) {
  Lot& lot = lots_.emplace_back();
  lot.key = LotDraws::key_of(result.lot);
  lot.route = fab_.route_of(result.product, route_version);
  lot.first_step = fab_.plant.fab.routes[lot.route].first;
  lot.last_step = static_cast<std::uint16_t>(fab_.routes[lot.route].route->steps.size());
  lot.priority = priority;
  lot.wait_from = result.released_ms - origin_ms_;
  details_.emplace_back().result = std::move(result);
  return lot;
}

StartingState::Lot LotScript::starting_state(Lot& lot, std::size_t wafers) {
  const ForecastLot& result = details_of(lot).result;
  return {.released = result.released_ms - origin_ms_,
          .due = result.due_ms - origin_ms_,
          .wafers = static_cast<std::uint16_t>(wafers),
          .priority = static_cast<std::uint8_t>(simulation::kPlantPriority +
                                                std::to_underlying(lot.priority))};
}

StartingState::Lot LotScript::add_wip(const dispatch::Lot& source) {
  using dispatch::LotState;
  Lot& lot = add_lot({source.id, source.product, source.released_ms, source.due_ms, std::nullopt},
                     source.route, source.priority);
  lot.step = source.step;
  lot.pass = source.pass;
  if (dispatch::history_size(source) > 0) {
    lot.wait_from = dispatch::last_completed_ms(source) - origin_ms_;
  }
  for (const dispatch::Hold& hold : source.holds) lot.hold_at = std::min(lot.hold_at, hold.at_step);
  if (source.state == LotState::kHeld || lot.hold_at <= lot.step) lot.hold_at = 0;
  LotDetails& details = details_of(lot);
  details.reworks = source.flow.reworks;
  details.timers = source.timers;
  lot.has_timers = !source.timers.empty();
  for (const auto& [step, name] : source.flow.dedications) {
    details.dedications[step] = index_in_group(name);
    lot.has_manual_dedications |= fab_.routes[lot.route].route->rule_at(step).same_tool_as == 0;
  }
  if (derives_rules_) add_past(lot, source);

  StartingState::Lot state = starting_state(lot, source.wafers.size());
  if (source.state == LotState::kReserved || source.state == LotState::kProcessing) {
    set_upstream_of(lot, lot.step + 1);
    return state;
  }
  lot.area = area_index(fab_.book.model.layout, source.area);
  lot.ready = source.flow.wait_until_ms - origin_ms_;
  const bool has_arrived = source.state == LotState::kWaiting;
  lot.needs_transfer = has_vehicles_ && !has_arrived;
  if (has_vehicles_ && source.state == LotState::kMoving) {
    set_upstream_of(lot, lot.step < lot.hold_at ? lot.step : 0);
    return state;
  }
  state.next = send(lot, has_vehicles_ || has_arrived ? source.since_ms - origin_ms_ : 0);
  return state;
}

void LotScript::add_past(const Lot& lot, const dispatch::Lot& source) {
  LotDetails& details = details_of(lot);
  details.owed.insert(lot.step);
  for (const dispatch::WaferGroup& group : source.groups) {
    details.sample_keys.push_back(group.past.sample_key);
    for (const std::uint16_t step : group.past.owed) details.owed.insert(step);
    for (const dispatch::Visit& visit : group.past.visits) {
      stations::PlantTime& start_ms =
          details.zone_starts.try_emplace(visit.step, visit.completed_ms).first->second;
      start_ms = std::min(start_ms, visit.completed_ms);
    }
    for (const auto& [step, tool] : group.overrides.dedications) {
      if (!tool.empty()) details.manual_dedications.insert(step);
    }
    for (const auto& [step, rule] : fab_.routes[lot.route].route->step_rules) {
      if (step < lot.step && group.past.completed.contains(step)) details.owed.insert(step);
      // Lot::flow omits the required tools that apply only after a rework or a skip.
      if (rule.same_tool_as == 0 || group.overrides.dedications.contains(step)) continue;
      const auto& visits = group.past.visits;
      const auto visit = std::ranges::find(visits, rule.same_tool_as, &dispatch::Visit::step);
      if (visit != visits.end() && !visit->station.empty())
        details.dedications.try_emplace(step, index_in_group(visit->station));
    }
  }
}

StartingState::Lot LotScript::add_start(const LotStart& start, bool is_planned) {
  const dispatch::ReleaseLots& command = start.command;
  const auto [wafers, due_in_ms, step] = command.options;
  const std::uint16_t route = fab_.route_of(command.product, 0);
  const stations::Product& product = *fab_.routes[route].product;
  Ms due_ms = start.at_ms + (due_in_ms != 0 ? due_in_ms : fab_.plant.fab.lots[route].due_after);
  if (due_in_ms == 0 && fab_.book.planned_model)
    due_ms = default_due_ms(fab_.book, product, start.at_ms);
  Lot& lot = add_lot({command.lot, command.product, start.at_ms, due_ms, std::nullopt}, 0,
                     command.priority);
  StartingState::Lot state = starting_state(lot, start_size(product, command.options));
  if (step != 0) lot.step = step;
  if (derives_rules_) {
    details_of(lot).sample_keys = {lot.key};
    if (step != 0) details_of(lot).owed.insert(step);
  }
  const Ms wait = step != 0 ? 0 : skip_unsampled_steps(lot);
  const Ms now = std::max<Ms>(0, state.released);
  lot.ready = now + wait;
  lot.needs_transfer = has_vehicles_;
  state.next = send(lot, now);
  if (!is_planned) set_upstream_of(lot, 0);
  return state;
}

// ---- results

bool LotScript::have_ended(std::size_t count) const {
  return std::ranges::all_of(std::span(lots_).first(count),
                             [](const Lot& lot) { return lot.phase == Phase::kEnded; });
}

std::vector<ForecastLot> LotScript::take_results(Ms end) {
  std::vector<ForecastLot> results;
  for (Lot& lot : lots_) {
    ForecastLot& result = details_of(lot).result;
    if (result.released_ms > origin_ms_ + end && !result.finished_ms) continue;
    enter(lot, Phase::kEnded, end);
    result.moves = lot.moves;
    result.queued_ms = lot.queued;
    result.on_tool_ms = lot.on_tool;
    results.push_back(std::move(result));
  }
  std::ranges::sort(results, {}, &ForecastLot::lot);
  return results;
}

void LotScript::enter(Lot& lot, Phase phase, Ms now) const {
  const Ms spent = std::max<Ms>(0, std::min(now, length_) - std::max<Ms>(0, lot.since));
  if (lot.phase == Phase::kQueued) lot.queued += spent;
  if (lot.phase == Phase::kOnTool) lot.on_tool += spent;
  lot.phase = phase;
  lot.since = now;
}

// ---- the engine's questions and events

std::uint16_t LotScript::index_in_group(std::uint32_t tool) const {
  return static_cast<std::uint16_t>(tool - fab_.first_tools[fab_.tools[tool]->family]);
}

std::uint16_t LotScript::index_in_group(const std::string& tool) const {
  constexpr std::uint16_t kRemovedTool = simulation::kAnyTool - 1;
  const auto found = fab_.find_tool(tool);
  return found ? index_in_group(*found) : kRemovedTool;
}

bool LotScript::is_qualified(std::uint32_t tool, std::uint32_t step) const {
  const ForecastFab::Step& given = fab_.steps[step];
  return !given.is_restricted || fab_.qualified[given.recipe][index_in_group(tool)];
}

Ms LotScript::wait_limit(std::uint32_t lot) const {
  const bool is_hot = lots_[lot].priority != dispatch::Priority::kNormal;
  return lots_[lot].wait_from +
         (is_hot ? dispatch::limits::kMaxHotLotWait : dispatch::limits::kMaxWait);
}

bool LotScript::skips_batch_wait(std::uint32_t lot) const {
  return lots_[lot].priority == dispatch::Priority::kSuperHot;
}

std::optional<LotScript::Breakdown> LotScript::next_breakdown(std::uint32_t tool, Ms from) {
  const auto next = calendars_.find(tool, from);
  return next && next->down < from ? calendars_.find(tool, next->up) : next;
}

void LotScript::on_arrival(simulation::Arrival& arrival, Ms now) {
  Lot& lot = lots_[arrival.lot];
  if (lot.has_timers) arrival.deadline = deadline_of(lot);
  if (lot.needs_transfer) return;
  enter(lot, Phase::kQueued, now);
  // At a queue-time gate, the wait counts from the previous track-out.
  if (!step_of(lot).starts_limit) lot.wait_from = now;
  set_upstream_of(lot, lot.step + 1);
  if (lot.has_manual_dedications || step_of(lot).rule.same_tool_as != 0) {
    const auto& dedications = details_of(lot).dedications;
    if (const auto tool = dedications.find(lot.step); tool != dedications.end())
      arrival.tool = tool->second;
  }
}

Ms LotScript::deadline_of(const Lot& lot) {
  Ms first = std::numeric_limits<Ms>::max();
  for (const dispatch::QueueTimer& timer : details_of(lot).timers) {
    Ms deadline = timer.until_ms - origin_ms_;
    if (lot.needs_transfer && lot.step < timer.to_step) {
      deadline -= step_of(lot).in_tool_ms + stations::shortest_way(fab_.book.model,
                                                                   *fab_.routes[lot.route].route,
                                                                   lot.step, timer.to_step);
    }
    first = std::min(first, deadline);
  }
  return std::max<Ms>(1, first);
}

Ms LotScript::on_track_in(std::span<const std::uint32_t> lots, std::uint32_t tool, Ms now) {
  if (const Lot& lot = lots_[lots.front()]; lot.needs_transfer) {
    for (const std::uint32_t id : lots) lots_[id].tool = tool;
    return vehicles_.depart(tool, lot.area, destination_of(lot));
  }
  ++job_count_;
  for (const std::uint32_t id : lots) {
    Lot& lot = lots_[id];
    enter(lot, Phase::kOnTool, now);
    lot.job = job_count_;
    lot.tool = tool;
  }
  const Lot& first = lots_[lots.front()];
  const ForecastFab::Step& step = step_of(first);
  return LotDraws(first.key, first.pass, first.step).process_ms(step.in_tool_ms, step.spread_ms);
}

NextStep LotScript::on_track_out(std::uint32_t id, Ms now) {
  Lot& lot = lots_[id];
  if (std::exchange(lot.needs_transfer, false)) {
    vehicles_.arrive(lot.tool);
    return send(lot, now);
  }
  if (now <= length_) ++lot.moves;
  if (now <= length_ && lot.job <= max_recorded_jobs_) {
    details_of(lot).result.steps.push_back({.step = lot.step,
                                            .order = lot.job,
                                            .station = fab_.tools[lot.tool]->name,
                                            .started_ms = origin_ms_ + lot.since,
                                            .completed_ms = origin_ms_ + now,
                                            .pass = lot.pass});
  }
  enter(lot, Phase::kInTransit, now);
  lot.wait_from = now;
  const ForecastFab::Step& done = step_of(lot);
  const std::uint16_t number = lot.step;
  const std::uint16_t pass = lot.pass;
  if (done.dedicates) dedicate(lot, index_in_group(lot.tool));
  if (derives_rules_ && done.starts_limit) details_of(lot).zone_starts[number] = origin_ms_ + now;
  const Ms wait = leave_step(lot);
  if (lot.has_timers || done.starts_limit) update_timers(lot, number, now);
  if (derives_rules_ && lot.pass != pass) restore_timers(lot);
  lot.area = done.area;
  lot.ready = now + wait;
  lot.needs_transfer = has_vehicles_;
  return send(lot, now);
}

// ---- routing

void LotScript::set_upstream_of(Lot& lot, int step) {
  const auto position = static_cast<std::uint16_t>(step);
  upstream_.move(lot.route, std::exchange(lot.upstream_of, position), position);
}

void LotScript::dedicate(const Lot& lot, std::uint16_t tool) {
  for (const std::uint16_t later : fab_.dedicated_steps.at(lot.fab_step())) {
    LotDetails& details = details_of(lot);
    if (!details.manual_dedications.contains(later)) details.dedications[later] = tool;
  }
}

void LotScript::update_timers(Lot& lot, std::uint16_t completed_step, Ms now) {
  std::vector<dispatch::QueueTimer>& timers = details_of(lot).timers;
  for (const stations::QueueLimit& limit : fab_.routes[lot.route].route->queue_limits) {
    if (limit.from_step != completed_step) continue;
    timers.push_back({limit.from_step, limit.to_step, origin_ms_ + now + limit.limit_ms});
  }
  std::erase_if(timers, [&](const dispatch::QueueTimer& timer) {
    return timer.to_step == completed_step || timer.to_step < lot.step ||
           timer.from_step >= lot.step;
  });
  lot.has_timers = !timers.empty();
}

void LotScript::restore_timers(Lot& lot) {
  LotDetails& details = details_of(lot);
  details.timers.clear();
  for (const stations::QueueLimit& limit : fab_.routes[lot.route].route->queue_limits) {
    const auto start = details.zone_starts.find(limit.from_step);
    if (start == details.zone_starts.end() || !dispatch::is_in_zone(limit, lot.step)) continue;
    details.timers.push_back({limit.from_step, limit.to_step, start->second + limit.limit_ms});
  }
  lot.has_timers = !details.timers.empty();
}

Ms LotScript::leave_step(Lot& lot) {
  const ForecastFab::Step& done = step_of(lot);
  const stations::ReworkLoop& loop = done.rule.rework;
  if (loop.rate_ppm > 0 && LotDraws(lot.key, lot.pass, lot.step).is_reworked(loop.rate_ppm)) {
    if (++details_of(lot).reworks[lot.step] > loop.max_reworks) {
      lot.hold_at = 0;
    } else if (loop.route_steps > 0) {
      ++lot.step;
    } else {
      close_loop(lot, lot.step);
    }
    return 0;
  }
  if (done.returns_to != 0) {
    close_loop(lot, fab_.routes[lot.route].route->rework_origin(lot.step));
    return done.rule.wait_after_ms;
  }
  const Ms wait = step_forward(lot);
  return wait + skip_unsampled_steps(lot);
}

void LotScript::close_loop(Lot& lot, std::uint16_t inspection) {
  const stations::Route& route = *fab_.routes[lot.route].route;
  ++lot.pass;
  lot.step = route.rule_at(inspection).rework.to_step;
  if (!derives_rules_) return;
  for (std::uint16_t step = lot.step; step <= inspection; ++step) {
    const bool is_measured = stations::is_measuring_step(fab_.book.model, route, step) &&
                             route.spec_at(step).edit != stations::StepEdit::kReworkOnly;
    if (step == lot.step || step == inspection || is_measured) details_of(lot).owed.insert(step);
  }
}

bool LotScript::is_sampled(const Lot& lot, std::uint32_t rate_ppm) {
  if (!derives_rules_) return LotDraws(lot.key, lot.pass, lot.step).is_sampled(rate_ppm);
  const LotDetails& details = details_of(lot);
  return details.owed.contains(lot.step) ||
         std::ranges::any_of(details.sample_keys, [&](std::uint64_t key) {
           return LotDraws(key, 0, lot.step).is_sampled(rate_ppm);
         });
}

Ms LotScript::step_forward(Lot& lot) {
  const stations::StepRule& rule = step_of(lot).rule;
  ++lot.step;
  for (std::uint16_t i = 0; i < rule.rework.route_steps; ++i, ++lot.step) {
    if (step_of(lot).dedicates) dedicate(lot, simulation::kAnyTool);
  }
  return rule.wait_after_ms;
}

Ms LotScript::skip_unsampled_steps(Lot& lot) {
  Ms wait = 0;
  while (lot.step <= lot.last_step) {
    const std::uint32_t rate_ppm = step_of(lot).rule.sampling_ppm;
    if (rate_ppm == stations::kAlwaysPpm || is_sampled(lot, rate_ppm)) break;
    if (step_of(lot).dedicates && !derives_rules_) dedicate(lot, simulation::kAnyTool);
    wait += step_forward(lot);
  }
  return wait;
}

NextStep LotScript::send(Lot& lot, Ms now) {
  const bool is_done = lot.step > lot.last_step;
  const bool is_blocked = lot.step >= lot.hold_at || (!is_done && !step_of(lot).is_released);
  if (!is_blocked && (lot.needs_transfer || !is_done)) {
    set_upstream_of(lot, lot.step);
    if (lot.needs_transfer) return {lot.fab_step() - 1, now};
    return {lot.fab_step(), std::max(now, lot.ready)};
  }
  if (!is_blocked && now <= length_) details_of(lot).result.finished_ms = origin_ms_ + now;
  set_upstream_of(lot, 0);
  lot.phase = Phase::kEnded;
  return {};
}

}  // namespace cohort::services::planning
