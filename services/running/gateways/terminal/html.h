/// Builds HTML so that text cannot become markup by accident.
#pragma once

#include <fmt/format.h>

#include <concepts>
#include <string>
#include <string_view>

#include "services/clients/html/escape.h"

namespace cohort::services::terminal {

/// Markup that is safe to insert. Only markup() and the traveler's library may create it.
struct Html {
  std::string source;

  Html& operator+=(const Html& more) {
    source += more.source;
    return *this;
  }
  bool empty() const { return source.empty(); }
};

inline const std::string& to_markup(const Html& fragment) {
  return fragment.source;
}
std::string to_markup(std::integral auto number) {
  return std::to_string(number);
}
/// Escapes text, and keeps its line breaks.
inline std::string to_markup(std::string_view text) {
  std::string safe;
  for (std::size_t end = text.find('\n'); end != std::string_view::npos; end = text.find('\n')) {
    safe += html::escape(text.substr(0, end)) + "&#10;";
    text.remove_prefix(end + 1);
  }
  return safe + html::escape(text);
}

/// Replaces each "{}" in a literal with an argument, which is escaped unless it is Html.
/// Requires: a placeholder in a tag is inside double quotes, or stands for Html.
template <typename... Args>
Html markup(const char* literal, const Args&... arguments) {
  return {fmt::format(fmt::runtime(literal), to_markup(arguments)...)};
}

/// Returns the markup if the condition holds, and nothing otherwise.
template <typename... Args>
Html markup_if(bool condition, const char* literal, const Args&... arguments) {
  return condition ? markup(literal, arguments...) : Html();
}

/// Encodes text as a value in a URL's query.
inline std::string url_encoded(std::string_view text) {
  std::string encoded;
  for (const char letter : text) {
    const bool is_plain = (letter >= 'a' && letter <= 'z') || (letter >= 'A' && letter <= 'Z') ||
                          (letter >= '0' && letter <= '9') ||
                          std::string_view("-._").contains(letter);
    encoded += is_plain ? std::string(1, letter)
                        : fmt::format("%{:02X}", static_cast<unsigned char>(letter));
  }
  return encoded;
}

}  // namespace cohort::services::terminal
