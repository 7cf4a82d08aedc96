#include "sensors/import/column_content.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <string>

namespace cohort::sensors {

namespace {

class PatternTracker {
 public:
  /// Returns false if the column does not hold a limited set of names.
  bool add(std::string_view text, bool is_same_time, bool is_earlier) {
    constexpr std::size_t kMaxValues = 10'000;
    constexpr std::size_t kMaxValueBytes = 256;
    if (text.empty()) return true;
    ++pattern_.rows;
    if (text == current_) return true;
    if (!current_.empty()) {
      ++pattern_.changes;
      if (is_same_time) ++pattern_.changes_at_same_time;
      if (is_earlier) ++pattern_.changes_back_in_time;
      std::string& successor = successors_[current_];
      if (!successor.empty() && successor != text) ++pattern_.irregular_changes;
      successor = text;
    }
    current_ = text;
    successors_.try_emplace(current_);
    pattern_.distinct = std::ssize(successors_);
    return successors_.size() <= kMaxValues && text.size() <= kMaxValueBytes;
  }
  const ColumnPattern& pattern() const { return pattern_; }

 private:
  ColumnPattern pattern_;
  std::string current_;
  std::map<std::string, std::string> successors_;
};

/// Returns true for 999, -9999, 999.9 and the limits of 16-bit integers.
bool is_typical_placeholder(double value) {
  const std::string digits = fmt::format("{}", std::abs(value));
  return (digits.starts_with("999") && digits.find_first_not_of("9.") == std::string::npos) ||
         table::is_one_of(digits, {"32767", "32768", "65535"});
}

}  // namespace

TablePatterns scan_patterns(table::Table& table, const std::vector<std::size_t>& columns,
                            const RowTime& time_of, std::int64_t max_rows) {
  constexpr std::size_t kMaxTrackedColumns = 32;
  std::map<std::size_t, PatternTracker> trackers;
  for (const std::size_t column : columns) {
    if (trackers.size() < kMaxTrackedColumns) trackers.try_emplace(column);
  }
  TablePatterns patterns;
  std::optional<std::int64_t> previous;
  table::Row row;
  for (; max_rows > 0 && (columns.empty() || !trackers.empty()); --max_rows) {
    const auto read = table.next(row);
    if (read && !*read) break;
    // Errors are reported when the rows are read again.
    const auto time = read ? time_of(row) : std::nullopt;
    if (!time) continue;
    const bool is_earlier = previous && *time < *previous;
    if (is_earlier) ++patterns.restarts;
    for (auto each = trackers.begin(); each != trackers.end();) {
      const bool is_kept = each->second.add(row.text(each->first), time == previous, is_earlier);
      each = is_kept ? std::next(each) : trackers.erase(each);
    }
    previous = time;
  }
  table.rewind();
  for (const auto& [column, tracker] : trackers) patterns.columns[column] = tracker.pattern();
  return patterns;
}

std::optional<bool> parse_boolean(std::string_view text) {
  const std::string word = table::lowercase(text);
  if (table::is_one_of(word, {"true", "on"})) return true;
  if (table::is_one_of(word, {"false", "off"})) return false;
  return std::nullopt;
}

bool is_boolean(const table::InputColumn& column) {
  return column.unit.empty() && column.texts.count > 0 && !column.codes.empty() &&
         std::ranges::all_of(column.codes, [](const std::string& code) {
           return parse_boolean(code).has_value() || table::is_missing_value(code);
         });
}

void PlaceholderFinder::Extreme::add(double number) {
  if (number < value) *this = {number, value, 0};
  if (number == value) ++count;
  if (number > value) runner_up = std::min(runner_up, number);
}

std::optional<PlaceholderFinder::Extreme> PlaceholderFinder::find() const {
  if (std::isinf(min_.runner_up)) return std::nullopt;
  const Extreme max{-negated_max_.value, -negated_max_.runner_up, negated_max_.count};
  if (is_typical_placeholder(max.value) && max.value > 0 &&
      max.value - max.runner_up > max.runner_up - min_.value)
    return max;
  const double other_range = max.value - min_.runner_up;
  const bool is_round = min_.count > 1 && other_range > 0 && std::fmod(min_.value, 100) == 0;
  const bool is_apart = min_.runner_up >= 0 || min_.runner_up - min_.value > other_range;
  if (min_.value < 0 && is_apart && (is_round || is_typical_placeholder(min_.value))) return min_;
  return std::nullopt;
}

}  // namespace cohort::sensors
