/// Maps the parts of a simulated fab to plant-file keys, for both the reader and the writer
/// (docs/formats/simulation.md).
///
/// `io` either reads a key into the value, or writes the value if it differs from the default.
/// Times use the unit in the key's name.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "services/plant_book/dispatching/fab.h"
#include "stations/model/staffing.h"

namespace cohort::services::simulation {

inline constexpr std::int64_t kMaxCount = 1'000'000'000;
inline constexpr std::int64_t kMaxWafers = 60'000;  ///< Maximum number of wafers per lot or batch.
inline constexpr std::array<std::string_view, 4> kGroupKinds = {"single", "cascading", "batch",
                                                                "wait"};
inline constexpr std::array<std::string_view, 3> kQueueTimeEnds = {"count", "scrap", "rework"};

/// Reads or writes the `minutes` key and its distribution parameters.
void distribution_fields(auto& io, Distribution& x) {
  io.minutes("minutes", x.mean, 0);
  bool is_exponential = x.half == Distribution::kExponential;
  io.flag("exponential", is_exponential, false);
  if (is_exponential) {
    x.half = Distribution::kExponential;
  } else {
    io.minutes("spread_minutes", x.half, 0);
  }
}

void breakdown_fields(auto& io, Breakdowns& x) {
  io.hours("hours_between", x.between, 0);
  io.hours("first_hours", x.first, x.between);
  io.hours("spread_hours", x.between_half_width, Distribution::kExponential);
  io.flag("scraps_lots", x.scraps, false);
  io.minutes("repair_minutes", x.repair, 0);
  bool is_exponential = x.repair_half_width == Distribution::kExponential;
  io.flag("exponential_repair", is_exponential, true);
  if (is_exponential) {
    x.repair_half_width = Distribution::kExponential;
  } else {
    if (x.repair_half_width == Distribution::kExponential) x.repair_half_width = 0;
    io.minutes("repair_spread_minutes", x.repair_half_width, 0);
  }
}

void maintenance_fields(auto& io, Maintenance& x) {
  if (io.has("every_wafers", x.by_wafers)) {
    io.integer("every_wafers", x.period, 0, 1, kMaxCount);
    io.integer("first_wafers", x.first, x.period, 0, kMaxCount);
  } else {
    io.hours("every_hours", x.period, 0);
    io.hours("first_hours", x.first, x.period);
  }
  distribution_fields(io, x.length);
}

void crew_fields(auto& io, Crew& x) {
  io.name(x.name);
  io.integer("people", x.people, 1, 1, 1'000);
  io.minutes("break_every_minutes", x.break_every, 0);
  io.minutes("break_minutes", x.break_length, 0);
  io.working_hours(x.hours);
}

void group_fields(auto& io, ToolGroup& x) {
  io.name(x.name);
  io.integer("tools", x.tools, 1, 1, static_cast<std::int64_t>(kMaxTools));
  io.word("kind", x.kind, kGroupKinds);
  io.flag("transport", x.transport, true);
  io.flag("critical_ratio", x.critical_ratio, false);
  io.flag("least_setup_tool", x.least_setup_tool, false);
  io.flag("same_setup_first", x.same_setup_first, false);
  io.minutes("load_minutes", x.load, 0);
  io.minutes("unload_minutes", x.unload, 0);
  io.integer("slots_per_lot", x.slots_per_lot, 0, 1, kMaxWafers);
  io.working_hours(x.hours);
  if (bool is_set = x.attendance != stations::Attendance::kPaused; io.has("attendance", is_set)) {
    io.word("attendance", x.attendance, stations::kAttendanceNames, /*writes_first=*/true);
  }
  io.crews("loaded_by", x.loaders);
  io.crews("repaired_by", x.repairers);
  io.part("breakdowns", x.breakdowns, x.breakdowns.first > 0,
          [](auto& inner, Breakdowns& each) { breakdown_fields(inner, each); });
  io.list("maintenance", x.maintenance,
          [](auto& inner, Maintenance& each) { maintenance_fields(inner, each); });
}

void step_fields(auto& io, Step& x) {
  io.group("group", x.group);
  distribution_fields(io, x.process);
  io.minutes("minutes_per_wafer", x.per_wafer.mean, 0);
  io.minutes("spread_minutes_per_wafer", x.per_wafer.half, 0);
  io.minutes("interval_minutes", x.interval, 0);
  io.minutes("interval_minutes_per_wafer", x.interval_per_wafer, 0);
  io.setup("setup", x.setup, x.group);
  io.minutes("setup_minutes", x.setup_ms, -1);
  io.flag("setup_always", x.setup_always, false);
  io.alias("min_batch", "batch_least");
  io.alias("max_batch", "batch_most");
  io.integer("min_batch", x.min_batch_wafers, 0, 1, kMaxWafers);
  io.integer("max_batch", x.max_batch_wafers, 0, 1, kMaxWafers);
  io.step_of_route("batch_with", x.batch_with);
  io.share("percent", x.share, kWhole);
  io.share("rework_percent", x.rework, 0);
  io.step("rework_to", x.rework_to);
  io.share("yield_percent", x.yield, kWhole);
  io.step("same_tool_at", x.same_tool_at);
  io.step("queue_until", x.queue_time.until);
  io.minutes("queue_minutes", x.queue_time.limit, 0);
  io.minutes("queue_way_minutes", x.queue_time.way, 0);
  io.word("queue_over", x.queue_time.over, kQueueTimeEnds);
  io.flag("queue_affects_dispatch", x.queue_time.affects_dispatch, true);
}

void listed_lot_fields(auto& io, ListedLot& x) {
  io.hours("start_hours", x.start, 0);
  io.integer("wafers", x.wafers, kWafersPerLot, 1, kMaxWafers);
  io.hours("due_hours", x.due_after, 0);
}

void type_fields(auto& io, LotType& x) {
  io.name(x.name);
  io.route("route", x.route);
  io.integer("priority", x.priority, 0, 0, kMaxPriority);
  io.share("yield_percent", x.yield, kWhole);
  io.list("starts", x.listed, [](auto& inner, ListedLot& each) { listed_lot_fields(inner, each); });
  // Leaving the remaining keys unread makes the reader reject them next to a list.
  if (!x.listed.empty()) return;
  io.integer("wafers", x.wafers, 25, 1, kMaxWafers);
  io.minutes("first_minutes", x.first_release, 0);
  distribution_fields(io, x.between);
  io.minutes("late_minutes", x.max_delay, 0);
  io.integer("lots", x.max_lots, LotType().max_lots, 0, kMaxCount);
  io.hours("due_hours", x.due_after, 0);
  io.flag("due_in_working_time", x.is_due_in_working_time, false);
}

/// Reads or writes an initial WIP lot. The route is handled first because the step number is
/// relative to the route.
void initial_fields(auto& io, InitialLot& x) {
  io.route_of_step("route", x.step);
  io.step("step", x.step);
  io.integer("priority", x.priority, 0, 0, kMaxPriority);
  io.integer("wafers", x.wafers, 25, 1, kMaxWafers);
  io.ago("released_hours_ago", x.released);
  io.hours("due_hours", x.due, 0);
}

}  // namespace cohort::services::simulation
