/// One change that a person asks for (ChangeRequest), checked.
#pragma once

#include "sensors/catalogue/limit_watch.h"
#include "sensors/catalogue/sensor_register.h"
#include "sensors/store/withdrawal.h"

namespace cohort::sensors {

/// The effect of the change at every member: an event, and perhaps a lasting one.
struct Change {
  enum class Kind : std::uint8_t {
    kNote,     ///< only the event
    kLimits,   ///< `limits`; empty: the sensor has none any more
    kAdd,      ///< the sensor, as it is described, and derived where `derivation` says how
    kRename,   ///< to `name`
    kRescale,  ///< to `scale`; without a unit: the sensor keeps its own
    kRetire,
    kRestore,
    kImport,    ///< `importer` may send readings, which are in `stretches`
    kWithdraw,  ///< the event's sensor in the event's time, or all of `import`
  };
  Kind kind = Kind::kNote;
  Event event;  ///< with the names that people use
  /// The event's sensor as the sender found it; without a name if the sender did not describe it.
  SensorInfo described = {};
  std::optional<Limits> limits = {};
  std::string name = {};
  std::optional<double> instead_of = {};  ///< of a correction: the value that was read
  Scale scale = {};
  std::optional<Derivation> derivation = {};  ///< with the names that people use
  ProcessId importer = {};
  std::vector<ReadingRange> stretches = {};  ///< with the names that people use
  std::int64_t import = 0;
  WallTime at = {};        ///< when it was asked for
  std::int64_t level = 0;  ///< plant level seen by the sender; selects the wording

  /// Changes the logged state.
  bool is_logged() const { return kind != Kind::kNote; }
};

/// Checks the name and the times. Errors: kInvalidArgument.
Result<void> check_stretch(const ReadingRange& stretch);

/// Errors: kInvalidArgument: an unknown change, or one that makes no sense.
Result<Change> read_change(const wire::Message& message);

}  // namespace cohort::sensors
