#include "services/plant_book/dispatching/lot_starts.h"

#include <algorithm>
#include <cmath>

namespace cohort::services::simulation {

double mean_start_interval_ms(const LotType& type) {
  if (type.listed.empty()) return static_cast<double>(type.between.mean);
  // The lots with the last start time belong to the period after the list, so they do not count.
  const Ms last = type.listed.back().start;
  const auto earlier =
      std::ranges::lower_bound(type.listed, last, {}, &ListedLot::start) - type.listed.begin();
  if (earlier == 0) return 0;
  return static_cast<double>(last - type.listed.front().start) / static_cast<double>(earlier);
}

double mean_wafers(const LotType& type) {
  if (type.listed.empty()) return type.wafers;
  double sum = 0;
  for (const ListedLot& lot : type.listed) sum += lot.wafers;
  return sum / static_cast<double>(type.listed.size());
}

void scale_start_rate(LotType& type, double factor) {
  const auto scale = [factor](Ms& time) {
    time = std::llround(static_cast<double>(time) / factor);
  };
  for (ListedLot& lot : type.listed) scale(lot.start);
  scale(type.between.mean);
  if (type.between.half == Distribution::kExponential) return;
  scale(type.between.half);
  scale(type.max_delay);
  // Rounding must not let a delayed start fall after the next start.
  type.max_delay = std::min(type.max_delay, type.between.mean - type.between.half);
}

std::vector<std::uint16_t> wafers_at_steps(const Fab& fab) {
  std::vector<std::uint16_t> wafers(fab.steps.size(), 1);
  for (const LotType& type : fab.lots) {
    const Route& route = fab.routes[type.route];
    std::fill_n(wafers.begin() + route.first, route.steps,
                static_cast<std::uint16_t>(std::lround(mean_wafers(type))));
  }
  return wafers;
}

}  // namespace cohort::services::simulation
