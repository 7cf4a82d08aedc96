/// Past, current and planned jobs per station, for the Gantt chart and its table view.
#pragma once

#include <QHash>

#include "console/models/common/row_table.h"
#include "console/models/common/time_text.h"
#include "console/models/state/plant_state.h"

namespace cohort::console {

/// A range of plant time.
struct PlanSpan {
  qint64 fromMs = 0;
  qint64 toMs = 0;
  bool operator==(const PlanSpan&) const = default;
};

struct PlanBar {
  enum class Kind { kDone, kRunning, kPlanned, kDown };
  Kind kind = Kind::kDone;
  PlanSpan span;
  QStringList lots;
  int step = 0;
  /// Earliest time at which a lot in this job becomes overdue, or zero if none does.
  qint64 lateFromMs = 0;
  QString why;  ///< Reason for the downtime, or "interrupted" for a job that did not complete.
  bool operator==(const PlanBar&) const = default;
};

struct StationTrack {
  QString station;
  QString area;
  QList<PlanBar> bars;     ///< Sorted by start time.
  qint64 knownFromMs = 0;  ///< Plant time before which completed jobs may be missing.
  bool operator==(const StationTrack&) const = default;
};

/// Returns a track for each process station in plant file order, with the bars overlapping `span`.
/// If `only` is not empty, the other stations are omitted.
QList<StationTrack> stationPlan(const PlantState& state, const PlanSpan& span,
                                const QString& only = {});

/// Returns up to `limit` upcoming jobs per station, in order. The pointers point into `state`.
QHash<QString, QList<const PlannedJob*>> nextJobs(const PlantState& state, qsizetype limit);

/// Describes a bar, such as "A-061, A-062, step S5: 10:20 to 11:50, planned".
QString planBarText(const PlantState& state, const PlanBar& bar, Zone zone);

QList<Column> planColumns();
/// Returns one row per bar. The row id is "STATION START LOT", with an empty LOT for downtime.
QList<TableRow> planRows(const PlantState& state, const QList<StationTrack>& tracks, Zone zone);

}  // namespace cohort::console
