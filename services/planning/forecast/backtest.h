/// Back-tests the forecast: compares ETA ranges simulated from past snapshots with the actual
/// finish times. Performs no I/O.
#pragma once

#include <cstddef>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "services/planning/forecast/forecast.h"

namespace cohort::services::planning {

/// A forecast made from a past snapshot, with the actual outcomes.
struct PastForecast {
  stations::PlantTime at_ms = 0;
  std::vector<LotEstimate> lots;
  std::map<std::string, stations::PlantTime> finished_ms;  ///< Actual finish times, by lot.
};

struct Backtest {
  /// Number of samples. A finished lot counts once per snapshot.
  std::size_t lots = 0;
  /// Fraction of the samples that finished within their forecast range, from 0 to 1.
  double held = 0;
  /// The 5th and 95th percentiles of the forecast error, relative to the predicted remaining time.
  double soonest = 0;
  double latest = 0;
};

/// Scores the forecasts. Each snapshot's ranges are widened using only the other snapshots' errors,
/// so that no sample is tested against itself.
Backtest run_backtest(std::span<const PastForecast> forecasts);

/// Widens an ETA range by the errors observed in the back-test. If the plant has working hours, the
/// errors are in working time, and the range also allows for lots that start later.
LotEstimate::Ready widened(const LotEstimate::Ready& ready, stations::PlantTime now_ms,
                           const Backtest& backtest);

}  // namespace cohort::services::planning
