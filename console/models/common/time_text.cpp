#include "console/models/common/time_text.h"

#include <QDateTime>
#include <QLocale>
#include <QTimeZone>
#include <algorithm>

#include "console/models/common/translate.h"
#include "platform/base/time_text.h"

namespace cohort::console {

namespace {

QDateTime moment(qint64 ms, Zone zone) {
  return zone == Zone::kUtc ? QDateTime::fromMSecsSinceEpoch(ms, Qt::UTC)
                            : QDateTime::fromMSecsSinceEpoch(ms, Qt::LocalTime);
}

}  // namespace

QString timeText(qint64 ms, Zone zone, bool millis) {
  const QString format = millis ? QStringLiteral("HH:mm:ss.zzz") : QStringLiteral("HH:mm:ss");
  return moment(ms, zone).toString(format) + QLatin1Char(' ') + zoneText(ms, zone);
}

QString dateTimeText(qint64 ms, Zone zone) {
  return moment(ms, zone).toString(QStringLiteral("yyyy-MM-dd HH:mm:ss ")) + zoneText(ms, zone);
}

QString axisTimeText(qint64 ms, Zone zone, bool seconds) {
  return moment(ms, zone).toString(seconds ? QStringLiteral("HH:mm:ss") : QStringLiteral("HH:mm"));
}

QString momentText(qint64 ns, Zone zone) {
  const qint64 ms = ns / 1'000'000;
  QString text = moment(ms, zone).toString(QStringLiteral("HH:mm:ss.zzz"));
  const qint64 micros = ns / 1'000 % 1'000;
  if (micros != 0) text += QStringLiteral("%1").arg(micros, 3, 10, QLatin1Char('0'));
  return text + QLatin1Char(' ') + zoneText(ms, zone);
}

QString dayText(qint64 ns, Zone zone) {
  return QLocale::c().toString(moment(ns / 1'000'000, zone), QStringLiteral("d MMM"));
}

qint64 zoneOffsetMs(qint64 ms, Zone zone) {
  return moment(ms, zone).offsetFromUtc() * qint64{1'000};
}

qint64 dayBegin(qint64 ms, Zone zone, int daysBefore) {
  const QDateTime time = moment(ms, zone);
  return time.date().addDays(-daysBefore).startOfDay(time.timeSpec()).toMSecsSinceEpoch();
}

QString zoneText(qint64 ms, Zone zone) {
  if (zone == Zone::kUtc) return QStringLiteral("UTC");
  return moment(ms, zone).timeZoneAbbreviation();
}

QString ageText(qint64 ms) {
  const qint64 seconds = std::max<qint64>(ms, 0) / 1000;
  const qint64 minutes = seconds / 60;
  const qint64 hours = minutes / 60;
  if (minutes == 0) return tr("%1 s").arg(seconds);
  if (hours == 0) return tr("%1 min %2 s").arg(minutes).arg(seconds % 60);
  if (hours < 24) {
    return tr("%1 h %2 min").arg(hours).arg(minutes % 60, 2, 10, QLatin1Char('0'));
  }
  return tr("%1 d %2 h").arg(hours / 24).arg(hours % 24);
}

QString plantHoursText(qint64 ms) {
  return tr("%1 h").arg(double(ms) / 3'600'000.0, 0, 'f', 1);
}

QString plantTimeText(qint64 ms) {
  return tr("plant %1").arg(QString::fromStdString(format_plant_time(std::max<qint64>(ms, 0))));
}

}  // namespace cohort::console
