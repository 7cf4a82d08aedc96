/// Input fields and forecast for the dialog that logs a station down.
#pragma once

#include <optional>

#include "console/models/feed/plant_source.h"
#include "console/models/history/question_desk.h"
#include "console/pages/common/page.h"

class QFormLayout;
class QSpinBox;

namespace cohort::console {

class WhatIfView;

class DowntimeFields : public QObject {
  Q_OBJECT

 public:
  /// Adds the fields to `form`. User input is written to `draft`, which must outlive the fields.
  DowntimeFields(CommandDraft* draft, QFormLayout* form, QWidget* parent);

  /// Returns the widget that shows the forecast. The caller adds it to a layout.
  QWidget* forecastView() const;
  /// Requests a forecast now and whenever the duration changes. `snapshot` is used to format times.
  /// Requires: `source` outlives this object.
  void startForecast(PlantSource* source, const Snapshot& snapshot);

 signals:
  /// Emitted when the type of downtime changes or a forecast is shown.
  void changed();

 private:
  void requestForecast();
  void showForecast(const HistoryAnswer& answer);

  QString station_;
  QSpinBox* hours_;
  WhatIfView* view_;
  Snapshot snapshot_;
  std::optional<QuestionDesk> requests_;
};

}  // namespace cohort::console
