#include "services/plant_book/dispatching/plant_route_rules.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cohort::services::simulation {
namespace {

static_assert(kWhole == stations::kAlwaysPpm);

constexpr std::string_view kOverlap = "where queue-time limits overlap, only one of them is timed";

struct RouteRuleConverter {
  const stations::PlantModel& model;
  const stations::Route& route;
  std::span<const std::uint32_t> steps;
  PlantFab& plant;

  void leave_out(std::string_view what) const {
    std::string text = fmt::format("route {}: {}", route.name, what);
    if (std::ranges::count(plant.left_out, text) == 0) plant.left_out.push_back(std::move(text));
  }

  /// Returns the fab step at which a lot sets out for a route step: its transfer, if it has one.
  std::uint32_t entry_of(std::size_t number) const {
    return steps[number] - (model.has_manual_transport ? 0 : 1);
  }

  /// Makes a lot skip a step's transfer together with the step.
  void add_sampling(std::uint16_t number) const {
    const Step& step = plant.fab.steps[steps[number]];
    plant.fab.steps[entry_of(number)].share = step.share;
    if (step.share > 0 && step.share < kWhole && step.min_batch_wafers > kWafersPerLot) {
      leave_out("batches at sampled steps wait for more lots even if none is on its way");
    }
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
      inspection.rework_to = entry_of(loop.to_step);
      leave_out("the limit on the number of reworks is not simulated");
      if (inspection.share < kWhole) leave_out("a reworked lot may skip its sampled inspection");
    }
    if (loop.route_steps == 0) return;
    if (loop.rate_ppm > 0) leave_out("rework routes are simulated as sampled steps");
    const std::uint64_t rate = std::uint64_t{inspection.share} * loop.rate_ppm / kWhole;
    const std::uint64_t reworks = 2 * rate < kWhole ? rate * kWhole / (kWhole - rate) : kWhole;
    const std::uint32_t end = entry_of(number + loop.route_steps + 1U);
    for (std::uint32_t at = entry_of(number + 1U); at < end; ++at) {
      plant.fab.steps[at].share = static_cast<std::uint32_t>(reworks);
    }
  }

  void check_enforced_limits() const {
    for (const stations::QueueLimit& limit : route.queue_limits) {
      // As in forecasts, operators are assumed to meet the limit without help from dispatching.
      if (is_hand_loaded(model, model.recipe_at(route, limit.to_step).family)) {
        QueueTime& converted = plant.fab.steps[steps[limit.from_step]].queue_time;
        if (converted.until == steps[limit.to_step]) converted.affects_dispatch = false;
      }
      leave_out(
          "lots are not held after a queue-time violation, and do not wait for blocked zones");
      if (count_overlaps(limit) > 1) leave_out(kOverlap);
    }
  }

  void add_counted_limits() const {
    std::vector<stations::QueueLimit> limits = route.counted_limits;
    std::ranges::sort(limits, {}, [](const stations::QueueLimit& limit) {
      return std::tuple(limit.from_step, limit.to_step, limit.limit_ms);
    });
    std::uint16_t previous_end = 0;
    for (const stations::QueueLimit& limit : limits) {
      if (limit.from_step < previous_end || count_overlaps(limit) > 0) {
        leave_out(kOverlap);
        continue;
      }
      plant.fab.steps[steps[limit.from_step]].queue_time = {
          .until = steps[limit.to_step], .limit = limit.limit_ms, .affects_dispatch = false};
      previous_end = limit.to_step;
    }
  }

  /// Counts the enforced limits whose timers can run at the same time as that of `limit`.
  std::ptrdiff_t count_overlaps(const stations::QueueLimit& limit) const {
    return std::ranges::count_if(route.queue_limits, [&limit](const stations::QueueLimit& other) {
      return other.from_step < limit.to_step && limit.from_step < other.to_step;
    });
  }
};

}  // namespace

void add_route_rules(const stations::PlantModel& model, const stations::Route& route,
                     std::span<const std::uint32_t> steps, PlantFab& plant) {
  const RouteRuleConverter converter{model, route, steps, plant};
  for (const auto& [number, rule] : route.step_rules) {
    if (rule.same_tool_as != 0) converter.add_dedication(rule.same_tool_as, number);
    converter.add_rework(number, rule.rework);
  }
  for (std::uint16_t number = 1; number < stations::step_out(route); ++number) {
    converter.add_sampling(number);
  }
  converter.check_enforced_limits();
  converter.add_counted_limits();
}

}  // namespace cohort::services::simulation
