/// The request and the data of the Charts screen.
#pragma once

#include <QList>
#include <QStringList>
#include <optional>

#include "services/catalog/arguments.h"

namespace cohort::console {

enum class ChartedValue { kMean, kMin, kMax, kDeviation, kXbarS };

/// Requests a saved chart, or else a chart of `sensor`. With neither, only lists the saved charts.
struct ControlChartQuery {
  QString savedChart;
  QString sensor;
  QString recipe;  ///< Empty for the recipe of the newest run.
  QString step;
  ChartedValue value = ChartedValue::kMean;
  QString baselineStart;  ///< Run name; empty for the first run.
  int baselineRuns = 25;
  QString lowerSpec;  ///< As entered by the user; may be empty.
  QString upperSpec;
  int maxRuns = 200;
  qint64 untilMs = 0;  ///< Zero for the present.
  bool operator==(const ControlChartQuery&) const = default;
};

/// A run's point in one of the two panels.
struct ChartMark {
  std::optional<double> value;
  bool hasLimits = false;
  double lower = 0;
  double centre = 0;
  double upper = 0;
  bool isViolation = false;
};

struct ChartRun {
  QString name;
  qint64 endMs = 0;
  QString lots;
  QString valueText;
  QString result;  ///< Violated rules or the reason for skipping the run; may be empty.
  bool isBaseline = false;
  ChartMark location;
  ChartMark spread;
  qint64 endNs = 0;
  QStringList plantLots = {};  ///< Empty for an imported run, whose lots may not be this plant's.
  QStringList notes = {};      ///< Annotations at the end of the run, such as dispositions.

  bool isViolation() const { return location.isViolation || spread.isViolation; }
};

struct ControlChart {
  struct Saved {
    QString name;
    QString state;
  };
  /// The lots that passed the step between a good run and a violation, measured or not.
  struct Excursion {
    QString run;  ///< The latest violating run.
    QString lastGoodRun;
    QStringList lots;
    bool isComplete = false;
  };
  QList<Saved> saved;
  QString name;  ///< Empty unless the chart is saved.
  QString sensor;
  QString station;
  QString recipe;
  QList<Excursion> excursions;
  QString title;
  QString locationLabel;
  QString spreadLabel;
  QStringList summary;
  QStringList notes;  ///< Errors, warnings and omissions.
  QStringList recipes;
  QStringList steps;
  /// Arguments of `charts save`. Empty if the chart is already saved or has no limits.
  services::catalog::Arguments saveArguments;
  QList<ChartRun> runs;
};

}  // namespace cohort::console
