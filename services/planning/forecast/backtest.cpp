#include "services/planning/forecast/backtest.h"

#include <algorithm>
#include <cmath>

namespace cohort::services::planning {
namespace {

using stations::PlantTime;

/// A back-test sample: a past forecast for a lot, and the lot's actual finish time.
struct Finish {
  std::size_t view = 0;
  PlantTime at_ms = 0;
  LotEstimate::Ready ready;
  PlantTime finished_ms = 0;

  double error() const {
    if (const auto& calendar = ready.calendar) {
      // Lots wait for a break or a meeting however little work they have left.
      const PlantTime ahead =
          std::max(4 * stations::kPlantHour, calendar->worked(at_ms, ready.mean_ms));
      const PlantTime late = calendar->worked(ready.mean_ms, finished_ms) -
                             calendar->worked(finished_ms, ready.mean_ms);
      return static_cast<double>(late) / static_cast<double>(ahead);
    }
    const PlantTime ahead = std::max<PlantTime>(stations::kPlantMinute, ready.mean_ms - at_ms);
    return static_cast<double>(finished_ms - ready.mean_ms) / static_cast<double>(ahead);
  }
};

std::vector<Finish> finishes_in(std::span<const PastForecast> forecasts) {
  std::vector<Finish> finishes;
  for (std::size_t at = 0; at < forecasts.size(); ++at) {
    for (const LotEstimate& lot : forecasts[at].lots) {
      const auto finished = forecasts[at].finished_ms.find(lot.lot);
      if (!lot.ready || finished == forecasts[at].finished_ms.end()) continue;
      finishes.push_back({at, forecasts[at].at_ms, *lot.ready, finished->second});
    }
  }
  return finishes;
}

/// Computes the error percentiles over all snapshots except `excluded`.
void compute_percentiles(const std::vector<Finish>& finishes, std::size_t excluded,
                         Backtest& backtest) {
  std::vector<double> errors;
  for (const Finish& finish : finishes) {
    if (finish.view != excluded) errors.push_back(finish.error());
  }
  if (errors.empty()) return;
  std::ranges::sort(errors);
  const std::size_t tail_size = errors.size() / 20;
  backtest.soonest = std::min(0.0, errors[tail_size]);
  backtest.latest = std::max(0.0, errors[errors.size() - 1 - tail_size]);
}

/// Extends the range by half for the lots that start later, which no run includes. The extension
/// stops at a width of one working day or half the remaining time, whichever is more.
PlantTime with_later_starts(const LotEstimate::Ready& ready, PlantTime now_ms) {
  const stations::WorkCalendar& calendar = *ready.calendar;
  const PlantTime margin_ms = calendar.worked(ready.first_ms, ready.last_ms) / 2;
  const PlantTime half_ms =
      calendar.worked(ready.first_ms, ready.first_ms + ((ready.mean_ms - now_ms) / 2));
  const PlantTime limit_ms =
      calendar.after(ready.first_ms, std::max(8 * stations::kPlantHour, half_ms));
  if (margin_ms == 0 || limit_ms <= ready.last_ms) return ready.last_ms;
  return std::min(limit_ms, calendar.after(ready.last_ms, margin_ms));
}

}  // namespace

LotEstimate::Ready widened(const LotEstimate::Ready& ready, PlantTime now_ms,
                           const Backtest& backtest) {
  LotEstimate::Ready range = ready;
  if (const auto& calendar = ready.calendar) {
    const PlantTime ahead = calendar->worked(now_ms, ready.mean_ms);
    const auto with_error = [&](double error) {
      const PlantTime work = ahead + std::lround(error * static_cast<double>(ahead));
      return work == ahead ? ready.mean_ms : calendar->after(now_ms, std::max<PlantTime>(0, work));
    };
    range.first_ms = std::min(ready.first_ms, with_error(backtest.soonest));
    range.last_ms = std::max(with_later_starts(ready, now_ms), with_error(backtest.latest));
    return range;
  }
  const auto ahead = static_cast<double>(std::max<PlantTime>(0, ready.mean_ms - now_ms));
  range.first_ms = std::min(ready.first_ms, ready.mean_ms + std::lround(backtest.soonest * ahead));
  range.last_ms = std::max(ready.last_ms, ready.mean_ms + std::lround(backtest.latest * ahead));
  range.first_ms = std::max(range.first_ms, std::min(now_ms, ready.first_ms));
  return range;
}

Backtest run_backtest(std::span<const PastForecast> forecasts) {
  const std::vector<Finish> finishes = finishes_in(forecasts);
  Backtest all;
  std::size_t held = 0;
  for (std::size_t at = 0; at < forecasts.size(); ++at) {
    Backtest others;
    compute_percentiles(finishes, at, others);
    held += static_cast<std::size_t>(std::ranges::count_if(finishes, [&](const Finish& finish) {
      if (finish.view != at) return false;
      const LotEstimate::Ready range = widened(finish.ready, finish.at_ms, others);
      return finish.finished_ms >= range.first_ms && finish.finished_ms <= range.last_ms;
    }));
  }
  all.lots = finishes.size();
  all.held = finishes.empty() ? 0 : static_cast<double>(held) / static_cast<double>(all.lots);
  compute_percentiles(finishes, forecasts.size(), all);
  return all;
}

}  // namespace cohort::services::planning
