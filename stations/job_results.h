/// A job's wafer outcomes, and its measurements by quantity, lot, wafer and site, as they travel
/// from the tool to the plant book (docs/rules/process.md).
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <vector>

#include "stations/model/limits.h"
#include "stations/wafer_outcome.h"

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

/// Returns the difference between the highest and the lowest site, or zero if there are none.
double range_of_sites(const auto& sites) {
  if (sites.empty()) return 0;
  const auto [low, high] = std::ranges::minmax(sites, {}, [](const auto& x) { return x.value; });
  return high.value - low.value;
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

struct SlotOutcome {
  std::uint8_t slot = 0;
  WaferOutcome outcome = WaferOutcome::kProcessed;
  bool operator==(const SlotOutcome&) const = default;

  static void pack(auto& io, auto& x) { io(x.slot), io.choice(x.outcome, last_of(x.outcome)); }
};

/// The outcomes of one lot's wafers. A wafer that the job did not have to report may be absent.
struct LotOutcomes {
  std::string lot;
  std::vector<SlotOutcome> wafers = {};
  /// Numbers of failed and of unreported wafers among those that are WaferOutcome::kInDoubt. In a
  /// batch, they may be in another lot.
  std::uint16_t unidentified_failed = 0;
  std::uint16_t unidentified_skipped = 0;
  bool operator==(const LotOutcomes&) const = default;

  static void pack(auto& io, auto& x) {
    io.text(limits::kNameBytes, x.lot), io.list(limits::kMaxSampledWafers, x.wafers);
    io(x.unidentified_failed, x.unidentified_skipped);
  }
};

/// Lists the slots with the given outcomes, such as "failed: slot 7; skipped: slots 11-25". Returns
/// an empty string if there are none.
std::string describe_outcomes(const LotOutcomes& lot, std::initializer_list<WaferOutcome> outcomes);
/// Calls describe_outcomes() with the outcomes that need a decision.
std::string describe_bad_wafers(const LotOutcomes& lot);

struct JobResults {
  /// Each quantity has at most one entry per lot, and one for values whose lot is unknown.
  static constexpr std::size_t kMaxEntries =
      limits::kMaxRecordedQuantities * (limits::kLotsPerJob + 1);

  std::vector<QuantityResult> entries = {};
  /// True if values were left out because the job exceeded the limit on values or on quantities.
  bool is_truncated = false;
  std::vector<LotOutcomes> outcomes = {};  ///< Empty unless the tool reports single wafers.
  bool operator==(const JobResults&) const = default;

  bool has_measurements() const { return !entries.empty() || is_truncated; }
  bool empty() const { return !has_measurements() && outcomes.empty(); }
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

  static void pack(auto& io, auto& x) {
    io.list(kMaxEntries, x.entries), io(x.is_truncated), io.list(limits::kLotsPerJob, x.outcomes);
  }
  static void fields(auto& io, auto& x) { io.packed("entries", x); }
};

}  // namespace cohort::stations
