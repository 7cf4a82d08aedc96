#include "console/pages/timeline/difference_window.h"

#include <QVBoxLayout>

#include "console/pages/common/data_table.h"
#include "console/pages/common/label.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

DifferenceWindow::DifferenceWindow(const PlantState& then, const PlantState& now,
                                   const QString& thenText, QWidget* parent)
    : QDialog(parent),
      list_(differences(then, now)),
      rows_(differenceColumns(thenText, tr("Now"))),
      table_(new DataTable(&rows_, tr("Differences"), this)) {
  setAttribute(Qt::WA_DeleteOnClose);
  setWindowTitle(tr("%1 compared with now").arg(thenText));
  auto* box = new QVBoxLayout(this);
  auto* count = new Label(
      tr("Differences: %1. Double-click a row or press Enter to open it.").arg(list_.size()), this);
  box->addWidget(count);
  box->addWidget(table_, 1);
  table_->setEmptyText(tr("No differences."));
  rows_.assign(differenceRows(list_));
  rows_.resort();
  connect(table_, &DataTable::openRequested, this, [this](const QString& id) {
    const Difference& one = list_.at(id.toInt());
    emit goTo(one.screen, one.id);
  });
  resize(860, 520);
}

}  // namespace cohort::console
