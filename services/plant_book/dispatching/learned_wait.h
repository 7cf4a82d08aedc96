/// Moving average of the queue time at a tool group, for the planned-clock rule. Simulations and
/// live plants share it. It uses integers so that all hosts get identical results.
#pragma once

#include <algorithm>
#include <cstdint>

namespace cohort::services::simulation {

struct LearnedWait {
  /// Weight of one lot. Lot counts are stored in thousandths because decay makes them fractional.
  static constexpr std::int64_t kLot = 1000;

  std::int64_t sum_ms = 0;
  std::int64_t lots = 0;
  bool operator==(const LearnedWait&) const = default;

  /// Returns the initial queue time estimate: 75% of the mean process time, with a weight
  /// equivalent to 20 lots.
  static LearnedWait assumed(std::int64_t work_ms) {
    constexpr std::int64_t kPriorLotCount = 20;
    return {.sum_ms = kPriorLotCount * work_ms * 3 / 4, .lots = kPriorLotCount * kLot};
  }

  std::int64_t mean_ms() const { return sum_ms * kLot / std::max(kLot, lots); }

  void learn(std::int64_t waited_ms) {
    sum_ms += waited_ms;
    lots += kLot;
  }

  /// Applies one day of decay, with a time constant of 30 days. An idle group keeps its last mean.
  void fade() {
    constexpr std::int64_t kDailyDecayPerMille = 967;  // Daily decay factor, in thousandths.
    sum_ms = sum_ms * kDailyDecayPerMille / 1000;
    const std::int64_t left = lots * kDailyDecayPerMille / 1000;
    if (left < kLot) sum_ms = sum_ms * kLot / std::max<std::int64_t>(1, left);
    lots = std::max(kLot, left);
  }
};

}  // namespace cohort::services::simulation
