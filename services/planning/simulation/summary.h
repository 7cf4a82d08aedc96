/// Means and confidence intervals over several runs of the same fab.
#pragma once

#include <array>
#include <cmath>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "services/planning/simulation/result.h"

namespace cohort::services::simulation {

/// The mean over runs with different seeds.
struct Estimate {
  std::optional<double> mean;  ///< Empty if no run has a value.
  std::optional<double> ci95;  ///< Half-width of the 95 % interval; empty for a single run.

  /// Returns true if the interval excludes zero. A single run is never significant.
  bool is_significant() const { return mean && ci95 && std::abs(*mean) > *ci95; }
};

Estimate estimate_of(std::span<const double> values);

/// The cycle time percentiles that are reported.
inline constexpr std::array kPercentiles = {50, 90, 95, 99};

/// Results for one lot type, or for all lots. docs/simulation.md defines the figures.
struct TypeSummary {
  std::string lot_type;
  Estimate cycle_time_days;
  CycleTimeHistogram cycle_times;  ///< Cycle times from all runs.
  Estimate measured_lots;          ///< Number of lots per run whose cycle time was measured.
  std::optional<double> raw_process_days;
  Estimate x_factor;
  Estimate finished_a_day;
  Estimate wafer_outs_per_week;
  Estimate on_time;  ///< On-time fraction of the lots that are completed or overdue.

  std::optional<double> percentile_days(int percent) const;
};

struct GroupSummary {
  std::string group;
  std::uint32_t tools = 0;
  Estimate busy;    ///< Processing and setup, as a fraction of uptime.
  Estimate set_up;  ///< Setup time. This field and the next three are fractions of total time.
  Estimate down;
  Estimate repair;
  Estimate maintenance;
  Estimate queue_hours;  ///< Mean queue time per lot.
  double off_shift = 0;  ///< Fraction of total time outside the working hours.
};

struct CrewSummary {
  std::string crew;
  std::uint32_t people = 0;
  Estimate busy;  ///< Working time, as a fraction of shift time without breaks.
};

struct Summary {
  std::uint32_t days = 0;
  std::uint32_t warm_up = 0;  ///< Warm-up days.
  std::uint32_t seeds = 0;
  std::vector<TypeSummary> lots;
  TypeSummary total;
  std::vector<GroupSummary> groups;  ///< Per-group statistics, excluding pure-delay groups.
  std::vector<CrewSummary> crews;
  Estimate starts_per_day;
  Estimate wafer_starts_per_week;
  Estimate lots_in_fab;
  Estimate wafers_in_fab;
  Estimate queue_times_over_a_day;
  Estimate scrapped_a_day;
};

/// Summarizes the runs. Requires: all are runs of `fab` and have the same length.
Summary summarise(const Fab& fab, std::span<const RunResult> runs);

/// Relative changes between two sets of runs.
struct Changes {
  std::vector<Estimate> cycle_times;  ///< Change for each lot type.
  Estimate cycle_time;
  Estimate wafer_outs;
  Estimate wip;
};

/// Estimates the changes, pairing runs by seed. Requires: both sets have the same lot types and
/// length, and are sorted by seed.
Changes paired_changes(std::span<const RunResult> before, std::span<const RunResult> after);

}  // namespace cohort::services::simulation
