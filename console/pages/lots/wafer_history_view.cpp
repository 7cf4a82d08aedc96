#include "console/pages/lots/wafer_history_view.h"

#include <QVBoxLayout>

#include "console/models/lots/wafer_history.h"
#include "console/pages/common/data_table.h"
#include "console/pages/common/label.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

WaferHistoryView::WaferHistoryView(QWidget* parent)
    : QWidget(parent),
      entries_(waferHistoryColumns()),
      values_(waferValueColumns()),
      entryTable_(new DataTable(&entries_, tr("Wafer history"), this)),
      entry_(new Label(this)),
      valueTable_(new DataTable(&values_, tr("Values of the op"), this)) {
  auto* const box = new QVBoxLayout(this);
  box->setContentsMargins(0, 0, 0, 0);
  box->setSpacing(kGap);
  entry_->setWordWrap(true);
  entry_->setTextInteractionFlags(Qt::TextSelectableByMouse);
  box->addWidget(entryTable_, 1);
  box->addWidget(entry_);
  box->addWidget(valueTable_, 1);
  for (DataTable* const table : {entryTable_, valueTable_}) {
    table->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    table->setMinimumHeight(5 * kRowHeight);
  }
  valueTable_->hide();
  connect(entryTable_, &DataTable::currentIdChanged, this, &WaferHistoryView::showEntry);
}

void WaferHistoryView::present(const Snapshot& snapshot, const Lot& lot, const LotDetails& details,
                               const QStringList& wafers) {
  const bool isLive = !snapshot.past && !snapshot.state->recorded;
  entryTable_->setEmptyText(!isLive ? tr("The history needs the live plant. See the Route tab.")
                            : details.name().isEmpty() ? tr("Loading…")
                                                       : tr("No ops or notes yet."));
  if (details == details_ && wafers == wafers_ && snapshot.zone == zone_) return;
  const bool isOtherLot = details.name() != details_.name();
  details_ = details;
  wafers_ = wafers;
  zone_ = snapshot.zone;
  history_ = historyOfWafers(details, wafers);
  if (isOtherLot) entries_.assign({});
  entries_.assign(waferHistoryRows(*snapshot.state, lot, history_, zone_));
  entries_.resort();
  if (isOtherLot) entryTable_->fitAnew();
  showEntry();
}

void WaferHistoryView::setJobDetails(const LotDetails& details) {
  jobDetails_ = details;
  showEntry();
}

void WaferHistoryView::showEntry() {
  const QString id = entryTable_->currentId();
  const int row = entries_.rowOf(id);
  QString text = row >= 0 ? entries_.cellAt(row, 1).text : QString();
  if (row < 0 && !history_.history.empty()) text = tr("Select an op to see its values.");
  const scheduling::StepRow* step = stepOfRow(history_, id);
  if (step != nullptr && isAbridged(*step) && step->order != 0) {
    const scheduling::StepRow* const complete =
        jobDetails_.name() == details_.name() ? findJobRecord(jobDetails_, step->order) : nullptr;
    if (complete == nullptr) {
      text += tr(" (loading the remaining values…)");
      emit jobWanted(step->order);
    } else {
      step = complete;
    }
  }
  entry_->setText(text);
  entry_->setVisible(!text.isEmpty());
  values_.assign(step == nullptr ? QList<TableRow>() : waferValueRows(*step, wafers_));
  values_.resort();
  valueTable_->setVisible(values_.rowCount() > 0);
  valueTable_->fitAnew();
  // A layout with wrapped text would give the tables less than their minimum height.
  int height = entryTable_->minimumHeight();
  if (!text.isEmpty()) height += kGap + entry_->heightForWidth(width());
  if (values_.rowCount() > 0) height += kGap + valueTable_->minimumHeight();
  setMinimumHeight(height);
}

}  // namespace cohort::console
