#include "services/running/remote_execution/disk_watch.h"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <string>

namespace cohort::services::remote_execution {

namespace {

constexpr Duration kFirstRepeatDelay = std::chrono::minutes(1);
constexpr Duration kRepeatInterval = std::chrono::minutes(10);

std::string size_text(std::uint64_t bytes) {
  constexpr double kGigabyte = 1e9;
  const auto size = static_cast<double>(bytes);
  return size < kGigabyte ? fmt::format("{:.1f} MB", size / 1e6)
                          : fmt::format("{:.1f} GB", size / kGigabyte);
}

std::string time_text(Duration left) {
  const std::int64_t minutes = to_millis(left) / 60'000;
  if (minutes >= 120) return fmt::format("about {} hours", minutes / 60);
  return minutes < 2 ? "a minute or two" : fmt::format("about {} minutes", minutes);
}

std::string text_of(const store::Outlook& outlook, WallTime wall) {
  const std::string room =
      fmt::format("{} of {} free", size_text(outlook.room.free), size_text(outlook.room.total));
  if (outlook.is_short) {
    return fmt::format(
        "is low on disk space ({}). Deleting process histories and old logs, then the oldest "
        "readings and records; remove unrelated files",
        room);
  }
  if (!outlook.left) return fmt::format("has enough disk space ({})", room);
  const std::time_t full = (wall.ns + outlook.left->count()) / 1'000'000'000;
  return fmt::format(
      "is running out of disk space: full in {} ({:%Y-%m-%d %H:%M} UTC) at the current rate; {}",
      time_text(*outlook.left), fmt::gmtime(full), room);
}

}  // namespace

std::optional<wire::Message> DiskWatch::update(const store::Outlook& outlook, WallTime wall,
                                               MonotonicTime now) {
  const State state{outlook.left.has_value(), outlook.is_short};
  const bool has_changed = reported_ != state;
  if (!has_changed && now < next_report_) return std::nullopt;
  reported_ = state;
  const bool is_healthy = !state.fills && !state.is_short;
  next_report_ = is_healthy ? kNever : now + (has_changed ? kFirstRepeatDelay : kRepeatInterval);
  wire::Message body;
  body.set("fills", state.fills).set("short", state.is_short).set("text", text_of(outlook, wall));
  body.set("free_bytes", outlook.room.free).set("total_bytes", outlook.room.total);
  if (outlook.left) body.set("left_s", to_millis(*outlook.left) / 1000);
  standing_ = is_healthy ? std::nullopt : std::optional(body);
  return body;
}

}  // namespace cohort::services::remote_execution
