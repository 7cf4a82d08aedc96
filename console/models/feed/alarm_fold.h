/// Compares successive alarm tables to find raised, closed and acknowledged alarms.
#pragma once

#include "console/models/state/plant_state.h"

namespace cohort::console {

/// Maximum length of the alarm history. The oldest entries are dropped first.
inline constexpr int kMaxAlarmHistory = 5'000;

/// Applies a new alarm table. Keeps the last known alarms if the service is not responding.
void foldAlarms(PlantState& state, const AlarmTable& table, qint64 atMs);
/// Adds the occurrences from the plant's record that the console has not seen itself.
void foldRecordedAlarms(PlantState& state, const AlarmHistory& recorded);
/// Records who acknowledged an alarm and when, if `row` reports an acknowledgement.
void foldAcknowledgement(PlantState& state, const NewsRow& row);

}  // namespace cohort::console
