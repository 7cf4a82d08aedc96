/// The control for the area filter, above every screen.
#pragma once

#include "console/pages/common/page.h"
#include "console/pages/common/picker.h"

namespace cohort::console {

class AreaPicker : public Picker {
 public:
  explicit AreaPicker(QWidget* parent);

  /// Shows the snapshot's area. `applies` is false on a screen that ignores the filter.
  void present(const Snapshot& snapshot, bool applies);

 private:
  QList<FabStation> stations_;  ///< The stations from which the choices were built.
};

}  // namespace cohort::console
