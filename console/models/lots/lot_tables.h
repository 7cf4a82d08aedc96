/// Tables of WIP and of completed lots.
#pragma once

#include <optional>

#include "console/models/common/row_table.h"
#include "console/models/common/time_text.h"
#include "console/models/lots/lot_status.h"
#include "console/models/state/plant_state.h"

namespace cohort::console {

QList<Column> lotColumns();
/// Returns rows for the named lots that are in WIP, ordered as in WipTable. The row id is the lot
/// name.
QList<TableRow> lotRows(const PlantState& state, const QStringList& names, Zone zone);
/// Returns "hot" or "super-hot", or a dash for normal priority.
QString priorityText(const Lot& lot);
/// Formats slack as "4.6 h" or "1.1 h late".
QString slackText(qint64 slackMs);
/// These functions format the ETA (such as "~18:20", or empty if unknown) and a tooltip showing its
/// uncertainty.
QString etaText(const PlantState& state, const Lot& lot, Zone zone);
QString etaTooltip(const PlantState& state, const Lot& lot, Zone zone);

/// Base class for table models of up to 100,000 lots. Rows refer to the lots in a PlantState, and
/// cells are built on demand.
class LotTableModel : public SortedIndexModel {
 public:
  using SortedIndexModel::SortedIndexModel;

 protected:
  /// Replaces the rows with `lots`, which must point into `state`. Set `isTimeIndependent` if the
  /// contents of a row depend only on its lot.
  void show(const PlantStatePtr& state, Zone zone, const QList<const Lot*>& lots,
            bool isTimeIndependent);
  /// Switches to a new state.
  /// Requires: `state` shares its lot list with the current state.
  void refreshCurrentLots(const PlantStatePtr& state, Zone zone);
  virtual Cell cellOf(const Lot& lot, int column) const = 0;
  /// Called after the state has been replaced.
  virtual void stateChanged() {}

  const PlantState& state() const { return *state_; }
  Zone zone() const { return zone_; }

 private:
  int sourceCount() const override { return int(lots_.size()); }
  QString sourceId(int source) const override { return lots_.at(source)->name; }
  Cell cell(int source, int column) const override { return cellOf(*lots_.at(source), column); }

  PlantStatePtr state_ = std::make_shared<const PlantState>();
  Zone zone_ = Zone::kUtc;
  QList<const Lot*> lots_;
};

/// Table of the lots in WIP, sorted by increasing slack. Lots without an ETA come last.
class WipTable : public LotTableModel {
 public:
  WipTable() : LotTableModel(lotColumns()) {}
  /// Lists only the lots that `includes` accepts, if it is set.
  void setState(const PlantStatePtr& state, Zone zone,
                const std::function<bool(const Lot&)>& includes = {});

 private:
  Cell cellOf(const Lot& lot, int column) const override;
  void stateChanged() override { places_.emplace(state(), zone()); }

  std::optional<LotStatusFormatter> places_;
};

/// Lots that have left the plant, most recent first.
class CompletedLotTable : public LotTableModel {
 public:
  CompletedLotTable();
  /// Updates the rows. This is cheap if the lot list is unchanged.
  void setState(const PlantStatePtr& state, Zone zone);

 private:
  Cell cellOf(const Lot& lot, int column) const override;
};

}  // namespace cohort::console
