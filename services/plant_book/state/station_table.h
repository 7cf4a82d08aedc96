/// The stations of the plant book, indexed by name and by family.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "services/plant_book/types/enums.h"
#include "services/plant_book/types/equipment_state.h"
#include "services/plant_book/types/lot.h"
#include "services/plant_book/types/past_restriction.h"
#include "stations/job_plan.h"

namespace cohort::services::dispatch {

/// A tool's load ports; they are numbered from 1.
struct LoadPorts {
  std::uint8_t count = 0;                     ///< Zero if there are none or the count is unknown.
  std::map<std::uint8_t, std::string> taken;  ///< The lot that is on or inbound to each port.
  bool operator==(const LoadPorts&) const = default;

  /// Returns the first free port, or zero if all are taken.
  std::uint8_t next_free() const;
  std::size_t free() const;
};

/// A tool's meters at its last PM, or when the plan first applied to a tool that has had none.
struct PmOrigin {
  PlantTime at_ms = 0;
  std::int64_t wafers = 0;
  bool is_pm = false;  ///< False if the first PM is still to come.
  bool operator==(const PmOrigin&) const = default;
};

/// A tool's progress towards one stations::PmPlan.
struct PmCounter {
  std::string plan;
  bool by_wafers = false;
  std::int64_t due = 0;  ///< Plant time, or value of PmState::wafers, at which the PM is due.
  /// The facts from which `due` is derived. Unset without feature::kLastPm.
  std::optional<PmOrigin> origin = std::nullopt;
  bool operator==(const PmCounter&) const = default;
};

struct PmState {
  std::int64_t wafers = 0;          ///< Number of wafers tracked in while the tool had PM plans.
  std::vector<PmCounter> counters;  ///< One per plan of the family, in the same order.
  std::string due_plan;             ///< The PM that is due or in progress; empty if none.
  std::optional<PlantTime> started_ms;  ///< Unset until the tool is empty and the PM has started.
  bool operator==(const PmState&) const = default;
};

/// A person's decision that overrides stations::Recipe::qualified_tools.
struct Qualification {
  bool is_qualified = false;
  PlantTime since_ms = 0;
  std::string reason;
  bool operator==(const Qualification&) const = default;
};

/// A station entry. A transfer controller has one consecutive entry per vehicle.
struct BookStation {
  // The fields that dispatching reads come first, so that they share a cache line.
  std::uint64_t order = 0;  ///< Outstanding order; zero if idle.
  /// Second order of a cascading tool; zero if none. It replaces `order` when that one closes.
  std::uint64_t next_order = 0;
  /// Time from which a lot may follow the latest order into the tool; zero if none may.
  PlantTime cascade_from_ms = 0;
  PlantTime paused_until_ms = 0;                 ///< End of the retry delay after a failed order.
  std::size_t family = 0;                        ///< Index into the model's families.
  VehicleLevel level = VehicleLevel::kUtilized;  ///< Used only for vehicles.
  Condition condition = Condition::kUp;          ///< Last reported condition.
  bool is_manual = false;  ///< Copy of stations::Station::is_manual. Not encoded.
  StateLog log;
  std::string name;
  stations::Tooling tooling;  ///< Setup left by the last order.
  std::uint64_t jobs = 0;
  std::uint64_t moves = 0;  ///< Completed steps, in lots. Zero without feature::kCompleteHistory.
  PlantTime busy_ms = 0;
  PlantTime off_shift_ms = 0;  ///< The part of `busy_ms` that was outside working hours.
  std::string bottle;          ///< Last resist bottle used.
  PlantTime reported_ms = 0;   ///< Time of the last condition report.
  /// State set by an operator. It applies while the station is idle and reports no outage.
  std::optional<EquipmentState> decided;
  std::string decided_reason;
  LoadPorts ports;
  std::uint16_t lots_to_run = 0;  ///< Number of lots to run before the setup may change.
  PmState pm;
  std::map<std::string, Qualification> qualifications;  ///< Keyed by recipe.
  std::vector<PastRestriction> past_restrictions;       ///< Empty unless people track lots in here.
  bool operator==(const BookStation&) const = default;

  /// Returns true if the station can start a job now.
  bool is_free(PlantTime now) const {
    if (paused_until_ms > now || level != VehicleLevel::kUtilized) return false;
    if (order == 0) return log.state == EquipmentState::kStandby && pm.due_plan.empty();
    return can_cascade() && cascade_from_ms <= now && is_in_service();
  }
  /// Returns true if the station has a job, and room for a second one from `cascade_from_ms` on.
  bool can_cascade() const { return order != 0 && next_order == 0 && cascade_from_ms != 0; }
  /// Returns true if the station is productive or on standby.
  bool is_up() const {
    return log.state == EquipmentState::kStandby || log.state == EquipmentState::kProductive;
  }
  /// Returns true if the station is up and will stay up after its current job.
  bool is_in_service() const { return is_up() && !decided && pm.due_plan.empty(); }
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
  /// Reports a station as changed, for data that the book keeps elsewhere, such as its obstacle.
  void mark_changed(std::string_view name) {
    for (const std::size_t index : named(name)) edit(index);
  }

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
