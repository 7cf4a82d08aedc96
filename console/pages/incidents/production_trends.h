/// Small production charts with the period of an incident shaded.
#pragma once

#include <QWidget>

#include "console/models/common/time_text.h"
#include "console/models/incidents/production_history.h"

namespace cohort::console {

struct Snapshot;

class ProductionTrends : public QWidget {
  Q_OBJECT

 public:
  explicit ProductionTrends(QWidget* parent = nullptr);

  /// Updates the charts, at most once per second for the same incident. `endMs` is zero while the
  /// incident is active. Returns false if there is no data for the period.
  bool present(const Snapshot& snapshot, qint64 beginMs, qint64 endMs);

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  /// Inputs of the last update.
  struct Shown {
    qint64 second = 0;
    qint64 beginMs = 0;
    qint64 endMs = 0;
    bool stale = false;
    Zone zone = Zone::kUtc;
    bool operator==(const Shown&) const = default;
  };
  void paintPlot(QPainter& painter, const QRectF& area, const ProductionSeries& series) const;

  Shown shown_;
  ProductionHistory course_;
};

}  // namespace cohort::console
