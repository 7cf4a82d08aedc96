// Removal of withdrawn readings from the store.
#include <algorithm>

#include "sensors/adapters/store_writer.h"

namespace cohort::sensors {

namespace {

void subtract(HourDigests& hours, const HourDigests& gone) {
  for (const auto& [hour, digest] : gone) {
    const auto found = hours.find(hour);
    if (found == hours.end()) continue;
    found->second -= digest;
    if (found->second == HourDigest{}) hours.erase(found);
  }
}

}  // namespace

/// If the process stops partway through, the next call repeats the whole withdrawal.
Result<void> StoreWriter::withdraw(const Withdrawal& withdrawal) {
  if (withdrawal.number <= catalogue_.withdrawn()) return {};
  if (in_tails_ > 0) {
    if (auto ok = seal(); !ok) return ok;
  }
  std::vector<std::pair<SensorId, ReadingRange>> stretches;
  for (const ReadingRange& stretch : withdrawal.stretches) {
    const auto sensor = std::ranges::find(states_, stretch.sensor,
                                          [](const auto& each) { return each.second.info.name; });
    if (sensor != states_.end()) stretches.emplace_back(sensor->first, stretch);
  }
  for (Full& full : full_) {
    const auto gone = full.volume.withdraw(stretches);
    if (!gone) return std::unexpected(gone.error());
    if (gone->empty()) continue;
    subtract(full.hours, *gone);
    if (auto ok = find_places(full.number, full.volume); !ok) return ok;
  }
  const auto gone = volume_.withdraw(stretches);
  if (!gone) return std::unexpected(gone.error());
  subtract(hours_, *gone);
  if (auto ok = find_places(number_, volume_); !ok) return ok;
  if (auto ok = recount(); !ok) return ok;
  return catalogue_.keep_withdrawn(withdrawal.number);
}

/// Recomputes the reading counts and each sensor's newest reading.
/// Requires: all readings are sealed in chunks.
Result<void> StoreWriter::recount() {
  read_ = {};
  has_recounted_ = true;
  sealed_to_.clear();
  for (auto& [sensor, state] : states_) {
    state.readings = 0;
    state.newest.reset();
  }
  const auto count = [this](const std::map<SensorId, Stored>& stored) {
    for (const auto& [sensor, held] : stored) {
      states_[sensor].readings += held.readings;
      sealed_to_[sensor] = std::max(sealed_to_[sensor], held.last);
    }
  };
  for (Full& full : full_) {
    auto stored = full.volume.stored();
    if (!stored) return std::unexpected(stored.error());
    full.stored = std::move(*stored);
    count(full.stored);
  }
  const auto stored = volume_.stored();
  if (!stored) return std::unexpected(stored.error());
  count(*stored);
  in_volume_ = 0;
  for (const auto& [sensor, held] : *stored) {
    in_volume_ += static_cast<std::int64_t>(held.readings);
  }
  return load_newest();
}

}  // namespace cohort::sensors
