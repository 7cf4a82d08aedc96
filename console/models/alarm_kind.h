/// What an alarm is about, from its name: the kinds of docs/protocol/alarms.md.
#pragma once

#include "console/models/alarm.h"

namespace cohort::console {

enum class AlarmKind {
  kUnknown,  ///< of a later version of the plant
  kHostLost,
  kHostDisk,
  kHostDiskShort,
  kHostReadings,  ///< it cannot store them
  kHostAudit,
  kHostClock,
  kHostNews,
  kClockSuspected,
  kNetworkPath,
  kServiceMembers,
  kServiceRestart,
  kStationAlarm,
  kStationSilent,
  kStationObstacle,
  kSensorLimit,
  kDeviceSilent,
  kLotHeld,
  kLotQueueTime,
  kPlantLots,
  kPlantFile,
  kForwarding,
  kNotification,
  kAlarmsFull,
  kAlarmsNews,
  kWithAdvice,    ///< Posted as plant.alarm: its text names the cause and the remedy.
  kMemberFailed,  ///< as the console sees it: it is restarted, and no alarm
  kNoQuorum       ///< likewise: the alarm service cannot serve here
};

struct AlarmSubject {
  AlarmKind kind = AlarmKind::kUnknown;
  QString name;  ///< of the service, station, sensor, device, lot, sink, rule, or suspected clock
  int host = 0;  ///< its number; 0: none is named
  int peer = 0;  ///< the other end of a network path
  bool operator==(const AlarmSubject&) const = default;
};

AlarmSubject subjectOf(const QString& alarm);

/// True if people hold the lot, and only they: that is what they want, and no alarm. The plant's
/// own reasons are part of its formats (docs/stability.md).
bool isHeldByPeople(const PlantAlarm& alarm);

}  // namespace cohort::console
