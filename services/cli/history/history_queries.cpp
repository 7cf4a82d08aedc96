// Queries that need special handling at the sensor store's limits.
#include <fmt/format.h>

#include <algorithm>
#include <span>
#include <utility>

#include "services/cli/history/history_client.h"

namespace cohort::cli {

task::Task<Result<sensors::AggregateAnswer>> query_store(Context context,
                                                         sensors::AggregateQuery query) {
  const std::vector<std::string> names = std::exchange(query.sensors, {});
  sensors::AggregateAnswer all;
  for (std::span<const std::string> remaining = names; !remaining.empty();) {
    const auto part =
        remaining.first(std::min(remaining.size(), sensors::limits::kSensorsPerInterval));
    remaining = remaining.subspan(part.size());
    query.sensors.assign(part.begin(), part.end());
    const auto answer = co_await store_of(context).ask(query);
    if (!answer) co_return answer;
    all.sensors.insert(all.sensors.end(), answer->sensors.begin(), answer->sensors.end());
    all.values.insert(all.values.end(), answer->values.begin(), answer->values.end());
  }
  co_return all;
}

task::Task<Result<sensors::IntervalAnswer>> query_store(Context context,
                                                        sensors::IntervalQuery query) {
  if (query.sensors.size() > sensors::limits::kSensorsPerInterval) {
    co_return make_error(
        Errc::kLimit,
        fmt::format("{} sensors specified; the maximum is {}; use cohort history export for more",
                    query.sensors.size(), sensors::limits::kSensorsPerInterval));
  }
  auto answer = co_await store_of(context).ask(query);
  if (answer && answer->certain + answer->possible > answer->samples.size()) {
    context.printer->problem(fmt::format(
        "showing the first {} of {} readings; raise --limit or use cohort history export",
        answer->samples.size(), answer->certain + answer->possible));
  }
  co_return answer;
}

task::Task<Result<sensors::EventsAnswer>> query_store(Context context, sensors::EventsQuery query) {
  auto answer = co_await store_of(context).ask(query);
  if (answer && answer->events.size() == query.limit) {
    context.printer->problem(fmt::format(
        "only the first {} events were read; use a shorter time range to see more", query.limit));
  }
  co_return answer;
}

}  // namespace cohort::cli
