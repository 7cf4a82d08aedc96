#include "stations/model/work_calendar.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <charconv>
#include <chrono>
#include <tuple>
#include <utility>

#include "stations/model/limits.h"

namespace cohort::stations {
namespace {

constexpr std::array<std::string_view, 7> kWeekdays{"Monday", "Tuesday",  "Wednesday", "Thursday",
                                                    "Friday", "Saturday", "Sunday"};

std::string_view weekday_name(std::size_t weekday) {
  return kWeekdays.at(weekday).substr(0, 3);
}

std::int64_t day_of(std::int64_t ms) {
  return std::chrono::floor<std::chrono::days>(std::chrono::milliseconds(ms)).count();
}

/// Returns the change that is in effect at the time. Requires: the list is not empty.
auto find_clock_change(const std::vector<ClockChange>& changes, std::int64_t utc_ms) {
  return std::ranges::upper_bound(changes.begin() + 1, changes.end(), utc_ms, {},
                                  &ClockChange::utc_ms) -
         1;
}

std::string format_time_of_day(PlantTime ms) {
  return fmt::format("{:02}:{:02}", ms / kPlantHour, ms % kPlantHour / kPlantMinute);
}

std::optional<int> parse_digits(std::string_view text) {
  unsigned value = 0;
  const char* const end = std::to_address(text.end());
  const auto read = std::from_chars(std::to_address(text.begin()), end, value);
  if (read.ec != std::errc() || read.ptr != end || text.size() > 4) return std::nullopt;
  return static_cast<int>(value);
}

std::optional<PlantTime> parse_time_of_day(std::string_view text) {
  if (text.size() < 4 || text[text.size() - 3] != ':') return std::nullopt;
  const auto hours = parse_digits(text.substr(0, text.size() - 3));
  const auto minutes = parse_digits(text.substr(text.size() - 2));
  if (!hours || !minutes || *minutes > 59) return std::nullopt;
  const PlantTime ms = (*hours * kPlantHour) + (*minutes * kPlantMinute);
  return ms <= kCalendarDay ? std::optional(ms) : std::nullopt;
}

std::optional<std::uint8_t> parse_weekday(std::string_view text) {
  const auto is_same = [](unsigned char a, unsigned char b) {
    return std::tolower(a) == std::tolower(b);
  };
  for (std::uint8_t day = 0; day < 7 && text.size() >= 3; ++day) {
    if (std::ranges::equal(text, kWeekdays.at(day).substr(0, text.size()), is_same)) return day;
  }
  return std::nullopt;
}

/// Splits the text into words, and joins the two ends of each range.
std::vector<std::string> split_ranges(std::string text) {
  // Spreadsheet programs replace a hyphen with an en dash.
  for (std::size_t at = 0; (at = text.find("\u2013")) != std::string::npos;)
    text.replace(at, 3, "-");
  std::vector<std::string> words(1);
  for (const char letter : text) {
    if (letter == '-' && words.back().empty() && words.size() > 1) words.pop_back();
    if (!std::string_view(" ,;\t\r\n").contains(letter)) {
      words.back() += letter;
    } else if (!words.back().empty() && !words.back().ends_with('-')) {
      words.emplace_back();
    }
  }
  if (words.back().empty()) words.pop_back();
  return words;
}

}  // namespace

WorkCalendar::WorkCalendar(WorkingHours hours, CalendarDates dates,
                           std::optional<std::int64_t> utc_origin_ms)
    : hours_(std::move(hours)),
      dates_(std::move(dates)),
      origin_ms_(utc_origin_ms.value_or(to_utc(dates_.start_day * kCalendarDay))) {}

/// A repeated local time gives its first occurrence, and a skipped one the time of the change.
std::int64_t WorkCalendar::to_utc(std::int64_t local_ms) const {
  const std::vector<ClockChange>& changes = dates_.clock_changes;
  if (changes.empty()) return local_ms;
  auto change = find_clock_change(changes, local_ms - kCalendarDay);
  while (change + 1 != changes.end() && change[1].utc_ms + change->offset_ms <= local_ms) ++change;
  const std::int64_t utc_ms = local_ms - change->offset_ms;
  return change == changes.begin() ? utc_ms : std::max(utc_ms, change->utc_ms);
}

ShiftTimes WorkCalendar::shift_from(PlantTime time) const {
  // The local date may be a day behind, and a night shift starts on the day before.
  for (std::int64_t day = day_of(origin_ms_ + time) - 2;; ++day) {
    const std::uint8_t weekday = weekday_of(day);
    for (const WeeklyShift& shift : hours_.shifts) {
      if (shift.weekday != weekday) continue;
      const PlantTime end_ms = to_utc((day * kCalendarDay) + shift.end_ms) - origin_ms_;
      if (end_ms <= time || std::ranges::binary_search(dates_.holidays, day)) continue;
      const PlantTime start_ms = to_utc((day * kCalendarDay) + shift.start_ms) - origin_ms_;
      if (start_ms < end_ms) return {start_ms, end_ms};
    }
  }
}

PlantTime WorkCalendar::next_shift_start(PlantTime time) const {
  const ShiftTimes shift = shift_from(time);
  return shift.start_ms > time ? shift.start_ms : next_open(shift.end_ms);
}

PlantTime WorkCalendar::next_open(PlantTime time) const {
  return is_continuous() ? time : std::max(time, shift_from(time).start_ms);
}

PlantTime WorkCalendar::worked(PlantTime from, PlantTime to) const {
  if (is_continuous()) return std::max<PlantTime>(0, to - from);
  PlantTime total = 0;
  while (from < to) {
    const ShiftTimes shift = shift_from(from);
    total += std::max<PlantTime>(0, std::min(to, shift.end_ms) - std::max(from, shift.start_ms));
    from = shift.end_ms;
  }
  return total;
}

double WorkCalendar::share(PlantTime from, PlantTime to) const {
  const PlantTime weeks = std::max<PlantTime>(1, (to - from + kPlantWeek - 1) / kPlantWeek);
  return static_cast<double>(worked(from, from + (weeks * kPlantWeek))) /
         static_cast<double>(weeks * kPlantWeek);
}

PlantTime WorkCalendar::after(PlantTime from, PlantTime work) const {
  if (is_continuous()) return from + work;
  for (ShiftTimes shift = shift_from(from - 1);; shift = shift_from(from)) {
    from = std::max(from, shift.start_ms);
    if (work <= shift.end_ms - from) return from + work;
    work -= shift.end_ms - from;
    from = shift.end_ms;
  }
}

bool WorkCalendar::covers(PlantTime start, PlantTime length) const {
  length = std::max<PlantTime>(1, length);
  return worked(start, start + length) == length;
}

bool WorkCalendar::can_cover(PlantTime length) const {
  const WorkCalendar ordinary(hours_, {});
  return is_continuous() || std::ranges::any_of(hours_.shifts, [&](const WeeklyShift& shift) {
           return ordinary.covers((shift.weekday * kCalendarDay) + shift.start_ms, length);
         });
}

PlantTime WorkCalendar::next_start(PlantTime time, PlantTime length) const {
  time = next_open(time);
  if (covers(time, length) || !can_cover(length)) return time;
  while (!covers(time, length)) time = next_shift_start(time);
  return time;
}

std::string WorkCalendar::format(PlantTime time) const {
  std::int64_t ms = origin_ms_ + time;
  if (!dates_.clock_changes.empty()) ms += find_clock_change(dates_.clock_changes, ms)->offset_ms;
  const std::int64_t day = day_of(ms);
  return fmt::format("{} {} {}", weekday_name(weekday_of(day)), format_day(day),
                     format_time_of_day(ms - (day * kCalendarDay)));
}

Result<WorkingHours> parse_hours(std::string_view text) {
  const auto invalid = [](std::string why) {
    return make_error(Errc::kInvalidArgument, std::move(why));
  };
  const std::vector<std::string> words = split_ranges(std::string(text));
  if (words == std::vector<std::string>{"24/7"}) return WorkingHours{.is_always = true};
  WorkingHours hours;
  std::array<bool, 7> days{};
  bool has_times = true;  // True if times have followed the latest days.
  for (const std::string_view word : words) {
    const std::size_t dash = word.find('-');
    const std::string_view left = word.substr(0, dash);
    const std::string_view right = word.substr(dash + 1);  // The whole word if there is no dash.
    const auto first = parse_weekday(left);
    const auto last = parse_weekday(right);
    const auto start = parse_time_of_day(left);
    const auto end = parse_time_of_day(right);
    if (first && last) {
      if (std::exchange(has_times, false)) days = {};
      for (std::size_t day = *first; day != *last; day = (day + 1) % 7) days.at(day) = true;
      days.at(*last) = true;
    } else if (!start || !end || *start == *end || *start == kCalendarDay) {
      return invalid(fmt::format("{:?} is neither a weekday nor a range of times", word));
    } else if (days == std::array<bool, 7>{}) {
      return invalid(fmt::format("{:?} needs weekdays before it", word));
    } else {
      has_times = true;
      for (std::uint8_t day = 0; day < 7; ++day) {
        if (days.at(day))
          hours.shifts.push_back({day, *start, *end + (*end < *start ? kCalendarDay : 0)});
      }
    }
  }
  if (!has_times || hours.shifts.empty()) return invalid("the times of a shift are missing");
  if (hours.shifts.size() > limits::kMaxShifts) {
    return invalid(fmt::format("a week can have at most {} shifts", limits::kMaxShifts));
  }
  std::ranges::sort(hours.shifts);
  return hours;
}

std::string format_hours(const WorkingHours& hours) {
  std::vector<WeeklyShift> shifts = hours.shifts;
  std::ranges::sort(shifts, {}, [](const WeeklyShift& shift) {
    return std::tuple(shift.start_ms, shift.end_ms, shift.weekday);
  });
  std::string text;
  for (std::size_t at = 0; at < shifts.size(); ++at) {
    WeeklyShift next = shifts[at];
    const std::uint8_t first = next.weekday++;
    for (; at + 1 < shifts.size() && shifts[at + 1] == next; ++at) ++next.weekday;
    text += fmt::format("{}{}", text.empty() ? "" : ", ", weekday_name(first));
    if (shifts[at].weekday != first) text += fmt::format("-{}", weekday_name(shifts[at].weekday));
    text += fmt::format(
        " {}-{}", format_time_of_day(next.start_ms),
        format_time_of_day(next.end_ms - (next.end_ms > kCalendarDay ? kCalendarDay : 0)));
  }
  return text.empty() ? "24/7" : text;
}

WorkingHours daily_hours(PlantTime start_ms, PlantTime length_ms, int days) {
  WorkingHours hours;
  if (length_ms == kCalendarDay && days == 7) return hours;
  for (int day = 0; day < days; ++day) {
    hours.shifts.push_back({static_cast<std::uint8_t>(day), start_ms, start_ms + length_ms});
  }
  return hours;
}

std::optional<WorkingHours> common_hours(const WorkingHours& first, const WorkingHours& second) {
  if (second.is_continuous() || first == second) return first;
  if (first.is_continuous()) return second;
  WorkingHours common;
  for (const WeeklyShift& one : first.shifts) {
    for (const WeeklyShift& other : second.shifts) {
      // Only shifts on the same or adjacent days can overlap.
      const int days_later = ((other.weekday - one.weekday + 10) % 7) - 3;
      const PlantTime start = std::max(one.start_ms, other.start_ms + (days_later * kCalendarDay));
      const PlantTime end = std::min(one.end_ms, other.end_ms + (days_later * kCalendarDay));
      if (start >= end) continue;
      const PlantTime midnight = start / kCalendarDay * kCalendarDay;
      common.shifts.push_back(
          {midnight == 0 ? one.weekday : other.weekday, start - midnight, end - midnight});
    }
  }
  std::ranges::sort(common.shifts);
  return common.shifts.empty() ? std::nullopt : std::optional(std::move(common));
}

std::optional<std::int64_t> parse_day(std::string_view text) {
  if (text.size() != 10 || text[4] != '-' || text[7] != '-') return std::nullopt;
  const int year = parse_digits(text.substr(0, 4)).value_or(0);
  const std::chrono::year_month_day date = std::chrono::year(year) /
                                           parse_digits(text.substr(5, 2)).value_or(0) /
                                           parse_digits(text.substr(8)).value_or(0);
  if (year < 1970 || year > 2099 || !date.ok()) return std::nullopt;
  return std::chrono::sys_days(date).time_since_epoch().count();
}

std::string format_day(std::int64_t day) {
  const std::chrono::year_month_day date{std::chrono::sys_days(std::chrono::days(day))};
  return fmt::format("{:04}-{:02}-{:02}", static_cast<int>(date.year()),
                     static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()));
}

}  // namespace cohort::stations
