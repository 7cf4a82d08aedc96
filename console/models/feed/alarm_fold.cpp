#include "console/models/feed/alarm_fold.h"

#include <QHash>
#include <QSet>
#include <algorithm>

#include "console/models/common/keep_last.h"
#include "console/models/news/news_text.h"

namespace cohort::console {

namespace {

/// Copies the timestamps that the console recorded from the previous version of the alarm to the
/// new one.
void takeOver(PlantAlarm& alarm, const PlantAlarm* known, qint64 atMs) {
  const bool same = known != nullptr && known->raisedMs == alarm.raisedMs;
  if (alarm.state == PlantAlarmState::kReturned && alarm.clearedMs == 0) {
    alarm.clearedMs = same && known->clearedMs != 0 ? known->clearedMs : atMs;
  }
  if (alarm.acknowledgedBy.isEmpty() || !same) return;
  alarm.acknowledgedMs = known->acknowledgedBy.isEmpty() ? atMs : known->acknowledgedMs;
}

void foldFlood(PlantState& state, qint64 atMs) {
  const QList<AlarmRaise>& raises = state.alarmHistory.raises;
  const auto isRecent = [atMs](const AlarmRaise& one) {
    return one.atMs > atMs - AlarmFlood::kTimeMs;
  };
  AlarmFlood& flood = state.alarmFlood;
  flood.alarms = int(std::count_if(raises.cbegin(), raises.cend(), isRecent));
  // Also use the alarm service's flood flag, which covers alarms raised before the console started.
  const bool begins = flood.alarms > AlarmFlood::kBegins || state.alarms.flood;
  const bool ends = flood.alarms < AlarmFlood::kEnds && !state.alarms.flood;
  if (flood.sinceMs == 0 && begins) flood.sinceMs = atMs;
  if (ends) flood.sinceMs = 0;
}

/// Merges two lists of occurrences, which are identified by name and `time`. Prefers `known`.
template <typename T>
void mergeOccurrences(QList<T>& known, const QList<T>& more, qint64 T::* time) {
  QSet<std::pair<QString, qint64>> keys;
  for (const T& one : std::as_const(known)) keys.insert({one.name, one.*time});
  for (const T& one : more) {
    if (!keys.contains({one.name, one.*time})) known.append(one);
  }
  std::ranges::sort(known, {}, [time](const T& one) { return std::tie(one.*time, one.name); });
  keepLast(known, kMaxAlarmHistory);
}

}  // namespace

void foldRecordedAlarms(PlantState& state, const AlarmHistory& recorded) {
  if (recorded.knownFromMs == 0) return;
  AlarmHistory& past = state.alarmHistory;
  mergeOccurrences(past.over, recorded.over, &PlantAlarm::raisedMs);
  mergeOccurrences(past.raises, recorded.raises, &AlarmRaise::atMs);
  if (past.knownFromMs == 0 || recorded.knownFromMs < past.knownFromMs) {
    past.knownFromMs = recorded.knownFromMs;
  }
  foldFlood(state, state.heardMs);
}

void foldAlarms(PlantState& state, const AlarmTable& table, qint64 atMs) {
  state.alarms.known = table.known;
  state.alarms.flood = table.flood;
  if (!table.known) return;
  AlarmHistory& past = state.alarmHistory;
  if (past.knownFromMs == 0) past.knownFromMs = atMs;
  QHash<QString, const PlantAlarm*> before;
  before.reserve(state.alarms.alarms.size());
  for (const PlantAlarm& alarm : std::as_const(state.alarms.alarms)) {
    before.insert(alarm.name, &alarm);
  }
  QList<PlantAlarm> alarms = table.alarms;
  QList<AlarmRaise> raises;
  for (PlantAlarm& alarm : alarms) {
    const PlantAlarm* known = before.take(alarm.name);
    takeOver(alarm, known, atMs);
    if (known != nullptr && known->raisedMs == alarm.raisedMs) continue;
    raises.append({alarm.name, alarm.priority, alarm.raisedMs});
    if (known != nullptr) past.over.append(superseded(*known, alarm.raisedMs));
  }
  for (const PlantAlarm& alarm : std::as_const(state.alarms.alarms)) {
    if (!before.contains(alarm.name)) continue;
    past.over.append(alarm);
    PlantAlarm& gone = past.over.last();
    if (gone.clearedMs == 0) gone.clearedMs = atMs;
    if (gone.acknowledgedMs == 0) gone.acknowledgedMs = atMs;
  }
  // The record may have supplied these already.
  if (!raises.isEmpty()) mergeOccurrences(past.raises, raises, &AlarmRaise::atMs);
  keepLast(past.over, kMaxAlarmHistory);
  if (state.alarms.alarms != alarms) state.alarms.alarms = alarms;
  foldFlood(state, atMs);
}

void foldAcknowledgement(PlantState& state, const NewsRow& row) {
  if (row.subject != QStringLiteral("command.done") ||
      fieldOf(row, "service") != QStringLiteral("alarms") ||
      fieldOf(row, "command") != QStringLiteral("acknowledge") ||
      fieldOf(row, "ok") != QStringLiteral("true")) {
    return;
  }
  const QString name = fieldOf(row, "alarm");
  for (PlantAlarm& alarm : state.alarms.alarms) {
    if (alarm.name != name || row.atMs < alarm.raisedMs) continue;
    alarm.acknowledgedMs = row.atMs;
    return;
  }
  // The alarm may have been moved to the history before the acknowledgement posting arrived.
  QList<PlantAlarm>& over = state.alarmHistory.over;
  const auto gone = std::find_if(over.rbegin(), over.rend(),
                                 [&](const PlantAlarm& one) { return one.name == name; });
  if (gone == over.rend() || row.atMs < gone->raisedMs) return;
  if (gone->acknowledgedBy.isEmpty()) gone->acknowledgedBy = fieldOf(row, "who");
  gone->acknowledgedMs = row.atMs;
}

}  // namespace cohort::console
