#include "services/programs/cli/simulate/outcome_text.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <nlohmann/json.hpp>
#include <utility>

#include "services/planning/simulation/report/conclusions.h"
#include "services/planning/simulation/report/result_tables.h"
#include "services/plant_book/dispatching/rule.h"
#include "services/plant_book/types/enums.h"
#include "services/programs/cli/simulate/best_cases.h"

namespace cohort::cli {

namespace {

using nlohmann::ordered_json;
using services::simulation::Outcome;
using services::simulation::ResultTable;
using services::simulation::RunResult;
using services::simulation::Study;
using services::simulation::TypeResult;

constexpr std::size_t kMaxListedGroups = 10;

void print_lines(const std::vector<std::string>& lines, Printer& printer) {
  for (const std::string& line : lines) printer.line(harmless(line));
}

/// Prints a blank line and the table, unless it has no rows.
void print_table(ResultTable result, Printer& printer) {
  if (result.rows.empty()) return;
  std::vector<Table::Column> columns;
  for (std::string& heading : result.headings) {
    for (char& letter : heading) letter = static_cast<char>(std::toupper(letter));
    columns.push_back({std::move(heading), columns.empty() ? Align::kLeft : Align::kRight});
  }
  Table table(std::move(columns));
  for (auto& row : result.rows) table.row(std::move(row));
  printer.line("");
  printer.table(table);
}

void print_resources(const Outcome& outcome, bool all_groups, Printer& printer) {
  ResultTable groups = groups_table(outcome);
  const std::size_t count = groups.rows.size();
  const std::size_t listed = all_groups ? count : std::min(count, kMaxListedGroups);
  groups.rows.resize(listed);
  print_table(std::move(groups), printer);
  if (listed < count) {
    printer.line(
        fmt::format("{} of {} groups shown; use --all-groups for the rest", listed, count));
  }
  print_table(crews_table(outcome), printer);
}

/// Collects a rule's results per seed. Scrapped lots and overdue WIP count as late.
CaseSamples collect_samples(const Outcome& outcome) {
  CaseSamples samples{.name = "with " + outcome.scenario.name, .late = {}, .cycles = {}};
  for (const RunResult& run : outcome.runs) {
    std::uint64_t late = 0;
    std::uint64_t finished = 0;
    double cycles = 0;
    for (const TypeResult& type : run.types) {
      late += type.late + type.scrapped + type.overdue;
      finished += type.finished;
      cycles += static_cast<double>(type.cycle_time);
    }
    samples.late.push_back(static_cast<double>(late));
    if (finished > 0) samples.cycles.push_back(cycles / static_cast<double>(finished));
  }
  return samples;
}

/// Formats the verdict. Returns an empty string if the number of completed runs differs between the
/// rules.
std::string format_rule_verdict(const std::vector<Outcome>& outcomes) {
  std::vector<CaseSamples> cases;
  for (const Outcome& outcome : outcomes) {
    if (outcome.runs.size() != outcomes.front().runs.size()) return {};
    cases.push_back(collect_samples(outcome));
  }
  return format_verdict(cases);
}

}  // namespace

void print_study(std::string_view title, const Study& study, bool all_groups, Printer& printer) {
  printer.line(harmless(fmt::format("{}: {}", title, describe_runs(study))));
  const bool is_single = study.kind == Study::Kind::kSingle;
  if (study.kind != Study::Kind::kCurve && study.kind != Study::Kind::kNextTool) {
    for (const Outcome& outcome : study.outcomes) {
      if (!is_single) print_lines({"", "== " + outcome.scenario.name}, printer);
      print_lines(describe_totals(outcome.summary), printer);
      print_table(output_table(outcome), printer);
      print_table(cycle_time_table(outcome), printer);
      if (is_single || all_groups) print_resources(outcome, all_groups, printer);
    }
  }
  if (!is_single) print_table(study_table(study), printer);
  printer.line("");
  if (study.kind == Study::Kind::kRules) {
    const std::string verdict = format_rule_verdict(study.outcomes);
    if (!verdict.empty()) printer.line(verdict);
  }
  print_lines(study_conclusions(study), printer);
  print_lines(run_warnings(study), printer);
}

void print_capacity(std::string_view title, const services::simulation::Scenario& scenario,
                    Printer& printer) {
  const services::simulation::Capacity capacity = scenario.capacity();
  printer.line(harmless(fmt::format("{}: static capacity, {}", title, describe_rule(scenario))));
  print_table(capacity_table(capacity), printer);
  print_table(starts_table(scenario, capacity), printer);
  printer.line("");
  print_lines(capacity_conclusions(capacity), printer);
}

void list_rules(bool as_json, Printer& printer) {
  ordered_json rules = ordered_json::array();
  Table table("RULE|ALIAS|PARAMETERS|LIVE|DESCRIPTION");
  for (const services::simulation::RuleInfo& rule : services::simulation::all_rules()) {
    const bool is_live =
        services::dispatch::parse<services::dispatch::Policy>(rule.name).has_value();
    rules.push_back({{"rule", rule.name},
                     {"other_name", rule.other_name},
                     {"parameters", rule.parameters},
                     {"live", is_live},
                     {"meaning", rule.line}});
    table.row({std::string(rule.name), std::string(rule.other_name), rule.parameters,
               is_live ? "yes" : "", std::string(rule.line)});
  }
  if (as_json) {
    printer.line(ordered_json{{"rules", rules}}.dump());
  } else {
    printer.table(table);
    printer.line(
        "Use : to add parameters and + to combine rules of different kinds, for example "
        "atcs:k=3+mbs");
  }
}

}  // namespace cohort::cli
