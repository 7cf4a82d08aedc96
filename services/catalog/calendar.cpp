#include "services/catalog/calendar.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cstdlib>
#include <limits>
#include <map>
#include <vector>

#include "platform/base/time_text.h"
#include "sensors/table/cell.h"
#include "sensors/table/dates.h"
#include "sensors/zone/time_zone.h"

namespace cohort::services::catalog {
namespace {

constexpr std::int64_t kMsNs = 1'000'000;
constexpr std::int64_t kSecondNs = 1'000 * kMsNs;
constexpr std::int64_t kDaySeconds = 86'400;
constexpr std::int64_t kMaxUtcMs = std::numeric_limits<std::int64_t>::max() / kMsNs;

std::int64_t unix_seconds(WallTime time) {
  return std::chrono::floor<std::chrono::seconds>(Duration(time.ns)).count();
}

std::string format_civil(std::int64_t local_seconds, char separator, bool with_seconds) {
  const std::chrono::sys_seconds time{std::chrono::seconds(local_seconds)};
  const auto day = std::chrono::floor<std::chrono::days>(time);
  const std::chrono::year_month_day date(day);
  const std::int64_t rest = (time - day).count();
  return fmt::format("{:04}-{:02}-{:02}{}{:02}:{:02}{}", static_cast<int>(date.year()),
                     static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()),
                     separator, rest / 3600, rest / 60 % 60,
                     with_seconds ? fmt::format(":{:02}", rest % 60) : "");
}

std::string format_offset(std::int64_t offset_seconds) {
  const std::int64_t minutes = std::abs(offset_seconds) / 60;
  return fmt::format("{}{:02}:{:02}", offset_seconds < 0 ? '-' : '+', minutes / 60, minutes % 60);
}

class FixedZone final : public TimeZone {
 public:
  explicit FixedZone(std::int64_t offset) : offset_(offset) {}

  std::int64_t offset_at(std::int64_t) const override { return offset_; }
  Occurrences to_utc(std::int64_t local_time) const override {
    return {local_time - offset_, local_time - offset_};
  }
  std::optional<std::int64_t> next_change(std::int64_t) const override { return std::nullopt; }

 private:
  std::int64_t offset_;
};

struct WrittenPlantTime {
  std::int64_t ms = 0;
  std::size_t size = 0;
  bool with_seconds = false;
};

/// Reads the output of format_plant_time() at the start of `text`.
std::optional<WrittenPlantTime> scan_plant_time(std::string_view text) {
  constexpr std::size_t kMaxDayDigits = 5;
  // Only the day is negative before the plant's start: "-1 d 23:00" is one hour before it.
  const std::size_t sign_size = text.starts_with('-') ? 1 : 0;
  std::size_t at = sign_size;
  const auto digit_follows = [&] { return at < text.size() && table::is_digit(text[at]); };
  std::int64_t total = 0;
  while (digit_follows() && at < sign_size + kMaxDayDigits) total = total * 10 + (text[at++] - '0');
  if (sign_size > 0) total = -total;
  const auto take_field = [&](std::string_view prefix, int limit) {
    const std::string_view field = text.substr(at, prefix.size() + 2);
    if (field.size() != prefix.size() + 2 || !field.starts_with(prefix)) return false;
    const std::string_view digits = field.substr(prefix.size());
    const int value = (digits[0] - '0') * 10 + (digits[1] - '0');
    if (!std::ranges::all_of(digits, table::is_digit) || value >= limit) return false;
    total = total * limit + value;
    at += field.size();
    return true;
  };
  if (at == sign_size || !take_field(" d ", 24) || !take_field(":", 60)) return std::nullopt;
  const bool with_seconds = take_field(":", 60);
  if (digit_follows()) return std::nullopt;
  return WrittenPlantTime{total * (with_seconds ? 1'000 : 60'000), at, with_seconds};
}

/// Returns the size of the string literal that `json` starts with, or 1 for any other character.
std::size_t json_token_size(std::string_view json) {
  if (json.front() != '"') return 1;
  std::size_t at = 1;
  while (at < json.size() && json[at] != '"') at += json[at] == '\\' ? 2U : 1U;
  return at + 1;
}

}  // namespace

Result<Calendar> Calendar::in_zone(const std::string& name) {
  Calendar calendar;
  if (name.empty()) return calendar;
  auto zone = find_zone(name);
  if (!zone) return std::unexpected(zone.error());
  calendar.zone_ = std::move(*zone);
  return calendar;
}

Calendar Calendar::with_offset(Duration offset) {
  Calendar calendar;
  calendar.zone_ = std::make_shared<const FixedZone>(offset.count() / kSecondNs);
  return calendar;
}

void Calendar::set_origin(std::optional<WallTime> origin) {
  origin_ms_.reset();
  if (origin)
    origin_ms_ = std::chrono::round<std::chrono::seconds>(Duration(origin->ns)).count() * 1'000;
}

std::optional<WallTime> Calendar::to_utc(std::int64_t plant_ms) const {
  if (!origin_ms_ || plant_ms < -*origin_ms_ || plant_ms > kMaxUtcMs - *origin_ms_) return {};
  return WallTime{(*origin_ms_ + plant_ms) * kMsNs};
}

std::optional<std::int64_t> Calendar::to_plant_ms(WallTime time) const {
  if (!origin_ms_) return std::nullopt;
  return time.ns / kMsNs - *origin_ms_;
}

Duration Calendar::utc_offset(WallTime time) const {
  return seconds(zone_ ? zone_->offset_at(unix_seconds(time)) : 0);
}

std::string Calendar::format_zone(WallTime time) const {
  const std::int64_t offset = utc_offset(time).count() / kSecondNs;
  return offset == 0 ? "UTC" : format_offset(offset);
}

std::string Calendar::format(WallTime time, bool with_seconds) const {
  const std::int64_t local = unix_seconds(time) + utc_offset(time).count() / kSecondNs;
  return format_civil(local, ' ', with_seconds) + " " + format_zone(time);
}

std::string Calendar::format_plant(std::int64_t plant_ms, bool with_seconds) const {
  const std::optional<WallTime> time = to_utc(plant_ms);
  return time ? format(*time, with_seconds) : format_plant_time(plant_ms, with_seconds);
}

std::string Calendar::with_dates(std::string_view message,
                                 std::span<const std::string> user_texts) const {
  if (!has_origin()) return std::string(message);
  return replace_plant_times(message, std::bind_front(&Calendar::format_plant, this), user_texts);
}

// Works on the text, because a list of lots is too large to parse and serialize again.
std::string Calendar::with_utc_fields(std::string_view json) const {
  if (!has_origin()) return std::string(json);
  // The fields to add to each open object. A field that the object already has maps to no value.
  std::vector<std::map<std::string, std::optional<WallTime>>> objects;
  std::string result;
  while (!json.empty()) {
    const std::string_view token = json.substr(0, json_token_size(json));
    json.remove_prefix(token.size());
    if (token == "{") {
      objects.emplace_back();
    } else if (token == "}" && !objects.empty()) {
      for (const auto& [name, time] : objects.back()) {
        if (time) result += fmt::format(R"(,"{}":"{}")", name, format_utc(*time));
      }
      objects.pop_back();
    } else if (token.size() > 2 && json.starts_with(':') && !objects.empty()) {
      const std::string_view key = token.substr(1, token.size() - 2);
      std::int64_t ms = 0;
      const bool is_integer =
          std::from_chars(json.data() + 1, json.data() + json.size(), ms).ec == std::errc();
      if (key.ends_with("_utc")) {
        objects.back()[std::string(key)].reset();
      } else if (is_integer && key.ends_with("_utc_ms") && ms > 0 && ms <= kMaxUtcMs) {
        auto [field, is_new] =
            objects.back().try_emplace(std::string(key.substr(0, key.size() - 3)));
        if (is_new || field->second) field->second = WallTime{ms * kMsNs};
      } else if (const std::string name = utc_field_name(key); is_integer && !name.empty()) {
        objects.back().try_emplace(name, to_utc(ms));
      }
    }
    result += token;
  }
  return result;
}

Result<Calendar::Parsed> Calendar::parse(std::string_view text, BareDate bare_date) const {
  const auto exact = table::parse_timestamp(text);
  if (exact) return Parsed{exact->time, exact->unit_ns};
  const auto invalid = [text](std::string_view problem) {
    return make_error(Errc::kInvalidArgument,
                      fmt::format("'{}' {}", table::excerpt(text), problem));
  };
  const auto written = table::parse_date_time(text, table::DateOrder::kDayFirst);
  if (!written || !written->days || written->depends_on_order || written->offset_minutes) {
    return invalid(
        "is not a valid time; use a date such as 2026-11-23, or the format 2026-11-23T10:46:13Z, "
        "optionally with an offset such as +01:00 in place of Z");
  }
  if (!written->time_ns) {
    // If a clock change skips or repeats midnight, the day starts at its first instant.
    const std::int64_t days = *written->days + (bare_date == BareDate::kStartOfDay ? 0 : 1);
    const std::int64_t start = zone_ ? zone_->to_utc(days * kDaySeconds).first : days * kDaySeconds;
    if (bare_date == BareDate::kLastSecond) return Parsed{{(start - 1) * kSecondNs}, kSecondNs};
    return Parsed{{start * kSecondNs}};
  }
  if (!zone_) {
    return invalid(
        "has no time zone; append Z or an offset such as +01:00, or set plant.time_zone");
  }
  const std::int64_t local = written->local_ns() / kSecondNs;
  const TimeZone::Occurrences times = zone_->to_utc(local);
  if (times.is_skipped) {
    return invalid("does not exist because the clocks go forward");
  }
  if (times.first != times.last) {
    return invalid(fmt::format("occurs twice because the clocks go back; append {} or {}",
                               format_offset(local - times.first),
                               format_offset(local - times.last)));
  }
  return Parsed{{times.first * kSecondNs + written->local_ns() % kSecondNs}, written->unit_ns};
}

std::optional<Result<Calendar::Parsed>> Calendar::parse_time_of_day(std::string_view text,
                                                                    WallTime day) const {
  const std::size_t digits = text.find_first_not_of("0123456789");
  if ((digits != 1 && digits != 2) || text[digits] != ':') return std::nullopt;
  const std::string date_time = format(day);
  return parse(fmt::format("{} {}{}", date_time.substr(0, date_time.find(' ')),
                           digits == 1 ? "0" : "", text));
}

std::string format_utc(WallTime time) {
  return format_civil(unix_seconds(time), 'T', /*with_seconds=*/true) + "Z";
}

std::string utc_field_name(std::string_view field) {
  // Other fields with the same suffix are durations.
  constexpr std::string_view kPointsInTime[] = {
      "at",   "completed",  "deadline",   "due",   "expires", "finished",
      "from", "plant_time", "released",   "since", "started", "state_since",
      "to",   "until",      "wait_until", "warm",  "next_pm"};
  if (!field.ends_with("_ms")) return {};
  field.remove_suffix(3);
  return std::ranges::count(kPointsInTime, field) > 0 ? fmt::format("{}_utc", field) : "";
}

std::string replace_plant_times(
    std::string_view message,
    const std::function<std::string(std::int64_t plant_ms, bool with_seconds)>& format,
    std::span<const std::string> user_texts) {
  const auto is_in_user_text = [&](std::size_t at) {
    return std::ranges::any_of(user_texts, [&](const std::string& quoted) {
      const std::size_t start = message.rfind(quoted);
      return start <= at && at - start < quoted.size();
    });
  };
  std::string text;
  for (std::size_t at = 0; at < message.size();) {
    const bool starts_word = at == 0 || std::string_view(" (\n").contains(message[at - 1]);
    const auto time = starts_word ? scan_plant_time(message.substr(at)) : std::nullopt;
    if (time && !is_in_user_text(at)) {
      text += format(time->ms, time->with_seconds);
      at += time->size;
    } else {
      text += message[at++];
    }
  }
  return text;
}

}  // namespace cohort::services::catalog
