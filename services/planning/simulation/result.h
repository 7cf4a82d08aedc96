/// Results of one simulation run. All values are integers, so a seed gives the same result on any
/// host and with any number of threads.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "services/planning/simulation/cycle_time_histogram.h"
#include "services/planning/simulation/lot_ledger.h"
#include "services/planning/simulation/tool_activity.h"
#include "services/plant_book/dispatching/fab.h"

namespace cohort::services::simulation {

/// Statistics for the lots of one type that started after RunResult::warm_up.
struct TypeResult {
  std::uint64_t released = 0;  ///< Number of lots started, including during warm-up.
  std::uint64_t finished = 0;
  std::uint64_t on_time = 0;
  std::uint64_t late = 0;  ///< Number of lots completed after their due date.
  std::uint64_t scrapped = 0;
  std::uint64_t overdue = 0;  ///< Number of overdue lots still in WIP at the end of the run.
  Ms cycle_time = 0;          ///< Total cycle time of the completed lots.
  CycleTimeHistogram cycle_times;
  std::uint64_t outs = 0;  ///< Number of lots completed after the warm-up, whenever they started.
  std::uint64_t wafer_outs = 0;
  bool operator==(const TypeResult&) const = default;
};

/// Totals for all tools in a group, counted from RunResult::measured_from.
struct GroupResult {
  Ms busy = 0;  ///< Processing and setup time, excluding downtime.
  Ms changeovers = 0;
  Ms repairs = 0;
  Ms maintenance = 0;
  std::uint64_t starts = 0;  ///< Number of track-ins.
  Ms waited = 0;             ///< Total queue time of the lots counted in `starts`.
  std::uint64_t queued_at_end = 0;
  bool operator==(const GroupResult&) const = default;
};

/// Statistics at the end of a day.
struct DayResult {
  std::uint32_t lots_in_fab = 0;
  std::uint32_t finished = 0;  ///< Number of lots completed during the day.
  bool operator==(const DayResult&) const = default;
};

struct RunResult {
  std::uint64_t seed = 0;
  Ms length = 0;
  Ms warm_up = 0;
  Ms measured_from = 0;
  std::vector<TypeResult> types;
  std::vector<GroupResult> groups;
  std::vector<Ms> crew_work;           ///< Working time of each crew, counted from `measured_from`.
  std::uint64_t lot_steps = 0;         ///< Total number of steps started by all lots.
  std::uint64_t queue_times_over = 0;  ///< Queue-time limit violations after the warm-up.
  std::uint64_t lots_at_end = 0;
  LotFlow flow;            ///< Totals after the warm-up.
  std::uint64_t outs = 0;  ///< Number of lots completed after the warm-up, including initial WIP.
  std::uint64_t wafer_outs = 0;
  std::vector<DayResult> days;
  /// Tool activity on the last day, if RunOptions::records_last_day is set.
  std::vector<ToolActivity> last_day;

  /// Returns the length of the overlap between [from, to) and the measurement period.
  Ms measured(Ms from, Ms to) const {
    return std::max<Ms>(0, std::min(to, length) - std::max(from, measured_from));
  }
  bool operator==(const RunResult&) const = default;
};

}  // namespace cohort::services::simulation
