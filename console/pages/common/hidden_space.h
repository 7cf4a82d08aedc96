/// Keeps layouts steady when buttons come and go.
#pragma once

#include <QWidget>

namespace cohort::console {

/// Reserves the widget's space while it is hidden, so that its neighbours do not move.
inline void keepSpaceWhenHidden(QWidget* widget) {
  QSizePolicy policy = widget->sizePolicy();
  policy.setRetainSizeWhenHidden(true);
  widget->setSizePolicy(policy);
}

}  // namespace cohort::console
