/// Seeded random choices for the generators.
#pragma once

#include <algorithm>
#include <initializer_list>
#include <iterator>
#include <ranges>
#include <string_view>

#include "platform/base/rng.h"
#include "platform/base/time.h"

namespace cohort::plant_sim {

/// Compilers evaluate arguments in different orders, so at most one argument of a call may draw
/// from a stream or copy it. tests/sim/same-digests detects a violation.
class Random {
 public:
  /// Creates a random stream. Streams with different `purpose` values are independent.
  Random(std::uint64_t seed, std::string_view purpose) : rng_(Rng(seed).fork(purpose)) {}

  bool chance(double probability) { return rng_.chance(probability); }
  /// Returns a number in [min, max].
  template <typename T = int>
  T between(std::type_identity_t<T> min, std::type_identity_t<T> max) {
    return static_cast<T>(min + static_cast<T>(index(static_cast<std::size_t>(max - min) + 1)));
  }
  Duration duration_ms(int min, int max) { return millis(between(min, max)); }
  /// Returns a random index below `size`. Requires: size > 0.
  std::size_t index(std::size_t size) { return rng_.below(size); }

  /// Returns a random element. Requires: the range is not empty.
  template <std::ranges::range Range>
  auto& pick(Range& range) {
    return *std::next(range.begin(), static_cast<std::ptrdiff_t>(index(range.size())));
  }
  template <typename T>
  T pick(std::initializer_list<T>&& values) {
    return values.begin()[index(values.size())];
  }

 private:
  Rng rng_;
};

bool contains(const auto& range, const auto& value) {
  return std::find(range.begin(), range.end(), value) != range.end();
}

}  // namespace cohort::plant_sim
