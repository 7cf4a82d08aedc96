#include "sensors/run_client.h"

#include <algorithm>
#include <iterator>
#include <span>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/tools/group_rpc.h"
#include "platform/tools/plant_level.h"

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

task::Task<Result<void>> import_runs(client::Process& process, RunBatch batch) {
  const Result<client::GroupView> view = co_await process.look_up(protocol::kGroup);
  if (!view) co_return std::unexpected(view.error());
  client::Destinations to;
  to.groups.push_back(view->group);
  wire::Message message = wire::to_message(batch);
  message.set("batch", wire::pack(Batch()));
  tools::CallOptions options;
  options.order = client::Order::kTotal;
  const auto replies =
      co_await tools::call(process, std::move(to), protocol::kImport, std::move(message), options);
  if (!replies) co_return std::unexpected(replies.error());
  const wire::Message& reply = replies->front().message;
  if (!reply.flag("ok")) co_return make_error(Errc::kRefused, reply.text("error"));
  co_return Result<void>{};
}

task::Task<Result<void>> check_runs_supported(client::Process& process) {
  const FeatureSet features = co_await tools::plant_features(process);
  if (features.has(feature::kRuns)) co_return Result<void>{};
  co_return make_error(Errc::kRefused,
                       "runs are not available until all hosts are upgraded; see 'cohort sites'");
}

}  // namespace cohort::sensors
