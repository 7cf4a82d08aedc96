#include "sensors/forward/adapters/printable.h"

#include <boost/locale/utf.hpp>

#include "sensors/store/reading.h"

namespace cohort::sensors {

std::string printable_line(std::string_view text) {
  namespace utf = boost::locale::utf;
  std::string line;
  while (!text.empty()) {
    auto end = text.begin();
    const bool is_valid = utf::is_valid_codepoint(utf::utf_traits<char>::decode(end, text.end()));
    const std::string_view character = is_valid ? std::string_view(text.begin(), end) : "\ufffd";
    text.remove_prefix(is_valid ? character.size() : 1);
    if (character != " " && !has_control_characters(character)) {
      line += character;
    } else if (!line.empty() && !line.ends_with(' ')) {
      line += ' ';
    }
  }
  if (line.ends_with(' ')) line.pop_back();
  return line;
}

}  // namespace cohort::sensors
