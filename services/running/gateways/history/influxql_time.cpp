/// Parses InfluxQL time literals.
#include <algorithm>
#include <charconv>
#include <chrono>

#include "services/running/gateways/history/influxql_reader.h"

namespace cohort::services::gateways::influxql {
namespace {

/// Consumes a time literal from left to right. Any mismatch fails the whole parse.
class TimeLiteralParser {
 public:
  explicit TimeLiteralParser(std::string_view text) : text_(text) {}

  std::optional<TimeLiteral> read() {
    const int year = number(4, 4, 1, 9999);
    sign('-');
    const int month = number(2, 2, 1, 12);
    sign('-');
    const int day = number(2, 2, 1, 31);
    const std::chrono::year_month_day date{std::chrono::year(year),
                                           std::chrono::month(static_cast<unsigned>(month)),
                                           std::chrono::day(static_cast<unsigned>(day))};
    if (!is_valid_ || !date.ok()) return std::nullopt;
    std::int64_t seconds = std::chrono::sys_days(date).time_since_epoch().count() * 86'400;
    if (text_.empty()) return moment(seconds, 0, true);
    const bool has_zone = take('T');
    if (!has_zone) sign(' ');
    seconds += number(1, 2, 0, 23) * 3'600;
    sign(':');
    seconds += number(2, 2, 0, 59) * 60;
    sign(':');
    seconds += number(2, 2, 0, 59);
    const std::int64_t nanoseconds = take('.') ? fraction() : 0;
    if (has_zone) seconds -= zone();
    if (!is_valid_ || !text_.empty()) return std::nullopt;
    return moment(seconds, nanoseconds, !has_zone);
  }

 private:
  static TimeLiteral moment(std::int64_t seconds, std::int64_t nanoseconds, bool is_local) {
    // Maximum supported time, in seconds since 1970 (a date in 2112).
    constexpr std::int64_t kMaxTime = 4'500'000'000;
    return {std::clamp(seconds, -kMaxTime, kMaxTime) * 1'000'000'000 + nanoseconds, is_local};
  }

  bool take(char c) {
    if (!text_.starts_with(c)) return false;
    text_.remove_prefix(1);
    return true;
  }
  void sign(char c) { is_valid_ = take(c) && is_valid_; }

  int number(std::size_t min_digits, std::size_t max_digits, int min_value, int max_value) {
    const std::size_t digits =
        std::min({text_.find_first_not_of("0123456789"), text_.size(), max_digits});
    int value = min_value;
    std::from_chars(text_.data(), text_.data() + digits, value);
    is_valid_ = is_valid_ && digits >= min_digits && value >= min_value && value <= max_value;
    text_.remove_prefix(digits);
    return is_valid_ ? value : min_value;
  }

  /// Parses fractional seconds as nanoseconds, ignoring digits after the ninth.
  std::int64_t fraction() {
    std::int64_t value = 0;
    std::int64_t unit = 1'000'000'000;
    is_valid_ = is_valid_ && !text_.empty() && text_.front() >= '0' && text_.front() <= '9';
    while (!text_.empty() && text_.front() >= '0' && text_.front() <= '9') {
      unit /= 10;
      value += (text_.front() - '0') * unit;
      text_.remove_prefix(1);
    }
    return value;
  }

  /// Parses "Z" or an offset such as "+08:00" into seconds.
  std::int64_t zone() {
    if (take('Z')) return 0;
    const bool is_west = take('-');
    if (!is_west) sign('+');
    const int hours = number(2, 2, 0, 23);
    sign(':');
    const int offset = hours * 3'600 + number(2, 2, 0, 59) * 60;
    return is_west ? -offset : offset;
  }

  std::string_view text_;
  bool is_valid_ = true;
};

}  // namespace

std::optional<TimeLiteral> moment_of(std::string_view text) {
  return TimeLiteralParser(text).read();
}

}  // namespace cohort::services::gateways::influxql
