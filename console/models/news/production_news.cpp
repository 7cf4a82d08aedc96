#include <QRegularExpression>

#include "console/models/common/time_text.h"
#include "console/models/common/translate.h"
#include "console/models/news/news_fields.h"
#include "console/models/news/news_text.h"

namespace cohort::console {

namespace {

QString released(const NewsFields& n) {
  return tr("%1 started (product %2)").arg(n.name("lot"), n.name("product"));
}
QString stepStarted(const NewsFields& n) {
  return tr("%1: track-in of %3 at %2").arg(n.name("station"), n.op(), n.name("lots"));
}
QString stepFinished(const NewsFields& n) {
  return tr("%1: track-out of %3 at %2").arg(n.name("station"), n.op(), n.name("lots"));
}
QString stepAborted(const NewsFields& n) {
  return tr("%1: %2 of %3 aborted%4").arg(n.name("station"), n.op(), n.name("lots"), n.because());
}
QString stepVoided(const NewsFields& n) {
  return tr("%1: track-out of %3 at %2 undone%4")
      .arg(n.name("station"), n.op(), n.name("lots"), n.because());
}
QString moveFinished(const NewsFields& n) {
  return tr("%1 transferred %2 from %3 to %4")
      .arg(n.name("station"), n.name("lots"), n.name("from"), n.name("to"));
}
QString finished(const NewsFields& n) {
  return tr("%1 completed, cycle time %2")
      .arg(n.name("lot"), plantHoursText(n.name("cycle_time_ms").toLongLong()));
}
QString held(const NewsFields& n) {
  return tr("%1 on hold%2").arg(n.name("lot"), n.because());
}
QString sentToRework(const NewsFields& n) {
  return tr("%1 sent to %2 for rework%3").arg(n.name("lot"), n.op(), n.because());
}
QString wafersScrapped(const NewsFields& n) {
  const QString text =
      n.name("wafers") == u"1" ? tr("%1: %2 wafer scrapped%3") : tr("%1: %2 wafers scrapped%3");
  return text.arg(n.name("lot"), n.name("wafers"), n.because());
}
QString holdReleased(const NewsFields& n) {
  return tr("%1: hold released").arg(n.name("lot"));
}
QString cancelled(const NewsFields& n) {
  const QString how = n.has("state") ? n.name("state") : tr("cancelled");
  return tr("%1 removed from WIP (%2)%3").arg(n.name("lot"), how, n.because());
}
QString queueTime(const NewsFields& n) {
  const QString words = n.is("set") ? tr("%1: queue-time limit for %2 expires soon")
                                    : tr("%1: queue-time warning for %2 cleared");
  return words.arg(n.name("lot"), n.op("to_step"));
}

QString stationStateLabel(const QString& state) {
  if (state == QStringLiteral("standby")) return tr("is in standby");
  if (state == QStringLiteral("productive")) return tr("is productive");
  if (state == QStringLiteral("engineering")) return tr("is in engineering");
  if (state == QStringLiteral("scheduled-down")) return tr("is down for PM");
  if (state == QStringLiteral("non-scheduled")) return tr("is not scheduled");
  return tr("is down");
}

/// Finds each station and its state in a list such as "MET1 unscheduled-down: stuck, TRK1 standby".
QRegularExpressionMatchIterator matchStationStates(const QString& list) {
  static const QRegularExpression kStation(QStringLiteral(
      "(?:^|, )(\\S+) "
      "(standby|productive|non-scheduled|engineering|scheduled-down|unscheduled-down)"
      "(?=:|,|$)"));
  return kStation.globalMatch(list);
}

QString stationsNow(const QString& list) {
  QStringList parts;
  auto matches = matchStationStates(list);
  qsizetype end = 0;
  while (matches.hasNext()) {
    const QRegularExpressionMatch match = matches.next();
    if (!parts.isEmpty()) parts.last() += list.mid(end, match.capturedStart() - end);
    parts += match.captured(1) + QLatin1Char(' ') + stationStateLabel(match.captured(2));
    end = match.capturedEnd();
  }
  if (!parts.isEmpty()) parts.last() += list.mid(end);
  parts.removeDuplicates();  // A transfer controller has one row per vehicle.
  return parts.isEmpty() ? list : parts.join(QStringLiteral(", "));
}

QString changed(const NewsFields& n) {
  QStringList parts;
  if (n.has("stations")) parts += stationsNow(n.name("stations"));
  if (n.has("lots")) parts += tr("lot status: %1").arg(n.name("lots"));
  return parts.join(QStringLiteral("; "));
}

/// Reports only raised alarms. Cleared alarms are reported by `alarm.changed`.
QString stationAlarm(const NewsFields& n) {
  if (!n.is("set")) return {};
  return tr("%1 alarm: %2").arg(n.name("station"), n.text("text"));
}
QString condition(const NewsFields& n) {
  const QString now = n.name("condition");
  const QString words = now == QStringLiteral("up")            ? tr("%1 is up")
                        : now == QStringLiteral("failed")      ? tr("%1 has failed")
                        : now == QStringLiteral("maintenance") ? tr("%1 is down for PM")
                                                               : tr("%1 is not responding");
  return words.arg(n.name("station"));
}
QString silent(const NewsFields& n) {
  const QString words =
      n.is("set") ? tr("%1 is not responding and was logged down") : tr("%1 is responding again");
  return words.arg(n.name("station"));
}
QString obstacle(const NewsFields& n) {
  if (!n.is("set")) return tr("%1 is no longer blocked").arg(n.name("station"));
  return tr("%1 cannot proceed with %2%3").arg(n.name("station"), n.name("lots"), n.because());
}
QString duplicate(const NewsFields& n) {
  return tr("%1 rejected a duplicate job for %3 at %2")
      .arg(n.name("station"), n.op(), n.name("lots"));
}
QString limit(const NewsFields& n) {
  if (!n.is("set")) return tr("%1 is back within limits").arg(n.name("sensor"));
  return tr("%1 is at %2").arg(n.name("sensor"), n.text("text"));
}
QString deviceSilent(const NewsFields& n) {
  const QString words =
      n.is("set") ? tr("Device %1 is not responding") : tr("Device %1 is responding again");
  return words.arg(n.name("device"));
}
QString crowded(const NewsFields& n) {
  if (!n.is("set")) return tr("WIP is no longer near the limit");
  return tr("WIP is near the limit: %1 of %2 lots").arg(n.name("lots"), n.name("most"));
}
QString plantAlarm(const NewsFields& n) {
  if (!n.is("set")) return tr("Alarm cleared: %1").arg(n.text("source"));
  return tr("Alarm: %1 %2").arg(n.text("source"), n.text("text"));
}
QString fileRefused(const NewsFields& n) {
  if (!n.is("set")) return tr("Plant file accepted");
  return tr("Plant file change rejected%1").arg(n.because());
}

}  // namespace

QStringList stoppedStationsOf(const NewsRow& row) {
  QStringList stations;
  const QString list = fieldOf(row, "stations");
  for (auto matches = matchStationStates(list); matches.hasNext();) {
    const QRegularExpressionMatch match = matches.next();
    const QString state = match.captured(2);
    if (state != u"standby" && state != u"productive") stations += match.captured(1);
  }
  return stations;
}

NewsFormatters productionFormatters() {
  return {{"lot.released", released},
          {"lot.step-started", stepStarted},
          {"lot.step-finished", stepFinished},
          {"lot.step-aborted", stepAborted},
          {"lot.step-voided", stepVoided},
          {"lot.move-finished", moveFinished},
          {"lot.finished", finished},
          {"lot.held", held},
          {"lot.sent-back", sentToRework},
          {"lot.wafers-scrapped", wafersScrapped},
          {"lot.hold-released", holdReleased},
          {"lot.cancelled", cancelled},
          {"lot.queue-time", queueTime},
          {"lot.changed", changed},
          {"lot.all", notDisplayed},
          {"station.alarm", stationAlarm},
          {"station.condition", condition},
          {"station.silent", silent},
          {"station.obstacle", obstacle},
          {"station.duplicate-refused", duplicate},
          {"sensor.limit", limit},
          {"device.silent", deviceSilent},
          {"plant.alarm", plantAlarm},
          {"plant.crowded", crowded},
          {"plant.file-refused", fileRefused}};
}

}  // namespace cohort::console
