#include "services/dispatch_rules/plant_route_rules.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cohort::services::simulation {
namespace {

static_assert(kWhole == stations::kAlwaysPpm);

struct RouteRuleConverter {
  const stations::Route& route;
  std::span<const std::uint32_t> steps;
  PlantFab& plant;

  void leave_out(std::string_view what) const {
    std::string text = fmt::format("route {}: {}", route.name, what);
    if (std::ranges::count(plant.left_out, text) == 0) plant.left_out.push_back(std::move(text));
  }

  void add_dedication(std::uint16_t from, std::uint16_t to) const {
    Step* source = &plant.fab.steps[steps[from]];
    if (plant.fab.groups[source->group].kind == GroupKind::kBatch) {
      return leave_out("dedication is not simulated for batch tools");
    }
    // A fab step names only one later step, so steps that share a tool form a chain.
    while (source->same_tool_at != kNoStep) source = &plant.fab.steps[source->same_tool_at];
    source->same_tool_at = steps[to];
  }

  void add_rework(std::uint16_t number, const stations::ReworkLoop& loop) const {
    Step& inspection = plant.fab.steps[steps[number]];
    if (loop.rate_ppm > 0) {
      inspection.rework = loop.rate_ppm;
      inspection.rework_to = steps[loop.to_step];
      leave_out("the limit on the number of reworks is not simulated");
    }
    if (loop.route_steps == 0) return;
    if (loop.rate_ppm > 0) leave_out("rework routes are simulated as sampled steps");
    const std::uint64_t rate = std::uint64_t{inspection.share} * loop.rate_ppm / kWhole;
    const std::uint64_t reworks = 2 * rate < kWhole ? rate * kWhole / (kWhole - rate) : kWhole;
    for (std::uint32_t at = steps[number + 1U]; at < steps[number + loop.route_steps + 1U]; ++at) {
      plant.fab.steps[at].share = static_cast<std::uint32_t>(reworks);
    }
  }

  void add_limits() const {
    if (!route.queue_limits.empty()) leave_out("queue-time limits are counted, not enforced");
    std::vector<stations::QueueLimit> limits = route.queue_limits;
    limits.insert(limits.end(), route.counted_limits.begin(), route.counted_limits.end());
    std::ranges::sort(limits, {}, [](const stations::QueueLimit& limit) {
      return std::tuple(limit.from_step, limit.to_step, limit.limit_ms);
    });
    std::uint16_t previous_end = 0;
    for (const stations::QueueLimit& limit : limits) {
      if (limit.from_step < previous_end) {
        leave_out("where queue-time limits overlap, only the first is counted");
        continue;
      }
      plant.fab.steps[steps[limit.from_step]].queue_time = {.until = steps[limit.to_step],
                                                            .limit = limit.limit_ms};
      previous_end = limit.to_step;
    }
  }
};

}  // namespace

void add_route_rules(const stations::Route& route, std::span<const std::uint32_t> steps,
                     PlantFab& plant) {
  const RouteRuleConverter converter{route, steps, plant};
  for (const auto& [number, rule] : route.step_rules) {
    if (rule.same_tool_as != 0) converter.add_dedication(rule.same_tool_as, number);
    converter.add_rework(number, rule.rework);
  }
  converter.add_limits();
}

}  // namespace cohort::services::simulation
