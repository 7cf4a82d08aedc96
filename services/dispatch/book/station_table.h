/// The stations of the plant book, indexed by name and by family.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "services/dispatch/types/enums.h"
#include "services/dispatch/types/equipment_state.h"
#include "services/dispatch/types/lot.h"
#include "stations/job_plan.h"

namespace cohort::services::dispatch {

/// A tool's load ports; they are numbered from 1.
struct LoadPorts {
  std::uint8_t count = 0;                     ///< 0: it has none, or the plant does not know them
  std::map<std::uint8_t, std::string> taken;  ///< by lots that are there, or on their way
  bool operator==(const LoadPorts&) const = default;

  /// 0: none is.
  std::uint8_t next_free() const;
  std::size_t free() const;
};

/// A station; one that does several jobs side by side has as many entries, one after the other.
struct BookStation {
  // What each decision looks at in every station stands together, in one line of the cache.
  std::uint64_t order = 0;                       ///< outstanding; 0: free
  PlantTime paused_until_ms = 0;                 ///< after an order that it could not take
  std::size_t family = 0;                        ///< of the model
  VehicleLevel level = VehicleLevel::kUtilized;  ///< vehicles only
  Condition condition = Condition::kUp;          ///< the latest that it reported
  StateLog log;
  std::string name;
  stations::Tooling tooling;  ///< left by the last order
  std::uint64_t jobs = 0;
  PlantTime busy_ms = 0;
  std::string bottle;         ///< that it dispensed from last
  PlantTime reported_ms = 0;  ///< when it reported its condition
  /// Set by a person: its state while it neither works nor is down, until it may work again.
  std::optional<EquipmentState> decided;
  std::string decided_reason;
  LoadPorts ports;
  bool operator==(const BookStation&) const = default;

  /// Able to begin with a job now.
  bool is_free(PlantTime now) const {
    return order == 0 && paused_until_ms <= now && log.state == EquipmentState::kStandby &&
           level == VehicleLevel::kUtilized;
  }
  /// It works, or would if it had a job.
  bool is_up() const {
    return log.state == EquipmentState::kStandby || log.state == EquipmentState::kProductive;
  }
  /// Returns true if the station is up and will stay up after its current job.
  bool is_in_service() const { return is_up() && !decided; }
};

/// A list of station entries that tracks which of them may have changed, as LotTable does for lots.
class StationTable {
 public:
  using Entries = std::vector<BookStation>;

  /// Replaces all entries. This is the only way to change an entry's name or family.
  void assign(Entries entries);

  Entries::const_iterator begin() const { return entries_.begin(); }
  Entries::const_iterator end() const { return entries_.end(); }
  const BookStation& operator[](std::size_t index) const { return entries_[index]; }
  const Entries& all() const { return entries_; }
  std::size_t size() const { return entries_.size(); }
  bool operator==(const StationTable& other) const { return entries_ == other.entries_; }

  /// Returns the indices of a station's entries in ascending order; none if the name is unknown.
  std::span<const std::size_t> named(std::string_view name) const;
  /// Returns the indices of a family's entries in ascending order.
  std::span<const std::size_t> of_family(std::size_t family) const;

  /// Returns entries for modification. Do not write to them after the next take_changes().
  BookStation& edit(std::size_t index);
  std::span<BookStation> edit_all();

  struct Changes {
    bool all = true;                   ///< True if any entry may have changed or moved.
    std::vector<std::size_t> indices;  ///< The edited entries, unless `all` is set. May repeat.
  };
  /// Returns the changes since the previous call.
  Changes take_changes();

 private:
  Entries entries_;
  std::map<std::string, std::vector<std::size_t>, std::less<>> by_name_;
  std::map<std::size_t, std::vector<std::size_t>> by_family_;
  Changes changes_;
};

}  // namespace cohort::services::dispatch
