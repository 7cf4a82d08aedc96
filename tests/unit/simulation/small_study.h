/// Runs scenarios of small fabs for 200 days, with a 50-day warm-up and three seeds.
#pragma once

#include "services/planning/simulation/study/outcome.h"
#include "unit/simulation/small_fab.h"

namespace cohort::services::simulation {

inline Scenario scenario_of(const Fab& fab) {
  return {.name = "baseline", .fab = std::make_shared<Fab>(fab), .rule = {}, .horizon = 200 * kDay};
}

inline Scenario changed(const Scenario& base, const std::string& change) {
  auto result = apply_changes(base, std::array{change});
  if (!result) qFatal("%s", result.error().text.c_str());
  return std::move(*result);
}

inline Outcome simulate(const Scenario& scenario, const Outcome* baseline = nullptr,
                        std::uint32_t warm_up = 50) {
  const auto days = static_cast<std::uint32_t>(scenario.horizon / kDay);
  std::vector<RunResult> runs;
  for (const std::uint64_t seed : {1U, 2U, 3U}) {
    auto result = run(*scenario.fab, {.days = days,
                                      .warm_up = warm_up,
                                      .seed = seed,
                                      .rule = scenario.rule,
                                      .measured_from = days / 2});
    if (!result) qFatal("%s", result.error().text.c_str());
    runs.push_back(std::move(*result));
  }
  return evaluate(scenario, std::move(runs), baseline);
}

}  // namespace cohort::services::simulation
