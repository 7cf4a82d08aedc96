/// Remembers the sensors that may have had readings which no withdrawal has covered
/// (sensors/README.md#removing-unused-sensors). This is logged group state.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "sensors/store/limits.h"

namespace cohort::sensors {

/// A set of sensor names. It stores only their hashes, so contains() can also be true for a name
/// that was never added. Such a sensor merely stays listed.
class RetainedSensors {
 public:
  void add(std::string_view sensor);
  /// Returns true for every name once the set is full.
  bool contains(std::string_view sensor) const;
  bool empty() const { return hashes_.empty(); }

  static void pack(auto& io, auto& x) { io.list(limits::kSensors, x.hashes_); }

 private:
  std::vector<std::uint32_t> hashes_;  ///< Sorted.
};

}  // namespace cohort::sensors
