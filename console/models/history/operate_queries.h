/// The queries of the Operate screen. Part of history_question.h.
#pragma once

#include "console/models/common/replies.h"

namespace cohort::console {

/// Answered by a scheduling::ScanMatch.
struct ScanQuery {
  QString text;
  bool operator==(const ScanQuery&) const = default;
};

/// Answered by a scheduling::OperateView.
struct OperateQuery {
  QString station;  ///< May be empty.
  QStringList lots;
  bool operator==(const OperateQuery&) const = default;
};

}  // namespace cohort::console
