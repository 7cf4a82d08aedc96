/// Rows, time filters and CSV export for the Audit screen.
#pragma once

#include <optional>

#include "console/models/common/row_table.h"
#include "console/models/common/time_text.h"
#include "console/models/operations/audit_trail.h"
#include "console/models/operations/command_draft.h"
#include "console/models/state/plant_state.h"

namespace cohort::console {

/// The console's cached copy of the audit trail, updated incrementally.
class AuditLog {
 public:
  /// Returns the next request. The requested range overlaps the cache by one record, so that the
  /// hash chain can be verified across replies.
  AuditQuery next() const { return {last_}; }
  void take(const AuditPart& part);
  const QList<AuditRow>& rows() const { return rows_; }
  /// Describes the result of the hash chain check.
  QString chainStatusText() const;
  bool isBroken() const { return !broken_.isEmpty(); }

 private:
  QList<AuditRow> rows_;
  quint64 first_ = 0;
  quint64 last_ = 0;
  QString broken_;
};

/// Describes the command, such as "Stop emulsion on gamma" or "Hold lot A-061".
QString auditActionText(const PlantState& state, const AuditRow& row);
/// Returns the row's action and target. The action is catalog::kNoAction if it has no number.
CommandDraft draftOf(const AuditRow& row);
/// Formats the changed values, such as "priority normal → hot".
QString auditChanges(const AuditRow& row);
QString auditOutcome(const AuditRow& row);
/// Builds audit rows from a recording's commands, because recordings do not contain an audit trail.
QList<AuditRow> auditOf(const QList<CommandRecord>& commands);

QList<Column> auditColumns();
/// Groups the commands that make up one action: draining a host or returning it to service sends
/// one command for each service. Commands that did not succeed stay separate.
QList<QList<AuditRow>> groupAuditRows(const QList<AuditRow>& rows);
/// Returns one row per group, newest first. The row id is the group's first record number.
QList<TableRow> auditTable(const PlantState& state, const QList<AuditRow>& rows, Zone zone);

/// A filter with an optional time range: "last night", "yesterday", "today", "last hour" or
/// "last 2 h".
struct TimedFilter {
  qint64 fromMs = 0;
  qint64 toMs = 0;  ///< Zero if the filter has no time range.
  QString rest;     ///< The filter text without the time range.
};
TimedFilter timedFilter(const QString& text, qint64 nowMs, Zone zone);

/// Formats the rows as CSV (RFC 4180) with a header. Escapes cells that a spreadsheet would
/// evaluate as formulas, and adds their number to `guardedCells` if it is not null.
QByteArray auditCsv(const PlantState& state, const QList<AuditRow>& rows,
                    std::int64_t* guardedCells = nullptr);
/// Formats one CSV line, escaping cells in the same way as auditCsv().
QByteArray csvLine(const QStringList& cells, std::int64_t* guardedCells = nullptr);

}  // namespace cohort::console
