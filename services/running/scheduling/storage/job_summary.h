/// The jobs in a lot's history, and the summary that lets a trace skip lots without reading them
/// (services/running/scheduling/archive.md).
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "services/plant_book/types/lot.h"

namespace cohort::services::scheduling {

/// A closed interval of milliseconds. It is empty by default.
struct TimeSpan {
  std::int64_t first_ms = std::numeric_limits<std::int64_t>::max();
  std::int64_t last_ms = std::numeric_limits<std::int64_t>::min();

  bool empty() const { return first_ms > last_ms; }
  bool overlaps(const TimeSpan& other) const {
    return std::max(first_ms, other.first_ms) <= std::min(last_ms, other.last_ms);
  }
  void extend(const TimeSpan& other) {
    first_ms = std::min(first_ms, other.first_ms);
    last_ms = std::max(last_ms, other.last_ms);
  }
};

/// A job that a station ran, or may have run, on a lot. It refers to the record that it describes.
struct JobView {
  std::uint16_t step;
  std::string_view station;
  const dispatch::StepDetails& details;
  TimeSpan plant_times;
  /// Lower bound on the start time, set if the exact plant time was not recorded.
  /// `plant_times.first_ms` is then the upper bound.
  std::optional<dispatch::PlantTime> earliest_start_ms = std::nullopt;

  /// Returns an empty span if the record has no UTC times.
  TimeSpan utc_times() const;
  /// Returns true if the job's materials were not recorded. Its recipe may be missing too.
  bool lacks_details() const {
    return details.recipe_version.empty() && details.content_version.empty() &&
           details.started_by.empty() && details.materials.empty();
  }
};

/// Returns no value for a skipped step.
std::optional<JobView> job_of(const dispatch::StepRecord& record);
/// Returns no value unless the note records an unfinished job.
std::optional<JobView> job_of(const dispatch::LotNote& note);

/// A fixed-size summary of any number of jobs. It may report a name that no job has, but it never
/// omits one. Summaries are stored, so changing the hash or the sizes needs a new index table.
struct JobSummary {
  enum class Key : std::uint8_t { kMaterial, kStation, kRecipe };
  /// Materials have a Bloom filter of their own, so that long routes do not make it less selective.
  static constexpr std::size_t kMaterialBytes = 384;
  static constexpr std::size_t kOtherBytes = 512;

  std::array<std::uint8_t, kMaterialBytes + kOtherBytes> bits{};
  TimeSpan dated;       ///< UTC times of the jobs that have them.
  TimeSpan undated;     ///< Plant times of the other jobs.
  TimeSpan undetailed;  ///< Plant times of the jobs that lack details.

  void add(const JobView& job);
  void add(const JobSummary& other);
  /// Extends the periods by the time of an entry other than a job. `utc_ms` may be zero.
  void add_time(std::int64_t utc_ms, dispatch::PlantTime plant_ms);
  /// Makes the summary match every name and period, for a history that cannot be summarized.
  void match_everything();
  bool may_contain(Key key, std::string_view name) const;
};

/// The keys by which the archive's index finds a closed lot.
inline constexpr std::string_view kUnshippedKey = "unshipped";
std::string wafer_key(std::string_view id);
std::string attribute_key(std::string_view item);  ///< `item` is "KEY=VALUE".
std::vector<std::string> index_keys(const dispatch::Lot& lot);

}  // namespace cohort::services::scheduling
