/// A job's wafer means as they travel from the station service to the book without
/// feature::kNamedValues, which uses stations/job_results.h (docs/rules/process.md).
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace cohort::services::dispatch {

struct SlotValue {
  std::uint8_t slot = 0;  ///< Zero if the tool did not identify the slot.
  double value = 0;
  bool operator==(const SlotValue&) const = default;

  static void pack(auto& io, auto& x) { io(x.slot, x.value); }
};

/// The values that one job measured on one lot.
struct LotValues {
  static constexpr std::size_t kMaxValues = 25;

  std::string lot;             ///< Empty for values that may belong to any lot of the batch.
  std::uint16_t received = 0;  ///< Number of values, including those omitted from `values`.
  std::uint16_t missing = 0;   ///< Number of expected values that did not arrive.
  double mean = 0;             ///< Mean of all received values.
  /// The received values, or the lowest and highest ones if there were more than kMaxValues.
  std::vector<SlotValue> values = {};
  bool operator==(const LotValues&) const = default;

  static void fields(auto& io, auto& x) {
    io("lot", x.lot);
    io.packed("values", [&x](auto& packed) {
      packed(x.received, x.missing, x.mean), packed.list(kMaxValues, x.values);
    });
  }
};

}  // namespace cohort::services::dispatch
