#include "console/bridge/history/past_alarms.h"

#include <QHash>

#include "console/bridge/convert/plant_reading.h"
#include "services/clients/alarms/api.h"
#include "services/clients/news/api.h"

namespace cohort::console {

namespace {

namespace recorder = services::recorder;

constexpr std::int64_t kChanges = 5'000;
/// Maximum delay between an alarm change and the posting of the command that caused it.
constexpr qint64 kMaxPostingDelayMs = 5'000;

struct AlarmAcknowledgement {
  QString by;
  qint64 atMs = 0;
};

/// Returns the acknowledgements of each alarm.
QHash<QString, QList<AlarmAcknowledgement>> acknowledgements(
    const std::vector<recorder::Entry>& commands) {
  QHash<QString, QList<AlarmAcknowledgement>> seen;
  for (const recorder::Entry& entry : commands) {
    const client::Message& body = entry.body;
    if (body.text("command") != "acknowledge" || !body.flag("ok")) continue;
    seen[textFrom(body.text("alarm"))].append({textFrom(body.text("who")), entry.at.ns / kNsPerMs});
  }
  return seen;
}

void acknowledge(PlantAlarm& alarm, const QList<AlarmAcknowledgement>& seen, qint64 goneMs) {
  for (const AlarmAcknowledgement& one : seen) {
    if (one.atMs < alarm.raisedMs || one.atMs > goneMs + kMaxPostingDelayMs) continue;
    alarm.acknowledgedBy = one.by;
    alarm.acknowledgedMs = one.atMs;
  }
}

}  // namespace

PastAlarms pastAlarmsFrom(const std::vector<recorder::Entry>& changes,
                          const std::vector<recorder::Entry>& commands) {
  const QHash<QString, QList<AlarmAcknowledgement>> seen = acknowledgements(commands);
  QHash<QString, PlantAlarm> open;
  PastAlarms past;
  for (const recorder::Entry& entry : changes) {
    for (const client::Message& row : entry.body.list("alarms")) {
      const QString name = textFrom(row.text("alarm"));
      if (row.text("state") == "gone") {
        if (!open.contains(name)) continue;
        PlantAlarm gone = open.take(name);
        const qint64 goneMs = entry.at.ns / kNsPerMs;
        if (gone.clearedMs == 0) gone.clearedMs = goneMs;
        acknowledge(gone, seen.value(name), goneMs);
        past.over.append(gone);
        continue;
      }
      const auto parsed = wire::from_message<services::alarms::AlarmRow>(row);
      if (!parsed) continue;  // Skip rows written by an incompatible version.
      const PlantAlarm alarm = alarmFrom(*parsed);
      const auto known = open.constFind(name);
      if (known == open.constEnd() || known->raisedMs != alarm.raisedMs) {
        past.raises.append({name, alarm.priority, alarm.raisedMs});
        if (known != open.constEnd()) past.over.append(superseded(*known, alarm.raisedMs));
      }
      open.insert(name, alarm);
    }
  }
  return past;
}

task::Task<Result<PastAlarms>> readPastAlarms(client::Process& process, PastAlarmsQuery question) {
  recorder::ListingQuery changed;
  changed.subject = services::news::kAlarmChanged;
  changed.from = WallTime{question.fromMs * kNsPerMs};
  changed.to = WallTime{question.toMs * kNsPerMs};
  recorder::ListingQuery commanded = changed;
  commanded.subject = services::news::kCommandDone;
  const auto changes = co_await recorder::read_listing(process, changed, kChanges);
  if (!changes) co_return std::unexpected(changes.error());
  const auto commands = co_await recorder::read_entries(process, commanded, kChanges);
  if (!commands) co_return std::unexpected(commands.error());
  PastAlarms past = pastAlarmsFrom(changes->entries, *commands);
  const bool isAll = std::ssize(changes->entries) < kChanges;
  const WallTime knownFrom = isAll ? changes->expired_before : changes->entries.front().at;
  past.knownFromMs = std::max<qint64>(question.fromMs, knownFrom.ns / kNsPerMs);
  co_return past;
}

}  // namespace cohort::console
