#include "console/models/common/moment_input.h"

#include <QDateTime>
#include <QTimeZone>

#include "console/models/common/sample.h"
#include "console/models/common/time_text.h"
#include "platform/base/time_text.h"

namespace cohort::console {

namespace {

QTime timeFrom(const QString& typed) {
  const QTime minutes = QTime::fromString(typed, QStringLiteral("H:mm"));
  return minutes.isValid() ? minutes : QTime::fromString(typed, QStringLiteral("H:mm:ss"));
}

/// Parses "23.11." as the last such day.
QDate dateFrom(const QString& typed, const QDate& today) {
  const QStringList parts = typed.split(QLatin1Char('.'), Qt::SkipEmptyParts);
  if (parts.size() != 2) return {};
  const QDate day(today.year(), parts.at(1).toInt(), parts.at(0).toInt());
  return day > today ? day.addYears(-1) : day;
}

}  // namespace

Result<qint64> parseDate(const QString& typed, qint64 nowNs, Zone zone, BareDate bareDate) {
  using services::catalog::Calendar;
  // The current offset is also the fallback for a local zone that is not in the tz database.
  Calendar calendar = Calendar::with_offset(millis(zoneOffsetMs(nowNs / kNsPerMs, zone)));
  const QByteArray name = zone == Zone::kLocal ? QTimeZone::systemTimeZoneId() : QByteArray();
  if (!name.isEmpty()) calendar = Calendar::in_zone(name.toStdString()).value_or(calendar);
  const auto parsed = calendar.parse(typed.trimmed().toStdString(), bareDate);
  if (!parsed) return std::unexpected(parsed.error());
  return parsed->time.ns;
}

std::optional<qint64> momentFrom(const QString& typed, qint64 nowNs, Zone zone, BareDate bareDate) {
  const QString text = typed.simplified();
  const QString ago = text.startsWith(QLatin1Char('-')) ? text.mid(1) : text;
  if (const auto length = parse_duration(ago.toStdString())) return nowNs - length->count();
  if (const Result<qint64> ns = parseDate(text, nowNs, zone, bareDate)) return *ns;
  const Qt::TimeSpec spec = zone == Zone::kUtc ? Qt::UTC : Qt::LocalTime;
  const qint64 nowMs = nowNs / kNsPerMs;
  const QDate today = QDateTime::fromMSecsSinceEpoch(nowMs, spec).date();
  const qsizetype space = text.lastIndexOf(QLatin1Char(' '));
  const QTime time = timeFrom(text.mid(space + 1));
  const QDate date = space < 0 ? today : dateFrom(text.left(space), today);
  if (!time.isValid() || !date.isValid()) return std::nullopt;
  qint64 ms = QDateTime(date, time, spec).toMSecsSinceEpoch();
  // Go back one calendar day, which has 23 or 25 hours when the clocks change.
  if (space < 0 && ms > nowMs) ms = QDateTime(date.addDays(-1), time, spec).toMSecsSinceEpoch();
  return ms * kNsPerMs;
}

}  // namespace cohort::console
