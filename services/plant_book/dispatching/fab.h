/// The fab model for dispatching and simulation: flat arrays that refer to each other by index.
/// Times are plant milliseconds.
#pragma once

#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/result.h"
#include "stations/model/working_hours.h"

namespace cohort::services::simulation {

using Ms = std::int64_t;
inline constexpr Ms kMinute = 60'000;
inline constexpr Ms kHour = 60 * kMinute;
inline constexpr Ms kDay = 24 * kHour;

/// Fixed-point representation of 100%. Fractions are stored in millionths so that all hosts get
/// identical results.
inline constexpr std::uint32_t kWhole = 1'000'000;

inline constexpr std::uint32_t kNoStep = std::numeric_limits<std::uint32_t>::max();

inline constexpr std::size_t kMaxTools = 60'000;  ///< Maximum number of tools per fab.
/// Maximum total number of steps in all routes. A fab with vehicles may add a transfer to each.
inline constexpr std::size_t kMaxSteps = 200'000;
inline constexpr std::size_t kMaxSetups = 60'000;
inline constexpr std::size_t kMaxLotTypes = 60'000;
/// Maximum number of simultaneous tool dedications per lot.
inline constexpr std::size_t kMaxDedications = 16;
inline constexpr std::uint8_t kMaxPriority = 254;
inline constexpr int kWafersPerLot = 25;
inline constexpr std::size_t kMaxCrews = 16;
inline constexpr std::uint16_t kNoGroup = std::numeric_limits<std::uint16_t>::max();
inline constexpr Ms kMaxStepTime = 40 * kDay;
/// Longest time that a live plant lets a lot wait for a full batch or for the end of a minimum run.
inline constexpr Ms kMaxLotWait = 24 * kHour;
inline constexpr Ms kMaxHotLotWait = 4 * kHour;

/// A time distribution: uniform over mean ± half, or exponential if `half` is kExponential.
struct Distribution {
  static constexpr Ms kExponential = -1;
  Ms mean = 0;
  Ms half = 0;
};

/// A group of workers with the same skills. Each worker performs one task at a time.
struct Crew {
  std::string name;
  std::uint16_t people = 1;
  Ms break_every = 0;  ///< Interval between break starts; 0 for no breaks.
  Ms break_length = 0;
  stations::WorkingHours hours = {};  ///< Unset for the longest hours of the groups that it serves.
};
/// Bit mask over Fab::crews. Zero if no crew is needed.
using CrewSet = std::uint16_t;

/// Failure model, applied independently to each tool whether it is busy or idle. All times are mean
/// values.
struct Breakdowns {
  Ms first = 0;    ///< Time to the first failure; 0 disables failures.
  Ms between = 0;  ///< Time from the end of a repair to the next failure.
  Ms repair = 0;
  Ms repair_half_width =
      Distribution::kExponential;  ///< Half-width of the repair time distribution.
  /// Half-width of the distributions of `first` and `between`.
  Ms between_half_width = Distribution::kExponential;
  bool scraps = false;  ///< True if a failure scraps the job; otherwise the job resumes.
};

/// A PM schedule. When PM is due, the tool stops accepting lots, finishes its current lots and goes
/// down. PMs are staggered: the first PM of tool i of n is due at `first` + i * `period` / n.
struct Maintenance {
  bool by_wafers = false;   ///< True if `period` and `first` are wafer counts, not milliseconds.
  std::int64_t period = 0;  ///< Interval between due times, regardless of downtime.
  std::int64_t first = 0;
  Distribution length;
};

enum class GroupKind : std::uint8_t {
  kSingle,  ///< The tool processes one lot at a time.
  /// The next lot can enter before the previous one leaves, but the tool holds at most two lots.
  kCascading,
  kBatch,  ///< The tool processes several lots at the same step as one batch.
  kWait,   ///< A pure delay with unlimited capacity.
};

/// Identical tools that share a queue.
struct ToolGroup {
  std::string name;
  std::string place;  ///< Source location for messages, such as "tools.csv:3"; may be empty.
  std::uint16_t tools = 1;
  GroupKind kind = GroupKind::kSingle;
  bool transport = true;  ///< True if transfers to and from the group take time.
  /// If true, the "as-given" rule ranks lots by critical ratio instead of FIFO.
  bool critical_ratio = false;
  /// If true, an arriving lot is assigned to the tool with the shortest setup time.
  bool least_setup_tool = false;
  /// If true, lots that need no setup go first among lots of equal priority.
  bool same_setup_first = false;
  Ms load = 0;
  Ms unload = 0;
  CrewSet loaders = 0;    ///< Crews that load, unload and set up the tools.
  CrewSet repairers = 0;  ///< Crews that do repairs and PM.
  Breakdowns breakdowns;
  std::vector<Maintenance> maintenance;
  /// Repairs, PM and the time to the next failure pause outside these hours.
  stations::WorkingHours hours;
  stations::Attendance attendance = stations::Attendance::kPaused;
  /// Number of wafer slots that every lot occupies in a batch; 0 to use the lot's wafer count.
  std::uint16_t slots_per_lot = 0;
  /// Number of `tools` added by a what-if scenario, or negative if tools were removed. The other
  /// tools keep their random streams, so runs with the same seed stay comparable.
  std::int32_t added_tools = 0;
};

/// A setup state of a group's tools. Index 0 in Fab::setups means no particular setup.
struct Setup {
  std::string name;
  std::uint16_t group = 0;
  std::uint16_t min_lots = 0;  ///< Minimum run length before the next setup change.
};

struct Changeover {
  std::uint16_t from = 0;  ///< Previous setup; 0 matches any setup without its own entry.
  std::uint16_t to = 0;
  Ms length = 0;
  Ms half_width = 0;  ///< Half-width of the uniform distribution around `length`.
};

/// Action taken when a lot exceeds a queue-time limit.
enum class QueueTimes : std::uint8_t {
  kCount,   ///< Count the violation and continue.
  kScrap,   ///< Scrap the lot.
  kRework,  ///< Repeat the step that started the timer.
};

/// A limit on the time from the end of one step to the start of a later step.
struct QueueTime {
  std::uint32_t until = kNoStep;  ///< Index of the later step; kNoStep for no limit.
  Ms limit = 0;
  Ms way = 0;  ///< Minimum time between the two steps. Used only if the fab models a live plant.
  QueueTimes over = QueueTimes::kCount;
  /// If false, dispatching ignores the limit: it neither hurries lots nor keeps them out.
  bool affects_dispatch = true;

  bool has_zone() const { return until != kNoStep && affects_dispatch; }
};

struct Step {
  std::string name;
  std::uint16_t group = 0;
  bool last = false;     ///< True for the last step of a route.
  Distribution process;  ///< Process time per lot or batch, excluding load and unload.
  Ms interval = 0;       ///< Minimum time between lots entering a cascading tool.
  std::uint16_t setup = 0;
  Ms setup_ms = -1;                    ///< Setup time for this step; -1 uses Fab::changeovers.
  std::uint16_t min_batch_wafers = 0;  ///< Minimum batch size, in wafers.
  std::uint16_t max_batch_wafers = 0;  ///< Maximum batch size, in wafers.
  /// An earlier, equivalent step whose lots can be batched with this step's lots.
  std::uint32_t batch_with = kNoStep;
  std::uint32_t share = kWhole;  ///< Sampling rate: the fraction of lots that run this step.
  std::uint32_t rework = 0;      ///< Fraction of lots sent back to `rework_to` after this step.
  std::uint32_t rework_to = kNoStep;
  std::uint32_t same_tool_at = kNoStep;  ///< Later step that must use the same tool.
  QueueTime queue_time;
  /// Process time added for each wafer in the job. Sampled once per job, and never exponential.
  Distribution per_wafer;
  Ms interval_per_wafer = 0;  ///< Time added to `interval` for each wafer in the lot.
  /// If true, every lot incurs the setup time, even if the tool already has this setup.
  bool setup_always = false;
  /// Fraction of lots that survive this step; the others are scrapped. Applied after rework.
  std::uint32_t yield = kWhole;
  /// In a forecast, the work by which the running plant ranks lots at this step; otherwise -1.
  Ms ranked_work = -1;
};

struct Route {
  std::string name;
  std::uint32_t first = 0;  ///< Index into Fab::steps. A route's steps are consecutive.
  std::uint32_t steps = 0;
  /// Index of the first route with identical steps, which may be this route. Used only if the fab
  /// models a live plant.
  std::uint16_t like = 0;
};

/// A lot with its own start time.
struct ListedLot {
  Ms start = 0;
  Ms due_after = 0;  ///< Time from start to due date.
  std::uint16_t wafers = kWafersPerLot;
};

/// A stream of lots with the same route and priority. See lot_starts.h for its rate and lot size.
struct LotType {
  std::string name;
  std::uint16_t route = 0;
  std::uint8_t priority = 0;  ///< Lots with higher values are dispatched first.
  std::uint16_t wafers = 25;
  Ms first_release = 0;
  Distribution between;  ///< Interval between starts.
  Ms max_delay = 0;      ///< Exclusive upper bound on each start's random delay.
  std::uint64_t max_lots = std::numeric_limits<std::uint64_t>::max();
  Ms due_after = 0;  ///< Time from start to due date.
  /// Individual lots, sorted by start time. If not empty, they replace the fields from `wafers` to
  /// `due_after`.
  std::vector<ListedLot> listed;
  std::uint32_t yield = kWhole;  ///< Fraction of lots that are not scrapped after the last step.
  /// If true, each step gets its share of `due_after` in the working hours of its group.
  bool is_due_in_working_time = false;
};

/// An initial WIP lot that is queued at a step.
struct InitialLot {
  std::uint32_t step = 0;
  std::uint8_t priority = 0;
  std::uint16_t wafers = 25;
  Ms released = 0;  ///< Start time; zero or negative.
  Ms due = 0;
};

struct Fab {
  std::vector<ToolGroup> groups;
  std::vector<Setup> setups = {Setup()};
  std::vector<Changeover> changeovers;
  std::vector<Step> steps;
  std::vector<Route> routes;
  std::vector<LotType> lots;
  std::vector<InitialLot> initial;
  Distribution transport;  ///< Transfer time between groups that have `transport` set.
  std::vector<Crew> crews;
  /// The vehicle group of a live plant; its steps are the transfers. If set, dispatching matches
  /// services/plant_book: tools are dispatched in index order; among lots of equal priority, those
  /// with a running queue timer go first, ordered by deadline; no lot enters a queue-time zone if
  /// it would exceed the limit; and waits are limited to kMaxLotWait.
  std::uint16_t vehicles = kNoGroup;
  stations::CalendarDates dates;
  /// In a forecast, the Unix time of time zero. Otherwise a run begins on `dates.start_day`.
  std::optional<std::int64_t> utc_origin_ms;

  /// Requires: the fab has passed check().
  std::uint16_t group_count() const { return static_cast<std::uint16_t>(groups.size()); }
};

/// Returns the process time of a job with the given number of wafers.
Distribution process_time(const Step& step, int wafers);

/// Returns the time after which the next lot may follow a lot of this size into a cascading tool.
Ms interval_ms(const Step& step, int wafers);

/// Returns the number of wafer slots that a lot of this size occupies in a batch.
inline std::uint16_t batch_slots(const ToolGroup& group, std::uint16_t wafers) {
  return group.slots_per_lot > 0 ? group.slots_per_lot : wafers;
}

/// Returns a lot's mean time in the tool, including load and unload.
Ms expected_ms(const Fab& fab, const Step& step, int wafers = kWafersPerLot);

/// Returns the mean transfer time from the previous step.
Ms expected_transport_ms(const Fab& fab, std::uint32_t step);

/// Returns true if the step is a transfer with the sampling rate of the step that follows it. A lot
/// then runs either both steps or neither.
bool leads_to_next_step(const Fab& fab, std::uint32_t step);

/// Returns the lowest priority of any lot type. Lots with a higher priority are hot lots.
std::uint8_t normal_priority_of(const Fab& fab);

/// Returns true if any step starts a queue-time limit.
bool has_queue_time_limits(const Fab& fab);

/// Returns true if any step scraps or reworks lots that exceed a queue-time limit.
bool enforces_queue_times(const Fab& fab);

/// Validates the fab. Errors: kInvalidArgument, kLimit; the text lists the problems.
Result<void> check(const Fab& fab);

}  // namespace cohort::services::simulation
