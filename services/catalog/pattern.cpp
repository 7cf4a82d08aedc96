#include "services/catalog/pattern.h"

#include <algorithm>
#include <string>

namespace cohort::services::catalog {

std::optional<Arguments> match_pattern(std::string_view pattern, std::string_view text) {
  const std::size_t open = pattern.find('{');
  if (open == pattern.npos) return pattern == text ? std::optional(Arguments()) : std::nullopt;
  if (!text.starts_with(pattern.substr(0, open))) return std::nullopt;
  text.remove_prefix(open);
  const std::size_t close = pattern.find('}', open);
  std::string_view key = pattern.substr(open + 1, close - open - 1);
  const bool is_number = key.starts_with('#');
  const bool is_greedy = is_number || key.starts_with('+');
  if (is_greedy) key.remove_prefix(1);
  // Every poll of the alarms matches the reasons of all older holds, and few of them match.
  const std::string_view rest = pattern.substr(close + 1);
  if (!text.contains(rest.substr(0, rest.find('{')))) return std::nullopt;
  const std::size_t max_size =
      is_number ? std::min(text.find_first_not_of("0123456789"), text.size()) : text.size();
  for (std::size_t attempt = 0; attempt <= max_size; ++attempt) {
    const std::size_t size = is_greedy ? max_size - attempt : attempt;
    if (is_number && size == 0) break;
    std::optional<Arguments> values = match_pattern(rest, text.substr(size));
    if (!values) continue;
    values->emplace(key, text.substr(0, size));
    return values;
  }
  return std::nullopt;
}

}  // namespace cohort::services::catalog
