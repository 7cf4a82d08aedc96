/// Escaping for generated pages.
#pragma once

#include <string>
#include <string_view>

namespace cohort::services::html {

/// Escapes text for HTML and SVG content or double-quoted attributes.
inline std::string escape(std::string_view text) {
  std::string safe;
  for (const char letter : text) {
    switch (letter) {
      case '&':
        safe += "&amp;";
        break;
      case '<':
        safe += "&lt;";
        break;
      case '>':
        safe += "&gt;";
        break;
      case '"':
        safe += "&quot;";
        break;
      default:
        // HTML does not allow control characters.
        safe += static_cast<unsigned char>(letter) < 0x20 ? ' ' : letter;
    }
  }
  return safe;
}

}  // namespace cohort::services::html
