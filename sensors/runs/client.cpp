#include "sensors/runs/client.h"

#include <algorithm>
#include <iterator>

namespace cohort::sensors {

task::Task<Result<RunSummaryAnswer>> summarize_runs(Client client, RunSummaryQuery query) {
  RunSummaryAnswer all;
  do {
    Result<RunSummaryAnswer> page = co_await client.ask(query);
    if (!page) co_return page;
    const auto count = std::ssize(page->summaries);
    if (count > std::ssize(query.runs) || (count == 0 && !query.runs.empty())) {
      co_return make_error(Errc::kMalformed,
                           "the sensor store sent the wrong number of run summaries");
    }
    all.sensor = page->sensor;
    std::ranges::move(page->summaries, std::back_inserter(all.summaries));
    query.runs.erase(query.runs.begin(), query.runs.begin() + count);
  } while (!query.runs.empty());
  co_return all;
}

}  // namespace cohort::sensors
