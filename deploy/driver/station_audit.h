/// What the stations did, by their own memories: the truth about what was begun how often, whatever
/// the services believe.
#pragma once

#include <filesystem>
#include <span>
#include <string>
#include <vector>

#include "deploy/driver/run_record.h"

namespace cohort::deploy {

/// Reads every memory file below the folder, those that a station has lost included (any file whose
/// name begins with "memory", or "vehicle" of a transfer controller). Returns an objection for each
/// step of a lot, or move of one, that was begun more than once, for each skipped step that a
/// station ran, and for each file that cannot be read. What may be done again: a move that was
/// withdrawn before its carriers were fetched, and, once for each of a lot's orders, what people
/// say was not done (`lots`: undone). Blocks: for the files.
std::vector<std::string> audit_stations(const std::filesystem::path& stations,
                                        std::span<const LotRecord> lots = {});

}  // namespace cohort::deploy
