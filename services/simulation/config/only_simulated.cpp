#include "services/simulation/config/only_simulated.h"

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
  for (const ToolGroup& group : fab.groups) tools += group.tools;
  if (tools > stations::limits::kStations) {
    parts.push_back(fmt::format("{} tools (maximum {})", tools, stations::limits::kStations));
  }
  add_group("several tools in one entry", [](const ToolGroup& group) { return group.tools > 1; });
  add_group("cascading tools",
            [](const ToolGroup& group) { return group.kind == GroupKind::kCascading; });
  add_group("delay steps without a tool",
            [](const ToolGroup& group) { return group.kind == GroupKind::kWait; });
  add_group("PM by wafer count", [](const ToolGroup& group) {
    return std::ranges::any_of(group.maintenance, &Maintenance::by_wafers);
  });
  add_group("shifts", [](const ToolGroup& group) { return !group.shifts.is_continuous(); });
  if (!fab.crews.empty()) {
    parts.push_back(fmt::format("operators and technicians (crew {})", fab.crews.front().name));
  }
  add_step("lot sampling", [](const Step& step) { return step.share < kWhole; });
  add_step("random rework", [](const Step& step) { return step.rework > 0; });
  add_step("yield loss", [](const Step& step) { return step.yield < kWhole; });
  add_step("time per wafer", [](const Step& step) { return step.per_wafer.mean > 0; });
  add_step("a setup for every lot", [](const Step& step) { return step.setup_always; });
  add_step("tool dedication", [](const Step& step) { return step.same_tool_at != kNoStep; });
  add_step("scrap or rework on a queue-time violation",
           [](const Step& step) { return step.queue_time.over != QueueTimes::kCount; });
  if (!fab.initial.empty()) parts.emplace_back("initial WIP");
  return parts;
}

}  // namespace cohort::services::simulation
