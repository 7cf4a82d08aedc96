/// The plant's key figures as a band over the whole width: what each is, what is usual or allowed,
/// and how it went lately.
#pragma once

#include <QList>
#include <QWidget>

#include "console/models/lots/flow_figures.h"

namespace cohort::console {

class ElidedLabel;
class Label;
class Sparkline;

class KeyFigures : public QWidget {
  Q_OBJECT

 public:
  explicit KeyFigures(QWidget* parent = nullptr);
  /// Ensures: a state with the same figures and lots costs no work.
  void setState(const PlantStatePtr& state, bool stale);

 private:
  struct Cell {
    QWidget* frame;
    ElidedLabel* name;
    Label* value;
    Sparkline* trend;
    ElidedLabel* context;
  };
  Cell makeCell();
  static void show(const Cell& cell, const FlowFigure& figure, bool stale);

  PlantStatePtr state_;
  bool stale_ = false;
  bool isDark_ = false;  ///< the theme that the labels have their colours from
  QList<Cell> cells_;
};

}  // namespace cohort::console
