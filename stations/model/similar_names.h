/// Finds the name that a misspelled one was probably meant to be.
#pragma once

#include <algorithm>
#include <numeric>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace cohort::stations {

/// Returns the number of characters that must be inserted, deleted or replaced, ignoring case.
inline std::size_t edit_distance(std::string_view from, std::string_view to) {
  const auto lower = [](char c) { return c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c; };
  std::vector<std::size_t> row(to.size() + 1);
  std::iota(row.begin(), row.end(), std::size_t{0});
  for (const char letter : from) {
    std::size_t diagonal = row[0]++;
    for (std::size_t at = 1; at < row.size(); ++at) {
      const std::size_t replaced = diagonal + (lower(letter) == lower(to[at - 1]) ? 0U : 1U);
      diagonal = std::exchange(row[at], std::min({replaced, row[at] + 1, row[at - 1] + 1}));
    }
  }
  return row.back();
}

/// Returns the most similar `name` of the objects, or an empty string if none is close.
std::string find_similar_name(const auto& objects, std::string_view typed) {
  constexpr std::size_t kMaxDistance = 2;
  std::size_t best_distance = std::min(kMaxDistance, typed.size() / 2) + 1;
  std::string best;
  for (const auto& object : objects) {
    const std::size_t distance = edit_distance(typed, object.name);
    if (distance >= best_distance) continue;
    best_distance = distance;
    best = object.name;
  }
  return best;
}

}  // namespace cohort::stations
