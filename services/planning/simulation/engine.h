/// Discrete-event simulation of a fab. Deterministic: the same fab and options give the same
/// result. See docs/simulation.md for the semantics.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "platform/base/result.h"
#include "platform/base/rng.h"
#include "services/planning/simulation/crews.h"
#include "services/planning/simulation/dispatcher/dispatcher.h"
#include "services/planning/simulation/event_queue.h"
#include "services/planning/simulation/fab_lots.h"
#include "services/planning/simulation/plant_script.h"
#include "services/planning/simulation/release_streams.h"
#include "services/planning/simulation/result.h"
#include "services/planning/simulation/step_plan.h"
#include "services/plant_book/dispatching/admission.h"

namespace cohort::services::simulation {

inline constexpr std::uint32_t kMaxDays = 10'000;
inline constexpr std::size_t kMaxLots = 250'000;  ///< WIP limit of a run.

struct RunOptions {
  std::uint32_t days = 730;
  /// Warm-up days. Lots started in this period are excluded from TypeResult.
  std::uint32_t warm_up = 0;
  std::uint64_t seed = 1;
  RuleSet rule = Rule::kAsGiven;
  /// Action for all queue-time violations; kCount uses each step's own setting.
  QueueTimes queue_times = QueueTimes::kCount;
  std::uint32_t measured_from = 0;  ///< First day included in the tool group statistics.
  bool records_last_day = false;    ///< Records tool activity for the last 24 hours.
};

class Engine {
 public:
  /// Requires: the fab has passed check() and outlives the engine; the run lasts at most kMaxDays
  /// days.
  Engine(const Fab& fab, const RunOptions& options);
  /// Continues a running plant. The script collects the results; result() does not apply.
  /// Requires: the fab comes from forecast_fab_of(), and the script outlives the engine.
  Engine(const Fab& fab, const RunOptions& options, const StartingState& state,
         PlantScript& script);
  /// The dispatcher calls back into the engine.
  Engine(const Engine&) = delete;
  Engine& operator=(const Engine&) = delete;

  /// Advances to the given day or the end of the run, whichever is earlier.
  /// Errors: kLimit if WIP exceeds the limit; the text names the group with the longest queue.
  Result<void> run_until(std::uint32_t day);

  /// Returns the statistics. Requires: the run has finished.
  /// Errors: kCorrupt if the lot or wafer counts are inconsistent or Little's law is violated,
  /// which indicates a bug.
  Result<RunResult> result();

 private:
  enum EventKind : std::uint32_t {
    kLotArrival,         ///< Lot `id` arrives at the queue of its next step.
    kWaited,             ///< Lot `id` finishes a delay step.
    kBatchCompletion,    ///< The batch whose first lot is `id` completes.
    kMayEnter,           ///< Tool `id` can accept its next lot.
    kUp,                 ///< Tool `id` comes back up.
    kToolBreakdown,      ///< Tool `id` breaks down.
    kLotStart,           ///< A lot of type `id` starts.
    kQueueTimeout,       ///< Lot `id` exceeds its queue-time limit.
    kDeferredPm,         ///< The deferred PM of tool `id` is retried.
    kShiftEnd,           ///< The working hours of group `id` end.
    kOffShift,           ///< The tools of group `id` pause until the next shift.
    kWaitLimit,          ///< A lot at group `id` reaches Dispatcher::wait_limit().
    kScriptedBreakdown,  ///< Tool `id` breaks down as the script says.
    kMaintenance,  ///< PM is due on tool `id`. The event code is kMaintenance plus the PM index.
  };

  using Lot = FabLots::Lot;
  using Place = FabLots::Place;

  struct Tool {
    Ms down_until = 0;
    Ms lost = 0;  ///< Total downtime, including the time remaining until `down_until`.
    /// Uptime at which the next lot may enter. Under a script, which follows the plant, clock time.
    Ms enter_at = 0;
    Ms ready_at = 0;     ///< Uptime at which the latest setup ends.
    Ms busy_from = 0;    ///< Uptime at which the tool became busy.
    Ms maintenance = 0;  ///< Length of the PM that starts once the tool is empty.
    std::int64_t wafers = 0;
    std::int64_t wafers_due = 0;  ///< Wafer count that triggers the next PM.
    std::uint32_t counters = 0;   ///< Index of the tool's first entry in `counters_`.
    std::uint32_t lots = 0;       ///< First lot of the most recently loaded job.
    std::uint16_t group = 0;
    std::uint8_t inside = 0;
    std::uint8_t capacity = 1;
    Rng breakdowns{0};
    Rng upkeep{0};

    /// Returns the accumulated uptime. Processing advances only while the tool is up.
    Ms up_time(Ms now) const { return std::max(now, down_until) - lost; }
  };

  Engine(const Fab& fab, const RunOptions& options, PlantScript* script);
  void plan_tools();
  void plan_maintenance(std::uint32_t tool, std::uint16_t place);
  void place_initial_lots();

  void restore_tool(std::uint32_t id, const StartingState::Tool& given);
  void follow_script(std::uint32_t id, const NextStep& next);
  void enqueue_scripted(std::uint32_t id, Ms since);
  /// Returns false if the engine must draw the tool's breakdowns itself.
  bool plan_scripted_breakdown(std::uint32_t tool, Ms from);
  void break_down_scripted(std::uint32_t tool);

  void handle(const Event& event);
  void dispatch_pending();

  void release(std::uint32_t type);
  void free_lot(std::uint32_t id);
  std::uint32_t next_performed(std::uint32_t id, std::uint32_t step);
  void go_to(std::uint32_t id, std::uint32_t step, bool transport);
  void finish_step(std::uint32_t id);
  void finish_lot(std::uint32_t id);
  /// Returns the statistics of the lot's type, or null for initial WIP and warm-up lots.
  TypeResult* result_of(const Lot& lot) {
    const bool counts = lot.type < result_.types.size() && lot.entered >= result_.warm_up;
    return counts ? &result_.types[lot.type] : nullptr;
  }
  void on_queue_timeout(std::uint32_t id);
  void scrap_or_rework(std::uint32_t id);
  void scrap_for_yield(std::uint32_t id);

  void enqueue(std::uint32_t id);
  void plan_wait_limit(const Arrival& arrival, Ms since);
  void execute(const Start* start);
  void begins(const Start& start);
  struct JobTimes {
    Ms in_tool = 0;   ///< Process time, including load and unload.
    Ms interval = 0;  ///< Time until the next lot may enter a cascading tool.
  };
  JobTimes draw_times(Rng& rng, std::uint32_t step, std::uint32_t wafers) const;
  Ms completion(std::uint32_t tool, const StepPlan& step, Ms changeover, const JobTimes& times);
  void stop_queue_timer(Lot& lot);
  void count_wafers(std::uint32_t tool);
  void completes(std::uint32_t id);
  void unload(std::uint32_t id);
  void offer(std::uint32_t tool);

  void begin_downtime(std::uint32_t tool, Ms length, Ms GroupResult::* cause);
  void pause(std::uint32_t tool, Ms length);
  void break_down(std::uint32_t tool);
  void lose_lots(std::uint32_t tool);
  void maintenance_due(std::uint32_t tool, Ms length);
  void begin_maintenance(std::uint32_t tool);

  void plan_shifts();
  bool fits_shift(std::uint32_t step);
  void end_shift(std::uint16_t group);
  void run_unattended(std::uint32_t tool, Ms length);
  /// Reserves a worker from `from` on. Returns the group's working time until the task ends.
  Ms reserve_crew(CrewSet crews, std::uint16_t group, Ms from, Ms length);
  Ms due_in_working_time(const LotType& type) const;

  void end_warm_up();
  void record_completion(const Lot& lot);
  void begin_measuring();
  Error wip_limit_error() const;

  const Fab* fab_;
  PlantScript* script_;  ///< Null unless the run continues a running plant.
  RunOptions options_;
  bool is_live_;                    ///< True if Fab::vehicles is set.
  bool always_dispatches_ = false;  ///< True if dispatching runs after every event.
  Ms end_ = 0;
  Ms now_ = 0;
  std::uint32_t day_ = 0;
  bool too_many_lots_ = false;
  Dispatcher dispatcher_;
  EventQueue events_;
  Crews crews_;
  StepPlans steps_;
  std::vector<Tool> tools_;
  std::vector<std::int64_t> counters_;  ///< Wafer count at which each tool's PMs are due.
  std::vector<Rng> batch_rngs_;  ///< Random number generator for batches, one per tool group.
  std::vector<Ms> deferred_pm_;  ///< PM time deferred for lack of staff, per tool.
  ReleaseStreams releases_;
  std::optional<Admission> admission_;
  FabLots lots_;
  RunResult result_;
  ToolActivityLog activity_log_;
  /// Each group's queue statistics at the start of the measurement period.
  std::vector<Dispatcher::Waits> waits_before_;
  LotFlow warm_up_flow_;
  std::uint64_t finished_ = 0;
  std::vector<WorkCalendar> calendars_;  ///< One per tool group.
  /// What each step needs of its group's shifts. Empty if the fab works around the clock.
  struct ShiftNeed {
    Ms attended = 0;       ///< Working time that must be left at the start; zero if none.
    bool runs_on = false;  ///< True if the job continues after hours.
  };
  std::vector<ShiftNeed> shift_needs_;
};

}  // namespace cohort::services::simulation
