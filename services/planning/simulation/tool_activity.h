/// Records tool activity during part of a run, for the Gantt chart.
#pragma once

#include <cstdint>
#include <vector>

#include "services/plant_book/dispatching/fab.h"

namespace cohort::services::simulation {

/// An interval that a tool spends in one state.
struct ToolActivity {
  enum class What : std::uint8_t { kChangeover, kWork, kDown };
  What what = What::kWork;
  std::uint32_t tool = 0;
  Ms from = 0;
  Ms to = 0;
  std::uint32_t step = kNoStep;  ///< Step being processed; set only for kWork.
  std::uint16_t lots = 0;
  bool operator==(const ToolActivity&) const = default;
};

class ToolActivityLog {
 public:
  /// Records activity in [from, to). An empty range disables recording.
  ToolActivityLog(Ms from, Ms to) : from_(from), to_(to) {}

  bool is_open(Ms now) const { return now >= from_ && now < to_; }

  /// Records a job and its setup. The end time assumes that the tool stays up.
  void begins(const ToolActivity& work, Ms changeover) {
    if (changeover > 0) {
      activities_.push_back({.what = ToolActivity::What::kChangeover,
                             .tool = work.tool,
                             .from = work.from,
                             .to = work.from + changeover});
    }
    activities_.push_back(work);
    activities_.back().from += changeover;
  }
  /// Records downtime and extends each interrupted job by the duration of the downtime.
  void begin_downtime(std::uint32_t tool, Ms from, Ms to) {
    for (ToolActivity& activity : activities_) {
      if (activity.tool == tool && activity.what != ToolActivity::What::kDown &&
          activity.to > from) {
        activity.to += to - from;
      }
    }
    activities_.push_back(
        {.what = ToolActivity::What::kDown, .tool = tool, .from = from, .to = to});
  }

  const std::vector<ToolActivity>& activities() const { return activities_; }

 private:
  Ms from_;
  Ms to_;
  /// Recorded activities; tens of thousands per day for the largest fab.
  std::vector<ToolActivity> activities_;
};

}  // namespace cohort::services::simulation
