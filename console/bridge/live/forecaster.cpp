#include "console/bridge/live/forecaster.h"

#include <ctime>

#include <algorithm>
#include <map>
#include <tuple>

#include "console/bridge/convert/plant_reading.h"

namespace cohort::console {

namespace {

namespace planning = services::planning;
using ForecastRuns = std::vector<std::vector<planning::ForecastLot>>;
using std::chrono::steady_clock;

constexpr int kRuns = 5;
constexpr int kRunsIfExpensive = 2;
constexpr int kBackTestRuns = 3;
constexpr auto kForecastInterval = std::chrono::minutes(1);
/// Minimum interval between forecasts. It applies only if forecasting at this rate uses less than 1
/// % of one CPU. A short interval is needed because an accelerated plant clock makes forecasts
/// stale within a minute.
constexpr auto kMinForecastInterval = std::chrono::seconds(10);
/// Forecasts that use less CPU time than this are never throttled or suspended.
constexpr std::int64_t kCheapMs = 1'000;
/// Limits forecasting to 1/20 of one CPU.
constexpr int kCpuShareDivisor = 20;
constexpr auto kUserIdleTimeout = std::chrono::minutes(30);

std::int64_t threadCpuTimeMs() {
  timespec used{};
  clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
  return std::int64_t{used.tv_sec} * 1'000 + used.tv_nsec / 1'000'000;
}

QList<LotEta> etasFrom(const ForecastRuns& futures, const planning::PlantCut& cut,
                       const planning::Backtest& backtestResult) {
  QList<LotEta> ready;
  for (const planning::LotEstimate& lot : planning::compute_etas(futures)) {
    if (!cut.book.book().active.contains(lot.lot)) continue;
    planning::LotEstimate::Ready times;
    if (lot.ready) times = planning::widened(*lot.ready, cut.now_ms, backtestResult);
    ready.append({textFrom(lot.lot), times.mean_ms, times.first_ms, times.last_ms});
  }
  std::sort(ready.begin(), ready.end(),
            [](const LotEta& a, const LotEta& b) { return a.lot < b.lot; });
  return ready;
}

QList<PlannedJob> jobsFrom(const std::vector<planning::ForecastLot>& future) {
  std::map<std::uint64_t, PlannedJob> jobs;  // Keyed by job number.
  for (const planning::ForecastLot& lot : future) {
    for (const auto& step : lot.steps) {
      PlannedJob& job = jobs[step.order];
      job = {textFrom(step.station), job.lots, step.step, step.started_ms, step.completed_ms};
      job.lots.append(textFrom(lot.lot));
    }
  }
  QList<PlannedJob> planned;
  for (auto& [order, job] : jobs) planned.append(std::move(job));
  std::sort(planned.begin(), planned.end(), [](const PlannedJob& a, const PlannedJob& b) {
    return std::tie(a.beginMs, a.station, a.lots) < std::tie(b.beginMs, b.station, b.lots);
  });
  if (planned.size() > kMaxPlannedJobs) planned.resize(kMaxPlannedJobs);
  return planned;
}

Result<planning::PlantCut> cutFrom(const Bytes& bytes, std::int64_t plantMs) {
  auto book = services::dispatch::PlantBook::decode(bytes);
  if (!book) return std::unexpected(book.error());
  const std::int64_t now = std::max(plantMs, book->book().now_ms);
  return planning::PlantCut{std::move(*book), now};
}

Result<ForecastRuns> simulateRuns(const planning::PlantCut& cut, int runs,
                                  const std::stop_token& stop) {
  planning::ForecastOptions options;
  options.current_wip_only = true;
  options.stop = stop;
  ForecastRuns futures;
  for (int seed = 1; seed <= runs; ++seed) {
    auto future = planning::run_forecast(cut, options, std::uint64_t(seed));
    if (!future) return std::unexpected(future.error());
    futures.push_back(std::move(*future));
  }
  return futures;
}

}  // namespace

Result<Forecast> computeForecast(const services::scheduling::Cut& cut, int runs,
                                 const planning::Backtest& backtestResult,
                                 const std::stop_token& stop) {
  const auto plant = cutFrom(cut.book, cut.plant_time_ms);
  if (!plant) return std::unexpected(plant.error());
  const auto futures = simulateRuns(*plant, runs, stop);
  if (!futures) return std::unexpected(futures.error());
  Forecast outlook;
  outlook.plantMs = plant->now_ms;
  outlook.runs = runs;
  outlook.omissions = namesFrom(planning::forecast_omissions(*plant));
  outlook.lots = etasFrom(*futures, *plant, backtestResult);
  outlook.jobs = jobsFrom(futures->front());
  outlook.backTestLots = int(backtestResult.lots);
  outlook.backTestHitRate = backtestResult.held;
  return outlook;
}

bool Forecaster::isDue(steady_clock::time_point now) const {
  if (busy_) return false;
  if (begun_ == steady_clock::time_point{}) return true;
  const std::int64_t cost = cost_ms_;
  if (cost > kCheapMs && now - last_user_activity_ > kUserIdleTimeout) return false;
  const std::chrono::milliseconds used(cost);
  const auto usual =
      std::clamp<steady_clock::duration>(100 * used, kMinForecastInterval, kForecastInterval);
  return now - begun_ >= std::max<steady_clock::duration>(usual, kCpuShareDivisor * used);
}

void Forecaster::run(Cut cut, PastCuts past, steady_clock::time_point now) {
  if (begun_ == steady_clock::time_point{}) last_user_activity_ = now;
  begun_ = now;
  busy_ = true;
  ++runs_;
  thread_ = std::jthread(
      [this, cut = std::move(cut), past = std::move(past)](const std::stop_token& stop) {
        const std::int64_t before = threadCpuTimeMs();
        work(stop, cut);
        const std::int64_t ahead = threadCpuTimeMs();
        if (!past.empty()) runBackTest(stop, past);
        cost_ms_ = ahead - before + (threadCpuTimeMs() - ahead) / kRunsPerBackTest;
        busy_ = false;
      });
}

void Forecaster::work(const std::stop_token& stop, const Cut& cut) {
  const int runs = cost_ms_ > kCheapMs ? kRunsIfExpensive : kRuns;
  const Result<Forecast> outlook = computeForecast(cut, runs, backtest_result_, stop);
  if (stop.stop_requested()) return;
  Forecast none;
  if (!outlook) none.missing = textFrom(outlook.error().text);
  callback_(outlook ? *outlook : none);
}

void Forecaster::runBackTest(const std::stop_token& stop, const PastCuts& past) {
  std::vector<planning::PastForecast> views;
  for (const services::scheduling::PastCut& moment : past) {
    const auto cut = cutFrom(moment.book, moment.plant_time_ms);
    if (!cut) continue;
    const auto futures =
        simulateRuns(*cut, planning::is_large_forecast(*cut) ? 1 : kBackTestRuns, stop);
    if (!futures) continue;
    planning::PastForecast view;
    view.at_ms = cut->now_ms;
    view.lots = planning::compute_etas(*futures);
    for (const auto& lot : moment.finished) view.finished_ms[lot.lot] = lot.finished_ms;
    views.push_back(std::move(view));
  }
  if (!stop.stop_requested()) backtest_result_ = planning::run_backtest(views);
}

}  // namespace cohort::console
