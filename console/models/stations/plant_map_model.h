/// The model behind the plant map: area queues, and one row per station for keyboard navigation and
/// screen readers.
#pragma once

#include <QAbstractListModel>
#include <QHash>

#include "console/models/common/cell.h"
#include "console/models/common/time_text.h"
#include "console/models/state/plant_plan.h"

namespace cohort::console {

enum class StationWork {
  kUnknown,  ///< The station has not reported its state yet.
  kIdle,
  kWorking,
  kDown,  ///< The station is in scheduled or unscheduled downtime.
  kOff,   ///< A non-scheduled station or an out-of-service vehicle.
};
StationWork workOf(const StationState& station);
/// Abbreviates a list of lots as "A-061 +2".
QString abbreviateLots(const QStringList& lots);

struct ExpectedJob {
  QString lots;  ///< Abbreviated lot list, such as "A-061 +2".
  QString at;    ///< Forecast start, such as "03:16"; empty for a lot in the dispatch list.
  bool operator==(const ExpectedJob&) const = default;
};

/// The data displayed in a tile. It changes only when the tile needs repainting. All times are in
/// plant time.
struct TileData {
  static constexpr int kMaxNextJobs = 4;

  StationWork work = StationWork::kUnknown;
  QStringList lots;
  QString note;          ///< Alarm text, down reason or current recipe.
  int leftMinutes = -1;  ///< Remaining job time; -1 if idle or unknown.
  int donePercent = -1;  ///< Job progress; -1 if idle or unknown.
  /// Minutes since the station went down or out of service; -1 if unknown or not applicable.
  int stateMinutes = -1;
  QList<ExpectedJob> next;  ///< Up to kMaxNextJobs queued lots, or else forecast jobs.
  int queued = 0;           ///< Lots that wait for the tool, if people carry them there.
  bool isHandLoaded = false;
  int places = 0;                   ///< Capacity of a stocker.
  QString at;                       ///< Current area of a vehicle.
  QString to;                       ///< Destination; empty if the vehicle is idle.
  bool late = false;                ///< True if the transfer is overdue.
  CellMark mark = CellMark::kNone;  ///< Marker of the most urgent alarm.
  CellFrame frame = CellFrame::kPlain;
  bool operator==(const TileData&) const = default;
};

/// A lot that has left the plant.
struct CompletedLot {
  QString name;
  bool isLate = false;
  bool operator==(const CompletedLot&) const = default;
};

struct AreaData {
  static constexpr qsizetype kMaxNamedLots = 40;

  int waiting = 0;  ///< Queued lots, including late and held ones.
  int late = 0;
  int held = 0;
  int heldLate = 0;          ///< Lots that are counted in both `late` and `held`.
  int finished = 0;          ///< Lots completed today; set only for the exit area.
  QList<CompletedLot> gone;  ///< Up to kMaxNamedLots lots completed today, newest first.
  int working = 0;           ///< Number of productive stations.
  int down = 0;
  CellMark mark = CellMark::kNone;  ///< Marker of the most urgent alarm in the area.
  QStringList lots;  ///< Up to kMaxNamedLots queued lots, late ones first and held ones last.
  bool operator==(const AreaData&) const = default;
};

/// One row per station in plan order, followed by one per vehicle.
class PlantMapModel : public QAbstractListModel {
  Q_OBJECT

 public:
  using QAbstractListModel::QAbstractListModel;

  /// Emits dataChanged() only for changed tiles, and resets the model only if the plan changes.
  void setState(const PlantStatePtr& state, Zone zone = Zone::kUtc);

  const PlantPlan& plan() const { return plan_; }
  const TileData& tile(int row) const { return tiles_.at(row); }
  const QList<AreaData>& areas() const { return areas_; }
  const AreaData& fleet() const { return fleet_; }
  /// Returns the area index for a station row. For a vehicle row, returns the number of areas.
  int areaOf(int row) const { return rows_.at(row).area; }
  QString nameAt(int row) const { return row < 0 ? QString() : rows_.at(row).name; }
  int rowOf(const QString& station) const { return rowOfName_.value(station, -1); }

  int rowCount(const QModelIndex& parent = {}) const override;
  QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;

 signals:
  void planChanged();
  /// Emitted when a queue or the station counts of an area change.
  void areasChanged();

 private:
  struct Row {
    QString name;
    int area = 0;
    int station = -1;  ///< Index into Figures::stations.
  };

  bool isSamePlant(const PlantState& next) const;
  void takePlan();
  void takeTiles();
  void takeAreas();
  void countLots(QList<AreaData>& areas) const;
  QList<CompletedLot> latestOf(QList<const Lot*> left) const;

  PlantStatePtr state_ = std::make_shared<const PlantState>();
  Zone zone_ = Zone::kUtc;
  PlantPlan plan_;
  QList<Row> rows_;
  QHash<QString, int> rowOfName_;
  QList<TileData> tiles_;
  QList<AreaData> areas_;
  AreaData fleet_;  ///< Vehicle counts; the queue fields are unused.
};

}  // namespace cohort::console
