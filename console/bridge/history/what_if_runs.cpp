#include "console/bridge/history/what_if_runs.h"

#include <algorithm>
#include <atomic>
#include <map>
#include <thread>

#include "console/bridge/convert/plant_reading.h"
#include "services/clients/scheduling/api.h"
#include "services/planning/forecast/forecast.h"

namespace cohort::console {

namespace {

namespace planning = services::planning;
using ForecastRuns = std::vector<std::vector<planning::ForecastLot>>;

constexpr Duration kWhatIfPollInterval = millis(50);

Result<ForecastRuns> simulateRuns(const planning::PlantCut& cut,
                                  const planning::ForecastOptions& options) {
  ForecastRuns futures;
  for (int seed = 1; seed <= kWhatIfRuns; ++seed) {
    auto future = planning::run_forecast(cut, options, std::uint64_t(seed));
    if (!future) return std::unexpected(future.error());
    futures.push_back(std::move(*future));
  }
  return futures;
}

/// Summarizes a scenario, counting only the lots that were in WIP when the simulation started.
WhatIfCase caseOf(ForecastRuns& futures, const services::dispatch::Book& present) {
  WhatIfCase result;
  bool first = true;
  for (std::vector<planning::ForecastLot>& future : futures) {
    std::erase_if(future, [&](const auto& lot) { return !present.active.contains(lot.lot); });
    int late = 0;
    qint64 out = 0;
    bool all = true;
    for (const planning::ForecastLot& lot : future) {
      const bool inTime = lot.finished_ms && (lot.due_ms == 0 || *lot.finished_ms <= lot.due_ms);
      if (!inTime) ++late;
      all = all && lot.finished_ms.has_value();
      out = std::max<qint64>(out, lot.finished_ms.value_or(0));
    }
    if (!all) out = 0;
    result.minLate = first ? late : std::min(result.minLate, late);
    result.maxLate = std::max(result.maxLate, late);
    result.minLastOutMs = first ? out : std::min(result.minLastOutMs, out);
    result.maxLastOutMs = std::max(result.maxLastOutMs, out);
    first = false;
  }
  return result;
}

LotEta lotEtaFrom(const planning::LotEstimate& lot) {
  const auto times = lot.ready.value_or(planning::LotEstimate::Ready{});
  return {textFrom(lot.lot), times.mean_ms, times.first_ms, times.last_ms};
}

/// Adds the lots that complete in every run of both scenarios.
void addLots(const ForecastRuns& baseline, const ForecastRuns& withOutage, WhatIf& into) {
  std::map<std::string, planning::LotEstimate> before;
  for (const planning::LotEstimate& lot : planning::compute_etas(baseline)) before[lot.lot] = lot;
  qint64 later = 0;
  for (const planning::LotEstimate& lot : planning::compute_etas(withOutage)) {
    const auto found = before.find(lot.lot);
    if (found == before.end() || !found->second.ready || !lot.ready) continue;
    into.lots.append({lot.due_ms, lotEtaFrom(found->second), lotEtaFrom(lot)});
    later += into.lots.last().delayMs();
  }
  if (into.lots.isEmpty()) return;
  into.meanDelayMs = later / into.lots.size();
  std::sort(into.lots.begin(), into.lots.end(), [](const WhatIfLot& a, const WhatIfLot& b) {
    return a.delayMs() == b.delayMs() ? a.baseline.lot < b.baseline.lot : a.delayMs() > b.delayMs();
  });
  if (into.lots.size() > kWhatIfLots) into.lots.resize(kWhatIfLots);
}

/// A background simulation, which is stopped on destruction.
struct WhatIfWorker {
  std::optional<Result<WhatIf>> result;
  std::atomic<bool> isDone = false;
  std::jthread thread;  ///< Declared last, so that it is joined first.
};

}  // namespace

Result<WhatIf> whatIfOf(const Bytes& book, qint64 plantMs, const WhatIfQuery& question,
                        const std::stop_token& stop) {
  auto read = services::dispatch::PlantBook::decode(book);
  if (!read) return std::unexpected(read.error());
  const std::int64_t now = std::max<std::int64_t>(plantMs, read->book().now_ms);
  const planning::PlantCut cut{std::move(*read), now};
  planning::ForecastOptions options;
  options.current_wip_only = true;
  options.stop = stop;
  planning::ForecastOptions outage = options;
  outage.downs.push_back({question.station.toStdString(), question.downMs});
  options.needs_stockers = planning::needs_stockers(cut, outage);
  auto baseline = simulateRuns(cut, options);
  if (!baseline) return std::unexpected(baseline.error());
  auto withOutage = simulateRuns(cut, outage);
  if (!withOutage) return std::unexpected(withOutage.error());
  WhatIf answer;
  answer.question = question;
  answer.plantMs = now;
  answer.omissions = namesFrom(planning::forecast_omissions(cut, options));
  answer.lotsInPlant = int(cut.book.book().active.size());
  answer.baseline = caseOf(*baseline, cut.book.book());
  answer.withOutage = caseOf(*withOutage, cut.book.book());
  addLots(*baseline, *withOutage, answer);
  return answer;
}

task::Task<Result<WhatIf>> readWhatIf(client::Process& process, WhatIfQuery question) {
  auto cut = co_await services::scheduling::ask<services::scheduling::Cut>(process);
  if (!cut) co_return std::unexpected(cut.error());
  WhatIfWorker work;
  const auto run = [&work, &question, &cut](const std::stop_token& stop) {
    work.result = whatIfOf(cut->book, cut->plant_time_ms, question, stop);
    work.isDone = true;
  };
  work.thread = std::jthread(run);
  while (!work.isDone) co_await process.scheduler().sleep_for(kWhatIfPollInterval);
  work.thread.join();
  co_return std::move(*work.result);
}

}  // namespace cohort::console
