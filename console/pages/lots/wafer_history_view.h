/// A lot's steps and notes, with the values of the selected step below them.
#pragma once

#include <QWidget>

#include "console/models/common/row_table.h"
#include "console/models/state/lot_details.h"
#include "console/pages/common/page.h"

namespace cohort::console {

class WaferHistoryView : public QWidget {
  Q_OBJECT

 public:
  explicit WaferHistoryView(QWidget* parent = nullptr);

  /// Shows the history of the given wafers, or else of the whole lot.
  void present(const Snapshot& snapshot, const Lot& lot, const LotDetails& details,
               const QStringList& wafers);
  /// Takes the reply to jobWanted().
  void setJobDetails(const LotDetails& details);

 signals:
  /// Emitted if the selected step has more values than the lot's details contain.
  void jobWanted(qint64 job);

 private:
  void showEntry();

  LotDetails details_;
  QStringList wafers_;
  Zone zone_ = Zone::kUtc;
  LotDetails history_;  ///< The part of `details_` that concerns `wafers_`.
  LotDetails jobDetails_;
  RowTable entries_;
  RowTable values_;
  DataTable* entryTable_;
  Label* entry_;
  DataTable* valueTable_;
};

}  // namespace cohort::console
