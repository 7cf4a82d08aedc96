/// The queries of the Operate screen, which mirror services/clients/scheduling/operate/api.h. Part
/// of history_question.h. All times are plant times.
#pragma once

#include <QList>
#include <QMap>
#include <QStringList>
#include <optional>

namespace cohort::console {

struct ScanQuery {
  QString text;
  bool operator==(const ScanQuery&) const = default;
};

/// The object that a scanned text names. All fields are unset if the text is unknown.
struct ScanResult {
  QString station;
  QString lot;
  bool isScrappedWafer = false;
  bool isMask = false;
  QStringList materials = {};  ///< The materials for which the text has been used as a batch ID.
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
  QString hold;                           ///< Reasons of the holds that have begun.
  bool isUnresolved = false;  ///< True if the lot is held until its last job is resolved.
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

/// A value of a track-out that was undone.
struct VoidValue {
  QString quantity;
  int slot = 0;
  int site = 1;
  double value = 0;
};

struct OperateLot : QueueEntry {
  QString status;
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
  QMap<QString, QString> lastBatches;  ///< The batch IDs that were used last, keyed by material.
  QStringList otherJobLots;            ///< The other lots that are still in `job`.
  qint64 startedMs = 0;                ///< Start of the step that awaits its track-out.
  std::optional<qint64> endedMs;       ///< End of that step, if it has been recorded.
  QList<VoidValue> voidValues;
};

struct OperateData {
  OperateStation station;
  QList<OperateLot> lots;
};

}  // namespace cohort::console
