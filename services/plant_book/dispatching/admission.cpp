#include "services/plant_book/dispatching/admission.h"

#include <algorithm>
#include <limits>

#include "services/plant_book/dispatching/loads.h"

namespace cohort::services::simulation {
namespace {

std::uint16_t find_bottleneck(const Fab& fab) {
  const Capacity capacity = analyze_capacity(fab);
  for (const ResourceLoad& load : capacity.resources) {
    if (!load.is_crew && load.index != fab.vehicles) return load.index;
  }
  return kNoGroup;
}

/// Returns the expected time from arrival at a step to arrival at the next, without queueing.
Ms passing_ms(const Fab& fab, std::uint32_t at) {
  const Step& step = fab.steps[at];
  return (expected_ms(fab, step) + expected_transport_ms(fab, at)) * step.share / kWhole;
}

/// Returns the maximum, over all routes, of the time from lot start to the first step that uses the
/// tool group. The result is at least the duration of that step.
Ms lead_time_to(const Fab& fab, std::uint16_t group) {
  Ms longest = 1;
  for (const Route& route : fab.routes) {
    Ms way = 0;
    for (std::uint32_t at = route.first; at < route.first + route.steps; ++at) {
      if (fab.steps[at].group == group) {
        longest = std::max({longest, way, passing_ms(fab, at)});
        break;
      }
      way += passing_ms(fab, at);
    }
  }
  return longest;
}

/// Returns, for each step, the workload per tool that a lot at that step will add to the group
/// within the time horizon `reach`.
std::vector<Ms> work_within(const Fab& fab, std::uint16_t group, Ms reach) {
  const auto work_at = [&](std::uint32_t at) -> Ms {
    const Step& step = fab.steps[at];
    if (step.group != group) return 0;
    const auto whole = static_cast<Ms>(tool_ms(fab.groups[group], step, kWafersPerLot));
    return whole * step.share / kWhole / fab.groups[group].tools;
  };
  std::vector<Ms> work(fab.steps.size());
  for (const Route& route : fab.routes) {
    const std::uint32_t end = route.first + route.steps;
    std::uint32_t beyond = route.first;  // First step beyond the time horizon `reach`.
    Ms way = 0;
    Ms sum = 0;
    for (std::uint32_t at = route.first; at < end; ++at) {
      for (; beyond < end && way <= reach; ++beyond) {
        sum += work_at(beyond);
        way += passing_ms(fab, beyond);
      }
      work[at] = sum;
      sum -= work_at(at);
      way -= passing_ms(fab, at);
    }
  }
  return work;
}

}  // namespace

Admission::Admission(const Fab& fab, const RuleSet& rules)
    : normal_priority_(normal_priority_of(fab)) {
  const std::uint16_t bottleneck = find_bottleneck(fab);
  Ms unit = 1;
  if (rules.releases == ReleaseRule::kLots) {
    weights_.assign(fab.steps.size(), 1);
  } else if (rules.releases == ReleaseRule::kWorkload) {
    unit = kHour;
    weights_ = work_within(fab, bottleneck, std::numeric_limits<Ms>::max());
  } else {
    unit = lead_time_to(fab, bottleneck);
    weights_ = work_within(fab, bottleneck, unit);
  }
  const double limit = static_cast<double>(unit) * rules.release_limit / kParameterOne;
  limit_ = static_cast<std::int64_t>(std::clamp(limit, 1.0, 1e18));
}

bool Admission::holds(std::uint32_t lot, std::uint8_t priority) {
  if (priority > normal_priority_ || (held_.empty() && sum_ < limit_)) return false;
  held_.push_back(lot);
  return true;
}

std::optional<std::uint32_t> Admission::next() {
  if (held_.empty() || sum_ >= limit_) return std::nullopt;
  const std::uint32_t lot = held_.front();
  held_.pop_front();
  return lot;
}

}  // namespace cohort::services::simulation
