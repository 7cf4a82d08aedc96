#include "services/programs/cli/words.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

namespace cohort::cli {

namespace {

constexpr std::int64_t kNsPerMs = 1'000'000;
constexpr std::int64_t kMsPerSecond = 1'000;
constexpr std::int64_t kMsPerMinute = 60 * kMsPerSecond;
constexpr std::int64_t kMsPerHour = 60 * kMsPerMinute;

std::int64_t floor_divide(std::int64_t value, std::int64_t by) {
  return value / by - (value % by < 0 ? 1 : 0);
}

}  // namespace

services::catalog::Calendar& calendar() {
  static services::catalog::Calendar instance;
  return instance;
}

std::string moment_text(WallTime time) {
  const std::int64_t ms = floor_divide(time.ns, kNsPerMs);
  std::string text = calendar().format(time, /*with_seconds=*/true);
  return text.insert(text.rfind(' '),
                     fmt::format(".{:03}", ms - floor_divide(ms, kMsPerSecond) * kMsPerSecond));
}

std::string plant_text(std::int64_t plant_ms) {
  return calendar().format_plant(plant_ms, /*with_seconds=*/true);
}

std::string as_of_text(std::int64_t plant_ms) {
  return (calendar().has_origin() ? "as of " : "plant time ") + plant_text(plant_ms);
}

std::string length_text(std::int64_t ms) {
  if (ms < 0) return "-" + length_text(-ms);
  if (ms < kMsPerSecond) return fmt::format("{} ms", ms);
  if (ms < kMsPerMinute) {
    return number_text(static_cast<double>(ms / 100) / 10) + " s";
  }
  if (ms < kMsPerHour) {
    return fmt::format("{} min {} s", ms / kMsPerMinute, ms / kMsPerSecond % 60);
  }
  return fmt::format("{} h {:02} min", ms / kMsPerHour, ms / kMsPerMinute % 60);
}

std::string share_text(double share) {
  return fmt::format("{:.1f} %", share * 100);
}

std::string number_text(double value) {
  const std::string text = fmt::format("{:.7g}", value);
  return text == "-0" ? "0" : text;
}

std::string measured_text(double value, double error) {
  constexpr int kMostDecimals = 9;
  if (!(error > 0) || !std::isfinite(error)) return number_text(value);
  const int decimals = 1 - static_cast<int>(std::floor(std::log10(error)));
  return fmt::format("{:.{}f}", value, std::clamp(decimals, 0, kMostDecimals));
}

std::string count_text(std::int64_t count, std::string_view one, std::string_view many) {
  return fmt::format("{} {}", count, count == 1 ? one : many);
}

std::string text_of(double value) {
  return number_text(value);
}

std::string text_of(std::string_view value) {
  return std::string(value.empty() ? kNothing : value);
}

std::string text_of(WallTime value) {
  return value.ns == 0 ? std::string(kNothing) : moment_text(value);
}

std::string text_of(const Bytes& value) {
  return count_text(static_cast<std::int64_t>(value.size()), "byte", "bytes");
}

std::string text_of(ProcessId value) {
  return to_string(value);
}

std::string text_of(GroupId value) {
  return to_string(value);
}

namespace {

/// A moment that a message has in nanoseconds; those of lengths of time are far smaller.
std::optional<WallTime> moment_of(std::string_view name, const wire::Message::Value& value) {
  constexpr std::int64_t kYears = 100'000'000'000'000'000;  // since 1973
  const auto* const ns = std::get_if<std::int64_t>(&value);
  const bool is_moment = ns != nullptr && name.ends_with("_ns") && *ns > kYears;
  return is_moment ? std::optional(WallTime{*ns}) : std::nullopt;
}

}  // namespace

std::string text_of(const wire::Message& value) {
  std::string text;
  for (const auto& [name, field] : value.fields()) {
    if (!text.empty()) text += ' ';
    if (const auto moment = moment_of(name, field)) {
      text += name.substr(0, name.size() - 3) + "=" + moment_text(*moment);
      continue;
    }
    const bool is_date =
        calendar().has_origin() && !services::catalog::utc_field_name(name).empty();
    if (is_date || name == "plant_time_ms" || name == "until_ms") {
      text += name.substr(0, name.size() - 3) + "=" + plant_field(value, name);
      continue;
    }
    text += name + "=" + std::visit([](const auto& held) { return text_of(held); }, field);
  }
  return text;
}

std::string text_of(const wire::Message::List& values) {
  std::vector<std::string> texts;
  for (const wire::Message& each : values) {
    const bool is_name = each.size() == 1 && each.has("name");
    texts.push_back(is_name ? each.text("name") : text_of(each));
  }
  return text_of(texts);
}

std::string text_of(const std::vector<std::string>& values) {
  return text_of(std::string_view(fmt::format("{}", fmt::join(values, ", "))));
}

std::string field_text(const wire::Message& message, std::string_view name) {
  const wire::Message::Value* value = message.find(name);
  if (value == nullptr) return std::string(kNothing);
  return std::visit([](const auto& held) { return text_of(held); }, *value);
}

std::string moment_field(const wire::Message& message, std::string_view name) {
  return text_of(WallTime{message.integer(name)});
}

std::string plant_field(const wire::Message& message, std::string_view name) {
  return message.has(name) ? plant_text(message.integer(name)) : std::string(kNothing);
}

std::string length_field(const wire::Message& message, std::string_view name) {
  return message.has(name) ? length_text(message.integer(name)) : std::string(kNothing);
}

std::string step_field(const wire::Message& message, std::string_view name) {
  const wire::Message::Value* value = message.find(name);
  const auto* number = value == nullptr ? nullptr : std::get_if<std::int64_t>(value);
  if (number == nullptr) return field_text(message, name);
  if (*number <= 0) return std::string(kNothing);
  return message.flag("out") ? "out" : "S" + std::to_string(*number);
}

std::string share_field(const wire::Message& message, std::string_view name) {
  return message.has(name) ? share_text(message.real(name)) : std::string(kNothing);
}

}  // namespace cohort::cli
