/// Histogram of cycle times with a constant relative resolution, so that it suits routes of minutes
/// as well as months.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "services/plant_book/dispatching/fab.h"

namespace cohort::services::simulation {

struct CycleTimeHistogram {
  static constexpr std::uint32_t kBinsPerOctave = 256;
  static constexpr std::uint32_t kMaxBins = 64 * kBinsPerOctave;

  std::uint32_t first_bin = 0;
  std::vector<std::uint64_t> counts;  ///< Lots in each bin, starting at `first_bin`.
  Ms max = 0;

  /// Requires: `time` is not negative.
  void add(Ms time);
  void merge(const CycleTimeHistogram& other);
  /// Returns the time within which at least `fraction` of the lots completed, rounded up by at most
  /// 0.4 %. Returns nullopt if the histogram is empty.
  std::optional<Ms> percentile(double fraction) const;

  bool operator==(const CycleTimeHistogram&) const = default;

 private:
  std::uint64_t& count_at(std::uint32_t bin);
};

}  // namespace cohort::services::simulation
