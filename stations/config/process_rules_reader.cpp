#include "stations/config/process_rules_reader.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "stations/config/fab_reader.h"
#include "stations/model/limits.h"
#include "stations/model/rule_limits.h"

namespace cohort::stations {
namespace {

using config::TableReader;

constexpr std::uint16_t kDefaultMaxReworks = 3;

PlantTime read_rule_time(TableReader& reader, const char* key, PlantTime unit = kPlantMinute) {
  const auto scale = static_cast<double>(unit);
  const double max = static_cast<double>(limits::kMaxRuleTime) / scale;
  return std::llround(reader.real(key, 0, max).value_or(0) * scale);
}

std::uint16_t read_count(TableReader& reader, const char* key, std::int64_t min, std::size_t max) {
  return static_cast<std::uint16_t>(
      reader.integer(key, min, static_cast<std::int64_t>(max)).value_or(0));
}

std::string describe_step_references(const Route& route) {
  const auto label =
      std::ranges::find_if(route.operations, [](const auto& each) { return !each.empty(); });
  if (label == route.operations.end()) {
    return "a step number without quotes; to use labels, write the route's steps as "
           "{ op = LABEL, recipe = NAME }";
  }
  return fmt::format("a step number, or the label of one of the route's steps, such as \"{}\"",
                     *label);
}

std::uint32_t read_percent_as_ppm(TableReader& reader, const char* key) {
  return static_cast<std::uint32_t>(
      std::llround(reader.real(key, 0, 100).value_or(0) * kAlwaysPpm / 100));
}

/// Reads an optional list of tables. Entries with errors are left out, so that each error is
/// reported only once.
template <typename Read>
auto read_entries(TableReader& parent, const char* key, const char* allowed, Read read) {
  std::vector<decltype(read(parent))> entries;
  if (!parent.has(key)) return entries;
  std::size_t number = 0;
  for (const toml::table* table : parent.tables(key, allowed)) {
    const std::string prefix = fmt::format("{}[{}]", parent.full_key(key), ++number);
    TableReader reader = parent.reader_of(*table, prefix);
    auto entry = read(reader);
    reader.finish();
    if (!reader.has_fault_below(prefix)) entries.push_back(std::move(entry));
  }
  return entries;
}

SetupChange read_setup_change(TableReader& reader) {
  SetupChange change;
  if (reader.has("from")) change.from = read_part_name(reader, "from");
  change.to = read_part_name(reader, "to");
  change.time_ms = read_rule_time(reader, "minutes");
  if (!change.from.empty() && change.from == change.to) {
    reader.fault("from", "is the same as 'to'", "a different setup");
  }
  return change;
}

PmPlan read_pm_plan(TableReader& reader) {
  PmPlan plan;
  plan.name = read_part_name(reader);
  plan.by_wafers = reader.has("every_wafers");
  if (plan.by_wafers) {
    plan.period = reader.integer("every_wafers", 1, limits::kMaxPmWafers).value_or(0);
    plan.first = reader.has("first_wafers")
                     ? reader.integer("first_wafers", 0, limits::kMaxPmWafers).value_or(0)
                     : plan.period;
    if (reader.has("every_hours")) {
      reader.fault("every_hours", "cannot be combined with every_wafers", "one of the two keys");
    }
  } else {
    plan.period = read_rule_time(reader, "every_hours", kPlantHour);
    plan.first =
        reader.has("first_hours") ? read_rule_time(reader, "first_hours", kPlantHour) : plan.period;
  }
  plan.length_ms = read_rule_time(reader, "minutes");
  if (reader.has("sign_off")) plan.needs_sign_off = reader.flag("sign_off").value_or(true);
  return plan;
}

ReworkLoop read_rework_loop(TableReader& parent, const Route& route) {
  const toml::table* const table = parent.table("rework", "{ to = STEP, ... }");
  if (table == nullptr) return {};
  TableReader reader = parent.reader_of(*table, parent.full_key("rework"));
  ReworkLoop loop{.to_step = read_step_reference(reader, "to", route),
                  .max_reworks = kDefaultMaxReworks};
  if (reader.has("route_steps")) {
    loop.route_steps = read_count(reader, "route_steps", 0, limits::kMaxReworkRouteSteps);
  }
  if (reader.has("percent")) loop.rate_ppm = read_percent_as_ppm(reader, "percent");
  if (reader.has("max_reworks")) {
    loop.max_reworks = read_count(reader, "max_reworks", 1, limits::kMaxReworksPerLoop);
  }
  reader.finish();
  return loop;
}

std::pair<std::uint16_t, StepRule> read_step_rule(TableReader& reader, const Route& route) {
  StepRule rule;
  if (reader.has("sampling_percent")) {
    rule.sampling_ppm = read_percent_as_ppm(reader, "sampling_percent");
  }
  if (reader.has("same_tool_as"))
    rule.same_tool_as = read_step_reference(reader, "same_tool_as", route);
  if (reader.has("wait_after_minutes")) {
    rule.wait_after_ms = read_rule_time(reader, "wait_after_minutes");
  }
  if (reader.has("rework")) rule.rework = read_rework_loop(reader, route);
  return {read_step_reference(reader, "step", route), rule};
}

}  // namespace

std::uint16_t read_step_reference(TableReader& reader, const char* key, const Route& route) {
  const toml::node* const node = reader.has(key) ? reader.find(key, "") : nullptr;
  if (node != nullptr && node->is_string()) {
    const std::string& label = node->as_string()->get();
    const std::uint16_t step = route.find_operation(label);
    if (step == 0) {
      reader.fault(key, fmt::format("operation '{}' is unknown", label),
                   describe_step_references(route));
    }
    return step;
  }
  // Without this check, a numeric label that lacks its quotes would select another step.
  if (node != nullptr && node->is_integer()) {
    const std::int64_t number = node->as_integer()->get();
    const std::uint16_t labelled = route.find_operation(std::to_string(number));
    if (labelled != 0 && labelled != number) {
      reader.fault(
          key, fmt::format("{} is ambiguous, because it is the label of step {}", number, labelled),
          fmt::format("a label in quotes, such as \"{}\"", number));
      return 0;
    }
  }
  return read_count(reader, key, 1, limits::kStepsPerRoute);
}

void read_process_rules(TableReader& reader, Family& family) {
  SetupTable& table = family.setup_table;
  table.changes = read_entries(reader, "setups", "{ to = SETUP, minutes = N }", read_setup_change);
  if (reader.has("min_run_lots")) {
    table.min_run_lots = read_count(reader, "min_run_lots", 0, UINT16_MAX);
  }
  if (reader.has("same_setup_first")) {
    table.same_setup_first = reader.flag("same_setup_first").value_or(false);
  }
  family.pm_plans =
      read_entries(reader, "pm", "{ name = NAME, every_hours = N, minutes = N }", read_pm_plan);
}

void read_process_rules(TableReader& reader, Recipe& recipe) {
  if (reader.has("qualified_tools")) {
    constexpr const char* kAllowed = "at least one station of the recipe's family";
    const auto tools = reader.texts("qualified_tools", kAllowed);
    // In the model, an empty list would qualify every tool.
    if (tools && tools->empty()) reader.fault("qualified_tools", "is empty", kAllowed);
    if (tools) recipe.qualified_tools = *tools;
  }
  if (reader.has("setup")) recipe.setup = read_part_name(reader, "setup");
  if (reader.has("cascade_minutes")) recipe.cascade_ms = read_rule_time(reader, "cascade_minutes");
  if (reader.has("spread_minutes") && !reader.has_fault("minutes")) {
    recipe.spread_ms = read_rule_time(reader, "spread_minutes");
  }
  if (reader.has("min_lots")) {
    recipe.min_batch_lots = read_count(reader, "min_lots", 1, limits::kLotsPerJob);
  }
  if (reader.has("max_lots")) {
    recipe.max_batch_lots = read_count(reader, "max_lots", 1, limits::kLotsPerJob);
  }
}

void read_process_rules(TableReader& reader, Route& route) {
  const auto rules =
      read_entries(reader, "step_rules", "{ step = STEP, ... }",
                   [&route](TableReader& entry) { return read_step_rule(entry, route); });
  if (reader.has_fault_below(reader.full_key("steps"))) return;
  for (const auto& [step, rule] : rules) {
    if (route.step_rules.emplace(step, rule).second) continue;
    reader.fault("step_rules", fmt::format("step {} is listed twice", step), "one entry per step");
  }
}

}  // namespace cohort::stations
