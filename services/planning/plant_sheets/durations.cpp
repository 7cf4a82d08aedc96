#include "services/planning/plant_sheets/durations.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "services/planning/plant_sheets/flow_sheet.h"
#include "services/planning/plant_sheets/names.h"
#include "services/planning/plant_sheets/spec_text.h"
#include "services/planning/plant_sheets/spec_words.h"

namespace cohort::services::sheets {

std::optional<double> parse_clock_time(std::string_view text, std::string_view unit) {
  const std::vector<std::string> parts = split_cell(text, {":"});
  double scale = 0;
  if (parts.size() == 3 || table::is_one_of(unit, {"h", "hmm", "hhmm"})) scale = 60;
  if (parts.size() == 2 && table::is_one_of(unit, {"min", "mss", "mmss"})) scale = 1;
  if (scale == 0 || parts.size() < 2 || parts.size() > 3) return std::nullopt;
  double total = 0;
  for (const std::string& part : parts) {
    const auto number = table::parse_quantity(part, table::DecimalMark::kPoint);
    if (!number || !number->unit.empty()) return std::nullopt;
    total += number->value * scale;
    scale /= 60;
  }
  return total;
}

std::optional<double> parse_worded_duration(std::string_view written) {
  if (const std::size_t open = written.rfind('('); open != std::string_view::npos &&
                                                   written.ends_with(')') &&
                                                   std::ranges::count(written, '(') == 1) {
    const auto first = parse_worded_duration(written.substr(0, open));
    const std::string_view remark = written.substr(open + 1, written.size() - open - 2);
    const auto second = table::lowercase(remark) == "max" ? first : parse_worded_duration(remark);
    return first && second && std::abs(*first - *second) < 1e-9 ? first : std::nullopt;
  }
  std::string text = table::lowercase(written);
  for (const std::string_view word :
       {"<=", "<", "\u2264", "~", "approx.", "approx", "ca.", "max.", "max", "within"}) {
    if (const std::size_t at = text.find(word);
        at != std::string::npos && (at == 0 || word == "max")) {
      text.erase(at, word.size());
    }
  }
  double total = 0;
  std::string_view rest = table::trimmed(text);
  if (rest.empty()) return std::nullopt;
  for (double max_part = HUGE_VAL; !rest.empty();) {
    const std::size_t unit = std::min(rest.find_first_not_of("0123456789."), rest.size());
    const std::size_t end = std::min(rest.find_first_of("0123456789", unit), rest.size());
    const auto number = table::parse_quantity(rest.substr(0, unit), table::DecimalMark::kPoint);
    const auto scale = minutes_per_unit(rest.substr(unit, end - unit));
    if (!number || !scale || rest.substr(unit, end - unit).contains('-')) return std::nullopt;
    // Each component must be less than one of the preceding unit, as in "1 h 30 min".
    if (number->value * *scale >= max_part || table::trimmed(rest.substr(0, end)).ends_with('/'))
      return std::nullopt;
    max_part = *scale;
    total += number->value * *scale;
    rest.remove_prefix(end);
  }
  return total;
}

std::optional<double> parse_range_end(std::string_view text, std::string_view column_unit) {
  const auto parts = parse_spec(text, {});
  if (!parts || parts->size() != 1) return std::nullopt;
  const SpecPart& range = parts->front();
  if (!range.low || !range.high || !range.name.empty() || !range.condition.empty())
    return std::nullopt;
  return parse_worded_duration(fmt::format(
      "{} {}", range.high->digits, range.high->unit.empty() ? column_unit : range.high->unit));
}

std::optional<double> parse_duration_among_settings(std::string_view text) {
  std::vector<std::string> items = split_cell(text, {", ", ";", "@", " at "});
  std::erase_if(items, [](const std::string& item) {
    const auto parts = parse_spec(item, {});
    if (!parts || parts->size() != 1) return false;
    const SpecPart& part = parts->front();
    if (!part.name.empty() || !part.condition.empty()) return false;
    const auto& number = part.high ? part.high : part.target;
    return number && is_physical_unit(number->unit) && !minutes_per_unit(number->unit);
  });
  if (items.size() != 1) return std::nullopt;
  const auto total = parse_worded_duration(items.front());
  return total ? total : parse_range_end(items.front(), {});
}

}  // namespace cohort::services::sheets
