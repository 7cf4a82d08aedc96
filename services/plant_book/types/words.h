/// Converts between enumerators and their names. Each enumeration lists its names in declaration
/// order:
///
///     constexpr auto words(Priority) {
///       return std::to_array<std::string_view>({"normal", "hot", "super-hot"});
///     }
#pragma once

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <string_view>

namespace cohort::services::dispatch {

template <typename Enum>
concept NamedEnum = requires { words(Enum{}); };

template <NamedEnum Enum>
constexpr std::string_view to_string(Enum value) {
  return words(value).at(static_cast<std::size_t>(value));
}

/// Returns the enumerator with this name, if any.
template <NamedEnum Enum>
constexpr std::optional<Enum> parse(std::string_view text) {
  const auto all = words(Enum{});
  const auto found = std::ranges::find(all, text);
  if (found == all.end()) return std::nullopt;
  return static_cast<Enum>(found - all.begin());
}

/// Lists all names, such as "normal, hot, super-hot".
template <NamedEnum Enum>
std::string all_words() {
  std::string text;
  for (const std::string_view word : words(Enum{})) {
    if (!text.empty()) text += ", ";
    text += word;
  }
  return text;
}

template <NamedEnum Enum>
constexpr Enum last_of(Enum value) {
  return static_cast<Enum>(words(value).size() - 1);
}

}  // namespace cohort::services::dispatch
