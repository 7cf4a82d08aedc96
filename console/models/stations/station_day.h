/// A station's jobs and downtime for the current day.
#pragma once

#include <optional>

#include "console/models/common/sample.h"
#include "console/models/stations/station_plan.h"

namespace cohort::console {

/// Requests a station's state history from the plant's record.
struct StationStatesQuery {
  QString station;
  TimeSpan span;  ///< Requested period, in UTC.
  bool operator==(const StationStatesQuery&) const = default;
};
/// A period during which the station is known to have been in one state.
struct StatePeriod {
  PlanSpan span;
  QString state;  ///< SEMI E10 state name, as reported by the scheduling service.
  QString reason;
  bool operator==(const StatePeriod&) const = default;
};
struct StationStates {
  QList<StatePeriod> periods;  ///< Sorted by time. The state between two periods is unknown.
};

struct StationDay {
  PlanSpan span;  ///< The day, from midnight to midnight.
  qint64 nowMs = 0;
  QList<PlanBar> bars;           ///< Completed, running and planned jobs, and downtime.
  qint64 knownFromMs = 0;        ///< Time from which `bars` has all jobs.
  std::optional<qint64> downMs;  ///< Empty if the state is unknown for the whole day.
  qint64 unknownMs = 0;          ///< Time so far today in which the state is unknown.
  bool operator==(const StationDay&) const = default;
};
/// Summarizes the current day. `periods` may be empty or cover only part of the day.
StationDay dayOf(const PlantState& state, const QString& station, QList<StatePeriod> periods,
                 Zone zone = Zone::kUtc);
/// Returns a text such as "Downtime 1.0 h (state unknown for 2.0 h)".
QString downtimeText(const StationDay& day);
/// Builds the request for the state changes that dayOf() needs. The requested time span advances in
/// whole minutes.
StationStatesQuery stationStatesQuery(const PlantState& state, const QString& station, qint64 nowMs,
                                      Zone zone);

}  // namespace cohort::console
