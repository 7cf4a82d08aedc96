/// Requests about runs, and their replies (docs/guide/runs.md). Part of history_question.h.
#pragma once

#include <QByteArray>
#include <QStringList>
#include <optional>

#include "console/models/common/sample.h"
#include "services/catalog/arguments.h"

namespace cohort::console {

/// One sensor's statistics for one run. A value is empty if there are too few readings for it.
struct RunValues {
  qint64 count = 0;
  std::optional<double> mean;
  std::optional<double> min;
  std::optional<double> max;
  std::optional<double> deviation;
};

struct RunInfo {
  QString name;
  QString station;
  QString lots;  ///< Lot names, or else the label of an imported run.
  QString description;
  TimeSpan span;
};

/// Selects a run by its lot and step or, if `lot` is empty, by its station and time.
struct RunComparisonQuery {
  QString lot = {};
  int step = 0;          ///< Zero for the lot's latest run.
  qint64 trackInMs = 0;  ///< Plant time, which distinguishes the passes of a reworked step.
  QString station = {};
  qint64 atNs = 0;   ///< Selects the run at this time, or else the last run before it.
  QString run = {};  ///< Optional run name.
  bool operator==(const RunComparisonQuery&) const = default;
};

struct ComparedSensor {
  struct Point {
    std::optional<double> value;
    std::optional<double> median;  ///< If empty, `low` and `high` are not valid either.
    double low = 0;
    double high = 0;
  };
  QString name;
  QString unit;
  QString result;
  bool deviates = false;
  QString feature;                 ///< The scored feature, such as "minimum".
  QString step;                    ///< Recipe step of that feature.
  std::optional<double> distance;  ///< In standard deviations, like `limit`.
  double limit = 0;
  QList<Point> trace;       ///< One point per time bucket; empty for wafer values.
  QList<RunValues> values;  ///< One entry for each of RunComparison::runs.
  bool isTraceExpired = false;
  int expiredBaselineTraces = 0;
};

struct RunComparison {
  QList<RunInfo> runs;  ///< The compared run, followed by the baseline.
  QString result;
  QString baseline;  ///< Size and origin of the baseline.
  QString duration;  ///< Description of a deviating duration; empty if there is none.
  bool hasReference = false;
  /// Arguments of `history remove-reference` if the baseline is from a reference set, and otherwise
  /// those with which `history save-reference` saves it. Empty if neither is possible.
  services::catalog::Arguments referenceArguments;
  qint64 baselineDurationNs = 0;
  double bucketSeconds = 0;
  QList<std::pair<double, QString>> steps;  ///< Start in seconds and name of each recipe step.
  QList<ComparedSensor> sensors;            ///< Sorted by rank.
  qint64 expiredBeforeNs = 0;  ///< The store's horizon, if any of the traces has expired.
};

struct RunExportQuery {
  enum class Layout { kLong, kWide, kStatistics };
  QString station;
  QStringList runs;
  TimeSpan span;     ///< Time range that includes all the runs.
  QString fileName;  ///< The extension determines the format.
  Layout layout = Layout::kLong;
  bool operator==(const RunExportQuery&) const = default;
};
struct RunExport {
  QByteArray contents;
  qint64 guardedCells = 0;     ///< Number of cells guarded against evaluation as formulas.
  qint64 expiredBeforeNs = 0;  ///< The store's horizon, if the file lacks expired data.
};

struct LotRunsQuery {
  QString lot;
  bool operator==(const LotRunsQuery&) const = default;
};
struct LotRuns {
  struct Row {
    QString sensor;
    QString unit;
    RunValues values;
    bool isComplete = true;
    bool isExpired = false;  ///< True if the readings have expired without complete statistics.
  };
  QList<std::pair<RunInfo, QList<Row>>> runs;  ///< Oldest first.
  QList<QString> warnings;  ///< Reasons why runs may be missing, or may belong to another lot.
};

}  // namespace cohort::console
