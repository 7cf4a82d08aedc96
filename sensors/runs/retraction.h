/// Finds the measured values that belong to void runs, and marks them as bad
/// (sensors/runs/README.md#void-runs).
#pragma once

#include <vector>

#include "sensors/protocol/changes.h"
#include "sensors/runs/run.h"
#include "sensors/store/store.h"

namespace cohort::sensors {

/// Returns a "retract" change for up to `limit` void marks that have not had one yet. A mark waits
/// until its run is stored. Errors: those of the store.
Result<std::vector<ChangeRequest>> find_retractions(const StoreView& store, std::size_t limit);

/// Stores a bad reading in place of each withdrawn value, so that forwarded copies are corrected
/// too. Then records that the mark is done. Errors: kIo, kCorrupt.
Result<void> finish_retraction(Store& store, const ChangeRequest& request);

}  // namespace cohort::sensors
