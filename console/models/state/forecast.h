/// Simulated forecast for the lots and stations of the running plant. Part of plant_state.h.
#pragma once

#include <QHash>
#include <QList>
#include <QString>
#include <QStringList>

namespace cohort::console {

/// Mean, earliest and latest completion time of a lot over several simulation runs, in plant time.
/// All are zero unless the lot completes in every run.
struct LotEta {
  QString lot;
  qint64 meanMs = 0;
  qint64 firstMs = 0;
  qint64 lastMs = 0;
  bool operator==(const LotEta&) const = default;
};

struct PlannedJob {
  QString station;
  QStringList lots;
  int step = 0;
  qint64 beginMs = 0;  ///< Start time; in the past if the job is already running.
  qint64 endMs = 0;
  bool operator==(const PlannedJob&) const = default;
};

struct Forecast {
  qint64 plantMs = 0;  ///< Plant time at which the simulation starts; zero if there is no forecast.
  int runs = 0;
  QList<LotEta> lots;  ///< Lots in WIP, sorted by name.
  /// The next kMaxPlannedJobs jobs in the first simulation run, sorted by start time.
  QList<PlannedJob> jobs;
  int backTestLots = 0;  ///< Number of earlier forecasts in the back-test.
  /// Fraction of back-tested forecasts whose range contained the actual result.
  double backTestHitRate = 0;
  QString missing;        ///< Reason the forecast cannot be updated; empty if there is no error.
  QStringList omissions;  ///< Features of the plant that were not simulated.
  bool operator==(const Forecast&) const = default;
};
inline constexpr qsizetype kMaxPlannedJobs = 4'000;

/// Returns the lot's ETA, or null if there is no forecast or the lot is not expected to complete.
const LotEta* findEta(const Forecast& outlook, const QString& lot);

/// Returns a line that names the omissions, preceded by a line break, or an empty string.
QString omissionsSuffix(const QStringList& omissions);

/// An index of the planned jobs by lot and step. The forecast must outlive the index.
class PlannedJobIndex {
 public:
  explicit PlannedJobIndex(const Forecast& outlook);
  /// Returns the lot's earliest job at the step, or null if the forecast has none.
  const PlannedJob* find(const QString& lot, int step) const { return jobs_.value({lot, step}); }

 private:
  QHash<std::pair<QStringView, int>, const PlannedJob*> jobs_;
};

}  // namespace cohort::console
