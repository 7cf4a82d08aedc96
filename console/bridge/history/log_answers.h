/// Serves the History and Charts screens from logs that were read into a local store.
#pragma once

#include <memory>
#include <span>

#include "console/models/history/open_logs.h"
#include "sensors/runs/run.h"
#include "sensors/store/store.h"

namespace cohort::console {

/// Returns the sensors, runs and number of readings. The caller fills in the other fields.
OpenLogs describeLogs(const sensors::StoreView& store, std::span<const sensors::Run> runs);

inline constexpr std::size_t kMaxRankedRuns = 1'000;

/// Sets the ranking and the findings of `logs`, as `cohort history compare` computes them.
/// Requires: `runs` is sorted by time. Blocks: until all runs have been compared.
void rankLoggedRuns(std::shared_ptr<const sensors::StoreView> store,
                    std::span<const sensors::Run> runs, OpenLogs& logs);

/// Handles a request with the code that serves a plant. Blocks: until the store has been read.
HistoryAnswer answerFromLogs(std::shared_ptr<const sensors::StoreView> store,
                             const HistoryQuestion& question);

}  // namespace cohort::console
