/// A lot's progress along its route: completed, current and planned steps.
#pragma once

#include "console/models/common/time_text.h"
#include "console/models/state/lot_details.h"

namespace cohort::console {

struct StepProgress {
  /// kSkipped also stands for a void record.
  enum class Kind { kDone, kSkipped, kNow, kPlanned };
  Kind kind = Kind::kPlanned;
  int step = 0;
  QString recipe;      ///< Recipe name; empty if unknown.
  QString station;     ///< Station name; empty if not yet known.
  qint64 beginMs = 0;  ///< Start of the step in plant time; zero if unknown.
  qint64 endMs = 0;
  bool isLate = false;      ///< True if the step ends after the lot's due time.
  QString remark;           ///< Additional note, such as "measured 9.4 nm".
  bool hasStarted = false;  ///< True if this is the current step, and the lot is tracked in.
  QString operation = {};   ///< The op's label; empty if it has none.
  bool operator==(const StepProgress&) const = default;
  bool isPast() const { return kind == Kind::kDone || kind == Kind::kSkipped; }
};

/// Lists the lot's steps. If `details` is empty, the completed steps are reconstructed from news
/// postings.
QList<StepProgress> routeProgress(const PlantState& state, const Lot& lot,
                                  const LotDetails& details);
/// Returns a title such as "S3 etch-oxide".
QString stepTitle(const StepProgress& step);
/// Formats the step's times, such as "08:10 to 08:31". Estimates are prefixed with "~".
QString stepTimesText(const PlantState& state, const StepProgress& step, Zone zone);

/// Describes the wafers, such as "25 wafers in carrier FOUP-12". Returns an empty string if the
/// wafer count is unknown, as in older recordings.
QString wafersText(const Lot& lot);

struct ListedNote : scheduling::NoteRow {
  QString mergedFrom = {};  ///< Former lots, if the note concerns only wafers that were merged in.
};
/// Lists the notes that merged wafers received in their former lots, then the lot's own.
QList<ListedNote> listNotes(const LotDetails& details);
/// Describes a note, such as "Hold 2 released: recipe check; reason: recipe is correct".
QString noteText(const ListedNote& note);
/// Returns one line per hold, such as "Future hold at S5: recipe check".
QStringList holdLines(const FabInfo& fab, const Lot& lot, const LotDetails& details);

}  // namespace cohort::console
