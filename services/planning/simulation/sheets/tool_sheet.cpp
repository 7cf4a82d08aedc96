#include "services/planning/simulation/sheets/tool_sheet.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "services/plant_book/dispatching/fab_calendar.h"

namespace cohort::services::simulation {
namespace {

constexpr Ms kMaxInterval = 1'000'000 * kHour;

SheetSchema tool_schema() {
  using enum ColumnKind;
  return {.columns =
              {group_column(),
               {"group", kName, {"workcenter", "work center", "workstation", "toolset"}},
               {"tools",
                kNumber,
                {"number", "count", "quantity", "qty", "number of tools", "no of tools", "of tools",
                 "tool count"}},
               {"max batch",
                kBatchSize,
                {"lots", "max lots", "lots most", "batch", "batch size", "max batch size",
                 "batch size max", "max wafers", "lots per batch", "wafers per batch",
                 "batch capacity", "max load"}},
               {"min batch",
                kBatchSize,
                {"min lots", "lots least", "min batch size", "batch size min", "min wafers",
                 "min load"}},
               {"load", kDuration, {"load time", "loading"}},
               {"unload", kDuration, {"unload time", "unloading"}},
               {"MTBF",
                kDuration,
                {"between failures", "time between failures", "time to failure", "mttf"}},
               {"MTTR", kDuration, {"repair", "repair time", "time to repair"}},
               {"availability", kShare, {"uptime"}},
               {"PM interval",
                kInterval,
                {"pm every", "between pm", "time between pm", "mtbpm", "maintenance every",
                 "maintenance interval"}},
               {"PM duration",
                kDuration,
                {"pm", "pm time", "maintenance", "maintenance time", "maintenance duration"}},
               {"PM hours per week",
                kNumber,
                {"pm hours week", "pm hrs week", "pm h week", "pm hrs per week"}},
               {"hours per day", kNumber, {"hours day", "hours a day", "working hours per day"}},
               {"shifts per day", kNumber, {"shifts", "shifts day", "shifts a day"}},
               {"shift length", kDuration, {"shift duration"}},
               {"days per week", kNumber, {"days week", "days a week", "working days per week"}}},
          .required = {{"group"}, {"tools"}}};
}

BatchLimits read_batch_limits(const SheetRow& row, ToolGroup& group) {
  const bool in_wafers = row.unit("max batch").has_wafers();
  const std::int64_t limit = in_wafers ? 60'000 : 1'000;
  const std::int64_t max = row.integer("max batch", 1, limit).value_or(1);
  const std::int64_t min = row.integer("min batch", 1, limit).value_or(0);
  if (min > 1 && row.has("max batch") && row.unit("min batch").has_wafers() != in_wafers) {
    row.fault(
        "min batch",
        "one batch limit is in lots and the other in wafers; use the same unit in both headings");
  } else if (min > max) {
    row.fault("min batch", fmt::format("{} exceeds the maximum batch size of {}", min, max));
  }
  if (max == 1) return {};
  group.kind = GroupKind::kBatch;
  if (!in_wafers) group.slots_per_lot = kWafersPerLot;
  const std::int64_t slots = in_wafers ? 1 : kWafersPerLot;
  return {.min = static_cast<std::uint16_t>((min == 0 && !in_wafers ? max : min) * slots),
          .max = static_cast<std::uint16_t>(max * slots)};
}

/// Derives the failure model from any two of MTBF, MTTR and availability.
Breakdowns read_breakdowns(const SheetRow& row) {
  Ms mtbf = row.duration("MTBF", kMaxInterval).value_or(0);
  std::optional<Ms> mttr = row.duration("MTTR");
  const std::optional<Ms> up = row.large_share("availability");
  if (up == 0) {
    row.fault("availability", "must be greater than 0");
    return {};
  }
  if (mtbf > 0 && mttr) {
    const Ms implied = mtbf * kWhole / (mtbf + *mttr);
    if (up && std::abs(implied - *up) > kWhole / 200) {
      row.warn("availability", fmt::format("ignored; MTBF and MTTR give {:.1f} %",
                                           100 * static_cast<double>(implied) / kWhole));
    }
  } else if (up == kWhole || (mtbf == 0 && !up)) {
    if (mttr > 0 && !up) row.warn("MTTR", "ignored because the row has no MTBF or availability");
    return {};
  } else if (mtbf > 0 && up) {
    mttr = std::min(mtbf * (kWhole - *up) / *up, kMaxInterval);
  } else {
    if (!mttr) row.warn("MTTR", "no repair time; assuming 1 hour");
    mttr = mttr.value_or(kHour);
    if (up) mtbf = std::clamp<Ms>(*mttr * *up / (kWhole - *up), 1, kMaxInterval);
  }
  if (mttr == 0) row.fault("MTTR", "must be greater than 0");
  return {.first = mtbf, .between = mtbf, .repair = *mttr};
}

void read_maintenance(const SheetRow& row, ToolGroup& group) {
  if (const auto hours = row.number("PM hours per week", 0, 167); hours > 0) {
    group.maintenance.push_back(
        {.period = 7 * kDay, .first = 7 * kDay, .length = {std::llround(*hours * kHour), 0}});
  }
  Maintenance pm;
  pm.by_wafers = row.unit("PM interval").has_wafers();
  pm.period = (pm.by_wafers ? row.integer("PM interval", 0, 1'000'000'000)
                            : row.duration("PM interval", kMaxInterval))
                  .value_or(0);
  pm.first = pm.period;
  pm.length.mean = row.duration("PM duration").value_or(0);
  if (pm.period == 0 && pm.length.mean == 0) return;
  if (pm.period == 0) return row.warn("PM duration", "ignored because the row has no PM interval");
  if (pm.length.mean == 0)
    return row.warn("PM interval", "ignored because the row has no PM duration");
  if (!pm.by_wafers && pm.length.mean >= pm.period)
    row.fault("PM duration", "must be shorter than the PM interval");
  group.maintenance.push_back(pm);
}

stations::WorkingHours read_shifts(const SheetRow& row) {
  Ms per_day = kDay;
  const auto days = static_cast<int>(row.integer("days per week", 1, 7).value_or(7));
  const auto hours = row.number("hours per day", 0.25, 24);
  const auto count = row.integer("shifts per day", 1, 24);
  const auto length = row.duration("shift length", kDay);
  if (length && !count) row.warn("shift length", "ignored because the row has no shifts per day");
  if (hours) {
    per_day = std::llround(*hours * kHour);
    if (count && length && *count * *length != per_day) {
      row.warn("shifts per day", "ignored because it contradicts the hours per day");
    }
  } else if (count) {
    if (!length && count < 3) row.warn("shift length", "no value; assuming 8 hours");
    per_day = *count * length.value_or(8 * kHour);
    if (per_day < kMinute) row.fault("shift length", "must be at least 1 minute");
    if (per_day > kDay) row.fault("shifts per day", "the shifts add up to more than 24 hours");
  }
  return stations::daily_hours(0, std::clamp(per_day, kMinute, kDay), days);
}

}  // namespace

SheetColumn group_column() {
  return {"group",
          ColumnKind::kName,
          {"tool group", "toolgroup", "tool", "family", "station", "machine"}};
}

ToolIndex read_tool_sheet(const SheetSource& source, Fab& fab, InputLog& log) {
  const Sheet sheet(source, tool_schema(), log);
  ToolIndex index;
  for (const SheetRow& row : sheet.rows()) {
    ToolGroup group;
    group.name = row.text("group");
    if (group.name.empty()) row.warn("group", "no name, so no step can use this row");
    if (table::is_one_of(normalize_name(group.name),
                         {"total", "totals", "subtotal", "grand total", "sum"})) {
      row.warn("group", "this looks like a row of totals, but is read as a tool group; remove it");
    }
    group.place = row.place();
    group.transport = false;
    if (!row.has("tools")) row.warn("tools", "no value; assuming 1 tool");
    group.tools = static_cast<std::uint16_t>(row.integer("tools", 1, 60'000).value_or(1));
    index.batches.push_back(read_batch_limits(row, group));
    group.load = row.duration("load").value_or(0);
    group.unload = row.duration("unload").value_or(0);
    group.breakdowns = read_breakdowns(row);
    read_maintenance(row, group);
    group.hours = read_shifts(row);
    const auto number = static_cast<std::uint16_t>(fab.groups.size());
    if (!index.groups.emplace(normalize_name(group.name), number).second) {
      row.fault("group", fmt::format("'{}' is defined twice", group.name));
    }
    fab.groups.push_back(std::move(group));
  }
  return index;
}

}  // namespace cohort::services::simulation
