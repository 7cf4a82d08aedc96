/// Helpers that send a console's periodic queries in one burst. A query costs the plant mainly the
/// wake-ups of the processes on its path, and queries that are sent together share them.
#pragma once

#include <utility>

#include "platform/task/timeout.h"

namespace cohort::console {

/// Suspends until the next multiple of `period`, counted from this console's first poll.
inline auto sleepUntilNextPoll(task::Scheduler& scheduler, Duration period) {
  static const MonotonicTime origin = scheduler.now();
  const MonotonicTime now = scheduler.now();
  return scheduler.sleep_until(now + period - (now - origin) % period);
}

/// Returns the number of periods between two queries for a list of `rows` rows, chosen so that the
/// cost of polling does not grow with the plant.
inline std::int64_t periodFactor(std::int64_t rows, std::int64_t maxRowsPerPeriod = 200) {
  return 1 + rows / maxRowsPerPeriod;
}

/// Starts a query without waiting for its reply. Requires: the query does not refer to its caller.
template <typename T>
task::OneShot<T> startQuery(task::Scheduler& scheduler, task::Task<T> query) {
  task::OneShot<T> result(scheduler);
  scheduler.spawn(task::detail::deliver(std::move(query), result));
  return result;
}

}  // namespace cohort::console
