#include "sensors/adapters/volume_list.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>

namespace cohort::sensors {

namespace {

std::chrono::year_month_day date_of(WallTime time) {
  return std::chrono::sys_days(std::chrono::days(time.ns / kDayNs));
}

WallTime start_of(std::chrono::year_month month) {
  return {std::chrono::sys_days(month / 1).time_since_epoch().count() * kDayNs};
}

}  // namespace

Period Period::day_of(WallTime time) {
  const std::int64_t start_ns = time.ns / kDayNs * kDayNs;
  return {{start_ns}, {start_ns + kDayNs}, DataClass::kReadings};
}

Period Period::year_of(WallTime time) {
  const std::chrono::year_month january = date_of(time).year() / std::chrono::January;
  return {start_of(january), start_of(january + std::chrono::years(1)), DataClass::kReadings};
}

Period Period::month_of(WallTime time) {
  const std::chrono::year_month_day date = date_of(time);
  const std::chrono::year_month month = date.year() / date.month();
  return {start_of(month), start_of(month + std::chrono::months(1)), DataClass::kResults};
}

std::string VolumeInfo::file_name() const {
  const std::chrono::year_month_day date = date_of(period.from);
  const int year = static_cast<int>(date.year());
  const auto month = static_cast<unsigned>(date.month());
  if (period.which == DataClass::kResults) {
    return fmt::format("results-{}-{:02}.{}.db", year, month, id);
  }
  if (period.to.ns - period.from.ns > kDayNs) return fmt::format("readings-{}.{}.db", year, id);
  return fmt::format("readings-{}-{:02}-{:02}.{}.db", year, month,
                     static_cast<unsigned>(date.day()), id);
}

Result<std::shared_ptr<Volume>> VolumeCache::open(const VolumeInfo& info) {
  const auto found = std::ranges::find(open_, info.id, [](const auto& each) { return each.first; });
  if (found != open_.end()) {
    open_.splice(open_.begin(), open_, found);
    return found->second;
  }
  auto volume = opener_(path_of(info));
  if (!volume) return std::unexpected(volume.error());
  if (open_.size() >= capacity_) open_.pop_back();
  return open_.emplace_front(info.id, std::make_shared<Volume>(std::move(*volume))).second;
}

void VolumeCache::close(std::int64_t id) {
  open_.remove_if([id](const auto& each) { return each.first == id; });
}

void VolumeCache::close_unlisted(const VolumeList& volumes) {
  open_.remove_if([&volumes](const auto& each) {
    return std::ranges::find(volumes, each.first, &VolumeInfo::id) == volumes.end();
  });
}

}  // namespace cohort::sensors
