#include "services/planning/simulation/study/next_tool.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <tuple>

namespace cohort::services::simulation {
namespace {

/// Smallest relative gain in outs that affects the ranking.
constexpr double kMinOutputGain = 0.002;

}  // namespace

Result<std::vector<Scenario>> next_tool_scenarios(const Outcome& baseline, std::size_t count) {
  const std::vector<ResourceLoad>& loads = baseline.capacity.resources;
  std::vector<std::pair<double, std::size_t>> by_load;
  std::vector<std::pair<double, std::size_t>> by_queue;
  for (std::size_t at = 0; at < loads.size(); ++at) {
    if (loads[at].load == 0) continue;
    double waited = 0;
    for (const RunResult& run : baseline.runs) {
      if (!loads[at].is_crew) waited += static_cast<double>(run.groups[loads[at].index].waited);
    }
    by_load.emplace_back(-loads[at].load, at);
    by_queue.emplace_back(-waited / loads[at].count, at);
  }
  std::ranges::sort(by_load);
  std::ranges::sort(by_queue);
  std::vector<std::string> changes;
  const auto add = [&](const ResourceLoad& load) {
    std::string change = fmt::format("{} {} +1", load.is_crew ? "crew" : "tools", load.name);
    if (changes.size() < count && std::ranges::count(changes, change) == 0) {
      changes.push_back(std::move(change));
    }
  };
  if (baseline.bottleneck) add(*baseline.bottleneck);
  for (std::size_t at = 0; at < by_load.size(); ++at) {
    add(loads[by_load[at].second]);
    add(loads[by_queue[at].second]);
  }
  std::vector<Scenario> scenarios;
  for (const std::string& change : changes) {
    auto scenario = apply_changes(baseline.scenario, std::array{change});
    if (!scenario) return std::unexpected(scenario.error());
    scenarios.push_back(std::move(*scenario));
  }
  return scenarios;
}

bool raises_output(const Outcome& baseline, const Outcome& candidate) {
  const Estimate& gain = candidate.changes->wafer_outs;
  return baseline.trend.state == WipTrend::State::kGrowing &&
         gain.mean.value_or(0) > std::max(kMinOutputGain, gain.ci95.value_or(0));
}

void rank_candidates(std::vector<Outcome>& outcomes) {
  const Outcome& baseline = outcomes.front();
  std::ranges::sort(outcomes.begin() + 1, outcomes.end(), {}, [&](const Outcome& candidate) {
    const Changes& changes = *candidate.changes;
    // Candidates that remove the overload all ship what is started, so they tie on output.
    double gain = 0;
    if (raises_output(baseline, candidate)) {
      gain = candidate.trend.is_settled() ? ResourceLoad::kUnlimited : *changes.wafer_outs.mean;
    }
    return std::tuple(-gain, changes.cycle_time.mean.value_or(0),
                      -candidate.capacity.max_factor().value_or(0), candidate.scenario.name);
  });
}

}  // namespace cohort::services::simulation
