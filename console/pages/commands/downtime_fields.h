/// Duration field and forecast for the dialog that logs a station down.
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
  /// Adds the field to `form`. Requires: `draft` outlives this object.
  DowntimeFields(const CommandDraft* draft, QFormLayout* form, QWidget* parent);

  /// Returns the widget that shows the forecast. The caller adds it to a layout.
  QWidget* forecastView() const;
  /// Requests a forecast now and whenever the duration changes. `snapshot` is used to format times.
  /// Requires: `source` outlives this object.
  void startForecast(PlantSource* source, const Snapshot& snapshot);
  /// Requests a new forecast if the station or the duration has changed.
  void requestForecast();

 signals:
  /// Emitted when a forecast is shown.
  void changed();

 private:
  void showForecast(const HistoryAnswer& answer);

  const CommandDraft* draft_;
  WhatIfQuery requested_;
  QSpinBox* hours_;
  WhatIfView* view_;
  Snapshot snapshot_;
  std::optional<QuestionDesk> requests_;
};

}  // namespace cohort::console
