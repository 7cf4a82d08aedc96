/// The alarm service's table and the console's history of closed alarms. Part of plant_state.h.
#pragma once

#include <QList>
#include <QString>

#include "services/catalog/facts.h"

namespace cohort::console {

/// ISA-18.2 alarm states, as reported by the alarm service.
enum class PlantAlarmState { kUnacknowledged, kAcknowledged, kReturned, kShelved };

/// An alarm, shared by all consoles. It is listed until it is both cleared and acknowledged.
struct PlantAlarm {
  QString name;    ///< Alarm name, such as "station.TRK1.1".
  QString source;  ///< The affected station, host, lot or service.
  QString text;
  int priority = 3;  ///< From 1 (urgent) to 4 (informational).
  PlantAlarmState state = PlantAlarmState::kUnacknowledged;
  bool first = false;  ///< True if the source had no other active alarm when this one was raised.
  int times = 1;
  qint64 raisedMs = 0;
  qint64 clearedMs = 0;  ///< Time at which the alarm cleared; zero while it is active.
  QString acknowledgedBy;
  qint64 acknowledgedMs = 0;  ///< Acknowledgement time as recorded by the console; zero if unknown.
  qint64 shelvedUntilMs = 0;
  QString shelvedBy;  ///< User who shelved the alarm, and the reason given.
  QString sight;      ///< Token that tells the service which alarm state the user acted on.
  /// Empty in data from released versions. Read it with factsOf().
  services::catalog::AlarmFacts facts;
  bool operator==(const PlantAlarm&) const = default;
};

/// Returns `earlier` as a closed occurrence, after its alarm was raised again at `raisedMs`.
inline PlantAlarm superseded(PlantAlarm earlier, qint64 raisedMs) {
  if (earlier.clearedMs == 0) earlier.clearedMs = raisedMs;
  return earlier;
}

struct AlarmTable {
  bool known = false;  ///< False if the alarm service is not responding; `alarms` is then stale.
  bool flood = false;  ///< True during an alarm flood.
  QList<PlantAlarm> alarms;  ///< Alarms, most urgent first.
  bool operator==(const AlarmTable&) const = default;
};

/// One occurrence of an alarm, for the alarm statistics.
struct AlarmRaise {
  QString name;
  int priority = 3;
  qint64 atMs = 0;
  bool operator==(const AlarmRaise&) const = default;
};

/// Alarm data that is no longer in the alarm service's table.
struct AlarmHistory {
  QList<PlantAlarm> over;    ///< Closed and superseded occurrences, oldest first.
  QList<AlarmRaise> raises;  ///< Alarm occurrences, oldest first.
  qint64 knownFromMs = 0;    ///< Start of the period that the history covers.
  bool operator==(const AlarmHistory&) const = default;
};

/// Alarm flood status. A flood begins when more than kBegins alarms are raised in ten minutes, and
/// ends when the count drops below kEnds.
struct AlarmFlood {
  static constexpr int kBegins = 10;
  static constexpr int kEnds = 5;
  static constexpr qint64 kTimeMs = 600'000;

  qint64 sinceMs = 0;  ///< Start time of the flood; zero if there is no flood.
  int alarms = 0;      ///< Alarms raised in the last ten minutes.
  bool operator==(const AlarmFlood&) const = default;
};

}  // namespace cohort::console
