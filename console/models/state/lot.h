/// A lot as reported by the scheduling service. Part of plant_state.h.
#pragma once

#include <QList>
#include <QString>

#include "console/models/common/compact_string.h"

namespace cohort::console {

/// The coarse state of a lot. Recordings store this enum, CommandAction and CommandPhase by number
/// (services/clients/playback/README.md), so add new enumerators at the end.
enum class LotStage {
  kWaiting,
  kMoving,
  kProcessing,
  kHeld,
  kFinished,
  kCancelled,
  kOther  ///< A state introduced by a later version; see Lot::word.
};

/// The status of a lot. All times are in plant time. Older recordings lack the fields after
/// `holdReason`.
struct Lot {
  QString name;
  CompactString product;
  int step = 0;  ///< Current step, counted from 1.
  int stepsDone = 0;
  LotStage stage = LotStage::kWaiting;
  CompactString station;  ///< Empty if the lot is not at a station.
  CompactString area;
  qint64 releasedMs = 0;
  qint64 finishedMs = 0;  ///< Zero until the lot is completed.
  /// Reason for the hold. Also set if the hold takes effect only after the current step.
  CompactString holdReason;

  CompactString word;      ///< State name from the scheduling service, such as "awaiting-move".
  CompactString priority;  ///< "normal", "hot" or "super-hot".
  qint64 dueMs = 0;
  qint64 deadlineMs = 0;  ///< Queue-time deadline; zero if no limit applies.
  qint64 sinceMs = 0;     ///< Time of the last state change.
  int steps = 0;          ///< Number of steps in the route; zero if unknown.
  int pass = 0;           ///< Number of reworks.
  int wafers = 0;
  CompactString carrier;
  CompactString parent;  ///< Lot that this one was split from.
  CompactString into;    ///< Lot that this one was merged into.
  CompactString route;   ///< Description of the route version, if it is not the current one.
  int routeVersion = 0;  ///< Number of that version; zero if it is the current one or unknown.
  /// True if the lot has completed all steps and only needs to be transferred to the exit.
  bool isLeaving = false;
  bool outcomeUnknown = false;  ///< True if a user must resolve the outcome of the last job.
  qint64 waitUntilMs = 0;  ///< End of the timed wait before the next step; zero if there is none.
  bool operator==(const Lot&) const = default;
};

/// Returns true if the lot has left the plant.
inline bool isOver(const Lot& lot) {
  return lot.stage == LotStage::kFinished || lot.stage == LotStage::kCancelled;
}

}  // namespace cohort::console
