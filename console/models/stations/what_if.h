/// Simulation of a hypothetical station outage in the running plant. All times are plant times.
#pragma once

#include "console/models/state/forecast.h"

namespace cohort::console {

/// Number of simulation runs per scenario. The spread of the results shows the effect of random
/// failures.
inline constexpr int kWhatIfRuns = 5;
/// Maximum number of lots listed, largest delay first.
inline constexpr int kWhatIfLots = 100;

struct WhatIfQuery {
  QString station;
  qint64 downMs = 0;  ///< Length of the outage, starting now.
  bool operator==(const WhatIfQuery&) const = default;
};

/// Results of one scenario over all runs.
struct WhatIfCase {
  int minLate = 0;  ///< Minimum number of late or unfinished lots in any run.
  int maxLate = 0;
  /// Completion time of the last lot in the fastest run; zero if any run left lots unfinished.
  qint64 minLastOutMs = 0;
  qint64 maxLastOutMs = 0;
  bool operator==(const WhatIfCase&) const = default;
};

struct WhatIfLot {
  qint64 dueMs = 0;
  LotEta baseline;
  LotEta withOutage;
  qint64 delayMs() const { return withOutage.meanMs - baseline.meanMs; }
  bool operator==(const WhatIfLot&) const = default;
};

struct WhatIf {
  WhatIfQuery question;
  qint64 plantMs = 0;  ///< Plant time at which the simulation starts.
  int lotsInPlant = 0;
  qint64 meanDelayMs = 0;  ///< Mean delay per lot.
  WhatIfCase baseline;
  WhatIfCase withOutage;
  QList<WhatIfLot> lots;
  QStringList omissions;  ///< Features of the plant that were not simulated.
  bool operator==(const WhatIf&) const = default;
};

/// Formats the number of late lots as "12" or "12 to 14".
QString countRange(const WhatIfCase& one);

}  // namespace cohort::console
