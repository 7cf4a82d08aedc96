#include "services/catalog/scanned_id.h"

namespace cohort::services::catalog {
namespace {

/// Returns the length of the space or control character at the start of `text`, or zero.
std::size_t blank_bytes(std::string_view text) {
  for (const std::string_view blank : {"\u00a0", "\u200b", "\u3000", "\ufeff"}) {
    if (text.starts_with(blank)) return blank.size();
  }
  return !text.empty() && static_cast<unsigned char>(text.front()) <= ' ' ? 1 : 0;
}

std::string_view without_leading_blanks(std::string_view text) {
  while (const std::size_t bytes = blank_bytes(text)) text.remove_prefix(bytes);
  return text;
}

bool is_ascii_digit(char letter) {
  return letter >= '0' && letter <= '9';
}

bool is_ascii_letter(char letter) {
  return (letter >= 'a' && letter <= 'z') || (letter >= 'A' && letter <= 'Z');
}

}  // namespace

std::string_view trim_id(std::string_view text) {
  text = without_leading_blanks(text);
  // A symbology identifier is "]", a letter and a modifier (ISO/IEC 15424).
  if (text.size() > 3 && text[0] == ']' && is_ascii_letter(text[1]) &&
      (is_ascii_digit(text[2]) || is_ascii_letter(text[2]))) {
    text = without_leading_blanks(text.substr(3));
  }
  std::size_t end = 0;
  for (std::string_view rest = text; !rest.empty(); rest = without_leading_blanks(rest.substr(1)))
    end = text.size() - rest.size() + 1;
  return text.substr(0, end);
}

std::string normalize_id(std::string_view text) {
  std::string id;
  for (text = trim_id(text); !text.empty(); text = without_leading_blanks(text.substr(1))) {
    const char letter = text.front();
    id += letter >= 'a' && letter <= 'z' ? static_cast<char>(letter - 'a' + 'A') : letter;
  }
  return id;
}

std::string similarity_key(std::string_view text) {
  std::string key;
  for (char letter : normalize_id(text)) {
    if (letter == 'O') letter = '0';
    if (letter == 'I' || letter == 'L') letter = '1';
    if (letter == 'Y') letter = 'Z';  // German and US keyboards swap these.
    const bool is_punctuation = static_cast<unsigned char>(letter) < 0x80 &&
                                !is_ascii_digit(letter) && !is_ascii_letter(letter);
    const bool is_leading_zero = letter == '0' && (key.empty() || !is_ascii_digit(key.back()));
    if (!is_punctuation && !is_leading_zero) key += letter;
  }
  return key;
}

}  // namespace cohort::services::catalog
