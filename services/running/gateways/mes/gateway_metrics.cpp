// The operation of MesGateway that collects the figures for /metrics.
#include <algorithm>

#include "platform/task/timeout.h"
#include "services/clients/gateways/forwarding/api.h"
#include "services/running/gateways/mes/gateway.h"
#include "services/running/gateways/mes/metrics.h"

namespace cohort::services::gateways {
namespace {

/// Time for all queries, below Prometheus's default scrape timeout of ten seconds.
constexpr Duration kScrapeTimeout = seconds(8);
/// Time for one query, so that a hung service does not hide the others.
constexpr Duration kSourceTimeout = seconds(3);
/// Minimum interval between the queries for the history, which every sensor store must answer.
constexpr Duration kHistoryInterval = seconds(60);

/// Runs a query, and records in `plant` whether the service replied in time.
template <typename Answer>
task::Task<std::optional<Answer>> query_source(client::Process* process, PlantMetrics* plant,
                                               const char* service, MonotonicTime deadline,
                                               task::Task<Result<Answer>> query) {
  const Duration timeout = std::min(kSourceTimeout, deadline - process->scheduler().now());
  std::optional<Answer> answer;
  if (process->serving() && timeout > Duration::zero()) {
    auto reply = co_await task::within(process->scheduler(), std::move(query), timeout);
    if (reply && *reply) answer = std::move(**reply);
  }
  bool& is_up = plant->sources.try_emplace(service, true).first->second;
  is_up = is_up && answer.has_value();
  co_return answer;
}

task::Task<Result<std::vector<retention::ClassReport>>> ask_history(client::Process* process,
                                                                    WallTime now) {
  auto reports = co_await retention::report_all(*process, now);
  co_return reports;
}

}  // namespace

task::Task<HttpResponse> MesGateway::get_metrics(Call) {
  const MonotonicTime start = process_.scheduler().now();
  const MonotonicTime deadline = start + kScrapeTimeout;
  PlantMetrics plant;
  plant.now = options_.member.wall_now();
  const auto query = [&](const char* service, auto work) {
    return query_source(&process_, &plant, service, deadline, std::move(work));
  };
  const auto is_deployed = [this](const char* service) {
    return options_.minimums.contains(service);
  };
  const wire::Message services = co_await service_list();
  plant.services = services.list("services");
  const scheduling::Report::Question totals;
  const auto report =
      co_await query(scheduling::kGroup, scheduling::ask<scheduling::Report>(process_, totals));
  if (report) {
    plant.report = wire::to_message(*report);
    const scheduling::Stations::Question all;
    auto list =
        co_await query(scheduling::kGroup, scheduling::ask<scheduling::Stations>(process_, all));
    if (list) plant.stations = std::move(list->stations);
  }
  if (!is_deployed(scheduling::kGroup)) plant.sources.erase(scheduling::kGroup);
  if (is_deployed(alarms::kGroup)) {
    plant.alarms = co_await query(alarms::kGroup, alarms::ask(process_));
  }
  if (is_deployed(remote_execution::kGroup)) {
    auto sites = co_await query(remote_execution::kGroup, remote_execution::list_all(process_));
    if (sites) plant.sites = std::move(*sites);
  }
  if (is_deployed(kForwardingGroup)) {
    const auto forwarding = co_await query(kForwardingGroup, ask_forwarding(process_));
    if (forwarding) plant.sinks = forwarding->list("sinks");
  }
  if (start >= next_history_query_) {
    auto history = co_await query("history", ask_history(&process_, plant.now));
    if (history) next_history_query_ = start + kHistoryInterval;
    history_ = history.value_or(std::vector<retention::ClassReport>());
  }
  plant.sources.try_emplace("history", true);
  plant.history = history_;
  plant.responses = answered_;
  co_return HttpResponse{200, "text/plain; version=0.0.4", metrics_text(plant)};
}

}  // namespace cohort::services::gateways
