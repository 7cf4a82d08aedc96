/// A lot's holds, wafers and history, requested when the user opens the lot. Part of
/// history_question.h.
#pragma once

#include "console/models/common/replies.h"
#include "console/models/state/plant_state.h"

namespace cohort::console {

struct LotDetailsQuery {
  QString lot;
  qint64 job = 0;  ///< If set, the history has only this job's record, with all its values.
  bool operator==(const LotDetailsQuery&) const = default;
};

/// The scheduling service's reply. `lot` is empty if no details are available, such as during
/// playback.
struct LotDetails : scheduling::LotDetail {
  QList<NewsRow> news = {};   ///< Postings from the plant's record, oldest first.
  bool isIncomplete = false;  ///< True if the earliest steps are no longer available.
  bool operator==(const LotDetails&) const = default;

  QString name() const { return toQString(lot); }
};

}  // namespace cohort::console
