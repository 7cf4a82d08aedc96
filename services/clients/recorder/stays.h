/// Where lots were worked on, and when: read out of the record's entries. Pure.
///
/// Part of api.h. Requires the library record.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/time.h"

namespace cohort::services::recorder {

struct Entry;

/// The subjects about stays, as a pattern of the record; some of them have other content too.
inline constexpr const char* kStaySubjects = "lot.*";

/// One step of one or more lots at a station.
struct Stay {
  std::string station;
  int step = 0;
  std::vector<std::string> lots;
  std::vector<std::string> carriers;  ///< theirs, as far as they are in the record
  std::optional<WallTime> from;       ///< absent: it began before the entries, or a clock was set
  std::optional<WallTime> to;         ///< absent: it goes on, or its end is not in the record
  std::string operation = {};         ///< Label of the step; empty if it had none.
  std::int64_t order = 0;             ///< Number of the order that started the job.
};

/// In the order of their first mention in the record. `entries`: in the record's order; those of no
/// steps are skipped.
std::vector<Stay> stays_of(const std::vector<Entry>& entries);

}  // namespace cohort::services::recorder
