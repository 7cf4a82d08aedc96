/// Computes lot lateness, so that all screens show consistent values.
#pragma once

#include <optional>

#include "console/models/state/plant_state.h"

namespace cohort::console {

/// Returns the due time minus the ETA or completion time, in plant time. Negative means late.
/// Returns nullopt if the lot has no due time or no ETA yet.
std::optional<qint64> slackOf(const PlantState& state, const Lot& lot);
/// Returns true if the lot has missed its due time or is expected to miss it. This includes a lot
/// that cannot complete without a user's action, such as a lot on hold.
bool isLate(const PlantState& state, const Lot& lot);

struct LateLots {
  int count = 0;    ///< Number of late lots in WIP.
  int overdue = 0;  ///< Number of late lots whose due time has already passed.
  /// False if there is no forecast, as in a past state. `count` is then only a lower bound.
  bool isKnown = true;
  int inPlant = 0;
  QString worst;    ///< Name of the lot with the largest delay.
  qint64 byMs = 0;  ///< Delay of the lot that is furthest behind schedule.
  int finished = 0;
  int finishedOnTime = 0;  ///< Lots completed on time; excludes lots without a due time.
};
LateLots lateLots(const PlantState& state);
/// Returns a summary such as "At risk: 12 lots, 2 overdue, worst 6.7 h", or an empty string without
/// WIP.
QString lateText(const LateLots& late);

/// Formats a delay as "6.7 h", or as "2 min" if it is below an hour. Never rounds down to zero.
QString delayText(qint64 delayMs);

/// A queue-time limit that is about to expire.
struct QueueTimeEnd {
  QString lot;
  int step = 0;  ///< The lot's current step.
  QString area;
  qint64 untilMs = 0;  ///< Deadline, in plant time.
  qint64 leftMs = 0;   ///< Remaining plant time.
};
inline constexpr qint64 kQueueTimeSoonMs = 3'600'000;
/// Lists the queue-time limits that expire within kQueueTimeSoonMs, earliest first. Ignores lots
/// that are being processed.
QList<QueueTimeEnd> queueTimesEnding(const PlantState& state);

}  // namespace cohort::console
