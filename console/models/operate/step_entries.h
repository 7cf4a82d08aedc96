/// What an operator enters for a track-in or track-out, and the commands that result.
#pragma once

#include "console/models/operate/value_sheet.h"
#include "console/models/operations/command_draft.h"

namespace cohort::console {

/// Returns the materials whose batch IDs a track-in of these lots must supply.
QStringList materialsOf(const QList<OperateLot>& lots);

struct TrackInEntries {
  QMap<QString, QString> batches;  ///< Batch IDs, keyed by material.
  QMap<QString, int> ports;        ///< Load ports, keyed by lot.
  QString mask;                    ///< The mask, once it has been scanned.
  QStringList checkedTravelers;    ///< Lots whose travelers the operator has checked.

  /// Says what the operator must enter next. Returns an empty string if nothing remains.
  QString missing(const OperateStation& station, const QList<OperateLot>& lots) const;
  /// Requires: `lots` is not empty.
  CommandDraft draft(const OperateStation& station, const QList<OperateLot>& lots) const;
};

struct TrackOutEntries {
  StepPosition position;  ///< The step for which the values were typed.
  ValueSheet values;
  QString comment;

  CommandDraft draft(const QString& lot) const;
};

CommandDraft abortDraft(const OperateLot& lot, bool isNotStarted);
CommandDraft undoDraft(const OperateLot& lot);

}  // namespace cohort::console
