/// What an operator enters for a track-in or track-out, and the commands that result.
#pragma once

#include "console/models/common/time_text.h"
#include "console/models/operate/operate_text.h"
#include "console/models/operate/value_sheet.h"
#include "console/models/operations/command_draft.h"

namespace cohort::console {

/// Returns the materials whose batch IDs a track-in of these lots must supply.
QStringList materialsOf(const SelectedLots& lots);
/// Returns the batch ID that was used last for a material of these lots, or an empty string.
QString lastBatchOf(const SelectedLots& lots, const QString& material);

struct TrackInEntries {
  QMap<QString, QString> batches;  ///< Batch IDs, keyed by material.
  /// Texts in the batch fields that have not been checked yet, keyed by material.
  QMap<QString, QString> typedBatches;
  QString lastMaterial;      ///< The material whose batch was scanned last.
  QMap<QString, int> ports;  ///< Load ports, keyed by lot.
  QString mask;  ///< The mask that was scanned last, whether or not it is the right one.
  QStringList checkedTravelers;  ///< Lots whose travelers the operator has checked.

  bool hasWrongMask(const scheduling::LotStep& lot) const {
    return !mask.isEmpty() && mask != maskOf(lot);
  }
  /// Returns the materials whose batch differs from the one that was used last.
  QStringList materialsWithNewBatch(const SelectedLots& lots) const;
  /// Says what the operator must enter next. Returns an empty string if nothing remains.
  QString missing(const scheduling::StationQueue& station, const SelectedLots& lots) const;
  /// Requires: `lots` is not empty.
  CommandDraft draft(const scheduling::StationQueue& station, const SelectedLots& lots) const;
};

/// The end of a step, as a track-out states it.
struct StepEnd {
  std::optional<qint64> utcMs = std::nullopt;  ///< Unset unless the track-out is a late entry.
  QString problem = {};                        ///< What the operator must do first, if anything.
};

struct TrackOutEntries {
  StepPosition position;  ///< The step for which the values were typed.
  ValueSheet values;
  QString comment;
  // At most one of these is set; neither until the operator has chosen an end time.
  std::optional<int> minutesAgo;
  QString typedTime;

  StepEnd end(const PlantState& state, const scheduling::LotStep& lot, qint64 nowMs,
              Zone zone) const;
  CommandDraft draft(const QString& lot, const StepEnd& stepEnd) const;
};

CommandDraft abortDraft(const scheduling::LotStep& lot, bool isNotStarted);
CommandDraft undoDraft(const scheduling::LotStep& lot);

}  // namespace cohort::console
