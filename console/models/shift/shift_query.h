/// The Shift screen's request and its reply.
#pragma once

#include <QString>

#include "console/models/common/time_text.h"

namespace cohort::console {

struct ShiftQuery {
  qint64 fromMs = 0;
  qint64 toMs = 0;  ///< Zero for the present.
  Zone zone = Zone::kUtc;
  QString area = {};  ///< Empty for all areas.
  bool operator==(const ShiftQuery&) const = default;
};

/// A shift report, rendered as HTML by services/clients/shift.
struct ShiftReport {
  QString body;  ///< Rich text for the screen.
  QString page;  ///< Self-contained page for export.
};

}  // namespace cohort::console
