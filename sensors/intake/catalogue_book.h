/// People's changes to the sensor store, which outlive all its members: the register of sensors,
/// their limits, the processes that may import, and what was taken back (sensors/README.md).
/// Pure.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "sensors/catalogue/change.h"
#include "sensors/catalogue/reference_table.h"
#include "sensors/catalogue/retained_sensors.h"
#include "sensors/catalogue/withdrawals.h"
#include "sensors/intake/intake.h"
#include "sensors/runs/run.h"

namespace cohort::sensors {

class CatalogueBook {
 public:
  /// `on_broken` is called when the store cannot be written any more. Requires: store and intake
  /// outlive the book.
  CatalogueBook(Store& store, Intake& intake, std::function<void(const Error&)> on_broken);

  /// Makes a ChangeRequest in this copy, its store and its intake, and answers {ok, error,
  /// limits_over, import, changes (platform/wire/values.h)}. Also saves and removes reference sets.
  /// Ensures: the logged state depends on the changes alone, not on this member's store.
  wire::Message change(const wire::Message& message);
  /// Answers a LimitsQuery, a RegisterQuery, an ImportsQuery or a ReferencesQuery.
  wire::Message read(const wire::Message& question) const;
  /// Imported readings. Errors: kRefused: that process may not; those of the intake.
  Result<void> take_import(ProcessId from, const Batch& batch);
  /// Stores imported runs. Requires: take_import() has accepted the sender.
  /// Errors: kInvalidArgument for an invalid run or a withdrawn import; those of the store.
  Result<void> import_runs(const RunBatch& batch);

  /// The number of the last withdrawal of readings.
  std::int64_t withdrawn() const { return withdrawals_.newest(); }
  /// Returns the number of the latest import that has one, or zero.
  std::int64_t last_import() const {
    return withdrawals_.imports().empty() ? 0 : withdrawals_.imports().back().number;
  }
  /// Requires: withdrawn() is not zero.
  const Withdrawal& last_withdrawal() const { return withdrawals_.made().back(); }
  /// Returns true once an import has been withdrawn with feature::kSensorRemoval. Until then,
  /// unused sensors are kept, so that an upgrade alone does not change the sensor list.
  bool removes_unused_sensors() const { return removes_unused_sensors_; }
  /// Returns the result of Intake::find_unused_sensors(), without the sensors whose readings may
  /// have expired before this member could copy them.
  std::vector<std::string> find_unused_sensors() const;

  void encode(wire::Encoder& out) const;
  /// Also applies the withdrawals that the store has missed. Errors: kMalformed; kRefused, also
  /// passed to `on_broken`, if it has missed too many. Book and store are then as they were.
  Result<void> decode(wire::Decoder& in);

 private:
  wire::Message retract(const wire::Message& message);
  Result<void> find_sensor(Change& change);
  Result<void> apply(Change& change);
  void remember(Change& change);
  Result<void> withdraw(Change& change);
  Result<void> change_register(Change& change);
  Result<void> rescale(Change& change, SensorRegister& next);
  void end_limits(const Change& change);
  void set_limits(const std::string& sensor, const std::optional<Limits>& limits, WallTime at);
  Result<void> check_missed(const Withdrawals& withdrawals) const;
  void look_for_breakage(const Result<void>& done) const;
  LimitsAnswer read_limits() const;
  RegisterAnswer read_register() const;
  ImportsAnswer read_imports() const;

  Store& store_;
  Intake& intake_;
  std::function<void(const Error&)> on_broken_;
  std::map<std::string, Limits> limits_;  ///< by the store's names
  std::vector<ProcessId> importers_;      ///< the newest last
  Withdrawals withdrawals_;
  bool removes_unused_sensors_ = false;
  ReferenceTable references_;
  RetainedSensors retained_;  ///< Sensors of the imports that can no longer be withdrawn.
};

}  // namespace cohort::sensors
