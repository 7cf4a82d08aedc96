/// A job's measurements by quantity, lot, wafer and site, as they travel from the tool to the plant
/// book (docs/protocol/measurements.md).
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "stations/model/limits.h"

namespace cohort::stations {

struct SiteResult {
  std::uint16_t site = 0;  ///< Zero if the value stands for the whole wafer.
  double value = 0;
  bool operator==(const SiteResult&) const = default;

  static void pack(auto& io, auto& x) { io(x.site, x.value); }
};

/// Returns the mean of the sites' values, or zero if there are none.
double mean_of_sites(const auto& sites) {
  double mean = 0;
  double count = 0;
  for (const auto& each : sites) mean += (each.value - mean) / ++count;
  return mean;
}

struct WaferResult {
  std::uint8_t slot = 0;  ///< Zero if the tool did not identify the slot.
  std::vector<SiteResult> sites = {};
  bool operator==(const WaferResult&) const = default;

  static void pack(auto& io, auto& x) { io(x.slot), io.list(limits::kMaxValuesPerJob, x.sites); }
};

/// The values of one quantity on one lot.
struct QuantityResult {
  std::string quantity;  ///< Empty for the recipe's first quantity.
  std::string lot;       ///< Empty for values that may belong to any lot of the batch.
  std::vector<WaferResult> wafers = {};
  std::uint16_t missing = 0;  ///< Number of expected wafers whose values are incomplete.
  bool operator==(const QuantityResult&) const = default;

  static void pack(auto& io, auto& x) {
    io.text(limits::kNameBytes, x.quantity, x.lot);
    io.list(limits::kMaxValuesPerJob, x.wafers), io(x.missing);
  }
};

struct JobResults {
  /// Each quantity has at most one entry per lot, and one for values whose lot is unknown.
  static constexpr std::size_t kMaxEntries =
      limits::kMaxQuantitiesPerJob * (limits::kLotsPerJob + 1);

  std::vector<QuantityResult> entries = {};
  /// True if values were left out because the job exceeded the limit on values or on quantities.
  bool is_truncated = false;
  bool operator==(const JobResults&) const = default;

  bool empty() const { return entries.empty() && !is_truncated; }
  bool has_missing() const {
    return std::ranges::any_of(entries, [](const auto& each) { return each.missing > 0; });
  }
  std::size_t value_count() const {
    std::size_t count = 0;
    for (const QuantityResult& entry : entries) {
      for (const WaferResult& wafer : entry.wafers) count += wafer.sites.size();
    }
    return count;
  }

  static void pack(auto& io, auto& x) { io.list(kMaxEntries, x.entries), io(x.is_truncated); }
  static void fields(auto& io, auto& x) { io.packed("entries", x); }
};

}  // namespace cohort::stations
