#include "services/planning/simulation/sheets/heading.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "sensors/table/cell.h"

namespace cohort::services::simulation {
namespace {

using table::is_one_of;
using Item = SheetUnit::Item;

struct TimeUnit {
  Ms length = 0;
  std::array<std::string_view, 6> words;  ///< Spellings, starting with the singular name.
};
constexpr std::array<TimeUnit, 7> kTimeUnits = {{
    {1'000, {"second", "seconds", "s", "sec", "secs"}},
    {kMinute, {"minute", "minutes", "min", "mins"}},
    {kHour, {"hour", "hours", "h", "hr", "hrs"}},
    {kDay, {"day", "days", "d", "daily"}},
    {7 * kDay, {"week", "weeks", "wk", "wks", "weekly"}},
    {365 * kDay / 12, {"month", "months", "monthly"}},
    {365 * kDay, {"year", "years", "yr", "yearly", "annual"}},
}};

/// Splits text into lowercase words of ASCII letters and digits.
std::vector<std::string> split_words(std::string_view text) {
  std::vector<std::string> words;
  bool is_in_word = false;
  for (const char letter : table::lowercase(text)) {
    const bool belongs = table::is_digit(letter) || (letter >= 'a' && letter <= 'z');
    if (belongs && !is_in_word) words.emplace_back();
    if (belongs) words.back() += letter;
    is_in_word = belongs;
  }
  return words;
}

std::string normalize_words(std::string_view text) {
  return fmt::format("{}", fmt::join(split_words(text), " "));
}

Ms parse_time_word(std::string_view word) {
  for (const TimeUnit& unit : kTimeUnits) {
    if (std::ranges::find(unit.words, word) != unit.words.end()) return unit.length;
  }
  return 0;
}

Item parse_item_word(std::string_view word) {
  if (is_one_of(word, {"lot", "lots"})) return Item::kLots;
  return is_one_of(word, {"wafer", "wafers", "wfr", "wfrs", "piece", "pieces", "pc", "pcs"})
             ? Item::kWafers
             : Item::kNone;
}

/// Checks a unit against a column kind. If the heading `is_bare`, only the unit identifies it.
bool suits(const SheetUnit& unit, ColumnKind kind, bool is_bare) {
  if (kind == ColumnKind::kShare) return unit.time == 0 && (!is_bare || unit.is_percent);
  if (unit.is_percent) return false;
  if (kind == ColumnKind::kRate) return !is_bare || (unit.time != 0 && unit.item != Item::kNone);
  if (unit.is_rate || (is_bare && unit.time == 0)) return false;
  return kind == ColumnKind::kInterval || unit.has_wafers() == (kind == ColumnKind::kWaferTime);
}

}  // namespace

SheetUnit SheetUnit::or_else(const SheetUnit& fallback) const {
  return {.time = time != 0 ? time : fallback.time,
          .item = item != Item::kNone ? item : fallback.item,
          .is_percent = is_percent || fallback.is_percent,
          .is_rate = is_rate || fallback.is_rate,
          .other_words = other_words};
}

SheetUnit parse_unit(std::string_view text) {
  SheetUnit unit{.is_percent = text.contains('%')};
  bool follows_item = false;
  for (const std::string& word : split_words(text)) {
    if (is_one_of(word, {"per", "a", "in", "each", "batch", "mean", "avg", "average"})) continue;
    const Item item = parse_item_word(word);
    if (const Ms time = parse_time_word(word); time != 0) {
      unit.is_rate = unit.is_rate || follows_item || unit.time != 0;
      unit.time = time;
    } else if (word == "wspw" || word == "wspm") {  // Wafer starts per week or month.
      unit = parse_unit(word == "wspw" ? "wafers per week" : "wafers per month").or_else(unit);
    } else if (item != Item::kNone) {
      if (unit.item == Item::kNone) unit.item = item;
    } else if (is_one_of(word, {"percent", "percentage", "pct"})) {
      unit.is_percent = true;
    } else {
      unit.other_words += (unit.other_words.empty() ? "" : " ") + word;
    }
    // "Time per wafer, min" is a duration, unlike "Wafers per min".
    follows_item = item != Item::kNone && unit.other_words.empty();
  }
  return unit;
}

std::optional<SheetUnit> match_heading(const table::Heading& heading, const SheetColumn& column) {
  const auto is_name = [&column](std::string_view name) {
    return name == table::lowercase(column.name) ||
           std::ranges::find(column.aliases, name) != column.aliases.end();
  };
  const std::string whole = heading.name + " (" + heading.unit + ")";
  const std::size_t bracket = whole.find_first_of("([");
  const std::string name = whole.substr(0, bracket);
  const SheetUnit bracketed = parse_unit(whole.substr(bracket));
  const SheetUnit named = parse_unit(name);
  const SheetUnit unit = bracketed.or_else(named);
  const bool is_plain = column.kind == ColumnKind::kName || column.kind == ColumnKind::kNumber ||
                        column.kind == ColumnKind::kBatchSize;
  if (!is_plain) {
    const bool matches =
        is_name(named.other_words) && suits(unit, column.kind, named.other_words.empty());
    return matches ? std::optional(unit) : std::nullopt;
  }
  // Names and plain numbers may have unit words in their headings: "Min lots", "Batch size (min)".
  if (is_name(normalize_words(whole))) return SheetUnit{.item = unit.item};
  // "Setup (min)" is a duration, but "Hours per day (h)" only repeats its unit.
  if (!is_name(normalize_words(name)) || (bracketed.time != 0 && !named.is_rate))
    return std::nullopt;
  return unit;
}

std::string describe_unit(const SheetUnit& unit, ColumnKind kind) {
  if (kind == ColumnKind::kName || kind == ColumnKind::kNumber) return {};
  if (kind == ColumnKind::kShare) return unit.is_percent ? "percent" : "fractions of 1";
  const char* const items = unit.has_wafers() ? "wafers" : "lots";
  if (kind == ColumnKind::kBatchSize) return items;
  const auto* const time = std::ranges::find(kTimeUnits, unit.time, &TimeUnit::length);
  if (time == kTimeUnits.end())
    return kind == ColumnKind::kInterval && unit.has_wafers() ? items : "";
  return kind == ColumnKind::kRate ? fmt::format("{} per {}", items, time->words[0])
                                   : std::string(time->words[1]);
}

bool suggests_capacity_data(std::string_view heading) {
  return std::ranges::any_of(split_words(heading), [](const std::string& word) {
    return parse_time_word(word) != 0 ||
           is_one_of(word, {"time",      "shift",       "shifts",   "calendar",   "schedule",
                            "pm",        "maintenance", "rework",   "yield",      "scrap",
                            "batch",     "setup",       "downtime", "dedication", "operator",
                            "operators", "crew",        "hot",      "due",        "start"});
  });
}

std::string normalize_name(std::string_view name) {
  std::string normalized;
  for (const char letter : table::lowercase(table::trimmed(name))) {
    if (letter != ' ' || !normalized.ends_with(' ')) normalized += letter;
  }
  return normalized;
}

}  // namespace cohort::services::simulation
