#include "console/models/incidents/alarm_kind.h"

#include <QRegularExpression>
#include <QStringList>
#include <algorithm>

namespace cohort::console {

namespace {

/// Strips the first and last components: "lot.A-007.held" yields "A-007".
QString middleOf(const QString& alarm) {
  const qsizetype first = alarm.indexOf(QLatin1Char('.'));
  const qsizetype last = alarm.lastIndexOf(QLatin1Char('.'));
  return last > first ? alarm.mid(first + 1, last - first - 1) : QString();
}

AlarmSubject hostSubject(const QString& alarm) {
  const QString rest = alarm.section(QLatin1Char('.'), 2);
  AlarmSubject subject;
  subject.host = alarm.section(QLatin1Char('.'), 1, 1).toInt();
  const QLatin1String suspects("clock-suspects ");
  const QLatin1String path("path-");
  if (rest.startsWith(suspects)) {
    subject.kind = AlarmKind::kClockSuspected;
    subject.name = rest.mid(suspects.size());
  } else if (rest.startsWith(path)) {
    subject.kind = AlarmKind::kNetworkPath;
    subject.peer = rest.section(QLatin1Char('-'), 3, 3).toInt();
  } else {
    static const QList<std::pair<const char*, AlarmKind>> kKinds = {
        {"lost", AlarmKind::kHostLost},          {"disk", AlarmKind::kHostDisk},
        {"disk-short", AlarmKind::kHostDiskLow}, {"sensors", AlarmKind::kHostReadings},
        {"audit", AlarmKind::kHostAudit},        {"clock", AlarmKind::kHostClock},
        {"archive", AlarmKind::kWithAdvice},     {"news", AlarmKind::kHostNews}};
    for (const auto& [word, kind] : kKinds) {
      if (rest == QLatin1String(word)) subject.kind = kind;
    }
    if (rest.startsWith(QStringLiteral("hung-"))) subject.kind = AlarmKind::kWithAdvice;
  }
  return subject;
}

AlarmSubject serviceSubject(const QString& alarm) {
  const QString last = alarm.section(QLatin1Char('.'), -1);
  const QLatin1String restart("restart-");
  if (last == QStringLiteral("members")) return {AlarmKind::kServiceMembers, middleOf(alarm)};
  if (!last.startsWith(restart)) return {};
  return {AlarmKind::kServiceRestart, middleOf(alarm), last.mid(restart.size()).toInt()};
}

AlarmSubject stationSubject(const QString& alarm) {
  const QString last = alarm.section(QLatin1Char('.'), -1);
  const AlarmKind kind = last == QStringLiteral("silent")     ? AlarmKind::kStationSilent
                         : last == QStringLiteral("obstacle") ? AlarmKind::kStationObstacle
                                                              : AlarmKind::kStationAlarm;
  return {kind, middleOf(alarm)};
}

AlarmSubject lotSubject(const QString& alarm) {
  const QString last = alarm.section(QLatin1Char('.'), -1);
  if (last == QStringLiteral("held")) return {AlarmKind::kLotHeld, middleOf(alarm)};
  if (!last.startsWith(QStringLiteral("queue-"))) return {};
  return {AlarmKind::kLotQueueTime, middleOf(alarm)};
}

/// Returns true if `reason` is an automatic hold reason, as worded by any release of the scheduling
/// service. If the reason contains "; ", only the text before it is matched.
bool isAutomaticHold(const QString& reason) {
  static const QRegularExpression kAutomaticReasons(
      QStringLiteral("^queue time (from step|unknown:) "
                     "|^stranded: "
                     "|^control chart [^ ]+: run "
                     "|^(job|order) [0-9]+ at "
                     "| is not within "
                     "|^suspect, baked out of tolerance: "
                     "|^bottle .+ may have expired before step "
                     "|^stations refuse names of more than "
                     "|^(the )?recipe .+ at .+ (does not match|is not) the approved "
                     "|^the job records of .+ are missing after a restart"
                     "| started step [0-9]+ after the restored backup"));
  return kAutomaticReasons.match(reason).hasMatch();
}

}  // namespace

AlarmSubject subjectOf(const QString& alarm) {
  const QString first = alarm.section(QLatin1Char('.'), 0, 0);
  const QString rest = alarm.section(QLatin1Char('.'), 1);
  if (first == QStringLiteral("site")) return hostSubject(alarm);
  if (first == QStringLiteral("service")) return serviceSubject(alarm);
  if (first == QStringLiteral("station")) return stationSubject(alarm);
  if (first == QStringLiteral("lot")) return lotSubject(alarm);
  if (first == QStringLiteral("sensor")) return {AlarmKind::kSensorLimit, middleOf(alarm)};
  if (first == QStringLiteral("chart")) return {AlarmKind::kWithAdvice, middleOf(alarm)};
  if (first == QStringLiteral("device")) return {AlarmKind::kDeviceSilent, middleOf(alarm)};
  if (first == QStringLiteral("forwarding")) return {AlarmKind::kForwarding, rest};
  if (first == QStringLiteral("notification")) return {AlarmKind::kNotification, rest};
  if (alarm == QStringLiteral("plant.lots")) return {AlarmKind::kPlantLots, {}};
  if (alarm == QStringLiteral("plant.file")) return {AlarmKind::kPlantFile, {}};
  if (first == QStringLiteral("plant"))
    return {AlarmKind::kWithAdvice, rest.section(QLatin1Char('.'), 1)};
  if (alarm == QStringLiteral("alarms.full")) return {AlarmKind::kAlarmsFull, {}};
  if (alarm == QStringLiteral("alarms.news")) return {AlarmKind::kAlarmsNews, {}};
  return {};
}

bool isManualHold(const PlantAlarm& alarm) {
  const QLatin1String held("is held: ");
  if (!alarm.name.startsWith(QStringLiteral("lot.")) || !alarm.text.startsWith(held)) return false;
  const QStringList reasons = alarm.text.mid(held.size()).split(QStringLiteral("; "));
  return std::none_of(reasons.cbegin(), reasons.cend(), isAutomaticHold);
}

}  // namespace cohort::console
