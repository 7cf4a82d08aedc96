/// A lot's holds, wafers and history, requested when the user opens the lot. Part of
/// history_question.h.
#pragma once

#include <QMap>
#include <optional>

#include "console/models/state/plant_state.h"

namespace cohort::console {

struct LotDetailsQuery {
  QString lot;
  bool operator==(const LotDetailsQuery&) const = default;
};

struct LotHold {
  int number = 0;
  QString reason;
  int step = 0;  ///< Step of a future hold; zero if the hold is active.
  bool operator==(const LotHold&) const = default;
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
  bool operator==(const LotStepDone&) const = default;
};

struct LotDetails {
  QString lot;  ///< Lot name; empty if no details are available, such as during playback.
  QString why;  ///< Location and status text from the scheduling service.
  QList<LotHold> holds;
  QList<std::pair<int, QString>> wafers;  ///< Slot and wafer name, sorted by slot.
  QList<LotStepDone> done;
  QList<NewsRow> news;                  ///< Postings from the plant's record, oldest first.
  QMap<int, QString> dedications = {};  ///< Required tool, by step.
  bool operator==(const LotDetails&) const = default;
};

}  // namespace cohort::console
