/// The book's record of the jobs that people track in and out (docs/rules/jobs.md). It is
/// empty without feature::kManualJobs.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "services/plant_book/types/lot.h"
#include "stations/job_results.h"

namespace cohort::services::dispatch {

/// The additional terms of an order that a person has tracked in.
struct TrackInTerms {
  bool is_tracked_in = false;
  /// True if only people can end the job: the tool is manual, or it has finished and values remain
  /// to be entered. The lots of such a job may be at different steps, and leave it one by one.
  bool awaits_track_out = false;
  std::vector<std::uint8_t> ports;  ///< The confirmed load port of each lot; empty if none.
  bool has_used_supplies = false;   ///< True once a lot has left the batch after being processed.
  bool operator==(const TrackInTerms&) const = default;
};

/// A step that has started, and that a track-out can complete.
struct OpenStep {
  std::string station;
  PlantTime started_ms = 0;
  /// The end that the tool has reported, or the time of a track-out that was undone.
  std::optional<PlantTime> ended_ms = std::nullopt;
  stations::JobResults tool_results = {};  ///< The values that a connected tool has reported.
  /// Time at which the tool's result arrived. The tool reports only the earliest possible end.
  std::optional<PlantTime> latest_end_ms = std::nullopt;
  /// True if `ended_ms` is only the time of an overdue track-out, and not known to be the end.
  bool is_end_assumed = false;
  bool operator==(const OpenStep&) const = default;
};

/// The state of a lot before its last track-out.
struct UndoPoint {
  OpenStep open_step;
  std::uint16_t step = 0;
  StepDetails job;
  std::vector<WaferGroup> groups;
  std::uint32_t record = 0;  ///< Position of the step's record in the lot's history.
  std::uint64_t run = 0;     ///< ManualRun::id of the track-out.
  /// The track-out placed the holds from `first_hold` up to, but excluding, `end_hold`.
  std::uint32_t first_hold = 0;
  std::uint32_t end_hold = 0;
  /// The lot's history size and pass after the track-out. If either changes, the point is invalid.
  std::uint32_t history_size = 0;
  std::uint16_t pass = 0;
  bool operator==(const UndoPoint&) const = default;
};

/// The run of one lot that a track-out has completed, or that an undo has voided.
struct ManualRun {
  std::uint64_t id = 0;  ///< StepRecord::order of the step's record.
  bool is_void = false;
  std::string station;
  std::string recipe;
  std::string lot;
  std::uint16_t step = 0;
  std::vector<std::uint8_t> wafer_slots;
  PlantTime started_ms = 0;
  PlantTime completed_ms = 0;
  std::vector<QuantityValues> quantities = {};  ///< Empty if the run is void.
  std::string operation = {};
  /// The step's times in Unix time. They are stored so that every member sends the same run.
  std::int64_t started_utc_ms = 0;
  std::int64_t completed_utc_ms = 0;
  /// Unix time of the entry, from which the values are dated at intervals of a microsecond. The
  /// values of two runs never overlap.
  std::int64_t entered_utc_ms = 0;
  bool operator==(const ManualRun&) const = default;
};

struct ManualState {
  /// Keyed by lot. An entry lasts while the job awaits its track-out, or is unresolved.
  std::map<std::string, OpenStep> open_steps;
  std::map<std::string, UndoPoint> undo_points;  ///< Keyed by lot.
  /// The runs that have not been copied to the sensor history yet, oldest first.
  std::deque<ManualRun> unsent_runs;
  std::int64_t next_entry_utc_ms = 0;  ///< End of the time range that the last run's values took.
  bool operator==(const ManualState&) const = default;
};

}  // namespace cohort::services::dispatch
