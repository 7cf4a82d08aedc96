/// Checks an import against the members' retention limits, before it changes anything.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "sensors/api.h"
#include "sensors/runs/run.h"

namespace cohort::cli {

/// The data that an import adds to one class.
struct ImportSize {
  std::int64_t items = 0;  ///< Number of readings and runs.
  std::int64_t bytes = 0;  ///< Estimated size on disk.
  WallTime first = {sensors::limits::kTimeNs};

  /// Requires: the readings are sorted by time.
  void add(std::span<const sensors::Reading> readings);
  void add(const sensors::Run& run);
};
using ImportSizes = sensors::PerClass<ImportSize>;

/// Returns warnings about the effects of an import on one member's history.
/// Requires: `member` lists all hours, unless the import fits beside all of its data.
/// Errors: kRefused if the member would not keep all of the import.
Result<std::vector<std::string>> check_retention(const sensors::MemberDigest& member,
                                                 const ImportSizes& sizes, WallTime now);

/// Does the same for all members. Errors: also those of sensors::Client.
task::Task<Result<std::vector<std::string>>> check_retention(sensors::Client store,
                                                             ImportSizes sizes, WallTime now);

}  // namespace cohort::cli
