// Queries that need special handling at the sensor store's limits.
#include <fmt/format.h>

#include <utility>

#include "services/programs/cli/history/history_client.h"

namespace cohort::cli {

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
