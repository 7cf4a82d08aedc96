#include "services/planning/simulation/config/only_simulated.h"

#include <fmt/format.h>

#include <algorithm>

#include "stations/model/limits.h"

namespace cohort::services::simulation {

std::vector<std::string> only_simulated(const Fab& fab) {
  std::vector<std::string> parts;
  const auto add_group = [&](const char* what, const auto& predicate) {
    const auto found = std::ranges::find_if(fab.groups, predicate);
    if (found != fab.groups.end()) parts.push_back(fmt::format("{} (group {})", what, found->name));
  };
  const auto add_step = [&](const char* what, const auto& predicate) {
    const auto found = std::ranges::find_if(fab.steps, predicate);
    if (found != fab.steps.end()) parts.push_back(fmt::format("{} (step {})", what, found->name));
  };
  std::size_t tools = 0;
  for (const ToolGroup& group : fab.groups) {
    if (group.kind != GroupKind::kWait) tools += group.tools;
  }
  if (tools > stations::limits::kStations) {
    parts.push_back(fmt::format("{} tools (maximum {})", tools, stations::limits::kStations));
  }
  add_group("scrap on a breakdown", [](const ToolGroup& group) { return group.breakdowns.scraps; });
  add_group("choice of the idle tool with the shortest setup", &ToolGroup::least_setup_tool);
  add_group("shifts", [](const ToolGroup& group) { return !group.hours.is_continuous(); });
  if (!fab.crews.empty()) {
    parts.push_back(fmt::format("operators and technicians (crew {})", fab.crews.front().name));
  }
  add_step("yield loss", [](const Step& step) { return step.yield < kWhole; });
  add_step("a setup for every lot", [](const Step& step) { return step.setup_always; });
  add_step("scrap or rework on a queue-time violation",
           [](const Step& step) { return step.queue_time.over != QueueTimes::kCount; });
  const auto lossy =
      std::ranges::find_if(fab.lots, [](const LotType& type) { return type.yield < kWhole; });
  if (lossy != fab.lots.end()) parts.push_back(fmt::format("line yield (lots {})", lossy->name));
  return parts;
}

}  // namespace cohort::services::simulation
