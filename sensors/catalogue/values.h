/// Describes changes to sensors for the audit trail (services/running/operators/audit.md). The
/// output is identical on all members.
#pragma once

#include <map>
#include <string>

#include "platform/wire/values.h"
#include "sensors/catalogue/change.h"

namespace cohort::sensors {

/// Returns the sensor's current name, unit, scale and limits. `stored_as` is its storage name
/// before the change, and `limits` is keyed by storage name.
wire::Values values_of(const Change& change, const std::string& stored_as,
                       const SensorRegister& known, const std::map<std::string, Limits>& limits);

/// Returns {value, before, after} rows for a changed sensor or a corrected reading.
/// Requires: the change has been applied.
wire::Message::List changes_of(const Change& change, const wire::Values& before,
                               const wire::Values& after);

}  // namespace cohort::sensors
