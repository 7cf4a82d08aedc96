/// The control for the area filter, above every screen. It is hidden if the plant has one area.
#pragma once

#include "console/pages/common/page.h"
#include "console/pages/common/picker.h"

namespace cohort::console {

class AreaPicker : public QWidget {
  Q_OBJECT

 public:
  explicit AreaPicker(QWidget* parent);

  /// Shows the snapshot's area. `applies` is false on a screen that ignores the filter.
  void present(const Snapshot& snapshot, bool applies);
  /// Opens the list, if the filter applies.
  void openList();

 signals:
  /// An empty `area` stands for all areas.
  void chosen(const QString& area);

 private:
  Picker* list_;
  QList<FabStation> stations_;  ///< The stations from which the choices were built.
};

}  // namespace cohort::console
