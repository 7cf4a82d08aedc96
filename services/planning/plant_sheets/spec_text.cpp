#include "services/planning/plant_sheets/spec_text.h"

#include <algorithm>
#include <array>

#include "services/planning/plant_sheets/flow_sheet.h"

namespace cohort::services::sheets {
namespace {

/// A way to write a bound, and the sign that it stands for.
struct BoundWord {
  std::string_view word;
  char sign;
};
constexpr auto kBoundWords = std::to_array<BoundWord>(
    {{"<=", '<'},  {"\u2264", '<'},   {"<", '<'},         {"maximum", '<'},      {"max.", '<'},
     {"max", '<'}, {"at most", '<'},  {"less than", '<'}, {"below", '<'},        {"up to", '<'},
     {">=", '>'},  {"\u2265", '>'},   {">", '>'},         {"minimum", '>'},      {"min.", '>'},
     {"min", '>'}, {"at least", '>'}, {"more than", '>'}, {"greater than", '>'}, {"above", '>'}});

Mark find_mark(std::string_view text, std::initializer_list<std::string_view> marks) {
  for (const std::string_view mark : marks) {
    const std::size_t at = text.find(mark);
    if (at != std::string_view::npos) return {at, mark.size()};
  }
  return {0, 0};
}

bool starts_with_number(std::string_view text) {
  if (text.starts_with("\u2212")) text.remove_prefix(3);
  if (text.starts_with('-') || text.starts_with('+')) text.remove_prefix(1);
  if (text.starts_with('.')) text.remove_prefix(1);
  return !text.empty() && table::is_digit(text.front());
}

/// Rewrites "5 nm max" as "<5 nm". A final "min" counts only after a unit; it may mean minutes.
std::string move_bound_to_front(std::string_view limits) {
  const std::size_t space = limits.rfind(' ');
  if (space == std::string_view::npos) return std::string(limits);
  const std::string word = compact(limits.substr(space));
  const std::string number(table::trimmed(limits.substr(0, space)));
  if (!starts_with_number(number)) return std::string(limits);
  if (word == "max" || word == "maximum") return "<" + number;
  const bool is_lower = word == "minimum" || (word == "min" && !table::is_digit(number.back()));
  return is_lower ? ">" + number : std::string(limits);
}

/// Returns the limits that start at `at`, or an empty string if none do.
std::string read_limits_at(std::string_view text, std::string_view lower, std::size_t at) {
  const bool starts_word = at == 0 || std::string_view(" =:~").contains(text[at - 1]);
  for (const auto& [word, sign] : kBoundWords) {
    const bool is_symbol = word.front() < 'a' || word.front() > 'z';
    if (!lower.substr(at).starts_with(word) || (!starts_word && !is_symbol)) continue;
    const std::string_view number = table::trimmed(text.substr(at + word.size()));
    if (starts_with_number(number)) return sign + std::string(number);
  }
  const std::string_view rest = text.substr(at);
  const Mark tolerance = find_tolerance_mark(rest.substr(0, 3));
  const bool is_tolerance = tolerance.second > 0 && tolerance.first == 0;
  return starts_word && (starts_with_number(rest) || is_tolerance) ? std::string(rest) : "";
}

SpecPart parse_spec_part(std::string_view text) {
  const std::string lower = table::lowercase(text);
  // The number in "No defects > 5 um" or "Inspect at 50x" is not a limit of the measured value.
  if (lower.starts_with("no ") || lower.contains(" no ") || lower.contains("free of")) {
    return {std::string(text)};
  }
  for (std::size_t at = 0; at < text.size(); ++at) {
    std::string limits = read_limits_at(text, lower, at);
    if (limits.empty()) continue;
    const std::string_view before = text.substr(0, at);
    const std::string name(before.substr(0, before.find_last_not_of(" =:~") + 1));
    const std::vector<std::string> words = words_of(name);
    if (!words.empty() && table::is_one_of(words.back(), {"at", "for", "under", "with", "per"})) {
      break;
    }
    std::size_t end = limits.size();
    for (const std::string_view start : {" (", "@", " at ", ", ", " per "}) {
      end = std::min(end, limits.find(start));
    }
    // A limit in the remark, as in "100 (90-110)", must not be dropped.
    const std::string remark = limits.substr(end);
    if (!remark.contains('@') && !remark.contains('>') && !remark.contains("\u2265") &&
        (find_tolerance_mark(remark).second > 0 || find_range_mark(remark).second > 0)) {
      end = limits.size();
    }
    const bool has_remark = end < limits.size();
    limits.resize(end);
    return {name, move_bound_to_front(table::trimmed(limits)), has_remark};
  }
  return {std::string(text)};
}

bool states_limits(const SpecPart& part) {
  const std::string& limits = part.limits;
  const bool is_date = std::ranges::count(limits, '-') > 1 && starts_with_number(limits) &&
                       limits.find_first_not_of("0123456789-T: ") == std::string::npos;
  return !is_date && (limits.starts_with('<') || limits.starts_with('>') ||
                      find_tolerance_mark(limits).second > 0 ||
                      find_range_mark(limits).second > 0 || split_uneven_tolerance(limits));
}

}  // namespace

bool is_verdict(std::string_view text) {
  return table::is_one_of(
      compact(text), {"passfail", "pf", "oknok", "okng", "gonogo", "yesno", "yn", "pass", "ok"});
}

bool asks_only_for_value(std::string_view text) {
  return table::is_one_of(compact(text), {"record", "recordonly", "recordvalue", "report", "log",
                                          "monitor", "monitoronly", "info", "infoonly", "fyi",
                                          "forinfo", "forinformation", "measure", "tbd"});
}

std::optional<UnevenTolerance> split_uneven_tolerance(std::string_view text) {
  // A sign counts if it starts a number and is neither an exponent's nor a unit's, as in "cm-2".
  const auto find_sign = [text](char sign) {
    for (std::size_t at = 1; at + 1 < text.size(); ++at) {
      const char before = text[at - 1];
      const bool is_separate = before == ' ' || before == '/' || table::is_digit(before);
      if (text[at] == sign && is_separate && starts_with_number(text.substr(at))) return at;
    }
    return std::string_view::npos;
  };
  const std::size_t plus = find_sign('+');
  const std::size_t minus = find_sign('-');
  if (plus == std::string_view::npos || minus == std::string_view::npos) return std::nullopt;
  const auto [first, second] = std::minmax(plus, minus);
  const std::string_view target = table::trimmed(text.substr(0, first));
  std::string_view left = text.substr(first + 1, second - first - 1);
  left = left.substr(0, left.find_last_not_of(" /") + 1);
  const std::string_view right = text.substr(second + 1);
  if (!starts_with_number(target)) return std::nullopt;
  return first == plus ? UnevenTolerance{target, left, right}
                       : UnevenTolerance{target, right, left};
}

Mark find_tolerance_mark(std::string_view text) {
  return find_mark(text, {"\u00b1", "+/-", "+-"});
}

Mark find_range_mark(std::string_view text) {
  const Mark mark = find_mark(text, {"...", "..", "\u2026", " to ", "\u2013", "~", " - "});
  if (mark.first > 0) return mark;
  for (std::size_t at = 1; at + 1 < text.size(); ++at) {
    if (text[at] != '-') continue;
    const bool has_two_units = table::is_digit(text[at + 1]) && !table::is_digit(text.back()) &&
                               text[at - 1] != 'e' && text[at - 1] != 'E';
    if (table::is_digit(text[at - 1]) || has_two_units) return {at, 1};
  }
  return {0, 0};
}

std::vector<SpecPart> split_spec(std::string_view cell) {
  std::vector<SpecPart> parts;
  for (const std::string& line : split_cell(cell, {";", "\n"})) {
    std::vector<SpecPart> items;
    for (const std::string& item : split_cell(line, {", ", " / ", " and "})) {
      items.push_back(parse_spec_part(item));
    }
    // These separators also occur within a single specification.
    if (std::ranges::count_if(items, states_limits) < 2) items = {parse_spec_part(line)};
    parts.insert(parts.end(), items.begin(), items.end());
  }
  return parts;
}

bool looks_like_limits(std::string_view cell) {
  constexpr std::size_t kMaxBytes = 200;
  return cell.size() <= kMaxBytes && std::ranges::any_of(split_spec(cell), states_limits);
}

}  // namespace cohort::services::sheets
