#include "tests/plant_sim/queue_time_judge.h"

#include <algorithm>
#include <ranges>

namespace cohort::plant_sim {

/// From the power-off until the plant has confirmed its new clock.
constexpr Duration kMaxClockOutage = seconds(5);

void QueueTimeJudge::on_completion(TrackedWafer& each, const PhysicalJob& job,
                                   const std::string& lot) {
  const auto is_exceeded = [&](const stations::QueueLimit& limit) {
    const PhysicalJob* const from = each.last_run(limit.from_step);
    return limit.to_step == job.job.step && from != nullptr &&
           job.sent_at > from->ended_at + true_duration(limit.limit_ms) + kClockTolerance;
  };
  for (const stations::QueueLimit& limit : each.route.queue_limits) {
    if (!is_exceeded(limit)) continue;
    const Duration since = each.last_run(limit.from_step)->sent_at;
    if (each.is_lifted(WaiverKind::kLiftedLimit, limit.from_step, limit.to_step, since)) {
      context_.count("waived queue-time");
      continue;
    }
    each.defects.push_back(
        {"queue-time",
         fmt::format("exceeded the limit from step {} to step {}", limit.from_step, limit.to_step),
         since,
         {WaiverKind::kQueueTime},
         true});
  }
  // After such an outage, the plant holds lots with a hard limit, but cannot count its length.
  const auto is_measurably_exceeded = [&](const stations::QueueLimit& limit) {
    if (!is_exceeded(limit)) return false;
    const Duration since = each.last_run(limit.from_step)->ended_at;
    const auto outages = std::ranges::count_if(context_.unmeasured_outages,
                                               [since](Duration at) { return at >= since; });
    return job.sent_at - since - (outages * kMaxClockOutage) >
           true_duration(limit.limit_ms) + kClockTolerance;
  };
  if (!each.is_followed || std::ranges::none_of(each.route.counted_limits, is_measurably_exceeded))
    return;
  if (each.route_edited_at >= job.sent_at)
    return context_.exempt("queue-time", "the limit was edited during the step", each.name);
  if (job.sent_at <= context_.upgraded_at)
    return context_.exempt("queue-time", "the step ran before the upgrade", each.name);
  const auto was_held = [&](const stations::QueueLimit& limit) {
    const Duration since = each.last_run(limit.from_step)->ended_at;
    return each.route_edited_at >= since && each.has_waiver(WaiverKind::kQueueTime, since);
  };
  if (std::ranges::all_of(each.route.counted_limits | std::views::filter(is_exceeded), was_held)) {
    has_held_violation_ = true;
    return;
  }
  if (counted_violations_.emplace(job.job.key, lot).second)
    context_.trace("lot {} violated a counted limit with job {}", lot, job.job.key);
}

void QueueTimeJudge::on_data_loss() {
  has_held_violation_ = false;
  for (const auto& [job, lot] : std::exchange(counted_violations_, {}))
    context_.exempt("queue-time", "a counted violation preceded a data loss", job + lot);
}

void QueueTimeJudge::check_violation_count(std::uint64_t reported) {
  const std::size_t expected = counted_violations_.size() + (has_held_violation_ ? 1 : 0);
  if (expected > 0) context_.count("counted limits checked");
  if (reported >= expected) return;
  context_.fail("queue-time", "{} steps violated a counted limit, but the plant reports {}",
                expected, reported);
}

}  // namespace cohort::plant_sim
