/// A drawer that shows the service matrix over the lower part of the screen. It opens only when
/// clicked, so it never covers a button unexpectedly.
#pragma once

#include <QFrame>

#include "console/models/groups/service_matrix.h"

namespace cohort::console {

class Label;
class MatrixView;

class ServicesDrawer : public QFrame {
  Q_OBJECT

 public:
  explicit ServicesDrawer(QWidget* parent = nullptr);

  void present(const PlantStatePtr& state, bool stale);
  /// Places the drawer above `bottom`, at the parent's full width and up to 40 % of its height.
  void place(int bottom);

 signals:
  void memberOpened(const QString& service);

 private:
  void showCount();

  ServiceMatrix matrix_;
  MatrixView* view_;
  Label* count_;  ///< Shows the number of listed hosts.
};

}  // namespace cohort::console
