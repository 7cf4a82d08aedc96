/// Quoting for the command lines that messages suggest.
#pragma once

#include <algorithm>
#include <cctype>
#include <string>

namespace cohort {

/// Quotes an argument if the shell would otherwise misread it.
inline std::string shell_quote(const std::string& text) {
  const bool is_safe = std::ranges::all_of(text, [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '-' || c == '_' || c == '.' || c == '/';
  });
  if (is_safe) return text;
  std::string quoted = "'";
  for (const char letter : text) quoted += letter == '\'' ? "'\\''" : std::string(1, letter);
  return quoted + "'";
}

}  // namespace cohort
