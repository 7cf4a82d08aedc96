#include "services/programs/cli/history/import_retention.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "sensors/store/chunk.h"
#include "services/programs/cli/words.h"

namespace cohort::cli {

namespace {

using sensors::ClassUsage;
using sensors::DataClass;

/// Size of a chunk's or run's header and index entries.
constexpr std::int64_t kRowOverheadBytes = 160;
/// Allowance for partly filled database pages.
constexpr std::int64_t kSlackPercent = 10;
/// Share of its limits to which a store shrinks once it has exceeded them.
constexpr std::int64_t kPercentAfterExpiry = 98;

std::string megabytes_text(std::int64_t bytes) {
  return fmt::format("{:.1f} MB", static_cast<double>(bytes) / 1e6);
}

/// Returns the usage of a class. A member of release 0.3 has a single limit, in readings.
ClassUsage class_usage(const sensors::MemberDigest& member, DataClass which) {
  if (member.classes) return member.classes->usage[which];
  ClassUsage usage;
  if (which == DataClass::kResults) return usage;
  usage.limits.max_items = member.room.readings_kept;
  usage.items = static_cast<std::int64_t>(sensors::total(member.hours).items());
  return usage;
}

bool exceeds_items(const ClassUsage& usage, const ImportSize& size, std::int64_t kept_items) {
  return usage.limits.max_items > 0 && kept_items + size.items > usage.limits.max_items;
}

/// Estimates the size of `items` stored items from the store's average.
std::int64_t stored_bytes(const ClassUsage& usage, std::int64_t items) {
  if (usage.items <= 0) return 0;
  const double share = static_cast<double>(items) / static_cast<double>(usage.items);
  return static_cast<std::int64_t>(share * static_cast<double>(usage.bytes));
}

/// Returns true if the import fits beside `kept_items` of the stored items.
bool fits_beside(const ClassUsage& usage, const ImportSize& size, std::int64_t kept_items) {
  const std::int64_t bytes = stored_bytes(usage, kept_items) + size.bytes;
  return !exceeds_items(usage, size, kept_items) &&
         (usage.limits.max_bytes == 0 || bytes <= usage.limits.max_bytes);
}

/// Checks the part of an import that belongs to one class.
class RetentionCheck {
 public:
  RetentionCheck(const sensors::MemberDigest& member, DataClass which, const ImportSize& size)
      : member_(member),
        which_(which),
        size_(size),
        usage_(class_usage(member, which)),
        name_(which == DataClass::kReadings ? "readings" : "results") {}

  Result<void> check_start(WallTime now) const {
    const std::int64_t days = usage_.limits.max_days;
    if (days > 0 && (now.ns - size_.first.ns) / sensors::kDayNs >= days) {
      return refuse(fmt::format("deletes {} after {}", name_, count_text(days, "day", "days")),
                    fmt::format("retention.{}.max_days", name_));
    }
    if (size_.first >= usage_.accepts_from) return {};
    return refuse(
        fmt::format("is full and accepts no {} before {}", name_, moment_text(usage_.accepts_from)),
        budget_key(usage_.limits.max_items > 0));
  }

  /// Returns the time before which stored data would expire, or zero if none would.
  Result<WallTime> predict_horizon() const {
    std::int64_t kept = usage_.items;
    WallTime horizon;
    if (fits_beside(usage_, size_, kept)) return horizon;
    ClassUsage shrunk = usage_;
    shrunk.limits.max_bytes -= shrunk.limits.max_bytes / 100 * (100 - kPercentAfterExpiry);
    shrunk.limits.max_items -= shrunk.limits.max_items / 100 * (100 - kPercentAfterExpiry);
    const sensors::HourDigests hours = member_.classes ? member_.hours_of(which_) : member_.hours;
    for (const auto& [hour, digest] : hours) {
      if (hour >= sensors::hour_of(size_.first)) break;
      kept = std::max<std::int64_t>(0, kept - static_cast<std::int64_t>(digest.items()));
      horizon.ns = (hour + 1) * sensors::kHourNs;
      if (fits_beside(shrunk, size_, kept)) return horizon;
    }
    if (exceeds_items(shrunk, size_, kept)) {
      return refuse(
          fmt::format("keeps {} {}: the import has {}, and {} are from the same hour or later",
                      usage_.limits.max_items, name_, size_.items, kept),
          member_.classes ? "--keep of the sensor service" : "plant.max_disk_mb");
    }
    return refuse(
        fmt::format("has {} for {}: the import needs about {}, and data from the same hour or "
                    "later uses {}",
                    megabytes_text(usage_.limits.max_bytes), name_, megabytes_text(size_.bytes),
                    megabytes_text(stored_bytes(usage_, kept))),
        budget_key(false));
  }

  void add_warnings(WallTime horizon, std::vector<std::string>& warnings) const {
    if (horizon.ns > 0) {
      warnings.push_back(
          fmt::format("to make room for this import, {} before about {} will expire on site {}; "
                      "to keep them, raise {} first",
                      name_, moment_text(horizon), member_.member.site().value,
                      member_.classes ? budget_key(exceeds_items(usage_, size_, usage_.items))
                                      : "plant.max_disk_mb"));
    }
    if (size_.first >= usage_.complete_from) return;
    warnings.push_back(fmt::format(
        "{} before {} have expired, so the imported data of that period is marked as incomplete",
        name_, moment_text(usage_.complete_from)));
  }

 private:
  std::string budget_key(bool includes_keep) const {
    return fmt::format("retention.{}.max_mb{}", name_,
                       includes_keep ? " and --keep of the sensor service" : "");
  }

  std::unexpected<Error> refuse(const std::string& cause, const std::string& key) const {
    return make_error(
        Errc::kRefused,
        fmt::format(
            "nothing was imported, because data from {} would expire at once: site {} {}; "
            "raise {} in the plant file and restart the sensor service, or import newer data",
            moment_text(size_.first), member_.member.site().value, cause, key));
  }

  const sensors::MemberDigest& member_;
  DataClass which_;
  const ImportSize& size_;
  ClassUsage usage_;
  std::string_view name_;
};

}  // namespace

void ImportSize::add(std::span<const sensors::Reading> readings) {
  if (readings.empty()) return;
  items += std::ssize(readings);
  first = std::min(first, readings.front().time);
  for (const sensors::Chunk& chunk : sensors::make_chunks({}, readings)) {
    bytes += (std::ssize(chunk.bytes) + kRowOverheadBytes) * (100 + kSlackPercent) / 100;
  }
}

void ImportSize::add(const sensors::Run& run) {
  ++items;
  first = std::min(first, run.to);
  bytes += std::ssize(wire::pack(run)) + kRowOverheadBytes;
}

Result<std::vector<std::string>> check_retention(const sensors::MemberDigest& member,
                                                 const ImportSizes& sizes, WallTime now) {
  std::vector<std::string> warnings;
  for (const DataClass which : sensors::kDataClasses) {
    if (sizes[which].items == 0) continue;
    const RetentionCheck check(member, which, sizes[which]);
    // Readings expire with the results of their time, so the limits of results apply to them too.
    const RetentionCheck results(member, DataClass::kResults, sizes[which]);
    if (auto ok = results.check_start(now); !ok) return std::unexpected(ok.error());
    if (auto ok = check.check_start(now); !ok) return std::unexpected(ok.error());
    const Result<WallTime> horizon = check.predict_horizon();
    if (!horizon) return std::unexpected(horizon.error());
    check.add_warnings(*horizon, warnings);
  }
  return warnings;
}

task::Task<Result<std::vector<std::string>>> check_retention(sensors::Client store,
                                                             ImportSizes sizes, WallTime now) {
  std::vector<std::string> warnings;
  if (sizes.readings.items + sizes.results.items == 0) co_return warnings;
  const auto needs_hours = [&sizes](const sensors::MemberDigest& member) {
    return !member.classes || std::ranges::any_of(sensors::kDataClasses, [&](DataClass which) {
      const ClassUsage usage = class_usage(member, which);
      return sizes[which].items > 0 && !fits_beside(usage, sizes[which], usage.items);
    });
  };
  // Years of hourly digests are too costly to fetch for every import.
  auto members = co_await store.members(sensors::limits::kTimeNs);
  if (members && std::ranges::any_of(*members, needs_hours)) members = co_await store.members();
  if (!members) co_return std::unexpected(members.error());
  for (const sensors::MemberDigest& member : *members) {
    auto checked = check_retention(member, sizes, now);
    if (!checked) co_return checked;
    std::ranges::move(*checked, std::back_inserter(warnings));
  }
  co_return warnings;
}

}  // namespace cohort::cli
