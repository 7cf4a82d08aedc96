#include "services/running/scheduling/state/restart_info.h"

#include <algorithm>
#include <cmath>
#include <string_view>

#include "platform/base/instrument.h"
#include "platform/base/rng.h"

namespace cohort::services::scheduling {

namespace {

constexpr std::uint64_t kKeyTagMark = std::uint64_t{1} << 40U;
constexpr std::size_t kKeyTagLength = 8;
/// Crockford's base 32, which avoids letters that look like digits.
constexpr std::string_view kKeyTagDigits = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

constexpr Duration kOutageTolerance = seconds(2);
constexpr double kMaxWallNs = 9e18;

}  // namespace

WallTime RestartInfo::wall_at(stations::PlantTime at_ms) const {
  const double elapsed_ms = static_cast<double>(at_ms) - static_cast<double>(plant_ms);
  const double ns = static_cast<double>(wall.ns) + elapsed_ms * 1e6 / clock_factor;
  return WallTime{ns > 0 ? std::llround(std::min(ns, kMaxWallNs)) : 0};
}

std::optional<stations::PlantClock> RestartInfo::clock() const {
  const bool is_valid =
      wall.ns > 0 && plant_ms >= 0 && clock_factor > 0 && std::isfinite(clock_factor);
  if (!is_valid) return std::nullopt;
  return stations::PlantClock(wall, plant_ms, clock_factor);
}

std::optional<Duration> RestartInfo::outage(stations::PlantTime last_ms, WallTime now) const {
  if (COHORT_MUTANT("outage_not_counted")) return Duration{0};
  const Duration elapsed(std::max<std::int64_t>(now.ns, 0) - wall_at(last_ms).ns);
  if (elapsed < -kOutageTolerance || elapsed > kMaxOutage) return std::nullopt;
  return std::max(elapsed, Duration{0});
}

bool RestartInfo::is_outdated(WallTime file) const {
  return model_changed.ns != 0 && file <= model_changed && !COHORT_MUTANT("old_plant_file_taken");
}

std::uint64_t make_key_tag(std::uint64_t seed) {
  return kKeyTagMark | (mix64(seed) % kKeyTagMark);
}

std::string format_key_prefix(std::uint64_t tag_or_life) {
  if (tag_or_life < kKeyTagMark) return std::to_string(tag_or_life);
  std::string text(kKeyTagLength, '0');
  for (char& digit : text) {
    digit = kKeyTagDigits[tag_or_life % kKeyTagDigits.size()];
    tag_or_life /= kKeyTagDigits.size();
  }
  return text;
}

}  // namespace cohort::services::scheduling
