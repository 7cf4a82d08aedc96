#include "sensors/runs/client.h"

#include <algorithm>
#include <iterator>
#include <span>
#include <utility>

namespace cohort::sensors {

task::Task<Result<RunSummaryAnswer>> summarize_runs(Client client, RunSummaryQuery query) {
  // Workstations may send at most 1 MiB per request.
  constexpr std::size_t kMaxRequestBytes = 512 * 1024;
  const std::vector<Run> runs = std::exchange(query.runs, {});
  RunSummaryAnswer all;
  do {
    query.runs.clear();
    std::size_t bytes = 0;
    for (const Run& run : std::span(runs).subspan(all.summaries.size())) {
      if (bytes > kMaxRequestBytes || query.runs.size() == kMaxRunsPerQuery) break;
      bytes += wire::pack(run).size();
      query.runs.push_back(run);
    }
    Result<RunSummaryAnswer> page = co_await client.ask(query);
    if (!page) co_return page;
    const auto count = std::ssize(page->summaries);
    if (count > std::ssize(query.runs) || (count == 0 && !query.runs.empty())) {
      co_return make_error(Errc::kMalformed,
                           "the sensor store sent the wrong number of run summaries");
    }
    all.sensor = page->sensor;
    std::ranges::move(page->summaries, std::back_inserter(all.summaries));
  } while (all.summaries.size() < runs.size());
  co_return all;
}

}  // namespace cohort::sensors
