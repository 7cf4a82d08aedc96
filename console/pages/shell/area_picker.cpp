#include "console/pages/shell/area_picker.h"

#include <QHBoxLayout>

#include "console/pages/common/label.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

AreaPicker::AreaPicker(QWidget* parent) : QWidget(parent), list_(new Picker(1, this)) {
  constexpr int kListWidth = 132;
  list_->setAccessibleName(tr("Area"));
  list_->setFixedSize(kListWidth, kButtonHeight - 2);
  list_->setFocusPolicy(Qt::TabFocus);
  auto* const row = new QHBoxLayout(this);
  row->setContentsMargins(kGap / 2, 0, kGap / 2, 0);
  row->addWidget(list_);
  setFixedWidth(kListWidth + kGap);
  hide();
  connect(list_, &QComboBox::activated, this, [this] { emit chosen(list_->value()); });
}

void AreaPicker::present(const Snapshot& snapshot, bool applies) {
  const FabInfo& fab = snapshot.state->plant.fab;
  if (stations_ != fab.stations) {
    stations_ = fab.stations;
    QList<Choice> choices = {{QString(), tr("All areas")}};
    for (const QString& area : filterAreas(fab)) choices.append({area, area});
    list_->setChoices(choices);
    setVisible(choices.size() > 2 || snapshot.area.isActive());
  }
  if (list_->isOpen()) return;
  const bool isActive = applies && snapshot.area.isActive();
  list_->setCurrentIndex(isActive ? list_->findData(snapshot.area.name()) : 0);
  if (list_->font().bold() != isActive) list_->setFont(isActive ? strongFont() : textFont());
  list_->setEnabled(applies);
  setTip(list_, applies ? tr("Limits the lists on all screens to one area   keys: g a")
                        : tr("This screen always shows the whole plant."));
}

void AreaPicker::openList() {
  if (isVisible() && list_->isEnabled()) list_->showPopup();
}

}  // namespace cohort::console
