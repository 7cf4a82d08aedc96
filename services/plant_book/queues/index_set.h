/// A bit set of list indices. It supports fast unions, and ordered iteration while indices are
/// added and removed.
#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

namespace cohort::services::dispatch {

class IndexSet {
 public:
  /// Creates an empty set for indices below `size`.
  explicit IndexSet(std::size_t size = 0) : words_((size + kBits - 1) / kBits) {}

  void insert(std::size_t index) { words_[index / kBits] |= bit_of(index); }
  void erase(std::size_t index) { words_[index / kBits] &= ~bit_of(index); }
  bool contains(std::size_t index) const { return (words_[index / kBits] & bit_of(index)) != 0; }
  /// Adds all indices in `others`. Requires: both sets have the same size.
  void insert(const IndexSet& others) {
    for (std::size_t at = 0; at < words_.size(); ++at) words_[at] |= others.words_[at];
  }
  void erase(const IndexSet& others) {
    for (std::size_t at = 0; at < words_.size(); ++at) words_[at] &= ~others.words_[at];
  }

  /// Returns the first index at or after `from` that is in both sets. Requires: equal sizes.
  std::optional<std::size_t> next_common(const IndexSet& other, std::size_t from) const {
    for (std::size_t at = from / kBits; at < words_.size(); ++at) {
      std::uint64_t common = words_[at] & other.words_[at];
      if (at == from / kBits) common &= ~std::uint64_t{0} << from % kBits;
      if (common != 0) return at * kBits + static_cast<std::size_t>(std::countr_zero(common));
    }
    return std::nullopt;
  }

 private:
  static constexpr std::size_t kBits = 64;
  static std::uint64_t bit_of(std::size_t index) { return std::uint64_t{1} << index % kBits; }

  std::vector<std::uint64_t> words_;
};

}  // namespace cohort::services::dispatch
