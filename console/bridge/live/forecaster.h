/// Simulates the plant on a background thread to forecast lot ETAs and station schedules.
#pragma once

#include <atomic>
#include <chrono>
#include <functional>
#include <thread>

#include "console/models/state/plant_event.h"
#include "services/clients/scheduling/api.h"
#include "services/planning/forecast/backtest.h"

namespace cohort::console {

/// Computes a forecast, widening its ranges by the errors of earlier forecasts. Blocks for tens of
/// milliseconds per run in a small plant, and much longer in a large one. Errors: kMalformed or
/// another decoding error, kRefused if the simulation fails, kClosed if stopped.
Result<Forecast> computeForecast(const services::scheduling::Cut& cut, int runs,
                                 const services::planning::Backtest& backtestResult,
                                 const std::stop_token& stop);

/// Runs forecasts, adjusting their frequency and the number of simulation runs to limit CPU usage.
/// Not thread-safe.
class Forecaster {
 public:
  using Callback = std::function<void(Forecast)>;
  using Cut = services::scheduling::Cut;
  using PastCuts = std::vector<services::scheduling::PastCut>;

  /// The callback runs on the worker thread, and never after the destructor has returned.
  explicit Forecaster(Callback callback) : callback_(std::move(callback)) {}

  /// Returns true if a forecast should start now. Expensive forecasts are suspended while the user
  /// is inactive.
  bool isDue(std::chrono::steady_clock::time_point now) const;
  /// Returns true if the next run should include a back-test.
  bool isBackTestDue() const { return runs_ % kRunsPerBackTest == 0; }
  /// Starts a forecast. Requires: isDue(), and `past` is empty unless isBackTestDue().
  void run(Cut cut, PastCuts past, std::chrono::steady_clock::time_point now);
  /// Records user activity.
  void noteAttended(std::chrono::steady_clock::time_point now) { last_user_activity_ = now; }

 private:
  static constexpr int kRunsPerBackTest = 30;

  void work(const std::stop_token& stop, const Cut& cut);
  void runBackTest(const std::stop_token& stop, const PastCuts& past);

  Callback callback_;
  std::chrono::steady_clock::time_point begun_;
  std::chrono::steady_clock::time_point last_user_activity_;
  int runs_ = 0;
  services::planning::Backtest backtest_result_;  ///< Used only by the worker thread.
  std::atomic<std::int64_t> cost_ms_ = 0;         ///< CPU time per forecast.
  std::atomic<bool> busy_ = false;
  std::jthread thread_;  ///< Declared last, so that it is joined first.
};

}  // namespace cohort::console
