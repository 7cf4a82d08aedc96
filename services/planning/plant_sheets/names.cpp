#include "services/planning/plant_sheets/names.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "sensors/table/cell.h"
#include "stations/model/limits.h"

namespace cohort::services::sheets {
namespace {

struct Spelling {
  std::string_view letter;
  std::string_view ascii;
};
constexpr std::array<Spelling, 20> kSpellings{
    {{"\u00e4", "ae"}, {"\u00f6", "oe"}, {"\u00fc", "ue"}, {"\u00c4", "Ae"}, {"\u00d6", "Oe"},
     {"\u00dc", "Ue"}, {"\u00df", "ss"}, {"\u00e9", "e"},  {"\u00e8", "e"},  {"\u00c9", "E"},
     {"\u00e0", "a"},  {"\u00e7", "c"},  {"\u00f1", "n"},  {"\u00b5", "u"},  {"\u03bc", "u"},
     {"\u2082", "2"},  {"\u2083", "3"},  {"\u2084", "4"},  {"\u00c5", "A"},  {"+", "plus"}}};

bool is_ascii_letter(char letter) {
  return (letter >= 'a' && letter <= 'z') || (letter >= 'A' && letter <= 'Z');
}

}  // namespace

std::string to_valid_name(std::string_view text, NameStyle style) {
  std::string name;
  bool needs_separator = false;
  while (!text.empty()) {
    const auto* const spelling = std::ranges::find_if(
        kSpellings, [text](const Spelling& each) { return text.starts_with(each.letter); });
    const bool is_respelled = spelling != kSpellings.end();
    const std::string_view piece = is_respelled ? spelling->ascii : text.substr(0, 1);
    text.remove_prefix(is_respelled ? spelling->letter.size() : 1);
    const char first = piece.front();
    const bool is_punctuation =
        first == '-' || first == '_' ||
        (first == '.' && style == NameStyle::kLabel && !name.ends_with('.'));
    if (is_ascii_letter(first) || table::is_digit(first)) {
      const bool is_separated = name.empty() || name.ends_with('-') || name.ends_with('_');
      if (needs_separator && !is_separated) name += '-';
    } else if (!is_punctuation || name.empty()) {
      needs_separator = true;
      continue;
    }
    name += piece;
    needs_separator = false;
  }
  if (style == NameStyle::kTool && !name.empty() && !is_ascii_letter(name.front())) {
    name.insert(0, "T");
  }
  name.resize(std::min(name.size(), stations::limits::kNameBytes));
  if (name.ends_with('.')) name.pop_back();
  return name;
}

std::string spelling_key(std::string_view text) {
  const std::string name = table::lowercase(to_valid_name(text, NameStyle::kTool));
  std::string key;
  for (std::size_t i = 0; i < name.size(); ++i) {
    const bool separates_digits = !key.empty() && table::is_digit(key.back()) &&
                                  i + 1 < name.size() && table::is_digit(name[i + 1]);
    if (name[i] != '-' && name[i] != '_') {
      key += name[i];
    } else if (separates_digits) {
      key += '-';
    }
  }
  return key;
}

std::string NameTable::add(std::string_view text, const std::string& location, ConversionLog& log) {
  std::string name = to_valid_name(text, style_);
  const auto [entry, is_new] = texts_.try_emplace(name, text);
  if (name.empty()) {
    log.error(fmt::format("{}: the {} '{}' needs a name with Latin letters or digits", location,
                          what_, table::excerpt(text)));
  } else if (entry->second != text) {
    log.error(fmt::format("{}: the {} names '{}' and '{}' would both become {}; change one of them",
                          location, what_, table::excerpt(entry->second), table::excerpt(text),
                          name));
  } else if (name != text && std::ranges::equal(text, name, [](char from, char to) {
               return from == to || from == ' ';
             })) {
    log.note(fmt::format("spaces in {} names become hyphens", what_));
  } else if (is_new && name != text) {
    log.note(fmt::format("{}: {} '{}' is not a valid name, and becomes {}", location, what_,
                         table::excerpt(text), name));
  }
  return name;
}

}  // namespace cohort::services::sheets
