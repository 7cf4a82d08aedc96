#include "sensors/zone/time_zone.h"

#include <absl/time/time.h>

#include <algorithm>
#include <filesystem>

namespace cohort {
namespace {

constexpr std::size_t kMaxZoneNameBytes = 64;

class AbseilZone final : public TimeZone {
 public:
  explicit AbseilZone(absl::TimeZone zone) : zone_(zone) {}

  std::int64_t offset_at(std::int64_t time) const override {
    return zone_.At(absl::FromUnixSeconds(time)).offset;
  }
  Occurrences to_utc(std::int64_t local_time) const override {
    const auto info = zone_.At(absl::CivilSecond(1970) + local_time);
    if (info.kind == absl::TimeZone::TimeInfo::SKIPPED) {
      return {absl::ToUnixSeconds(info.trans), absl::ToUnixSeconds(info.trans), true};
    }
    return {absl::ToUnixSeconds(info.pre), absl::ToUnixSeconds(info.post)};
  }
  std::optional<std::int64_t> next_change(std::int64_t time) const override {
    absl::TimeZone::CivilTransition change;
    if (!zone_.NextTransition(absl::FromUnixSeconds(time), &change)) return std::nullopt;
    return change.from - absl::CivilSecond(1970) - offset_at(time);
  }

 private:
  absl::TimeZone zone_;
};

/// Checks that the name is a normalized path within the zone folder.
bool is_zone_name(const std::string& name) {
  const bool is_plain = std::ranges::all_of(name, [](char c) {
    return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '/' ||
           c == '_' || c == '-' || c == '+';
  });
  return is_plain && name.size() <= kMaxZoneNameBytes && !name.starts_with('/') &&
         !name.contains("//");
}

}  // namespace

Result<std::shared_ptr<const TimeZone>> find_zone(const std::string& name) {
  const std::filesystem::path folder(kZoneFolder);
  std::error_code ignored;
  absl::TimeZone zone;
  // Abseil caches every name forever, even an invalid one, so pass it only existing files.
  if (is_zone_name(name) && std::filesystem::is_regular_file(folder / name, ignored) &&
      absl::LoadTimeZone((folder / name).string(), &zone)) {
    return std::make_shared<const AbseilZone>(zone);
  }
  const bool has_zones = std::filesystem::exists(folder / "Etc/UTC", ignored);
  return make_error(Errc::kInvalidArgument,
                    has_zones ? "a tz database name, such as 'Asia/Taipei'"
                              : "none: the package tzdata is not installed at this site");
}

}  // namespace cohort
