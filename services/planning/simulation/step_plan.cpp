#include "services/planning/simulation/step_plan.h"

#include <algorithm>
#include <array>

namespace cohort::services::simulation {
namespace {

StepPlan plan_of(const Fab& fab, const Step& step) {
  const ToolGroup& group = fab.groups[step.group];
  const bool is_exponential = step.process.half == Distribution::kExponential;
  const Ms shortest = is_exponential ? 0 : step.process.mean - step.process.half;
  StepPlan plan;
  plan.shortest = static_cast<std::uint32_t>(shortest + group.load + group.unload);
  plan.mean = is_exponential ? static_cast<std::uint32_t>(step.process.mean) : 0;
  plan.span = static_cast<std::uint32_t>(2 * step.process.half + 1);
  plan.interval = static_cast<std::uint32_t>(step.interval);
  plan.share = step.share;
  plan.rework = step.rework;
  plan.rework_to = step.rework_to;
  plan.load = static_cast<std::uint32_t>(group.load);
  plan.needs_operator = group.loaders != 0;
  plan.group = step.group;
  plan.last = step.last;
  plan.is_wait = group.kind == GroupKind::kWait;
  plan.transport = group.transport;
  plan.has_queue_time = step.queue_time.until != kNoStep;
  plan.is_per_wafer = step.per_wafer.mean > 0 || step.interval_per_wafer > 0;
  plan.slots_per_lot = group.slots_per_lot;
  plan.yield = step.yield;
  return plan;
}

/// Assigns a slot to each tool dedication. Dedications that do not overlap share a slot.
void assign_slots(const Fab& fab, const Route& route, StepPlans& plans) {
  std::array<std::uint32_t, kMaxDedications> used_until{};
  for (std::uint32_t at = route.first; at < route.first + route.steps; ++at) {
    const std::uint32_t until = fab.steps[at].same_tool_at;
    if (until == kNoStep) continue;
    const auto slot =
        std::ranges::find_if(used_until, [at](std::uint32_t end) { return end <= at; });
    if (slot == used_until.end()) continue;  // check() rejects routes that need too many slots
    *slot = until;
    const auto number = static_cast<std::uint8_t>(slot - used_until.begin());
    plans.of[at].keeps = number;
    plans.of[until].needs = number;
    plans.slot_count = std::max<std::uint32_t>(plans.slot_count, number + 1U);
  }
}

}  // namespace

StepPlans plan_steps(const Fab& fab, QueueTimes queue_over) {
  StepPlans plans;
  plans.of.reserve(fab.steps.size());
  for (std::uint32_t at = 0; at < fab.steps.size(); ++at) {
    const Step& step = fab.steps[at];
    StepPlan& plan = plans.of.emplace_back(plan_of(fab, step));
    plan.leads_to_next = leads_to_next_step(fab, at);
    plan.queue_over = queue_over == QueueTimes::kCount ? step.queue_time.over : queue_over;
  }
  for (const Route& route : fab.routes) assign_slots(fab, route, plans);
  return plans;
}

}  // namespace cohort::services::simulation
