/// Requests that concern several lots at once, and their replies. Part of history_question.h.
#pragma once

#include "console/models/operations/command_draft.h"
#include "console/models/state/lot_details.h"

namespace cohort::console {

/// Requests the preview of each command. The previews are independent of each other.
struct PreviewQuery {
  QList<CommandDraft> drafts;
  bool operator==(const PreviewQuery&) const = default;
};
struct Previews {
  QList<Foresight> previews;  ///< One for each draft.
};

/// Requests the details of several lots, without their news.
struct LotSetQuery {
  QStringList lots;
  bool operator==(const LotSetQuery&) const = default;
};
struct LotSet {
  QList<LotDetails> lots;  ///< Omits the lots that the plant does not know.
};

/// Traces the wafers that a tool, material or recipe has affected (docs/guide/recalls.md).
struct RecallQuery {
  catalog::Arguments filter;  ///< The keys are station, material, recipe, from_ns and to_ns.
  bool holdsLots = false;     ///< True to hold the traced WIP. This is safe to repeat.
  QString reason = {};        ///< Empty for the default reason.
  QString user = {};          ///< Name to record if nobody is logged in.
  bool operator==(const RecallQuery&) const = default;
};
struct RecallResult {
  /// The traced wafers of one lot that have the same status.
  struct Row {
    QString lot;
    QString status;  ///< "wip", "finished", "shipped", "scrapped" or "cancelled".
    int wafers = 0;
    QString firstJob = {};    ///< Step and tool of the first wafer's first matching job.
    qint64 firstJobMs = 0;    ///< Track-in of that job, in UTC.
    QString holdResult = {};  ///< "held", "already-held", "closed" or "failed"; empty in a preview.
    QString holdDetail = {};
  };
  QList<Row> rows;  ///< WIP first.
  QStringList warnings;
};

}  // namespace cohort::console
