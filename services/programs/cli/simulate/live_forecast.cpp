#include "services/programs/cli/simulate/live_forecast.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <atomic>
#include <optional>
#include <thread>
#include <utility>

#include "services/clients/scheduling/api.h"

namespace cohort::cli {

namespace planning = services::planning;
namespace scheduling = services::scheduling;

task::Task<Result<planning::PlantCut>> fetch_plant_state(Context context) {
  const auto answer = co_await scheduling::ask<scheduling::Cut>(context.process());
  if (!answer) co_return std::unexpected(answer.error());
  auto book = services::dispatch::PlantBook::decode(answer->book);
  if (!book) co_return std::unexpected(book.error());
  const std::int64_t now_ms = std::max(answer->plant_time_ms, book->book().now_ms);
  co_return planning::PlantCut{std::move(*book), now_ms};
}

void parallel_for(std::uint32_t count, const std::function<void(std::uint32_t)>& work) {
  std::atomic<std::uint32_t> next = 0;
  std::vector<std::jthread> threads;
  const unsigned processors = std::max(1U, std::thread::hardware_concurrency());
  threads.reserve(std::min(processors, count));
  for (unsigned at = 0; at < std::min(processors, count); ++at) {
    threads.emplace_back([&] {
      for (std::uint32_t index = next++; index < count; index = next++) work(index);
    });
  }
}

Result<ForecastRuns> run_forecasts(const planning::PlantCut& cut,
                                   const planning::ForecastOptions& options, std::uint32_t seeds) {
  std::vector<std::optional<Result<std::vector<planning::ForecastLot>>>> results(seeds);
  parallel_for(seeds, [&](std::uint32_t index) {
    results[index] = planning::run_forecast(cut, options, index + 1);
  });
  ForecastRuns futures;
  for (auto& result : results) {
    if (!*result) return std::unexpected(result->error());
    futures.push_back(std::move(**result));
  }
  return futures;
}

void print_omissions(const planning::PlantCut& cut, const planning::ForecastOptions& options,
                     Printer& printer) {
  const std::vector<std::string> omissions = planning::forecast_omissions(cut, options);
  if (!omissions.empty())
    printer.line(fmt::format("Not simulated: {}", fmt::join(omissions, "; ")));
}

task::Task<planning::Backtest> run_back_test(Context context) {
  constexpr std::uint32_t kBackTestSeeds = 3;
  std::vector<planning::PastForecast> views;
  for (std::int64_t number = 0;; ++number) {
    scheduling::PastCut::Question question{.number = number};
    const auto past = co_await scheduling::ask<scheduling::PastCut>(context.process(), question);
    if (!past || past->book.empty()) break;
    if (past->finished.empty()) continue;
    auto book = services::dispatch::PlantBook::decode(past->book);
    if (!book) break;
    planning::PastForecast view;
    view.at_ms = std::max(past->plant_time_ms, book->book().now_ms);
    for (const auto& lot : past->finished) view.finished_ms[lot.lot] = lot.finished_ms;
    const planning::PlantCut cut{std::move(*book), view.at_ms};
    const auto futures =
        run_forecasts(cut, {}, planning::is_large_forecast(cut) ? 1 : kBackTestSeeds);
    if (!futures) continue;
    view.lots = planning::compute_etas(*futures);
    views.push_back(std::move(view));
  }
  co_return planning::run_backtest(views);
}

}  // namespace cohort::cli
