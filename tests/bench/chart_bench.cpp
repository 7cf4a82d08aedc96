/// Measures the CPU time to read 10,000 runs with stored statistics and to build their control
/// chart.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <ctime>
#include <filesystem>

#include "platform/base/rng.h"
#include "platform/task/scheduler.h"
#include "sensors/adapters/sqlite_store.h"
#include "sensors/charts/reader.h"
#include "sensors/runs/run_record.h"
#include "sensors/runs/stored_statistics.h"

namespace {

using namespace cohort;
using namespace cohort::sensors;

constexpr std::size_t kRuns = 10'000;
constexpr const char* kSensor = "Etch1.pressure";

void fill_store(Store& store, int readings_per_run) {
  const SensorId sensor = store.declare({kSensor, "Etch1", "pressure", "mTorr"}).value();
  Rng rng(1);
  std::vector<Run> runs;
  runs.reserve(kRuns);
  WallTime now{1'700'000'000'000'000'000};
  for (std::size_t number = 0; number < kRuns; ++number) {
    const WallTime from{now.ns + 1};
    for (int i = 0; i < readings_per_run; ++i) {
      now.ns += 1'000'000'000;
      store.append(sensor, {.time = now, .value = 12 + rng.unit()}).value();
    }
    runs.push_back({std::to_string(number), "Etch1", "poly", from, now, {{"A-001", "1-25"}}, 1});
    append_run(store, runs.back()).value();
    if (number % 25 == 24) store.flush().value();
  }
  store.append_progress({{sensor, Progress{{now.ns + kHourNs}, {}}}}).value();
  store.flush().value();
  const StatisticsUpdate update =
      update_statistics(store, sensor, runs, PendingRuns::kSkip).value();
  COHORT_ASSERT(update.records.size() == kRuns, "every run must have stored statistics");
  for (const Event& record : update.records) store.append_event(record).value();
  store.flush().value();
  // As in a plant, the service has finished summarizing.
  for (const auto& [hour, change] : store.changed_hours(0, hour_of(now))) {
    store.mark_summarized(hour, change);
  }
  store.flush().value();
}

task::Task<void> measure(Client history) {
  const spc::ChartSpec spec{{kSensor}};
  const spc::RunRange range{.max_runs = kRuns};
  const std::clock_t start = std::clock();
  auto series = co_await spc::read_series(history, spec.source, range);
  const spc::Chart chart = spc::build_chart(spec, std::move(series.value()), {}).value();
  const double cpu_s = static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC;
  fmt::print("{:.3f} CPU s; runs: {}\n", cpu_s, spc::summarize(chart).front().second);
}

}  // namespace

int main(int argc, char** argv) {
  CLI::App app("Measures the CPU time for a control chart of 10,000 runs");
  std::filesystem::path folder;
  int readings = 100;
  app.add_option("FOLDER", folder, "an empty folder for the store")
      ->required()
      ->check(CLI::ExistingDirectory);
  app.add_option("--readings", readings, "readings per run (default 100)")
      ->check(CLI::Range(1, 1'000));
  CLI11_PARSE(app, argc, argv);
  SqliteOptions options;
  options.path = folder / fmt::format("chart-{}.db", readings);
  fill_store(*SqliteStore::open(options).value(), readings);
  task::Scheduler scheduler;
  scheduler.spawn(measure(Client(nullptr, {.store = SqliteStore::open(options).value()})));
  scheduler.run({});
}
