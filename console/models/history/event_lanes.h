/// What else happened while readings were taken, in lanes on the axis of the trends: alarms, what
/// was worked on at the stations, the plant's own events.
#pragma once

#include "console/models/common/cell.h"
#include "console/models/history/history_question.h"
#include "console/models/state/plant_state.h"

namespace cohort::console {

/// It lasted for its span; a moment has none. `still`: it has not ended.
struct LaneMark {
  TimeSpan span;
  bool still = false;
  CellMark mark = CellMark::kNone;  ///< none: a bar with its text
  CellFrame frame = CellFrame::kPlain;
  QString text;  ///< short: a lot's name
  QString tip;   ///< the whole of it
  bool operator==(const LaneMark&) const = default;
};

struct EventLane {
  QString title;
  QList<LaneMark> marks;   ///< in order of their beginning
  qint64 knownFromNs = 0;  ///< the lane is unknown before
  bool isExpired = false;  ///< True if it is unknown because the events have expired.
  bool operator==(const EventLane&) const = default;
};

/// What the plant keeps of the time that is seen, beside what this console heard.
struct Kept {
  QList<Noted> noted;  ///< by the sensor store
  PastNews news;       ///< of before the console's own begin
};

/// `stations`: of the sensors that are seen; each has a lane of its own for its lots. Notes of
/// people have a lane if there are any.
QList<EventLane> eventLanes(const PlantState& state, const QStringList& stations, const Kept& kept);

/// Returns the known jobs of a station. Each mark's text lists the job's lots.
QList<LaneMark> stationJobs(const PlantState& state, const QString& station, const PastNews& past);

/// News begin with the first one, or with some back issues before this console started.
qint64 newsHeardFrom(const PlantState& state);

}  // namespace cohort::console
