/// The texts and list rows of the Operate screen.
#pragma once

#include "console/models/common/time_text.h"
#include "console/models/history/operate_queries.h"
#include "console/models/shell/area_filter.h"
#include "console/models/state/plant_state.h"

namespace cohort::console {

using SelectedLots = std::vector<scheduling::LotStep>;

/// A lot's position in its route.
struct StepPosition {
  qint64 step = 0;
  qint64 pass = 0;
  std::string operation;  ///< Empty if the step has no label.
  std::string recipe;     ///< Empty if the lot has no step left.
  bool operator==(const StepPosition&) const = default;
};

/// Returns the position of a queued or running lot.
StepPosition positionOf(const auto& lot) {
  return {lot.step, lot.pass, lot.operation, lot.recipe};
}
/// Returns the step whose track-out can be undone.
inline StepPosition undoableStep(const scheduling::LotStep& lot) {
  return {lot.undoable_step, 0, lot.undoable_operation, {}};
}
inline QString nameOf(const scheduling::QueuedLot& lot) {
  return toQString(lot.lot);
}
inline QString maskOf(const scheduling::LotStep& lot) {
  return toQString(lot.next_step.mask);
}

/// Names a step: "op 1090", or "step 5" if it has no label.
QString stepName(const StepPosition& position);
/// Names a step with its recipe, such as "op 1090, GATE-OX". The pass is left out,
/// because it stays raised for all steps after an undo or rework.
QString positionText(const StepPosition& position);
/// Lists the tools that may run the lot's step, such as "WET-1 or WET-2".
QString allowedToolsText(const scheduling::LotStep& lot);
/// Describes the lot's situation, without advice for the command line.
QString lotStatusText(const scheduling::LotStep& lot);
/// Prevents line breaks within names and ranges, such as "WET-OX-500" and "1–4".
QString withUnbrokenNames(QString text);
/// Names the selected lots and their step, such as "2649-01 · op 1090, GATE-OX".
QString lotsTitle(const SelectedLots& lots);
/// Describes the lot's product, box and slots, and where it is being processed or must go.
QString lotFactsText(const PlantState& state, const scheduling::LotStep& lot, Zone zone);
/// Returns the instructions for a batch. If they differ, each is preceded by its lot's name.
QString instructionsText(const SelectedLots& lots);
/// Formats a heading such as "thickness: 9 to 11 nm, target 10".
QString plannedValueText(const scheduling::PlannedValueRow& planned);

/// A row of the list beside the lot: a tool, a running lot or a queued lot.
struct OperateRow {
  QString name;
  bool isStation = false;
  QString status;  ///< Short text beside the name.
  QString detail;
  QString note = {};  ///< A third line; usually empty.
  bool isUrgent = false;
  bool isBlocked = false;  ///< True if the lot could not be tracked in even if the tool were free.
  bool operator==(const OperateRow&) const = default;
};

inline constexpr qsizetype kMaxToolRows = 200;

/// Lists the running lots, then the dispatch list.
QList<OperateRow> queueRows(const PlantState& state, const scheduling::StationQueue& station,
                            Zone zone);
/// Lists the tools that need a track-in, starting with those that have lots. If `only` is not
/// empty, lists only those tools.
QList<OperateRow> toolRows(const PlantState& state, const QStringList& only,
                           const AreaFilter& area = {});
/// Returns the text below a list of `rows` rows, which says why it is empty or incomplete.
/// `stationName` is empty if the list shows tools.
QString listNote(const PlantState& state, const QString& stationName,
                 const scheduling::StationQueue& station, qsizetype rows);

}  // namespace cohort::console
