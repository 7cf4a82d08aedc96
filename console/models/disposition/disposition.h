/// The lots and tools that a run on a control chart concerns, and the decisions about them
/// (docs/guide/control-charts.md).
#pragma once

#include "console/models/charts/control_chart.h"
#include "console/models/common/row_table.h"
#include "console/models/history/run_queries.h"
#include "console/models/operations/command_batch.h"
#include "console/models/state/lot_details.h"

namespace cohort::console {

/// A selected run with its lots. For a violation, these are the lots since the last good run.
struct RunReview {
  ChartRun run;
  QString chart;  ///< Name of the saved chart; empty for a new chart.
  QString sensor;
  QString station;
  QString recipe;
  QStringList lots;  ///< Named as they were at the charted step.
  /// The plotted run of each lot that has one.
  QMap<QString, ChartRun> runOfLot;
  QString lastGoodRun;        ///< Empty if unknown.
  QString caveat;             ///< Reason why lots may be missing; empty if none are.
  QList<LotDetails> details;  ///< The plant's reply for lotsToRead(); empty until it arrives.
};

/// Returns the review of a run, without details, or no value if the chart lacks the run.
std::optional<RunReview> reviewRun(const ControlChart& chart, const QString& run);
/// Returns the review's lots, and the lots that may contain their wafers after splits and merges.
QStringList lotsToRead(const PlantState& state, const RunReview& review);

QList<Column> affectedLotColumns();
/// Lists the review's lots, and those that have received their wafers since the charted step.
QList<TableRow> affectedLotRows(const PlantState& state, const RunReview& review);

/// A tool that may have caused the violation.
struct SuspectTool {
  QString name;
  int lots = 0;           ///< Number of lots whose previous step it ran; zero for the charted tool.
  qint64 firstJobMs = 0;  ///< Earliest track-in of the review's lots, in UTC; zero if unknown.
};
/// Lists the charted tool and, if that only measures, the tools of the previous process step.
QList<SuspectTool> suspectTools(const PlantState& state, const RunReview& review);
/// Selects the run of a previous-step tool, preferably for one of `lots`.
RunComparisonQuery upstreamRun(const PlantState& state, const RunReview& review,
                               const QString& tool, const QStringList& lots);

enum class Disposition { kUseAsIs, kRemeasure, kRework, kScrap, kHold };
QString dispositionTitle(Disposition disposition);
/// Returns the command whose permission the disposition needs.
CommandAction dispositionAction(Disposition disposition);
CommandBatch dispositionBatch(const PlantStatePtr& state, const RunReview& review,
                              Disposition disposition, const QStringList& lots);
CommandBatch stopToolBatch(const PlantState& state, const RunReview& review, const QString& tool);

}  // namespace cohort::console
