#include "services/catalog/lost_period.h"

#include <fmt/chrono.h>
#include <fmt/format.h>

namespace cohort::services::catalog {

bool LostPeriod::affects(std::optional<WallTime> first, std::optional<WallTime> last) const {
  // Scripts for plants without an edition delete the data folder to start a new plant.
  if (!is_open() || cause == loss::kMissingFolder) return false;
  // The clock may have been wrong for any length of time.
  if (cause == loss::kClock) return true;
  return first.value_or(until) <= until && last.value_or(from) >= from;
}

std::string LostPeriod::describe() const {
  const std::string start = from.ns == 0 ? "the plant's first start" : format_utc_seconds(from);
  const std::string remedy =
      fmt::format("then run: cohort plant close-period {} --reason TEXT", number);
  if (cause == loss::kClock) {
    return fmt::format(
        "the clock was set back from {} to {}, so some entries have wrong dates. Check them, {}",
        format_utc_seconds(until), start, remedy);
  }
  const auto text = [&](std::string_view why, std::string_view advice) {
    return fmt::format("entries from {} to {} may be missing, because {}. {}, {}", start,
                       format_utc_seconds(until), why, advice, remedy);
  };
  if (cause == loss::kArchive)
    return text("archived lots were lost", "Restore a backup, or keep the travelers");
  if (!concerns_lots()) {
    return text(cause == loss::kEvents ? "files of the event record were lost"
                                       : "files of the sensor history were lost",
                "Check the disk");
  }
  if (cause == loss::kMissingFolder)
    return text("the data folder was missing", "Check that its disk is mounted");
  return text(cause == loss::kRestore          ? "older data was restored"
              : cause == loss::kForcedRecovery ? "some hosts' logs were given up"
                                               : "the plant's data was lost",
              "Enter them from the travelers");
}

std::vector<LostPeriod> select_periods(std::vector<LostPeriod> periods,
                                       std::optional<WallTime> first,
                                       std::optional<WallTime> last) {
  std::erase_if(periods, [&](const LostPeriod& period) { return !period.affects(first, last); });
  return periods;
}

std::vector<LostPeriod> select_lot_periods(std::vector<LostPeriod> periods,
                                           std::optional<WallTime> closed) {
  std::erase_if(periods, [](const LostPeriod& period) { return !period.concerns_lots(); });
  return select_periods(std::move(periods), {}, closed);
}

std::string format_utc_seconds(WallTime time) {
  return fmt::format("{:%Y-%m-%d %H:%M:%S} UTC", fmt::gmtime(time.ns / 1'000'000'000));
}

}  // namespace cohort::services::catalog
