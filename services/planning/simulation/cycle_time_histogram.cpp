#include "services/planning/simulation/cycle_time_histogram.h"

#include <algorithm>
#include <numeric>

namespace cohort::services::simulation {

std::uint64_t& CycleTimeHistogram::count_at(std::uint32_t bin) {
  if (counts.empty()) first_bin = bin;
  if (bin < first_bin) {
    counts.insert(counts.begin(), first_bin - bin, 0);
    first_bin = bin;
  }
  if (bin - first_bin >= counts.size()) counts.resize(bin - first_bin + 1);
  return counts[bin - first_bin];
}

void CycleTimeHistogram::add(Ms time) {
  max = std::max(max, time);
  // Like a floating-point number, a bin index consists of an exponent and the leading bits.
  std::uint32_t shift = 0;
  while ((time >> shift) >= Ms{2} * kBinsPerOctave) ++shift;
  ++count_at(shift * kBinsPerOctave + static_cast<std::uint32_t>(time >> shift));
}

void CycleTimeHistogram::merge(const CycleTimeHistogram& other) {
  max = std::max(max, other.max);
  std::uint32_t bin = other.first_bin;
  for (const std::uint64_t count : other.counts) count_at(bin++) += count;
}

std::optional<Ms> CycleTimeHistogram::percentile(double fraction) const {
  const double rank = fraction * static_cast<double>(std::reduce(counts.begin(), counts.end()));
  std::uint64_t seen = 0;
  for (std::uint32_t bin = first_bin; bin < first_bin + counts.size(); ++bin) {
    seen += counts[bin - first_bin];
    if (static_cast<double>(seen) < rank) continue;
    const std::uint32_t shift = std::max(1U, bin / kBinsPerOctave) - 1;
    return std::min(max, (Ms{bin - shift * kBinsPerOctave + 1} << shift) - 1);
  }
  return std::nullopt;
}

}  // namespace cohort::services::simulation
