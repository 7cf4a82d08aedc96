/// What the checkers know about one wafer: its physical state, its way along the route, and the
/// waivers that people have given for it.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "tests/plant_sim/dedications.h"
#include "tests/plant_sim/route_position.h"
#include "tests/plant_sim/wafer_state.h"

namespace cohort::plant_sim {

/// Tolerance for the plant's clock, which is updated only once per second.
inline constexpr Duration kClockTolerance = seconds(2);

enum class WaiverKind : std::uint8_t {
  kQueueTime,         ///< The release of a `queue-time` hold.
  kBadResult,         ///< The release of an `out-of-spec` hold.
  kMissingResult,     ///< The release of a `missing-values` hold.
  kOwedResult,        ///< The release of a `result-owed` hold.
  kWaferResult,       ///< The release of a `wafer-results` hold.
  kSkip,              ///< `lots skip-step`.
  kBypass,            ///< `--bypass-rework-route`, or a route change that records the same.
  kLiftedLimit,       ///< A queue-time limit that a route change records as lifted.
  kLiftedDedication,  ///< A dedication that a route change records as lifted.
  kModelLift,         ///< `plant apply --lift-restrictions`.
};

/// An explicit decision to accept an outcome, in a command that the plant has not refused.
struct Waiver {
  std::uint64_t command = 0;
  WaiverKind kind = WaiverKind::kSkip;
  Duration at{0};
  std::uint16_t step = 0;  ///< The skipped or dedicated step, or the last step of a limit.
  Process process = Process::kOther;  ///< The effect that the skipped step would have had.
  std::uint16_t from_step = 0;        ///< The first step of a limit.
};

/// A bad outcome of a wafer's last job. The wafer may not go on without a waiver.
struct Defect {
  const char* checker = "";
  std::string text;
  Duration since{0};  ///< Earlier waivers were given for something else.
  std::vector<WaiverKind> waived_by;
  bool depends_on_route = false;          ///< True if an edit of the route can make it acceptable.
  const PhysicalJob* bad_job = nullptr;   ///< Set if this job failed or skipped the wafer.
  const Carrier* measured_box = nullptr;  ///< Set if a reading of this box is outside its limits.
};

struct TrackedWafer {
  /// The latest completed run of a step.
  struct Run {
    const PhysicalJob* job = nullptr;
    bool is_rework_only = false;
  };

  std::string name;
  WaferState state;
  std::vector<Waiver> waivers;
  std::vector<Defect> defects;
  /// The jobs whose own records are in the wafer's final history. Filled in at the end of the run.
  std::set<const PhysicalJob*> recorded_jobs;

  stations::Route route;              ///< The version that the wafer was last seen on.
  std::map<std::uint16_t, Run> runs;  ///< Keyed by step of `route`.
  Duration route_edited_at = Duration::min();
  std::uint64_t last_order_before_edit = 0;  ///< Later orders follow the rules of `route`.
  /// The limit under which the resist has been waiting for its exposure, even if it is now removed.
  std::optional<PlantTime> resist_limit_ms;
  Duration resist_limit_since = {};
  std::map<std::uint16_t, int>
      remeasurements;  ///< Requested by users, by step. They are no rework.
  RoutePosition position;
  Dedications dedications;

  const PhysicalJob* running = nullptr;
  std::string area;
  std::uint16_t first_step = 1;    ///< Highest start step that was requested.
  bool has_route_changed = false;  ///< True after a route change or an edit of the step rules.
  bool has_extra_reworks = false;  ///< True if a command may have raised the rework counts.
  /// True from a data loss until the next step, while the book may lag behind the wafer.
  bool is_recovering = false;
  Duration rework_limit_held_at = Duration::min();
  Duration first_seen_at{0};
  Duration changed_at{0};  ///< Time of the last start, split, merge or reroute.
  /// True if the wafer may have been scrapped at a plant level that does not record scrapped
  /// wafers.
  bool may_be_scrapped = false;
  bool is_followed = true;

  /// Returns the latest completed job of a step, or null.
  const PhysicalJob* last_run(std::uint16_t step) const {
    return runs.contains(step) ? runs.at(step).job : nullptr;
  }
  /// Returns how often the wafer has completed a step.
  std::ptrdiff_t run_count(std::uint16_t step) const {
    return std::ranges::count(state.jobs, step, [](const auto* job) { return job->job.step; });
  }
  /// Returns true if a waiver of this kind was given in the period.
  bool has_waiver(WaiverKind kind, Duration since, Duration until = Duration::max()) const {
    return std::ranges::any_of(waivers, [=](const Waiver& waiver) {
      return waiver.kind == kind && since <= waiver.at && waiver.at <= until;
    });
  }
  /// Returns true if a route change after `since` has lifted the rule with these steps.
  bool is_lifted(WaiverKind kind, std::uint16_t from_step, std::uint16_t step,
                 Duration since) const {
    return std::ranges::any_of(waivers, [=](const Waiver& waiver) {
      return waiver.kind == kind && waiver.from_step == from_step && waiver.step == step &&
             since <= waiver.at;
    });
  }
};

}  // namespace cohort::plant_sim
