/// News in posting order; what never arrived is a row of its own.
#pragma once

#include "console/models/common/list_model.h"
#include "console/models/common/row_table.h"
#include "console/models/common/time_text.h"
#include "console/models/state/plant_state.h"

namespace cohort::console {

class NewsTable : public ListModel<NewsRow> {
 public:
  explicit NewsTable(QObject* parent = nullptr);
  /// Ensures: all rows are announced as changed if the zone is another one.
  void setZone(Zone zone);
  /// Hosts are named as in this plant.
  void setPlant(const PlantInfo& plant);

 protected:
  QString idOf(const NewsRow& row) const override;
  Cell cellOf(const NewsRow& row, int column) const override;

 private:
  Zone zone_ = Zone::kUtc;
  PlantInfo plant_;
};

/// A posting's fields as rows of name and value, with hosts by name. The numbers by which programs
/// identify orders, views and processes stand in the tooltip of the last row.
QList<TableRow> newsFieldRows(const PlantState& state, const NewsRow& row, Zone zone);
/// One line of a posting's fields: "emulsion: order 41, lots W-007 W-009, from 1.1/4 to 2.1/4".
QString newsSummary(const NewsRow& row);

}  // namespace cohort::console
