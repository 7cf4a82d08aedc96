/// Commands for several lots that the user previews and confirms together. A batch is not atomic:
/// each lot's commands succeed or fail by themselves.
#pragma once

#include <functional>
#include <optional>

#include "console/models/operations/command_draft.h"

namespace cohort::console {

/// Maximum number of lots in a batch. This is also the size of a chart's largest excursion.
inline constexpr int kMaxBatchLots = 500;

/// The commands for one lot or tool.
struct BatchItem {
  QString name;
  /// The commands, in the order of sending. Only the first is previewed, and a failure ends them.
  QList<CommandDraft> steps = {};
  /// Commands that are only previewed. If the plant would refuse one, the item is excluded.
  QList<CommandDraft> checks = {};
  QString refusal = {};  ///< Reason for excluding the item; empty if it is included.
  QString remark = {};   ///< Description of the later steps.
};

/// A decision about a run on a control chart.
struct ChartDecision {
  QString title;    ///< Such as "Use as is".
  QString subject;  ///< Such as "chart cd, run 131".
  QString sensor;
  qint64 runEndNs = 0;
};

struct CommandBatch {
  QString title;
  QString effect;
  catalog::Command form;  ///< The fields that the user fills in.
  CommandDraft draft;     ///< Their initial values. The target supplies the choice of steps.
  /// Returns the items for the form's values.
  std::function<QList<BatchItem>(const catalog::Arguments&)> plan;
  bool needsReason = true;
  /// If set, the decision precedes the reason of every command, replaces the text of comments, and
  /// is finally added to the chart's point as an annotation.
  std::optional<ChartDecision> decision;
};

/// Returns the maximum length of the reason that the user enters for the batch.
int maxReasonLength(const CommandBatch& batch);

/// Sends the commands of a confirmed batch and collects their results.
class BatchRun {
 public:
  enum class Status { kWaiting, kRunning, kDone, kExcluded, kStopped, kFailed, kUnknown };
  struct Row {
    BatchItem item;
    Status status = Status::kWaiting;
    QString error = {};
    qsizetype doneSteps = 0;
    QString commandId = {};  ///< CommandRecord::id of the running step.
    qint64 sentMs = 0;
  };
  struct Outgoing {
    CommandDraft draft;
    QString reason;
  };

  BatchRun(const QList<BatchItem>& items, std::optional<ChartDecision> decision, QString reason);

  /// Reads the results in `state`, and returns the commands that the caller must submit now.
  QList<Outgoing> advance(const PlantState& state, qint64 nowMs);
  /// Drops the items that have not begun. The others are completed.
  void stop();
  bool isFinished() const;
  /// Returns one row per item, followed by a row for the chart's annotation once that is due.
  const QList<Row>& rows() const { return rows_; }

 private:
  Outgoing beginStep(Row& row, qint64 nowMs) const;
  void addAnnotation();
  bool hasOpenRows() const;

  QList<Row> rows_;
  std::optional<ChartDecision> decision_;
  QString reason_;
  bool isAnnotationDue_;
  qint64 id_;
};

}  // namespace cohort::console
