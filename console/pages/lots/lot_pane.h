/// Details of the selected lot: status, times, route, wafers and history.
#pragma once

#include "console/models/common/row_table.h"
#include "console/models/state/lot_details.h"
#include "console/pages/common/detail_pane.h"
#include "console/pages/common/page.h"

class QPushButton;

namespace cohort::console {

class DataTable;
class Label;
class RouteLine;

class LotPane : public DetailPane {
  Q_OBJECT

 public:
  explicit LotPane(QWidget* parent = nullptr);

  /// Shows the lot's details. `lot` is null if nothing is selected or the selected lot no longer
  /// exists. `details` is empty while the reply is pending or past data is displayed.
  void present(const Snapshot& snapshot, const Lot* lot, const LotDetails& details);

 signals:
  /// Forwards RouteLine::stepClicked().
  void stepClicked(int step, qint64 trackInMs);

 private:
  Label* addText();
  void showNotes(const Snapshot& snapshot, const LotDetails& details);
  void showNews(const Snapshot& snapshot, const Lot& lot, const LotDetails& details);

  Label* why_;
  Label* holds_;
  Label* times_;
  Label* wafers_;
  RouteLine* route_;
  QPushButton* allSteps_;
  RowTable notes_;
  DataTable* notesTable_;
  RowTable news_;
  DataTable* newsTable_;
};

}  // namespace cohort::console
