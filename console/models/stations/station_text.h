/// Display texts for stations: tooltips, faceplate fields and the table of tools.
#pragma once

#include <QHash>
#include <functional>

#include "console/models/common/row_table.h"
#include "console/models/common/time_text.h"
#include "console/models/state/plant_state.h"

namespace cohort::console {

/// Finds a station by name. Returns null if it does not exist or has not been reported yet.
const StationState* findStation(const PlantState& state, const QString& name);
/// Returns each station's most urgent unshelved alarm. The pointers point into `state`.
QHash<QString, const PlantAlarm*> stationAlarms(const PlantState& state);
/// Returns each station's family. In older recordings, a station's kind stands for its family.
QHash<QString, QString> stationFamilies(const PlantState& state);
/// Returns the route step of the station's job, or null if it is unknown.
const RouteStep* jobStep(const PlantState& state, const StationState& station);

/// The expected ends of the stations' jobs. The state must outlive this object.
class StationJobEnds {
 public:
  explicit StationJobEnds(const PlantState& state);
  /// Returns the end of the station's oldest job in plant time, or zero if there is no job or its
  /// duration is unknown. After the track-in, this is the time that the job's first lot shows.
  qint64 of(const StationState& station) const;

 private:
  const PlantState& state_;
  PlannedJobIndex jobs_;
  QHash<QString, const Lot*> lotsInProcess_;
};

/// Returns the display name of the SEMI E10 state, such as "productive" or "PM".
QString stationStateName(const StationState& station);
/// Formats a duration for a tile: "45 min", "3.2 h" or "4 d".
QString minutesText(int minutes);
/// Returns the minutes until `plantMs`, rounded up.
int minutesUntil(const PlantState& state, qint64 plantMs);
/// Returns "1 wafer" or "25 wafers".
QString waferCountText(qint64 count);
/// Returns a summary such as "TRK1, track in Coat: productive, B-036, 12 min left, 45 queued".
QString stationSentence(const PlantState& state, const StationState& station);

struct StationFact {
  QString what;
  QString text;  ///< Displayed value, or a dash if there is none.
  bool operator==(const StationFact&) const = default;
};
/// Returns the fields of the station's faceplate. The same fields are always returned, in the same
/// order.
QList<StationFact> stationFacts(const PlantState& state, const StationState& station, Zone zone);

QList<Column> stationColumns();
using StationFilter = std::function<bool(const QString& station, const QString& family)>;
/// Returns the rows of the stations that pass `filter`, or of all stations if it is empty.
QList<TableRow> stationRows(const PlantState& state, const StationFilter& filter = {});

}  // namespace cohort::console
