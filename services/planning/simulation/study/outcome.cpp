#include "services/planning/simulation/study/outcome.h"

#include <utility>

namespace cohort::services::simulation {
namespace {

double mean_over(std::span<const RunResult> runs, std::size_t group, auto GroupResult::* field) {
  double sum = 0;
  for (const RunResult& run : runs) sum += static_cast<double>(run.groups[group].*field);
  return sum / static_cast<double>(runs.size());
}

/// Returns the resource with the least spare capacity. Utilization would be misleading: a batch
/// tool that runs partial batches, or a tool that waits for an operator, is busy without limiting
/// output.
std::optional<ResourceLoad> find_limiting_resource(const Outcome& outcome) {
  const Scenario& scenario = outcome.scenario;
  CapacityOptions options{.horizon = scenario.horizon, .rule = scenario.rule.order};
  for (std::size_t at = 0; at < scenario.fab->groups.size(); ++at) {
    const double lots = mean_over(outcome.runs, at, &GroupResult::starts);
    const double setups = mean_over(outcome.runs, at, &GroupResult::changeovers);
    options.observed_setup_ms.push_back(lots > 0 ? setups / lots : 0);
  }
  const Capacity capacity = analyze_capacity(*scenario.fab, options);
  if (!capacity.max_factor()) return std::nullopt;
  if (outcome.trend.state == WipTrend::State::kGrowing && *capacity.max_factor() >= 1) {
    // The cause is a loss that static analysis omits, such as tool dedication. Follow the queues.
    const double wip = mean_daily_wip(outcome.runs).back();
    for (const ResourceLoad& load : capacity.resources) {
      if (load.is_crew) continue;
      if (mean_over(outcome.runs, load.index, &GroupResult::queued_at_end) > wip / 2) return load;
    }
  }
  return capacity.resources.front();
}

}  // namespace

Outcome evaluate(Scenario scenario, std::vector<RunResult> runs, const Outcome* baseline) {
  Outcome outcome;
  outcome.summary = summarise(*scenario.fab, runs);
  outcome.capacity = scenario.capacity();
  outcome.trend = find_wip_trend(runs, outcome.capacity.max_factor().value_or(1) < 1);
  if (baseline != nullptr) outcome.changes = paired_changes(baseline->runs, runs);
  outcome.scenario = std::move(scenario);
  outcome.runs = std::move(runs);
  outcome.bottleneck = find_limiting_resource(outcome);
  return outcome;
}

}  // namespace cohort::services::simulation
