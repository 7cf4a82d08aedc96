/// A lot's holds, wafers and history, requested when the user opens the lot. Part of
/// history_question.h.
#pragma once

#include <QMap>
#include <optional>

#include "console/models/state/plant_state.h"

namespace cohort::console {

struct LotDetailsQuery {
  QString lot;
  qint64 job = 0;  ///< If set, the history has only this job's record, with all its values.
  bool operator==(const LotDetailsQuery&) const = default;
};

struct LotHold {
  int number = 0;
  QString reason;
  int step = 0;       ///< Step of a future hold; zero if the hold is active.
  QString kind = {};  ///< One of catalog::kHoldKindNames; empty if a released version replies.
  QString station = {};
  bool operator==(const LotHold&) const = default;
};

/// One measured value, or the outcome of a job for one wafer.
struct WaferValue {
  QString wafer;  ///< Empty if the wafer was not identified.
  int slot = 0;   ///< Slot at the time; zero if unknown.
  int site = 0;   ///< Zero if the value is not for one site.
  double value = 0;
  QString verdict = {};  ///< If set, this text stands for the value.
  bool operator==(const WaferValue&) const = default;
};

/// A summary of one measured quantity, with the limits that applied to it.
struct MeasuredQuantity {
  QString name;
  QString unit;
  std::optional<double> mean;
  std::optional<double> low;
  std::optional<double> high;
  int count = 0;
  int outOfLimits = 0;
  QList<WaferValue> values = {};
  bool operator==(const MeasuredQuantity&) const = default;
};

/// A comment, hold, release, waiver or correction in a lot's history.
struct LotNote {
  QString kind;  ///< Name of a dispatch::NoteKind.
  int step = 0;
  qint64 atMs = 0;   ///< Plant time.
  qint64 utcMs = 0;  ///< Zero if unknown.
  QString user;
  int hold = 0;
  QString text;
  QString reason;
  QString mergedFrom = {};  ///< Former lots, if the note concerns only wafers that were merged in.
  qsizetype stepsBefore = 0;  ///< Number of step records before the note.
  bool operator==(const LotNote&) const = default;
};

struct LotStepDone {
  int step = 0;
  int pass = 0;        ///< Number of reworks before this step.
  QString station;     ///< Empty if the step was skipped.
  qint64 beginMs = 0;  ///< Start of the step, in plant time.
  qint64 endMs = 0;
  bool shortBatch = false;
  std::optional<double> measured;
  QString skipReason = {};
  // The remaining fields are empty in the records of releases 0.1 to 0.3.
  QString recipe = {};
  QString operation = {};
  QString user = {};
  QStringList materials = {};
  QList<MeasuredQuantity> quantities = {};
  QString startedBy = {};  ///< The user who tracked the lot in, if any.
  bool isVoid = false;     ///< True if the track-out was undone.
  qint64 job = 0;          ///< Zero if the step was skipped.
  qint64 beginUtcMs = 0;   ///< Zero if unknown, like `endUtcMs`.
  qint64 endUtcMs = 0;
  QList<WaferValue> waferMeans = {};  ///< Set only in records that have no quantities.
  QList<WaferValue> abnormalOutcomes = {};
  bool isAbridged = false;  ///< True if values were omitted; see LotDetailsQuery::job.
  bool operator==(const LotStepDone&) const = default;
};

/// Wafers that came into the lot through the same merges, with their history in all their lots.
struct MergedWafers {
  QStringList wafers;
  QStringList lots;  ///< Former lots, oldest first.
  QList<LotStepDone> done = {};
  QList<LotNote> notes = {};
  int omittedNotes = 0;
  bool isIncomplete = false;  ///< True if the earliest steps are no longer available.
  bool operator==(const MergedWafers&) const = default;
};

struct ScrappedWafer {
  QString wafer;
  int slot = 0;
  QString reason;
  bool operator==(const ScrappedWafer&) const = default;
};

struct LotDetails {
  QString lot;  ///< Lot name; empty if no details are available, such as during playback.
  QString why;  ///< Location and status text from the scheduling service.
  QList<LotHold> holds;
  QList<std::pair<int, QString>> wafers;  ///< Slot and wafer name, sorted by slot.
  QList<LotStepDone> done;
  QList<NewsRow> news;                  ///< Postings from the plant's record, oldest first.
  QMap<int, QString> dedications = {};  ///< Required tool, by step.
  QList<LotNote> notes = {};            ///< Notes of merged wafers, then the lot's own.
  int omittedNotes = 0;                 ///< Number of older notes.
  QStringList userTexts = {};           ///< Users' texts in `why` that may look like plant time.
  QList<MergedWafers> groups = {};
  QList<ScrappedWafer> scraps = {};
  bool isIncomplete = false;  ///< As in MergedWafers.
  QString seen = {};          ///< The lot's state and step, for CommandDraft::seen.
  bool operator==(const LotDetails&) const = default;
};

}  // namespace cohort::console
