/// What a fab is made of and what it makes, as flat arrays that refer to each other by index: what
/// dispatching decides by, and what a simulation runs. Times are plant milliseconds.
#pragma once

#include <cstdint>
#include <limits>
#include <string>
#include <vector>

#include "platform/base/result.h"

namespace cohort::services::simulation {

using Ms = std::int64_t;
inline constexpr Ms kMinute = 60'000;
inline constexpr Ms kHour = 60 * kMinute;
inline constexpr Ms kDay = 24 * kHour;

/// Shares are counted in millionths, so that every host computes the same.
inline constexpr std::uint32_t kWhole = 1'000'000;

inline constexpr std::uint32_t kNoStep = std::numeric_limits<std::uint32_t>::max();

inline constexpr std::size_t kToolsMost = 60'000;   ///< of a fab
inline constexpr std::size_t kStepsMost = 200'000;  ///< of all routes together
inline constexpr std::size_t kSetupsMost = 60'000;
inline constexpr std::size_t kKeptToolsMost = 16;  ///< that a lot remembers at once
inline constexpr std::uint8_t kPriorityMost = 254;
inline constexpr int kWafersOfLot = 25;
inline constexpr std::size_t kCrewsMost = 16;
inline constexpr std::uint16_t kNoGroup = std::numeric_limits<std::uint16_t>::max();
inline constexpr Ms kStepLongest = 40 * kDay;

/// Each value from mean - half to mean + half is equally likely; or exponentially distributed.
struct Spread {
  static constexpr Ms kExponential = -1;
  Ms mean = 0;
  Ms half = 0;
};

/// People with the same skills, each for one piece of work at a time.
struct Crew {
  std::string name;
  std::uint16_t people = 1;
  Ms break_every = 0;  ///< from the beginning of one break to that of the next; 0: none
  Ms break_length = 0;
};
/// Bit i: those of Fab::crews[i]. 0: no crew is needed.
using CrewSet = std::uint16_t;

/// Of each tool by itself, working or idle. All are means.
struct Breakdowns {
  Ms first = 0;    ///< from the start; 0: the tools never break down
  Ms between = 0;  ///< from the end of a repair to the next breakdown
  Ms repair = 0;
  Ms repair_half = Spread::kExponential;   ///< of `repair`, as in Spread
  Ms between_half = Spread::kExponential;  ///< of `first` and `between`
  bool scraps = false;                     ///< what is inside is lost; else it goes on afterwards
};

/// A tool takes no new lot from the due time on, completes what is inside, and then goes down. The
/// tools of a group take turns: of n tools, tool i is due first at `first` + i * `period` / n.
struct Maintenance {
  bool by_wafers = false;   ///< `period` and `first` are wafers that the tool has taken, else ms
  std::int64_t period = 0;  ///< from one due time to the next, however long the tool was down
  std::int64_t first = 0;
  Spread length;
};

enum class GroupKind : std::uint8_t {
  kSingle,     ///< a tool has one lot at a time
  kCascading,  ///< the next lot may enter while the last one leaves; at most two are inside
  kBatch,      ///< a tool takes several lots of the same step at once
  kWait,       ///< lots only wait there: there is always room
};

/// Equal tools that share a queue.
struct ToolGroup {
  std::string name;
  std::string place;  ///< where it is described, for people: "tools.csv:3"; may be empty
  std::uint16_t tools = 1;
  GroupKind kind = GroupKind::kSingle;
  bool transport = true;          ///< lots are carried to it and from it
  bool critical_ratio = false;    ///< how the testbed ranks lots of a priority: else first come
  bool least_setup_tool = false;  ///< an arriving lot takes the tool with the shortest changeover
  bool same_setup_first = false;  ///< a tool prefers lots that need no changeover, in a priority
  Ms load = 0;
  Ms unload = 0;
  CrewSet loaders = 0;    ///< load, unload and change setups
  CrewSet repairers = 0;  ///< repair and maintain
  Breakdowns breakdowns;
  std::vector<Maintenance> maintenance;
};

/// What a tool of one group can be set up for. Number 0 of Fab::setups means: for anything.
struct Setup {
  std::string name;
  std::uint16_t group = 0;
  std::uint16_t lots_least = 0;  ///< a tool runs so many lots before its next changeover
};

struct Changeover {
  std::uint16_t from = 0;  ///< 0: from every setup that has no line of its own
  std::uint16_t to = 0;
  Ms length = 0;
};

/// What happens to a lot at the moment at which it has waited too long.
enum class QueueTimes : std::uint8_t {
  kCount,   ///< it goes on, and is counted
  kScrap,   ///< it leaves the fab
  kRework,  ///< it goes back, and does the step again with which the time began
};

/// From the completion of a step, another one has to start within the limit.
struct QueueTime {
  std::uint32_t until = kNoStep;  ///< a step of Fab::steps; none: no limit
  Ms limit = 0;
  Ms way = 0;  ///< in a live plant's fab: what a lot needs at least between the steps
  QueueTimes over = QueueTimes::kCount;
};

struct Step {
  std::string name;
  std::uint16_t group = 0;
  bool last = false;  ///< of its route
  Spread process;     ///< of a whole lot, or of a batch; without load and unload
  Ms interval = 0;    ///< cascading: the next lot may enter so long after this one has entered
  std::uint16_t setup = 0;
  Ms setup_ms = -1;             ///< of each changeover to this step; -1: as Fab::changeovers says
  std::uint16_t batch_min = 0;  ///< in wafers
  std::uint16_t batch_max = 0;  ///< in wafers
  /// An earlier step that is done in the same way: its lots and those of this one share batches.
  std::uint32_t batch_with = kNoStep;
  std::uint32_t share = kWhole;  ///< of the lots for which the step is performed
  std::uint32_t rework = 0;      ///< share of the lots that go back to `rework_to` afterwards
  std::uint32_t rework_to = kNoStep;
  std::uint32_t same_tool_at = kNoStep;  ///< this later step needs the tool that does this one
  QueueTime queue_time;
};

struct Route {
  std::string name;
  std::uint32_t first = 0;  ///< in Fab::steps, where a route's steps follow each other
  std::uint32_t steps = 0;
  /// In a live plant's fab: the first route with the same steps, of another product or this one.
  std::uint16_t like = 0;
};

/// A stream of equal lots, released one by one.
struct LotType {
  std::string name;
  std::uint16_t route = 0;
  std::uint8_t priority = 0;  ///< higher goes first
  std::uint16_t wafers = 25;
  Ms first_release = 0;
  Spread between;    ///< from one release to the next
  Ms late_most = 0;  ///< each release is late by chance, by less than that
  std::uint64_t lots_most = std::numeric_limits<std::uint64_t>::max();
  Ms due_after = 0;  ///< from release to due date
};

/// A lot that is in the fab at the start: it waits for a step.
struct InitialLot {
  std::uint32_t step = 0;
  std::uint8_t priority = 0;
  std::uint16_t wafers = 25;
  Ms released = 0;  ///< before the start, so not above 0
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
  Spread transport;  ///< between two steps at groups with transport
  std::vector<Crew> crews;
  /// The group that carries lots in a live plant. With it tools decide as there
  /// (services/dispatch): in their order, once all that happens at a moment has happened; in a
  /// priority lots whose queue time runs go first, by its end; and none begins a queue time that
  /// could not be kept.
  std::uint16_t vehicles = kNoGroup;

  /// Requires: the fab has passed check().
  std::uint16_t group_count() const { return static_cast<std::uint16_t>(groups.size()); }
};

/// Mean time of a lot in the tool, load and unload included.
Ms expected_ms(const Fab& fab, const Step& step);

/// Mean time on the way to a step from the one before it.
Ms expected_transport_ms(const Fab& fab, std::uint32_t step);

/// The lowest of its lot types. Lots above it are hot.
std::uint8_t usual_priority_of(const Fab& fab);

/// Whether a queue time that is over has a consequence somewhere.
bool enforces_queue_times(const Fab& fab);

/// What a fab has to be, so that it can run. Errors: kInvalidArgument, kLimit; the text names every
/// fault.
Result<void> check(const Fab& fab);

}  // namespace cohort::services::simulation
