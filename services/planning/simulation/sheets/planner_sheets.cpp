#include "services/planning/simulation/sheets/planner_sheets.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <span>

#include "services/planning/simulation/sheets/route_sheet.h"

namespace cohort::services::simulation {
namespace {

/// Default target cycle time, as a multiple of the raw process time.
constexpr Ms kFlowFactor = 3;

SheetSchema lot_schema() {
  using enum ColumnKind;
  return {.columns = {{"product", kName, {"lots", "lot", "lot type", "part"}},
                      {"starts", kRate, {"start rate", ""}},
                      {"product", kName, {"device"}},
                      {"route"},
                      {"priority", kNumber},
                      {"wafers", kNumber, {"lot size", "wafers per lot", "wafers lot"}},
                      {"due", kDuration, {"due after", "cycle", "cycle time"}},
                      {"due", kDuration, {"lead time", "quoted lead time"}},
                      {"yield", kShare, {"line yield"}}},
          .required = {{"product"}, {"starts"}}};
}

std::span<Step> route_steps(Fab& fab, std::size_t route) {
  return std::span(fab.steps).subspan(fab.routes[route].first, fab.routes[route].steps);
}

/// Returns the time between lot starts, or nullopt if the product has no starts.
std::optional<Ms> read_start_interval(const SheetRow& row, const LotType& type, InputLog& log) {
  if (!row.has("starts"))
    row.warn("starts",
             fmt::format("no value, so {} is left out; write 0 if that is intended", type.name));
  const std::optional<double> starts = row.number("starts", 0, 1e9);
  if (starts == 0)
    log.note(fmt::format("{}: {} has no starts and is left out", row.place(), type.name));
  if (!starts || *starts == 0) return std::nullopt;
  const SheetUnit unit = row.unit("starts");
  const double interval =
      static_cast<double>(unit.time * (unit.has_wafers() ? type.wafers : 1)) / *starts;
  const double lots_per_week = 7 * kDay / interval;
  if (lots_per_week >= 1e-6 && lots_per_week <= 1e6) return std::llround(interval);
  row.fault("starts", "must be 0, or between 0.000001 and 1000000 lots per week");
  return std::nullopt;
}

void add_lot_type(const SheetRow& row, std::uint16_t route, Fab& fab, InputLog& log) {
  LotType type;
  type.name = row.text("product");
  if (type.name.empty()) {
    type.name = fab.routes[route].name;
    row.warn("product", "no value; using the name of the route");
  }
  type.route = route;
  // The other cells of a product without starts need not be valid.
  if (row.number("starts", 0, 1e9) > 0) {
    type.wafers =
        static_cast<std::uint16_t>(row.integer("wafers", 1, 1'000).value_or(kWafersPerLot));
  }
  const std::optional<Ms> interval = read_start_interval(row, type, log);
  if (!interval) return;
  type.between.mean = *interval;
  type.first_release = *interval / 2;
  type.priority = static_cast<std::uint8_t>(row.integer("priority", 0, kMaxPriority).value_or(10));
  type.yield = row.large_share("yield").value_or(kWhole);
  type.due_after = row.duration("due", 10'000 * kDay).value_or(0);
  if (log.has_errors()) return;  // The steps may have no groups.
  Ms work = 0;
  for (const Step& step : route_steps(fab, route)) {
    work += expected_ms(fab, step, type.wafers);
    const ToolGroup& group = fab.groups[step.group];
    if (group.kind == GroupKind::kBatch &&
        batch_slots(group, type.wafers) > step.max_batch_wafers) {
      row.warn("wafers",
               fmt::format("a lot exceeds the batch size of {}, but is processed as one batch",
                           group.name));
    }
  }
  if (type.due_after == 0) type.due_after = kFlowFactor * work;
  fab.lots.push_back(std::move(type));
}

void read_lot_sheet(const SheetSource& source, const SheetNames& routes, Fab& fab, InputLog& log) {
  const Sheet sheet(source, lot_schema(), log);
  if (routes.empty()) return;  // The table of routes has already failed.
  SheetNames unused = routes;
  for (const SheetRow& row : sheet.rows()) {
    const std::string_view column = row.text("route").empty() ? "product" : "route";
    const auto route = routes.find(normalize_name(row.text(column)));
    if (route == routes.end()) {
      row.fault(column, fmt::format("the routes table has no route '{}'", row.text(column)));
      continue;
    }
    unused.erase(route->first);
    add_lot_type(row, route->second, fab, log);
  }
  // A misspelled route name would otherwise remove a step unnoticed.
  for (const auto& [key, route] : unused) {
    log.warn_about_cell(fmt::format("route '{}' is not used by any product in the lots table",
                                    fab.routes[route].name));
  }
}

/// Sets the missing minimum batch sizes. A batch is full once the route's largest lot no longer
/// fits.
void require_full_batches(Fab& fab) {
  std::vector<int> largest(fab.routes.size(), 1);
  for (const LotType& type : fab.lots)
    largest[type.route] = std::max<int>(largest[type.route], type.wafers);
  for (std::size_t route = 0; route < fab.routes.size(); ++route) {
    for (Step& step : route_steps(fab, route)) {
      if (step.max_batch_wafers == 0 || step.min_batch_wafers > 0) continue;
      step.min_batch_wafers =
          static_cast<std::uint16_t>(std::max(1, step.max_batch_wafers - largest[route] + 1));
    }
  }
}

}  // namespace

Result<Fab> read_sheets(const Files& files, InputReport* report,
                        std::optional<table::DecimalMark> decimal_mark) {
  InputLog log;
  Fab fab;
  auto sources = find_sheets(files, log);
  for (SheetSource& source : sources) source.decimal_mark = decimal_mark;
  const auto& [tools, routes, lots] = sources;
  const ToolIndex groups = read_tool_sheet(tools, fab, log);
  read_lot_sheet(lots, read_route_sheet(routes, groups, fab, log), fab, log);
  require_full_batches(fab);
  return log.finish(std::move(fab), report);
}

}  // namespace cohort::services::simulation
