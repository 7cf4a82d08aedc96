#include "services/planning/forecast/offline_plant.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <span>
#include <utility>

#include "platform/base/feature_table.h"
#include "services/planning/forecast/simulated_operators.h"

namespace cohort::services::planning {
namespace {

using dispatch::Command;
using stations::PlantTime;

/// Stations fail and are repaired for ever: if there were no other events for so long, no lot gets
/// out any more.
constexpr PlantTime kStandsMost = 4 * stations::kPlantWeek;

Result<void> check(const PlanOptions& options) {
  if (options.weeks == 0)
    return make_error(Errc::kInvalidArgument, "the plan must cover at least one week");
  if (options.model.weekly_lots() > 0) return {};
  return make_error(Errc::kInvalidArgument,
                    "the plant file has no planned starts; set weekly_lots for a product");
}

/// Each week is planned a week ahead, so that the book always knows that more lots come.
Result<void> plan_week(OfflinePlant& plant, const PlanOptions& options, std::uint32_t week) {
  dispatch::ReleasePlan plan;
  plan.lots_most = options.lots_most;
  plan.from_ms = week * stations::kPlantWeek;
  plan.seed = options.seed == 0 ? 0 : options.seed + week;
  const auto applied = plant.command(plan);
  if (!applied) return std::unexpected(applied.error());
  if (applied->refused) return std::unexpected(*applied->refused);
  return {};
}

PlanResult result_of(const dispatch::PlantBook& book, PlantTime last_release) {
  PlanResult result;
  result.report = dispatch::report_of(book);
  result.short_batches = book.book().short_batches;
  result.digest = book.digest();
  const PlantTime from = last_release / 4;
  const double window = static_cast<double>(std::max<PlantTime>(1, last_release - from));
  for (const dispatch::BookStation& station : book.book().stations) {
    const PlantTime busy = dispatch::busy_between(book.book(), station.name, from, last_release);
    result.steady.push_back({station.name, static_cast<double>(busy) / window});
  }
  return result;
}

Command condition_of(const std::string& station, const stations::EquipmentEvent& event) {
  auto condition = dispatch::Condition::kUp;
  if (event.outage) {
    condition = event.outage->why == stations::Downtime::kFailure
                    ? dispatch::Condition::kFailed
                    : dispatch::Condition::kMaintenance;
  }
  return dispatch::StationCondition{station, condition, event.at_ms};
}

}  // namespace

std::string OfflinePlant::key_of(std::uint64_t order) {
  return fmt::format("order-{}", order);
}

OfflinePlant::OfflinePlant(const PlanOptions& options) : book_(options.model, options.policy) {
  // Plans that the first release can make keep its results.
  if (options.policy == dispatch::Policy::kPlannedClock ||
      stations::has_process_rules(options.model) || needs_operators(options.model) ||
      stations::has_planning_fields(options.model) ||
      stations::exceeds_legacy_limits(options.model)) {
    book_.apply(dispatch::UseLevel{kNewestLevel}, 0);
  }
  book_ = with_simulated_operators(book_);
  operators_ = SimulatedOperators(book_.book(), 0);
  for (const stations::Station& station : options.model.stations) {
    const stations::StationModel model = stations::station_model(book_.book().model, station);
    if (model.family.kind == stations::EquipmentKind::kTransferController) {
      fleets_.emplace(station.name, stations::Fleet(model));
      continue;
    }
    const auto machine = machines_.emplace(station.name, stations::Machine(model));
    machine.first->second.begin_upkeep(0, options.seed);
    machine_events_.set(station.name, machine.first->second.next_event());
  }
  plan_sign_offs({});
}

Result<dispatch::Applied> OfflinePlant::command(const Command& command) {
  dispatch::Applied applied = book_.apply(command, now_ms_);
  if (watcher_) watcher_(book_, applied);
  plan_sign_offs(applied.changed);
  if (auto carried = carry_out(applied.orders); !carried) return std::unexpected(carried.error());
  return applied;
}

void OfflinePlant::plan_sign_offs(const dispatch::ChangedRows& changed) {
  const dispatch::Book& book = book_.book();
  const auto plan_sign_off = [&](const dispatch::BookStation& station) {
    const auto& plans = book.family_of(station).pm_plans;
    if (plans.empty()) return;
    const auto plan = std::ranges::find(plans, station.pm.due_plan, &stations::PmPlan::name);
    const bool is_needed = station.pm.started_ms && plan != plans.end() && plan->needs_sign_off;
    sign_offs_.set(station.name, is_needed ? std::optional(*station.pm.started_ms + plan->length_ms)
                                           : std::nullopt);
  };
  if (changed.all) std::ranges::for_each(book.stations, plan_sign_off);
  for (const std::size_t index : changed.stations) plan_sign_off(book.stations[index]);
}

std::vector<stations::EquipmentEvent> OfflinePlant::advance_stations(
    std::vector<Command>& changes) {
  std::vector<stations::EquipmentEvent> completed;
  for (const std::string& name : machine_events_.due(now_ms_)) {
    stations::Machine& machine = machines_.at(name);
    for (stations::EquipmentEvent& event : machine.advance(now_ms_)) {
      if (event.kind == stations::EquipmentEvent::Kind::kCompleted) {
        completed.push_back(std::move(event));
        on_blocks_.erase(name);
      } else {
        changes.push_back(condition_of(name, event));
      }
    }
    machine_events_.set(name, machine.next_event());
  }
  for (const std::string& name : fleet_events_.due(now_ms_)) {
    stations::Fleet& fleet = fleets_.at(name);
    for (stations::EquipmentEvent& event : fleet.advance(now_ms_)) {
      completed.push_back(std::move(event));
    }
    fleet_events_.set(name, fleet.next_event());
  }
  for (const std::string& name : sign_offs_.due(now_ms_)) {
    changes.emplace_back(
        dispatch::CompletePm{name, book_.book().station(name)->pm.due_plan, "simulated"});
    sign_offs_.set(name, std::nullopt);
  }
  for (const std::string& name : track_outs_.due(now_ms_)) {
    changes.emplace_back(dispatch::TrackOut{name, book_.book().lot(name)->step});
    track_outs_.set(name, std::nullopt);
  }
  return completed;
}

std::vector<stations::EquipmentEvent> OfflinePlant::unload(
    std::vector<stations::EquipmentEvent> completed) {
  for (stations::EquipmentEvent& event : completed) {
    const dispatch::Order& order = book_.book().orders.at(running_.at(event.job.key));
    const PlantTime out_ms = operators_.unload(book_.book(), order, now_ms_, now_ms_);
    if (out_ms > now_ms_) event.status.completed_ms = out_ms;
    unloads_.emplace(out_ms, std::move(event));
  }
  completed.clear();
  while (!unloads_.empty() && unloads_.begin()->first <= now_ms_) {
    completed.push_back(std::move(unloads_.extract(unloads_.begin()).mapped()));
  }
  return completed;
}

Result<bool> OfflinePlant::next(std::optional<PlantTime> until_ms) {
  std::optional<PlantTime> at = book_.next_tick();
  const auto consider = [&at](std::optional<PlantTime> event) {
    if (event && (!at || *event < *at)) at = event;
  };
  consider(until_ms);
  consider(operators_.next_event());
  if (!unloads_.empty()) consider(unloads_.begin()->first);
  // A long shutdown does not mean that the lots are blocked.
  if (const auto next = operators_.next_event(); next > now_ms_ + stations::kPlantWeek)
    worked_ms_ = *next;
  for (const Agenda* agenda : {&machine_events_, &fleet_events_, &sign_offs_, &track_outs_})
    consider(agenda->next_ms());
  for (const std::string& name : on_blocks_) consider(machines_.at(name).next_area(now_ms_));
  if (!at) return false;
  now_ms_ = std::max(now_ms_, *at);
  std::vector<Command> changes;
  const std::vector<stations::EquipmentEvent> completed = unload(advance_stations(changes));
  free_blocks();
  // Stations that are down come first: no order goes there.
  if (changes.empty() && completed.empty()) changes.push_back(dispatch::Tick{});
  for (const Command& change : changes) {
    if (const auto told = command(change); !told) return std::unexpected(told.error());
  }
  if (!completed.empty()) worked_ms_ = now_ms_;
  for (const stations::EquipmentEvent& event : completed) {
    if (auto done = complete(event); !done) return std::unexpected(done.error());
  }
  if (operators_.advance(now_ms_)) {
    if (const auto told = command(dispatch::Tick{}); !told) return std::unexpected(told.error());
  }
  if (auto departed = let_depart(); !departed) return std::unexpected(departed.error());
  return true;
}

const dispatch::Order* OfflinePlant::move_of(const stations::Machine& vehicle) const {
  if (!vehicle.station().moves() || vehicle.running() == nullptr) return nullptr;
  const dispatch::Order& order = book_.book().orders.at(running_.at(vehicle.running()->job.key));
  return stations::blocks_of(order.move.way).empty() ? nullptr : &order;
}

bool OfflinePlant::runs(std::uint64_t order) const {
  return running_.contains(key_of(order));
}

void OfflinePlant::free_blocks() {
  for (const std::string& name : on_blocks_) {
    const stations::Machine& machine = machines_.at(name);
    const dispatch::Order* const order = move_of(machine);
    if (order == nullptr) continue;
    const std::span way(order->move.way);
    const std::size_t behind = stations::stretches_behind(way, machine.areas_reached(now_ms_));
    const auto free = way_.keep(order->id, stations::blocks_of(way.subspan(behind)));
    departing_.insert(departing_.end(), free.begin(), free.end());
  }
}

bool OfflinePlant::stands() const {
  const dispatch::Book& book = book_.book();
  return running_.empty() && book.plan.empty() && now_ms_ - worked_ms_ > kStandsMost &&
         std::ranges::none_of(book.active, [this](const auto& entry) {
           return entry.second.flow.wait_until_ms > now_ms_;
         });
}

Result<void> OfflinePlant::complete(const stations::EquipmentEvent& event) {
  dispatch::OrderDone done;
  done.order = running_.at(event.job.key);
  done.started_ms = event.status.started_ms;
  done.completed_ms = event.status.completed_ms;
  done.duplicates_refused = event.status.duplicates_refused;
  done.measured = event.status.measured;
  if (book_.book().rules().has(feature::kNamedValues)) done.results = event.status.results;
  running_.erase(event.job.key);
  const std::vector<std::uint64_t> free = way_.leave(done.order);
  departing_.insert(departing_.end(), free.begin(), free.end());
  const auto applied = command(done);
  if (!applied) return std::unexpected(applied.error());
  if (applied->refused) return std::unexpected(*applied->refused);
  return {};
}

Result<void> OfflinePlant::carry_out(const std::vector<dispatch::Order>& orders) {
  for (const dispatch::Order& order : orders) {
    if (!book_.book().orders.contains(order.id)) continue;  // The order has been recalled.
    if (!way_.ask(order.id, stations::blocks_of(order.move.way)))
      continue;  // it departs when others have left
    if (!operators_.load(book_.book(), order, now_ms_)) {
      departing_.push_back(order.id);
      continue;
    }
    const auto started = start(order);
    if (!started) return std::unexpected(started.error());
    if (*started) continue;
    // The book may not know of an outage yet, and a cascading tool may have to drain first.
    const auto machine = machines_.find(order.station);
    const bool may_wait =
        machine != machines_.end() &&
        (machine->second.outage() || book_.book().station(order.station)->next_order == order.id);
    if (!may_wait) {
      return make_error(Errc::kRefused, fmt::format("job {}: {} is busy", order.id, order.station));
    }
    departing_.push_back(order.id);
  }
  return {};
}

stations::StartReply OfflinePlant::start_job(const dispatch::Order& order, PlantTime at_ms) {
  const stations::Job job = dispatch::job_of(book_.book(), order, key_of(order.id));
  const auto start_on = [&](auto& station, Agenda& events) {
    stations::StartReply reply = station.start(job, at_ms);
    events.set(order.station, station.next_event());
    return reply;
  };
  const auto fleet = fleets_.find(order.station);
  stations::StartReply reply = fleet == fleets_.end()
                                   ? start_on(machines_.at(order.station), machine_events_)
                                   : start_on(fleet->second, fleet_events_);
  if (reply.outcome != stations::StartOutcome::kStarted) return reply;
  running_[job.key] = order.id;
  if (!stations::blocks_of(order.move.way).empty()) on_blocks_.insert(order.station);
  return reply;
}

Result<bool> OfflinePlant::start(const dispatch::Order& order) {
  const stations::StartReply reply = start_job(order, now_ms_);
  if (reply.outcome == stations::StartOutcome::kRefusedBusy) return false;
  if (reply.outcome != stations::StartOutcome::kStarted) {
    return make_error(Errc::kRefused, fmt::format("job {}: {}", order.id, reply.reason));
  }
  // It may make room somewhere, and lead to orders by that.
  if (const auto told = command(dispatch::OrderStarted{order.id}); !told) {
    return std::unexpected(told.error());
  }
  return true;
}

Result<void> OfflinePlant::let_depart() {
  std::vector<std::uint64_t> ready = std::exchange(departing_, {});
  for (std::size_t i = 0; i < ready.size(); ++i) {
    const std::uint64_t waiting = ready[i];
    if (!book_.book().orders.contains(waiting)) {  // recalled while it waited
      for (const std::uint64_t freed : way_.leave(waiting)) ready.push_back(freed);
      continue;
    }
    if (runs(waiting)) continue;  // it was under way already when this plant began
    const dispatch::Order& order = book_.book().orders.at(waiting);
    const auto machine = machines_.find(order.station);
    const bool is_down = machine != machines_.end() && machine->second.outage();
    const auto started =
        is_down || operators_.load(book_.book(), order, now_ms_) ? start(order) : false;
    if (!started) return std::unexpected(started.error());
    if (!*started) departing_.push_back(waiting);  // The station is down, or no operator is free.
  }
  return {};
}

Result<PlanResult> run_plan(const PlanOptions& options) {
  if (auto sound = check(options); !sound) return std::unexpected(sound.error());
  OfflinePlant plant(options);
  PlantTime last_release = 0;
  std::uint32_t planned_weeks = 0;
  while (true) {
    const auto& book = plant.book().book();
    const bool plan_more =
        planned_weeks < options.weeks &&
        book.now_ms + stations::kPlantWeek >= planned_weeks * stations::kPlantWeek;
    if (plan_more) {
      if (auto planned = plan_week(plant, options, planned_weeks); !planned) {
        return std::unexpected(planned.error());
      }
      ++planned_weeks;
    }
    if (!book.plan.empty()) last_release = book.plan.back().at_ms;
    const bool is_over = planned_weeks == options.weeks && plant.book().empty();
    if (is_over || plant.stands()) break;
    const auto went_on = plant.next();
    if (!went_on) return std::unexpected(went_on.error());
    if (!*went_on) break;
  }
  if (!plant.book().empty()) {
    return make_error(Errc::kLimit,
                      fmt::format("{} lots cannot finish", plant.book().book().active.size()));
  }
  return result_of(plant.book(), last_release);
}

}  // namespace cohort::services::planning
