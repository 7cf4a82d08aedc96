/// What people have set for sensors: the plant's name of each, and the scale and unit in which its
/// readings are stored (sensors/README.md). Pure: the same changes in the same order give
/// the same register at every member, whatever its store holds.
#pragma once

#include <limits>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sensors/catalogue/derivation.h"
#include "sensors/protocol/members.h"

namespace cohort::sensors {

/// How readings that were taken from a moment on are stored: factor * value + offset.
struct Scale {
  WallTime from;
  std::string stored_as;  ///< the store's name of the sensor: another one for each unit
  std::string unit;
  double factor = 1;
  double offset = 0;
  bool operator==(const Scale&) const = default;

  /// Errors: kInvalidArgument: a factor of 0, or no finite numbers.
  Result<void> check() const;
  static void pack(auto& io, auto& x) {
    io(x.from), io.text(cohort::limits::kNameBytes, x.stored_as);
    io.text(limits::kUnitBytes, x.unit), io(x.factor, x.offset);
    io.check(x.check().has_value(), "invalid scale");
  }
};

struct RegisteredSensor {
  std::string name;  ///< the plant's
  std::string station;
  std::string quantity;
  std::vector<Scale> scales;  ///< oldest first; 1 to limits::kScales
  bool is_retired = false;    ///< its readings are not taken
  std::optional<Derivation> derivation = {};
  bool operator==(const RegisteredSensor&) const = default;

  /// A change that is dated so long after the present was made by a clock that was ahead.
  static constexpr std::int64_t kAheadNs = 60'000'000'000;
  bool is_dated_ahead(WallTime now) const { return scales.back().from.ns - now.ns > kAheadNs; }

  SensorInfo stored(const Scale& scale) const {
    return {scale.stored_as, station, quantity, scale.unit};
  }
  static void pack(auto& io, auto& x) {
    io.text(cohort::limits::kNameBytes, x.name, x.station, x.quantity);
    io(x.is_retired, x.derivation), io.list(limits::kScales, x.scales);
    io.check(!x.scales.empty(), "a registered sensor has no scale");
  }
};

/// Changes take the sensor as it is now: the name that people use, its station, quantity and unit.
/// Errors of all changes: kInvalidArgument, kLimit; the register is unchanged then.
class SensorRegister {
 public:
  /// Adds a sensor without equipment, whose readings are imported, or derived from sensors that are
  /// not derived themselves.
  Result<void> add(const SensorInfo& sensor, const std::optional<Derivation>& derivation = {});
  Result<void> rename(const SensorInfo& sensor, const std::string& name);
  /// Sets `scale.stored_as` itself.
  Result<void> rescale(const SensorInfo& sensor, Scale scale);
  Result<void> retire(const SensorInfo& sensor, bool is_retired);

  /// Null: it is not registered.
  const RegisteredSensor* find(const std::string& name) const;
  /// By the equipment's name.
  const std::map<std::string, RegisteredSensor>& sensors() const { return sensors_; }

  /// The plant's name of a sensor, by the store's name.
  std::string name_of(const std::string& stored_as) const;
  /// Returns the store's names for which name_of() gives a different name.
  const std::set<std::string>& renamed() const { return renamed_; }
  /// The store's name at that time, by the plant's name: with another unit it was another one. The
  /// equipment's name works too, unless another sensor has it.
  std::string stored_as(const std::string& name, WallTime at = kNow) const;

  /// The store's name for readings in that unit, by the plant's name.
  std::string stored_in(const std::string& name, const std::string& unit) const;

  /// It gets no more readings: it was retired, or has another unit now.
  bool is_over(const std::string& stored_as) const { return over_.contains(stored_as); }

  /// The sensors that are derived from this one of the store.
  std::vector<const RegisteredSensor*> derived_from(const std::string& stored_as) const;

  /// The equipment's batch with the store's names, scales and units.
  Batch stored(const Batch& batch) const;

  static void pack(auto& io, auto& x) {
    io.list(limits::kMaxRegisteredSensors, x.sensors_, [](auto& each, auto& source, auto& sensor) {
      each.text(cohort::limits::kNameBytes, source), each(sensor);
    });
  }
  void unpacked() { index(); }

 private:
  static constexpr WallTime kNow{std::numeric_limits<std::int64_t>::max()};

  const std::string* former(const std::string& name) const;
  std::string source_of(const std::string& name) const;
  Result<RegisteredSensor> described(const SensorInfo& sensor) const;
  Result<void> check_free(const std::string& name, const std::string& source) const;
  Result<void> put(const std::string& source, RegisteredSensor sensor);
  void index();

  std::map<std::string, RegisteredSensor> sensors_;
  std::map<std::string, std::string> names_;    ///< by the store's name
  std::map<std::string, std::string> sources_;  ///< by the plant's name
  std::set<std::string> renamed_;
  std::set<std::string> over_;
  std::multimap<std::string, std::string> derived_;  ///< by the store's name of a part
};

}  // namespace cohort::sensors
