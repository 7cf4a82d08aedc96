/// What a trend's points say beyond themselves: where readings are missing, what range of values
/// they have, what was read at a moment.
#pragma once

#include "console/models/common/time_text.h"
#include "console/models/history/history_question.h"

namespace cohort::console {

/// What was read so short a time ago may still be on its way to the store.
inline constexpr qint64 kLateNs = 3 * kNsPerSecond;

/// A stretch with no readings, across which no line may be drawn.
struct Silence {
  TimeSpan span;
  QString reason;  ///< Describes the part after the trend's horizon.
  bool operator==(const Silence&) const = default;
};

/// Returns a text such as "Readings before 2026-11-23 10:00:00 UTC have expired".
QString expiryText(qint64 horizonNs, Zone zone);

/// Single readings as points; a point after a gap says so.
QList<TrendPoint> pointsOf(const QList<Sample>& samples, const QList<SensorGap>& gaps,
                           qint64 expiredBeforeNs = 0);

/// The usual distance of two readings; 0 where too few are known to say.
qint64 cadenceOf(const Trend& trend);

/// All stretches that are longer than readings usually are apart, or that the store calls a gap; in
/// order of time. `cadenceNs` 0: any stretch without readings is one.
QList<Silence> silencesOf(const Trend& trend, qint64 cadenceNs);

struct ValueRange {
  double low = 0;
  double high = 0;
  bool empty = true;
  void add(double value);
};
/// Of what is seen in the span, with the readings' errors.
ValueRange valuesOf(const Trend& trend, const TimeSpan& span);

/// The point that covers the moment, else the last before it; null before the first, and if a
/// silence lies in between.
const TrendPoint* pointAt(const Trend& trend, const QList<Silence>& silences, qint64 ns);

/// "3 bad, 12 uncertain": what is wrong with the readings in the span; empty where all are good.
QString qualityText(const Trend& trend, const TimeSpan& span);

/// Moves a trend along the time axis.
Trend shifted(Trend trend, qint64 byNs);

}  // namespace cohort::console
