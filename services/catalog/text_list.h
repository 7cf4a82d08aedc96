/// Lists of short texts, as commands carry them in a single field: one item per line.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

namespace cohort::services::catalog {

using TextList = std::string;

/// Returns the items of a list, without the empty ones.
inline std::vector<std::string> split_list(std::string_view list) {
  std::vector<std::string> items;
  while (!list.empty()) {
    const std::size_t end = std::min(list.find('\n'), list.size());
    if (end > 0) items.emplace_back(list.substr(0, end));
    list.remove_prefix(std::min(end + 1, list.size()));
  }
  return items;
}

/// Requires: no item contains a line break.
inline TextList join_list(const std::vector<std::string>& items) {
  TextList list;
  for (const std::string& item : items) list += (list.empty() ? "" : "\n") + item;
  return list;
}

}  // namespace cohort::services::catalog
