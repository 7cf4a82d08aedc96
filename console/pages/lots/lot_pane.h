/// Details of the selected lot: status, times, route, wafers and history.
#pragma once

#include "console/models/common/row_table.h"
#include "console/models/state/lot_details.h"
#include "console/pages/common/detail_pane.h"
#include "console/pages/common/page.h"

class QLabel;
class QPushButton;

namespace cohort::console {

class DataTable;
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
  QLabel* addText();
  void showNews(const Snapshot& snapshot, const Lot& lot, const LotDetails& details);

  QLabel* why_;
  QLabel* holds_;
  QLabel* times_;
  QLabel* wafers_;
  RouteLine* route_;
  QPushButton* allSteps_;
  RowTable news_;
  DataTable* newsTable_;
};

}  // namespace cohort::console
