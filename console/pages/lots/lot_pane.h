/// Details of the selected lot: status, slot map, route, history and events.
#pragma once

#include "console/models/common/row_table.h"
#include "console/models/state/lot_details.h"
#include "console/pages/common/detail_pane.h"
#include "console/pages/common/page.h"

class QPushButton;
class QTabBar;

namespace cohort::console {

class DataTable;
class Label;
class RouteLine;
class SlotMap;
class WaferHistoryView;

class LotPane : public DetailPane {
  Q_OBJECT

 public:
  explicit LotPane(QWidget* parent = nullptr);

  /// Shows the lot's details. `lot` is null if nothing is selected or the selected lot no longer
  /// exists. `details` is empty while the reply is pending or past data is displayed.
  void present(const Snapshot& snapshot, const Lot* lot, const LotDetails& details);
  /// Shows a summary instead of one lot's details.
  void presentSelection(const PlantState& state, const QStringList& lots);

  /// Returns the row for buttons that act on the picked wafers.
  QLayout* waferActions() const { return waferActions_; }
  SlotMap* slotMap() const { return slotMap_; }
  WaferHistoryView* history() const { return history_; }

 signals:
  /// Forwards RouteLine::stepClicked().
  void stepClicked(int step, qint64 trackInMs);
  /// Emitted when the user has chosen another view, for which the owner must call present().
  void viewChanged();

 private:
  enum View { kRoute, kHistory };

  Label* addText();
  void makeViews();
  void showView();
  void showNews(const Snapshot& snapshot, const Lot& lot, const LotDetails& details);

  Label* why_;
  Label* holds_;
  Label* times_;
  Label* wafers_;
  Label* lastNote_;
  SlotMap* slotMap_;
  QTabBar* views_;
  QWidget* routeView_;
  RouteLine* route_;
  QPushButton* allSteps_;
  WaferHistoryView* history_;
  RowTable news_;
  DataTable* newsTable_;
  QLayout* waferActions_ = nullptr;
};

}  // namespace cohort::console
