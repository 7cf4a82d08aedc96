/// Times as people read them: always with their zone.
#pragma once

#include <QString>

namespace cohort::console {

inline constexpr qint64 kMinuteMs = 60'000;
inline constexpr qint64 kHourMs = 60 * kMinuteMs;
inline constexpr qint64 kDayMs = 24 * kHourMs;

enum class Zone { kUtc, kLocal };

/// "14:02:11 UTC"; with `millis` "14:02:11.482 UTC".
QString timeText(qint64 ms, Zone zone, bool millis = false);
/// "2026-11-23 14:02:11 UTC".
QString dateTimeText(qint64 ms, Zone zone);
/// "14:02" without a zone, for axes whose title names the zone once.
QString axisTimeText(qint64 ms, Zone zone, bool seconds);
/// "14:02:11.482345 UTC" of a moment in nanoseconds: as exact as it needs, milliseconds at least.
QString momentText(qint64 ns, Zone zone);
/// "23 Nov".
QString dayText(qint64 ns, Zone zone);
/// How far the zone's clocks are ahead of UTC at that time.
qint64 zoneOffsetMs(qint64 ms, Zone zone);
/// Returns the start of the day that contains `ms`, or of an earlier day.
qint64 dayBegin(qint64 ms, Zone zone, int daysBefore = 0);
/// "UTC", or the local zone's abbreviation at that time.
QString zoneText(qint64 ms, Zone zone);
/// "6 s", "1 min 12 s", "2 h 05 min", "6 d 2 h"; never negative.
QString ageText(qint64 ms);
/// A length of plant time in hours: "14.1 h".
QString plantHoursText(qint64 ms);
/// Formats a plant time with its label: "plant 1 d 14:05".
QString plantTimeText(qint64 ms);

}  // namespace cohort::console
