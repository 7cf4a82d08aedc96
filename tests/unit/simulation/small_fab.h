/// Small fabs whose results can be worked out by hand.
#pragma once

#include <QTest>
#include <utility>
#include <vector>

#include "services/planning/simulation/engine.h"

namespace cohort::services::simulation {

struct SmallFab {
  Fab fab;

  std::uint16_t group(std::uint16_t tools, GroupKind kind = GroupKind::kSingle) {
    ToolGroup group;
    group.name = "G" + std::to_string(fab.groups.size());
    group.tools = tools;
    group.kind = kind;
    fab.groups.push_back(group);
    return static_cast<std::uint16_t>(fab.groups.size() - 1);
  }

  std::uint16_t setup(std::uint16_t group, std::uint16_t min_lots, Ms changeover) {
    const auto number = static_cast<std::uint16_t>(fab.setups.size());
    fab.setups.push_back(
        {.name = "S" + std::to_string(number), .group = group, .min_lots = min_lots});
    fab.changeovers.push_back({.from = 0, .to = number, .length = changeover});
    return number;
  }

  /// Adds a route with these steps.
  std::uint16_t route(std::vector<Step> steps) {
    steps.back().last = true;
    const auto first = static_cast<std::uint32_t>(fab.steps.size());
    fab.routes.push_back({.name = "R" + std::to_string(fab.routes.size()),
                          .first = first,
                          .steps = static_cast<std::uint32_t>(steps.size())});
    for (Step& step : steps) {
      step.name = "step " + std::to_string(fab.steps.size() + 1 - first);
      fab.steps.push_back(std::move(step));
    }
    return static_cast<std::uint16_t>(fab.routes.size() - 1);
  }

  /// Adds a lot type with a single lot, so that the type's cycle time equals that lot's cycle time.
  std::size_t lot(std::uint16_t route, Ms released, std::uint8_t priority = 10) {
    LotType type;
    type.name = "L" + std::to_string(fab.lots.size());
    type.route = route;
    type.priority = priority;
    type.first_release = released;
    type.max_lots = 1;
    type.due_after = kDay;
    fab.lots.push_back(type);
    return fab.lots.size() - 1;
  }

  /// Adds a stream of lots, the first of which starts after `between.mean`.
  std::size_t lots(std::uint16_t route, Distribution between, std::uint8_t priority = 10) {
    const std::size_t type = lot(route, between.mean, priority);
    fab.lots[type].max_lots = std::numeric_limits<std::uint64_t>::max();
    fab.lots[type].between = between;
    return type;
  }
};

inline Step step_at(std::uint16_t group, Ms length, std::uint16_t setup = 0) {
  Step step;
  step.group = group;
  step.process = {.mean = length, .half = 0};
  step.setup = setup;
  return step;
}

inline Result<RunResult> run(const Fab& fab, const RunOptions& options) {
  if (auto valid = check(fab); !valid) return std::unexpected(valid.error());
  Engine engine(fab, options);
  if (auto ran = engine.run_until(options.days); !ran) return std::unexpected(ran.error());
  return engine.result();
}

/// Returns each type's cycle time in minutes (-1 if unfinished), or nothing if the run failed.
inline std::vector<double> cycle_minutes(const Fab& fab, RunOptions options = {.days = 2}) {
  const auto result = run(fab, options);
  if (!result) {
    qWarning("%s", result.error().text.c_str());
    return {};
  }
  std::vector<double> minutes;
  for (const TypeResult& type : result->types) {
    const auto finished = static_cast<double>(type.finished);
    minutes.push_back(
        type.finished == 0 ? -1 : static_cast<double>(type.cycle_time) / kMinute / finished);
  }
  return minutes;
}

}  // namespace cohort::services::simulation
