/// The queries of the Operate screen, which mirror services/scheduling/operate/api.h. Part of
/// history_question.h. All times are plant times.
#pragma once

#include <QList>
#include <QStringList>
#include <optional>

namespace cohort::console {

struct ScanQuery {
  QString text;
  bool operator==(const ScanQuery&) const = default;
};

/// The object that a scanned text names. Both names are empty if there is none.
struct ScanResult {
  QString station;
  QString lot;
  bool isScrappedWafer = false;
};

struct OperateQuery {
  QString station;  ///< May be empty.
  QStringList lots;
  bool operator==(const OperateQuery&) const = default;
};

/// A lot's position in its route.
struct StepPosition {
  int step = 0;
  int pass = 0;
  QString operation;  ///< Empty if the step has no label.
  QString recipe;     ///< Empty if the lot has no step left.
  bool operator==(const StepPosition&) const = default;
};

struct QueueEntry {
  QString name;
  QString product;
  QString priority;
  int wafers = 0;
  StepPosition position;
  qint64 waitMs = 0;
  std::optional<qint64> queueTimeLeftMs;  ///< Negative if the limit has been exceeded.
  bool canTrackIn = false;
  QString refusal;          ///< Reason why the lot cannot be tracked in at the selected station.
  bool isToolBusy = false;  ///< True if the station's current job is that reason.
  QString warning;
  bool needsTravelerCheck = false;
};

/// A lot's part in a job that has not ended.
struct JobEntry {
  QString lot;
  QString station;
  StepPosition position;
  QString user;
  qint64 sinceMs = 0;
};

struct OperateStation {
  QString name;  ///< Empty if the query named no station.
  QString state;
  QString reason;
  bool isManual = false;
  bool needsTrackIn = false;
  int loadPorts = 0;  ///< Number of ports from which a track-in must choose.
  QList<JobEntry> running;
  QList<QueueEntry> queue;
  int queueLength = 0;  ///< May exceed the size of `queue`.
};

/// A measurement that a track-out must supply.
struct PlannedValue {
  QString name;
  QString unit;
  bool isPassFail = false;
  std::optional<double> low;
  std::optional<double> high;
  std::optional<double> target;
  int wafers = 1;  ///< Minimum number of wafers.
  int sites = 1;   ///< Number of values per wafer; zero if any number is allowed.
  bool operator==(const PlannedValue&) const = default;
};

/// Wafer IDs with their slots, sorted by slot.
using WaferSlots = QList<std::pair<int, QString>>;

struct OperateLot : QueueEntry {
  QString status;
  QString hold;  ///< Reasons of the holds that have begun.
  QString box;
  WaferSlots waferSlots;
  QString module;
  QString instructions;
  QStringList materials;
  QString mask;
  QStringList allowedTools;
  int maxBatchLots = 1;
  QList<PlannedValue> values;
  std::optional<JobEntry> job;
  bool canTrackOut = false;
  bool canAbort = false;
  StepPosition undoable;  ///< The step whose track-out can be undone; its number is zero if none.
};

struct OperateData {
  OperateStation station;
  QList<OperateLot> lots;
};

}  // namespace cohort::console
