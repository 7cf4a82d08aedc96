/// Composes letters and combining accents into single characters. Files from macOS store them
/// separately.
#include <array>
#include <string_view>

#include "sensors/import/reading_columns.h"

namespace cohort::sensors {

namespace {

/// A combining accent, its base letters, and their composed forms (two bytes each).
struct Mark {
  std::string_view mark;
  std::string_view letters;
  std::string_view marked;
};
constexpr std::array<Mark, 13> kMarks{
    {{"\u0300", "AEIOUaeiou", "ÀÈÌÒÙàèìòù"},
     {"\u0301", "AEIOUYaeiouyCcLlNnRrSsZz", "ÁÉÍÓÚÝáéíóúýĆćĹĺŃńŔŕŚśŹź"},
     {"\u0302", "AEIOUaeiouCcGgHhJjSsWwYy", "ÂÊÎÔÛâêîôûĈĉĜĝĤĥĴĵŜŝŴŵŶŷ"},
     {"\u0303", "ANOanoIiUu", "ÃÑÕãñõĨĩŨũ"},
     {"\u0304", "AaEeIiOoUu", "ĀāĒēĪīŌōŪū"},
     {"\u0306", "AaEeGgIiOoUu", "ĂăĔĕĞğĬĭŎŏŬŭ"},
     {"\u0307", "CcEeGgIZz", "ĊċĖėĠġİŻż"},
     {"\u0308", "AEIOUaeiouyY", "ÄËÏÖÜäëïöüÿŸ"},
     {"\u030a", "AaUu", "ÅåŮů"},
     {"\u030b", "OoUu", "ŐőŰű"},
     {"\u030c", "CcDdEeLlNnRrSsTtZz", "ČčĎďĚěĽľŇňŘřŠšŤťŽž"},
     {"\u0327", "CcGgKkLlNnRrSsTt", "ÇçĢģĶķĻļŅņŖŗŞşŢţ"},
     {"\u0328", "AaEeIiUu", "ĄąĘęĮįŲų"}}};

}  // namespace

std::string compose_accents(std::string text) {
  if (!text.contains('\xcc')) return text;  // All of the marks start with this byte.
  for (const auto& [mark, letters, marked] : kMarks) {
    for (auto at = text.find(mark); at != std::string::npos; at = text.find(mark, at + 1)) {
      const std::size_t letter = at == 0 ? std::string_view::npos : letters.find(text[at - 1]);
      if (letter == std::string_view::npos) continue;
      text.replace(at - 1, 1 + mark.size(), marked.substr(2 * letter, 2));
    }
  }
  return text;
}

}  // namespace cohort::sensors
