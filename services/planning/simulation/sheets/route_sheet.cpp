#include "services/planning/simulation/sheets/route_sheet.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

namespace cohort::services::simulation {
namespace {

SheetSchema route_schema() {
  using enum ColumnKind;
  const std::vector<std::string_view> times = {"process time", "time", "process", "processing time",
                                               ""};
  return {.columns = {{"route", kName, {"product", "part"}},
                      {"step", kName, {"step number", "step no", "sequence", "seq"}},
                      group_column(),
                      {"group", kName, {"workcenter", "work center", "workstation", "toolset"}},
                      {"route", kName, {"device"}},
                      {"step", kName, {"op", "op no", "operation number"}},
                      {"process time", kLotTime, times},
                      {"time per wafer", kWaferTime, times},
                      {"process time", kLotTime, {"run time"}},
                      {"time per wafer", kWaferTime, {"run time"}},
                      {"sampling", kShare, {"sampling rate", "share", "measured", ""}},
                      {"setup", kName, {"setup name"}},
                      {"setup time", kDuration, {"setup", "changeover", "changeover time"}},
                      {"rework", kShare, {"rework rate"}},
                      {"rework to", kName, {"rework step", "rework to step"}},
                      {"yield", kShare, {"step yield"}},
                      {"scrap", kShare, {"scrap rate"}}},
          .required = {{"route"}, {"group"}, {"process time", "time per wafer"}}};
}

/// Parses a step number. Fractions do not count, because step 1.10 may follow step 1.9.
std::optional<double> step_number(const SheetRow& row, std::string_view column) {
  if (!row.has(column)) return std::nullopt;
  const auto parsed = row.quantity(column);
  if (!parsed || !parsed->unit.empty() || parsed->value != std::floor(parsed->value))
    return std::nullopt;
  return parsed->value;
}

/// Returns the key under which a step's number or name is looked up.
std::string step_key(const SheetRow& row, std::string_view column) {
  const std::optional<double> number = step_number(row, column);
  return number ? fmt::format("{}", *number) : normalize_name(row.text(column));
}

/// Sorts a route's rows by step number, provided that every row has a distinct one.
void sort_steps(std::vector<SheetRow>& rows) {
  const auto has_digits = [](const SheetRow& row) {
    return std::ranges::any_of(row.text("step"), table::is_digit);
  };
  if (std::ranges::none_of(rows, has_digits)) return;
  std::map<double, SheetRow> sorted;
  for (const SheetRow& row : rows) {
    const std::optional<double> number = step_number(row, "step");
    if (number && sorted.emplace(*number, row).second) continue;
    return row.warn(
        "step", fmt::format("'{}' is {}, so this route's steps run in row order", row.text("step"),
                            number ? "used twice" : "not a whole number"));
  }
  rows.clear();
  for (const auto& [number, row] : sorted) rows.push_back(row);
}

void read_process_time(const SheetRow& row, Step& step) {
  if (!row.has("process time") && !row.has("time per wafer"))
    row.fault("process time", "a value is required");
  for (const std::string_view column : {"process time", "time per wafer"}) {
    (row.unit(column).has_wafers() ? step.per_wafer : step.process).mean +=
        row.duration(column).value_or(0);
  }
}

std::uint32_t read_yield(const SheetRow& row) {
  const auto scrap = row.share("scrap");
  const std::uint32_t yield = row.large_share("yield").value_or(kWhole - scrap.value_or(0));
  if (scrap && yield + *scrap != kWhole)
    row.warn("scrap", "ignored because it contradicts the yield");
  return yield;
}

class RouteBuilder {
 public:
  RouteBuilder(const ToolIndex& tools, Fab& fab) : tools_(tools), fab_(fab) {}

  void add_route(const std::string& name, const std::vector<SheetRow>& rows);

 private:
  void read_group(const SheetRow& row, Step& step);
  void read_setup(const SheetRow& row, Step& step);
  void read_rework(const SheetRow& row, Step& step) const;

  const ToolIndex& tools_;
  Fab& fab_;
  std::map<std::pair<std::uint16_t, std::string>, std::uint16_t> setups_;
  std::map<std::string, std::uint32_t> steps_;  ///< The current route's steps so far, by key.
};

void RouteBuilder::add_route(const std::string& name, const std::vector<SheetRow>& rows) {
  fab_.routes.push_back({.name = name,
                         .first = static_cast<std::uint32_t>(fab_.steps.size()),
                         .steps = static_cast<std::uint32_t>(rows.size())});
  steps_.clear();
  for (std::size_t at = 0; at < rows.size(); ++at) {
    const SheetRow& row = rows[at];
    steps_[row.has("step") ? step_key(row, "step") : std::to_string(at + 1)] =
        static_cast<std::uint32_t>(fab_.steps.size());
    Step step;
    step.name = fmt::format("{} of {}", at + 1, name);
    step.last = at + 1 == rows.size();
    read_process_time(row, step);
    read_group(row, step);
    step.share = row.share("sampling").value_or(kWhole);
    read_rework(row, step);
    step.yield = read_yield(row);
    fab_.steps.push_back(std::move(step));
  }
}

void RouteBuilder::read_group(const SheetRow& row, Step& step) {
  if (tools_.groups.empty()) return;  // The table of tools has already failed.
  const std::string_view name = row.text("group");
  if (name.empty()) return row.fault("group", "the tool group is missing");
  const auto group = tools_.groups.find(normalize_name(name));
  if (group == tools_.groups.end())
    return row.fault("group",
                     fmt::format("the tools table has no group '{}'", table::excerpt(name)));
  step.group = group->second;
  step.min_batch_wafers = tools_.batches[step.group].min;
  step.max_batch_wafers = tools_.batches[step.group].max;
  read_setup(row, step);
}

void RouteBuilder::read_setup(const SheetRow& row, Step& step) {
  const Ms time = row.duration("setup time").value_or(0);
  const bool is_batch = step.max_batch_wafers > 0;
  std::string name(row.text("setup"));
  if (time == 0 && (name.empty() || (is_batch && !row.has("setup")))) return;
  if (name.empty()) {
    row.warn("setup time",
             "applied to every lot or batch; to apply it only when the setup changes, name the "
             "setup in a column 'Setup'");
    if (is_batch) {
      step.process.mean += time;
      return;
    }
    name = "step " + step.name;
    step.setup_always = true;
  } else if (is_batch) {
    return row.fault("setup",
                     "batch tools do not support setups; add the time to the process time");
  } else if (row.has("setup") && !row.has("setup time")) {
    row.warn("setup time", fmt::format("no value for setup '{}'; assuming 0", name));
  }
  const auto number = static_cast<std::uint16_t>(fab_.setups.size());
  const auto [known, is_new] = setups_.try_emplace({step.group, normalize_name(name)}, number);
  if (is_new) fab_.setups.push_back({.name = name, .group = step.group, .min_lots = 0});
  step.setup = known->second;
  step.setup_ms = time;
}

void RouteBuilder::read_rework(const SheetRow& row, Step& step) const {
  step.rework = row.share("rework").value_or(0);
  if (row.has("rework to") && !row.has("rework"))
    row.warn("rework to", "ignored because the row has no rework rate");
  if (step.rework == 0) return;
  if (step.rework == kWhole) row.fault("rework", "every lot would be reworked forever");
  step.rework_to = static_cast<std::uint32_t>(fab_.steps.size());
  if (!row.has("rework to")) return;
  const auto target = steps_.find(step_key(row, "rework to"));
  if (target == steps_.end()) {
    return row.fault("rework to",
                     fmt::format("'{}' is not this step or an earlier step of the route",
                                 row.text("rework to")));
  }
  step.rework_to = target->second;
}

}  // namespace

SheetNames read_route_sheet(const SheetSource& source, const ToolIndex& tools, Fab& fab,
                            InputLog& log) {
  const Sheet sheet(source, route_schema(), log);
  SheetNames names;
  std::vector<std::pair<std::string, std::vector<SheetRow>>> routes;
  std::string_view name;
  for (const SheetRow& row : sheet.rows()) {
    // This usually means that the heading of the time per lot was not recognized.
    if (!sheet.has_column("process time") && row.duration("time per wafer") == 0) {
      row.fault("time per wafer",
                "the step takes no time; put the time per lot in a column 'Process time (min)'");
    }
    // A merged cell has its text in the first row only.
    if (row.text("route").empty()) {
      row.warn("route", name.empty()
                            ? "no value"
                            : fmt::format("no value; assuming '{}' from the row above", name));
    } else {
      name = row.text("route");
    }
    const auto [known, is_new] =
        names.emplace(normalize_name(name), static_cast<std::uint16_t>(routes.size()));
    if (is_new) routes.emplace_back(name, std::vector<SheetRow>());
    routes[known->second].second.push_back(row);
  }
  RouteBuilder builder(tools, fab);
  for (auto& [route, rows] : routes) {
    sort_steps(rows);
    builder.add_route(route, rows);
  }
  return names;
}

}  // namespace cohort::services::simulation
