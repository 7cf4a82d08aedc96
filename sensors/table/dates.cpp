#include "sensors/table/dates.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <limits>
#include <span>
#include <string>

#include "sensors/table/cell.h"

namespace cohort::table {

namespace {

constexpr std::int64_t kSecondNs = 1'000'000'000;
constexpr std::int64_t kMinuteNs = 60 * kSecondNs;
constexpr std::int64_t kHourNs = 60 * kMinuteNs;
constexpr std::int64_t kDayNs = 24 * kHourNs;

constexpr std::array<std::string_view, 12> kMonths{"january",   "february", "march",    "april",
                                                   "may",       "june",     "july",     "august",
                                                   "september", "october",  "november", "december"};
constexpr std::array<std::string_view, 7> kWeekdays{"monday", "tuesday",  "wednesday", "thursday",
                                                    "friday", "saturday", "sunday"};

struct DateField {
  int value = 0;
  std::size_t digits = 0;  ///< Zero for a month name, or if there is no number.
};

/// Consumes a string from the front. Each function consumes nothing if the text does not match.
class DateScanner {
 public:
  explicit DateScanner(std::string_view text) : rest_(text) {}

  DateField number(std::size_t max_digits) {
    DateField field;
    for (; field.digits < max_digits && !rest_.empty() && is_digit(rest_.front()); ++field.digits) {
      field.value = field.value * 10 + (rest_.front() - '0');
      rest_.remove_prefix(1);
    }
    return field;
  }
  /// Consumes one of the characters in `choices`.
  bool take(std::string_view choices) {
    if (rest_.empty() || !choices.contains(rest_.front())) return false;
    rest_.remove_prefix(1);
    return true;
  }
  /// Consumes one of the lowercase `words`, ignoring case.
  bool take_word(std::initializer_list<std::string_view> words) {
    if (rest_.empty() || rest_.front() < 'A') return false;
    for (const std::string_view word : words) {
      if (lowercase(rest_.substr(0, word.size())) != word) continue;
      rest_.remove_prefix(word.size());
      return true;
    }
    return false;
  }
  /// Consumes one of `names`, which may be abbreviated. Returns its 1-based position, or 0.
  int take_name(std::span<const std::string_view> names) {
    std::size_t size = 0;
    while (size < rest_.size() && rest_[size] >= 'A') ++size;
    if (size < 3) return 0;
    const std::string word = lowercase(rest_.substr(0, size));
    for (std::size_t i = 0; i < names.size(); ++i) {
      if (!names[i].starts_with(word)) continue;
      rest_.remove_prefix(size);
      return static_cast<int>(i + 1);
    }
    return 0;
  }
  /// Consumes one of `choices` and any spaces after it. Returns false if there is neither.
  bool take_separator(std::string_view choices = {}) {
    const std::size_t before = rest_.size();
    take(choices);
    rest_ = trimmed(rest_);
    return rest_.size() < before;
  }
  /// Reads a fraction of a second, truncated to nanoseconds. Stores its resolution in `unit_ns`.
  std::int64_t fraction(std::int64_t& unit_ns) {
    std::int64_t value = 0;
    unit_ns = kSecondNs;
    for (; !rest_.empty() && is_digit(rest_.front()); rest_.remove_prefix(1)) {
      if (unit_ns == 1) continue;
      unit_ns /= 10;
      value += unit_ns * (rest_.front() - '0');
    }
    return value;
  }
  std::size_t digits_ahead() const {
    return static_cast<std::size_t>(std::ranges::find_if_not(rest_, is_digit) - rest_.begin());
  }
  std::string_view rest() const { return rest_; }

 private:
  std::string_view rest_;
};

bool set_date(DateField year, DateField month, DateField day, DateTime& parsed) {
  if (year.digits == 2) year.value += year.value < 70 ? 2000 : 1900;
  if (year.value < 1970 || year.value > 2099 || month.digits > 2 || day.digits == 0 ||
      day.digits > 2)
    return false;
  const auto date = std::chrono::year(year.value) / month.value / day.value;
  if (!date.ok()) return false;
  parsed.days = std::chrono::sys_days(date).time_since_epoch().count();
  parsed.unit_ns = kDayNs;
  return true;
}

bool scan_compact_date(DateScanner& in, DateTime& parsed) {
  const DateField year = in.number(4);
  const DateField month = in.number(2);
  return set_date(year, month, in.number(2), parsed);
}

bool scan_date(DateScanner& in, DateOrder order, DateTime& parsed) {
  if (in.digits_ahead() == 8) return scan_compact_date(in, parsed) && !in.rest().empty();
  if (in.take_name(kWeekdays) != 0) in.take_separator(",.");
  std::array<DateField, 3> fields;
  std::array<char, 3> separators{};
  for (std::size_t i = 0; i < fields.size(); ++i) {
    if (in.rest().empty()) return false;
    separators[i] = in.rest().front();
    if (i > 0) in.take_separator("-/.,");
    fields[i] = in.number(5);
    if (fields[i].digits > 0) {
      in.take_word({"st", "nd", "rd", "th"});
    } else {
      fields[i].value = in.take_name(kMonths);
      if (fields[i].value == 0) return false;
    }
  }
  const auto [first, second, third] = fields;
  if (first.digits == 0) return set_date(third, first, second, parsed);
  const auto is_punctuation = [](char letter) { return std::string_view("-/.").contains(letter); };
  if (second.digits > 0 && !(is_punctuation(separators[1]) && is_punctuation(separators[2])))
    return false;
  if (first.digits == 4) return set_date(first, second, third, parsed);
  parsed.depends_on_order = second.digits > 0;
  if (order == DateOrder::kYearFirst && (parsed.depends_on_order || third.digits <= 2)) {
    return set_date(first, second, third, parsed);
  }
  const bool is_month_first = parsed.depends_on_order && order == DateOrder::kMonthFirst;
  return is_month_first ? set_date(third, first, second, parsed)
                        : set_date(third, second, first, parsed);
}

bool scan_time(DateScanner& in, DateTime& parsed) {
  const bool is_compact = in.digits_ahead() == 4 || in.digits_ahead() == 6;
  DateField hour = in.number(2);
  if (hour.digits == 0) return false;
  std::int64_t ns = 0;
  parsed.unit_ns = kHourNs;
  for (const std::int64_t unit : {kMinuteNs, kSecondNs}) {
    if (is_compact ? in.digits_ahead() == 0 : !in.take(":")) break;
    const DateField field = in.number(2);
    if (field.digits != 2 || field.value > 59) return false;
    ns += field.value * unit;
    parsed.unit_ns = unit;
  }
  if (parsed.unit_ns == kSecondNs && in.take(".,")) {
    if (in.digits_ahead() == 0) return false;
    ns += in.fraction(parsed.unit_ns);
  }
  in.take_separator();
  const bool is_pm = in.take_word({"pm", "p.m."});
  if (is_pm || in.take_word({"am", "a.m."})) {
    if (hour.value > 12) return false;
    hour.value = hour.value % 12 + (is_pm ? 12 : 0);
  } else if (parsed.unit_ns == kHourNs) {
    return false;
  }
  parsed.time_ns = hour.value * kHourNs + ns;
  return *parsed.time_ns <= kDayNs;  // Some loggers write midnight as 24:00.
}

}  // namespace

Result<DateOrder> parse_date_order(std::string_view name) {
  const std::string lower = lowercase(name);
  if (lower == "dmy") return DateOrder::kDayFirst;
  if (lower == "mdy") return DateOrder::kMonthFirst;
  if (lower == "ymd") return DateOrder::kYearFirst;
  return make_error(Errc::kInvalidArgument,
                    "'" + excerpt(name) + "' is not a date order; use dmy, mdy or ymd");
}

std::optional<DateTime> parse_date_time(std::string_view text, DateOrder order) {
  if (std::ranges::none_of(text, is_digit)) return std::nullopt;
  DateScanner in(trimmed(text));
  DateTime parsed;
  if (!in.rest().substr(0, 3).contains(':')) {
    if (!scan_date(in, order, parsed)) return std::nullopt;
    if (in.rest().empty()) return parsed;
    if (!in.take_separator("Tt,_")) return std::nullopt;
  }
  if (!scan_time(in, parsed)) return std::nullopt;
  if (in.rest().empty()) return parsed;
  parsed.offset_minutes = parse_utc_offset(in.rest());
  if (parsed.offset_minutes) return parsed;
  // Some tools write the date after the time.
  const std::int64_t unit_ns = parsed.unit_ns;
  if (parsed.days) return std::nullopt;
  in.take_separator(",");
  if (!scan_date(in, order, parsed) || !in.rest().empty()) return std::nullopt;
  parsed.unit_ns = unit_ns;
  return parsed;
}

std::optional<DateTime> parse_compact_date_time(std::string_view text) {
  if (text.size() < 8 || text.size() > 14 || text.size() % 2 != 0 ||
      !std::ranges::all_of(text, is_digit))
    return std::nullopt;
  DateScanner in(text);
  DateTime parsed;
  if (!scan_compact_date(in, parsed)) return std::nullopt;
  if (in.rest().empty()) return parsed;
  if (in.rest().size() > 2) return scan_time(in, parsed) ? std::optional(parsed) : std::nullopt;
  parsed.time_ns = in.number(2).value * kHourNs;
  parsed.unit_ns = kHourNs;
  return *parsed.time_ns <= kDayNs ? std::optional(parsed) : std::nullopt;
}

std::optional<ParsedTime> parse_unix_time(std::string_view text) {
  // The number of digits determines the unit until the year 2286.
  const std::size_t digits = DateScanner(text).digits_ahead();
  if (digits != 10 && digits != 13 && digits != 16 && digits != 19) return std::nullopt;
  ParsedTime parsed;
  for (std::size_t i = digits; i < 19; ++i) parsed.unit_ns *= 10;
  const auto read = std::from_chars(text.data(), text.data() + digits, parsed.time.ns);
  if (read.ec != std::errc() ||
      parsed.time.ns >= std::numeric_limits<std::int64_t>::max() / parsed.unit_ns)
    return std::nullopt;
  parsed.time.ns *= parsed.unit_ns;
  DateScanner in(text.substr(digits));
  if (digits == 10 && in.take(".,")) {
    if (in.digits_ahead() == 0) return std::nullopt;
    parsed.time.ns += in.fraction(parsed.unit_ns);
  }
  return in.rest().empty() ? std::optional(parsed) : std::nullopt;
}

Result<ParsedTime> parse_timestamp(std::string_view text) {
  if (const auto time = parse_unix_time(trimmed(text))) return *time;
  const auto parsed = parse_date_time(text, DateOrder::kDayFirst);
  if (!parsed || !parsed->days || parsed->time_ns.value_or(kDayNs) == kDayNs ||
      parsed->depends_on_order) {
    return make_error(Errc::kInvalidArgument,
                      "'" + excerpt(text) +
                          "' is not a valid time; use the format 2026-11-23T10:46:13Z, optionally "
                          "with an offset such as +01:00 in place of Z");
  }
  if (!parsed->offset_minutes) {
    return make_error(
        Errc::kInvalidArgument,
        "'" + excerpt(text) + "' has no time zone; append Z or an offset such as +01:00");
  }
  return ParsedTime{{parsed->local_ns() - *parsed->offset_minutes * kMinuteNs}, parsed->unit_ns};
}

std::optional<int> parse_utc_offset(std::string_view text) {
  DateScanner in(trimmed(text));
  if (in.rest() == "Z" || in.rest() == "z") return 0;
  const bool has_name = in.take_word({"utc", "gmt"});
  if (has_name && in.rest().empty()) return 0;
  in.take_separator();
  const bool is_west = in.take("-");
  if (!is_west && !in.take("+")) return std::nullopt;
  const DateField hours = in.number(2);
  if (hours.digits < (has_name ? 1U : 2U) || hours.value > 23) return std::nullopt;
  DateField minutes;
  if (!in.rest().empty()) {
    in.take(":");
    minutes = in.number(2);
    if (minutes.digits != 2 || minutes.value > 59 || !in.rest().empty()) return std::nullopt;
  }
  return (is_west ? -1 : 1) * (hours.value * 60 + minutes.value);
}

}  // namespace cohort::table
