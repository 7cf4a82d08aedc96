// Removal of sensors that have no data (sensors/README.md#removing-unused-sensors).
#include "sensors/intake/intake.h"

namespace cohort::sensors {

namespace {

/// Returns true if the sensor has readings, or had some that expired. Its latest reading outlives
/// an expiry, but not a withdrawal.
bool has_history(const SensorState& state) {
  return state.readings > 0 || state.newest.has_value();
}

}  // namespace

/// Depends only on replicated state, so all members get the same result.
bool Intake::is_in_use(const std::string& sensor) const {
  const auto stream = streams_.find(sensor);
  if (stream != streams_.end() && stream->second.newest) return true;
  return register_.find(register_.name_of(sensor)) != nullptr || register_.is_over(sensor) ||
         !register_.derived_from(sensor).empty() || limits_.watched().contains(sensor);
}

std::vector<std::string> Intake::find_unused_sensors() const {
  std::vector<std::string> unused;
  for (const auto& [name, id] : ids_) {
    if (!knows(name) || is_in_use(name) || has_history(store_.state(id))) continue;
    const auto events = store_.events({0}, {limits::kTimeNs}, {.sensor = name}, 1);
    if (events && events->empty()) unused.push_back(name);
  }
  return unused;
}

void Intake::remove_sensors(const std::vector<std::string>& sensors) {
  for (const std::string& sensor : sensors) {
    if (is_in_use(sensor)) continue;
    entries_.erase(sensor);
    streams_.erase(sensor);
  }
}

bool Intake::is_removed(const std::string& sensor) const {
  if (knows(sensor) || is_in_use(sensor)) return false;
  const auto id = ids_.find(sensor);
  return id != ids_.end() && !has_history(store_.state(id->second));
}

}  // namespace cohort::sensors
