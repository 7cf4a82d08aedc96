#include "console/pages/hosts/services_drawer.h"

#include <QCheckBox>
#include <QHBoxLayout>
#include <QHeaderView>
#include <QVBoxLayout>
#include <algorithm>

#include "console/pages/common/label.h"
#include "console/pages/hosts/matrix_view.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

namespace {

constexpr int kMinDrawerHeight = 160;
constexpr int kHostsCounted = 110;  ///< Label width needed for "64 of 64 hosts".

}  // namespace

ServicesDrawer::ServicesDrawer(QWidget* parent)
    : QFrame(parent), view_(new MatrixView(&matrix_, this)), count_(new Label(this)) {
  setAccessibleName(tr("Services by host"));
  setFrameShape(QFrame::Box);
  setAutoFillBackground(true);
  auto* box = new QVBoxLayout(this);
  box->setContentsMargins(kGap, kGap, kGap, kGap);
  box->setSpacing(kGap / 2);
  box->addWidget(view_, 1);
  auto* row = new QHBoxLayout;
  auto* only = new QCheckBox(tr("Abnormal hosts only"), this);
  connect(only, &QCheckBox::toggled, &matrix_, &ServiceMatrix::setOnlyAbnormal);
  connect(only, &QCheckBox::toggled, this, &ServicesDrawer::showCount);
  row->addWidget(only);
  count_->setFixedWidth(kHostsCounted);
  row->addWidget(count_);
  row->addWidget(new MatrixLegend(this), 1);
  box->addLayout(row);
  connect(view_, &MatrixView::memberOpened, this,
          [this](const QString& service, int) { emit memberOpened(service); });
  hide();
}

void ServicesDrawer::present(const PlantStatePtr& state, bool stale) {
  if (!isVisible()) return;
  matrix_.setState(state);
  view_->setStale(stale);
  showCount();
}

void ServicesDrawer::showCount() {
  count_->setText(tr("%1 of %2 hosts").arg(matrix_.shownCount()).arg(matrix_.hostCount()));
}

void ServicesDrawer::place(int bottom) {
  const int rows = matrix_.rowCount() * view_->verticalHeader()->defaultSectionSize();
  const int wanted = rows + view_->horizontalHeader()->height() + kRowHeight + 4 * kGap;
  const int maxHeight = std::max(kMinDrawerHeight, parentWidget()->height() * 2 / 5);
  const int height = std::min(std::clamp(wanted, kMinDrawerHeight, maxHeight), bottom);
  setGeometry(0, bottom - height, parentWidget()->width(), height);
}

}  // namespace cohort::console
