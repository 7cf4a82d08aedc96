/// Finds the name that a misspelled one was probably meant to be. Not part of the stable interface.
#pragma once

#include <algorithm>
#include <numeric>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace cohort {

/// Returns the number of characters that must be inserted, deleted, replaced or swapped with a
/// neighbour, ignoring case.
inline std::size_t edit_distance(std::string_view from, std::string_view to) {
  const auto lower = [](char c) { return c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c; };
  const auto same = [&](std::size_t i, std::size_t j) { return lower(from[i]) == lower(to[j]); };
  std::vector<std::size_t> row(to.size() + 1);
  std::iota(row.begin(), row.end(), std::size_t{0});
  std::vector<std::size_t> previous;
  for (std::size_t i = 0; i < from.size(); ++i) {
    const std::vector<std::size_t> earlier = std::exchange(previous, row);
    ++row[0];
    for (std::size_t j = 0; j < to.size(); ++j) {
      const std::size_t replaced = previous[j] + (same(i, j) ? 0U : 1U);
      row[j + 1] = std::min({replaced, previous[j + 1] + 1, row[j] + 1});
      if (i > 0 && j > 0 && same(i, j - 1) && same(i - 1, j))
        row[j + 1] = std::min(row[j + 1], earlier[j - 1] + 1);
    }
  }
  return row.back();
}

/// Returns the most similar name, or an empty string if none is close. The candidates are strings,
/// or objects with a field `name`.
std::string find_similar_name(const auto& candidates, std::string_view typed) {
  constexpr std::size_t kMaxDistance = 2;
  std::size_t best_distance = std::min(kMaxDistance, typed.size() / 2) + 1;
  std::string_view best;
  for (const auto& candidate : candidates) {
    std::string_view name;
    if constexpr (requires { candidate.name; }) {
      name = candidate.name;
    } else {
      name = candidate;
    }
    const std::size_t distance = edit_distance(typed, name);
    if (distance >= best_distance) continue;
    best_distance = distance;
    best = name;
  }
  return std::string(best);
}

}  // namespace cohort
