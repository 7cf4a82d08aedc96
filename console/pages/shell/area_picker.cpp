#include "console/pages/shell/area_picker.h"

#include "console/pages/common/label.h"
#include "console/pages/style/theme.h"

namespace cohort::console {

AreaPicker::AreaPicker(QWidget* parent) : Picker(1, parent) {
  constexpr int kWidth = 136;
  setAccessibleName(tr("Area"));
  setFixedSize(kWidth, kButtonHeight - 2);
  setFocusPolicy(Qt::TabFocus);
  hide();
}

void AreaPicker::present(const Snapshot& snapshot, bool applies) {
  const FabInfo& fab = snapshot.state->plant.fab;
  if (stations_ != fab.stations) {
    stations_ = fab.stations;
    QList<Choice> choices = {{QString(), tr("All areas")}};
    for (const QString& area : filterAreas(fab)) choices.append({area, area});
    setChoices(choices);
    setVisible(choices.size() > 2 || snapshot.area.isActive());
  }
  if (isOpen()) return;
  const bool isActive = applies && snapshot.area.isActive();
  setCurrentIndex(isActive ? findData(snapshot.area.name()) : 0);
  if (font().bold() != isActive) setFont(isActive ? strongFont() : textFont());
  setEnabled(applies);
  setTip(this, applies ? tr("Limits the lists on all screens to one area   keys: g a")
                       : tr("This screen always shows the whole plant."));
}

}  // namespace cohort::console
