#include "services/plant_book/dispatching/fab.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "services/plant_book/dispatching/fab_calendar.h"
#include "services/plant_book/dispatching/fab_faults.h"

namespace cohort::services::simulation {
namespace {

/// Maximum number of problems listed in a message. The rest are only counted.
constexpr std::size_t kMaxFaultsShown = 20;

/// Collects the problems found in one part of a fab.
struct PartFaults {
  std::vector<FabFault>& all;
  FabFault::Part part;
  std::size_t at;

  void add(std::string_view key, std::string what, std::string allowed) const {
    all.push_back({part, at, key, std::move(what), std::move(allowed)});
  }
};

constexpr const char* kSpreadAllowed = "a spread no greater than the mean";

bool is_valid(const Distribution& spread) {
  if (spread.half == Distribution::kExponential) return spread.mean > 0;
  return spread.half >= 0 && spread.mean >= spread.half;
}

Ms shortest_of(const Distribution& spread) {
  return spread.half == Distribution::kExponential ? 0 : spread.mean - spread.half;
}

void check_crews(const Fab& fab, const ToolGroup& group, const PartFaults& faults) {
  if ((group.loaders | group.repairers) >> std::min(fab.crews.size(), kMaxCrews) != 0) {
    faults.add("loaded_by", "unknown crew", "a defined crew");
  }
  if (group.loaders != 0 && group.kind == GroupKind::kCascading) {
    faults.add("loaded_by", "cascading tools cannot be loaded by a crew", "another kind of tool");
  }
}

void check_group(const ToolGroup& group, const PartFaults& faults) {
  if (group.tools == 0) faults.add("tools", "the group has no tools", "1 or more");
  const Breakdowns& breakdowns = group.breakdowns;
  if (breakdowns.first > 0 && (breakdowns.between <= 0 || breakdowns.repair <= 0)) {
    faults.add("breakdowns", "breakdowns require both an MTBF and an MTTR",
               "an MTBF and an MTTR greater than 0");
  } else if (breakdowns.first > 0 &&
             (!is_valid({breakdowns.first, breakdowns.between_half_width}) ||
              !is_valid({breakdowns.between, breakdowns.between_half_width}) ||
              !is_valid({breakdowns.repair, breakdowns.repair_half_width}))) {
    faults.add("breakdowns", "the time to failure or the repair time could be negative",
               kSpreadAllowed);
  }
  if (breakdowns.scraps && group.kind == GroupKind::kCascading) {
    faults.add("breakdowns", "scrapping lots on a breakdown is not supported for cascading tools",
               "another kind of tool");
  }
  for (const Maintenance& maintenance : group.maintenance) {
    if (maintenance.period <= 0 || maintenance.first < 0 || !is_valid(maintenance.length)) {
      faults.add("maintenance", "PM requires a period and a duration",
                 fmt::format("a positive period and {}", kSpreadAllowed));
    }
  }
}

void check_shifts(const ToolGroup& group, const PartFaults& faults) {
  if (group.kind == GroupKind::kWait && !group.hours.is_continuous()) {
    faults.add("kind", "a delay cannot have shifts", "another kind of tool");
  }
}

void check_batch(const ToolGroup& group, const Step& step, const PartFaults& faults) {
  if (group.kind != GroupKind::kBatch) return;
  if (step.min_batch_wafers == 0 || step.min_batch_wafers > step.max_batch_wafers) {
    faults.add("min_batch",
               fmt::format("invalid batch size: minimum {}, maximum {} wafers",
                           step.min_batch_wafers, step.max_batch_wafers),
               "a minimum from 1 to the maximum");
  }
  if (step.setup != 0 || step.same_tool_at != kNoStep) {
    faults.add(step.setup != 0 ? "setup" : "same_tool_at",
               "batch tools do not support setups or tool dedication", "another kind of tool");
  }
}

void check_shared_batch(const Fab& fab, std::uint32_t at, const PartFaults& faults) {
  const Step& step = fab.steps[at];
  if (step.batch_with == kNoStep) return;
  const bool is_earlier = step.batch_with < at;
  const Step& other = fab.steps[is_earlier ? step.batch_with : at];
  if (!is_earlier || other.batch_with != kNoStep || other.group != step.group ||
      other.min_batch_wafers != step.min_batch_wafers ||
      other.max_batch_wafers != step.max_batch_wafers) {
    faults.add("batch_with", fmt::format("cannot share batches with step {}", other.name),
               "the first step with the same group and batch sizes");
  }
}

/// Validates the step's references to other steps.
void check_step_references(const Fab& fab, std::uint32_t at, const PartFaults& faults) {
  const Step& step = fab.steps[at];
  if (step.rework >= kWhole) {
    faults.add("rework_percent", "every lot would be reworked forever", "less than 100 %");
  }
  if (step.rework > 0 && step.rework_to > at) {
    faults.add("rework_to", "the rework target is missing or is a later step",
               "this step or an earlier one");
  }
  const QueueTime& limit = step.queue_time;
  if (limit.until != kNoStep && (limit.until <= at || limit.until >= fab.steps.size())) {
    faults.add("queue_until", "the queue-time limit does not end at a later step", "a later step");
  }
  if (limit.until == kNoStep && limit.over != QueueTimes::kCount) {
    faults.add("queue_over", "the step has no queue-time limit", "a step with queue_until");
  }
  if (step.same_tool_at == kNoStep) return;
  if (step.same_tool_at <= at || step.same_tool_at >= fab.steps.size() ||
      fab.steps[step.same_tool_at].group != step.group) {
    faults.add("same_tool_at", "the target step cannot use the same tool",
               fmt::format("a later step of group {}", fab.groups[step.group].name));
  }
}

int largest_lot_size(const Fab& fab) {
  std::uint16_t max = 1;
  for (const InitialLot& lot : fab.initial) max = std::max(max, lot.wafers);
  for (const LotType& type : fab.lots) {
    max = std::max(max, type.wafers);
    for (const ListedLot& lot : type.listed) max = std::max(max, lot.wafers);
  }
  return max;
}

void check_step(const Fab& fab, std::uint32_t at, int max_lot_size, const PartFaults& faults) {
  const Step& step = fab.steps[at];
  if (step.group >= fab.groups.size())
    return faults.add("group", "the step has no tool group", "a defined group");
  const ToolGroup& group = fab.groups[step.group];
  if (!is_valid(process_time(step, 1)))
    faults.add("minutes", "the process time could be negative", kSpreadAllowed);
  const int wafers = std::max<int>(max_lot_size, step.max_batch_wafers);
  const Distribution longest = process_time(step, wafers);
  if (longest.mean + longest.half + group.load + group.unload > kMaxStepTime ||
      interval_ms(step, wafers) > kMaxStepTime) {
    faults.add("minutes", "the process time is too long",
               fmt::format("up to {} days", kMaxStepTime / kDay));
  }
  if (step.setup >= fab.setups.size() ||
      (step.setup != 0 && fab.setups[step.setup].group != step.group)) {
    faults.add("setup", "the setup belongs to another group", "a setup of the step's group");
  }
  if (step.per_wafer.half < 0 || !is_valid(step.per_wafer)) {
    faults.add("minutes_per_wafer", "the time per wafer could be negative", kSpreadAllowed);
  }
  if (step.setup_always && step.setup == 0) {
    faults.add("setup_always", "the step has no setup", "a step with a setup");
  }
  if (step.share > kWhole) faults.add("percent", "the sampling rate is too high", "up to 100 %");
  check_batch(group, step, faults);
  check_shared_batch(fab, at, faults);
  check_step_references(fab, at, faults);
}

void check_route(const Fab& fab, const Route& route, const PartFaults& faults) {
  if (route.steps == 0 || route.first + route.steps > fab.steps.size()) {
    return faults.add("steps", "the route has no steps", "1 or more");
  }
  if (fab.vehicles != kNoGroup &&
      (route.like >= fab.routes.size() || fab.routes[route.like].steps != route.steps)) {
    faults.add("same_steps_as", "the two routes have different numbers of steps",
               "a route with the same steps");
  }
  // The number of simultaneous tool dedications per lot is limited.
  std::vector<std::uint32_t> kept_until;
  for (std::uint32_t at = route.first; at < route.first + route.steps; ++at) {
    std::erase_if(kept_until, [at](std::uint32_t until) { return until <= at; });
    if (fab.steps[at].same_tool_at != kNoStep) kept_until.push_back(fab.steps[at].same_tool_at);
    if (kept_until.size() <= kMaxDedications) continue;
    return faults.add(
        "steps",
        fmt::format("too many overlapping tool dedications at step {}", fab.steps[at].name),
        fmt::format("at most {} at a time", kMaxDedications));
  }
}

void check_lots(const Fab& fab, const LotType& type, const PartFaults& faults) {
  if (type.route >= fab.routes.size()) {
    faults.add("route", "the lot type has no route", "a defined route");
  } else if (!type.listed.empty()) {
    if (!std::ranges::is_sorted(type.listed, {}, &ListedLot::start) ||
        type.listed.front().start < 0) {
      faults.add("starts", "the lots are not in order of start time", "ascending times from 0");
    }
  } else if (type.max_lots > 1 && (type.between.mean <= 0 || !is_valid(type.between))) {
    faults.add("minutes", "the interval between starts must be positive",
               fmt::format("a positive time and {}", kSpreadAllowed));
  } else if (type.max_delay < 0 || type.max_delay > kMaxStepTime ||
             (type.max_delay > 0 && type.max_delay > shortest_of(type.between))) {
    faults.add("late_minutes", "a delayed start could fall after the next start",
               "up to the shortest interval between starts");
  }
  if (type.priority > kMaxPriority) {
    faults.add("priority", "the priority is too high", fmt::format("up to {}", kMaxPriority));
  }
  if (type.wafers == 0) faults.add("wafers", "the lot type has no wafers", "1 or more");
}

void check_fab_wide_limits(const Fab& fab, const PartFaults& faults) {
  if (fab.crews.size() > kMaxCrews) {
    faults.add("crews", "too many crews", std::to_string(kMaxCrews));
  }
  if (fab.lots.size() > kMaxLotTypes || fab.routes.size() > kMaxLotTypes) {
    faults.add("lots", "too many lot types or routes", fmt::format("up to {}", kMaxLotTypes));
  }
  for (const Changeover& changeover : fab.changeovers) {
    if (is_valid({changeover.length, changeover.half_width})) continue;
    faults.add(
        "groups",
        fmt::format("the time for setup {} could be negative", fab.setups[changeover.to].name),
        kSpreadAllowed);
  }
  for (const Crew& crew : fab.crews) {
    if (crew.break_every == 0 || crew.break_length < crew.break_every) continue;
    faults.add("crews", fmt::format("the breaks of crew {} leave no working time", crew.name),
               "breaks shorter than the break interval");
  }
  if (!fab.steps.empty() && !fab.steps.back().last) {
    faults.add("routes", "the last route is incomplete", "routes whose last step is marked");
  }
  if (fab.vehicles != kNoGroup && fab.vehicles >= fab.groups.size()) {
    faults.add("vehicles", "unknown vehicle group", "a defined group");
  }
  if (!is_valid(fab.transport))
    faults.add("transport", "the transfer time could be negative", kSpreadAllowed);
  const auto has_no_step = [&fab](const InitialLot& lot) { return lot.step >= fab.steps.size(); };
  if (std::ranges::any_of(fab.initial, has_no_step)) {
    faults.add("in_process", "an initial WIP lot has no valid step", "a step of its route");
  }
}

std::string fab_part_name(const Fab& fab, const FabFault& fault) {
  switch (fault.part) {
    case FabFault::Part::kGroup:
      return "group " + fab.groups[fault.at].name;
    case FabFault::Part::kStep:
      return "step " + fab.steps[fault.at].name;
    case FabFault::Part::kRoute:
      return "route " + fab.routes[fault.at].name;
    case FabFault::Part::kLots:
      return "lot type " + fab.lots[fault.at].name;
    case FabFault::Part::kFab:
      break;
  }
  return "the fab";
}

}  // namespace

bool has_shifts(const Fab& fab) {
  const auto works_shifts = [](const auto& part) { return !part.hours.is_continuous(); };
  return std::ranges::any_of(fab.groups, works_shifts) ||
         std::ranges::any_of(fab.crews, works_shifts);
}

WorkCalendar crew_calendar(const Fab& fab, std::size_t crew) {
  const stations::WorkingHours* hours = &fab.crews[crew].hours;
  if (hours->is_set()) return calendar_of(fab, *hours);
  double longest = 0;
  for (const ToolGroup& group : fab.groups) {
    const double share = serves(crew, group) ? WorkCalendar(group.hours, {}).share(0, kDay) : 0;
    if (share > longest) hours = &group.hours;
    longest = std::max(longest, share);
  }
  return calendar_of(fab, *hours);
}

Distribution process_time(const Step& step, int wafers) {
  const bool is_exponential = step.process.half == Distribution::kExponential;
  return {.mean = step.process.mean + wafers * step.per_wafer.mean,
          .half = step.process.half + (is_exponential ? 0 : wafers * step.per_wafer.half)};
}

Ms interval_ms(const Step& step, int wafers) {
  return step.interval + wafers * step.interval_per_wafer;
}

Ms expected_ms(const Fab& fab, const Step& step, int wafers) {
  const ToolGroup& group = fab.groups[step.group];
  return process_time(step, wafers).mean + group.load + group.unload;
}

Ms expected_transport_ms(const Fab& fab, std::uint32_t step) {
  const bool first = step == 0 || fab.steps[step - 1].last;
  if (first || !fab.groups[fab.steps[step - 1].group].transport) return 0;
  return fab.groups[fab.steps[step].group].transport ? fab.transport.mean : 0;
}

bool leads_to_next_step(const Fab& fab, std::uint32_t step) {
  const Step& transfer = fab.steps[step];
  if (transfer.group != fab.vehicles || transfer.last) return false;
  const Step& next = fab.steps[step + 1];
  return next.group != fab.vehicles && next.share == transfer.share;
}

std::uint8_t normal_priority_of(const Fab& fab) {
  std::uint8_t lowest = std::numeric_limits<std::uint8_t>::max();
  for (const LotType& type : fab.lots) lowest = std::min(lowest, type.priority);
  return lowest;
}

bool has_queue_time_limits(const Fab& fab) {
  return std::ranges::any_of(fab.steps,
                             [](const Step& step) { return step.queue_time.until != kNoStep; });
}

bool enforces_queue_times(const Fab& fab) {
  return std::ranges::any_of(
      fab.steps, [](const Step& step) { return step.queue_time.over != QueueTimes::kCount; });
}

std::vector<FabFault> find_fab_faults(const Fab& fab) {
  using Part = FabFault::Part;
  std::vector<FabFault> all;
  check_fab_wide_limits(fab, {all, Part::kFab, 0});
  for (std::size_t at = 0; at < fab.groups.size(); ++at) {
    check_group(fab.groups[at], {all, Part::kGroup, at});
    check_shifts(fab.groups[at], {all, Part::kGroup, at});
    check_crews(fab, fab.groups[at], {all, Part::kGroup, at});
  }
  const int max_lot_size = largest_lot_size(fab);
  for (std::uint32_t at = 0; at < fab.steps.size(); ++at) {
    check_step(fab, at, max_lot_size, {all, Part::kStep, at});
  }
  for (std::size_t at = 0; at < fab.routes.size(); ++at) {
    check_route(fab, fab.routes[at], {all, Part::kRoute, at});
  }
  for (std::size_t at = 0; at < fab.lots.size(); ++at) {
    check_lots(fab, fab.lots[at], {all, Part::kLots, at});
  }
  return all;
}

Result<void> check(const Fab& fab) {
  std::size_t tools = 0;
  for (const ToolGroup& group : fab.groups) tools += group.tools;
  const std::size_t max_steps =
      fab.vehicles == kNoGroup ? kMaxSteps : 2 * kMaxSteps + fab.routes.size();
  if (tools > kMaxTools || fab.groups.size() > kMaxTools || fab.steps.size() > max_steps ||
      fab.setups.size() > kMaxSetups) {
    return make_error(
        Errc::kLimit,
        fmt::format(
            "a fab can have at most {} tools, {} steps and {} setups; this one has {}, {} and {}",
            kMaxTools, max_steps, kMaxSetups, tools, fab.steps.size(), fab.setups.size()));
  }
  const std::vector<FabFault> faults = find_fab_faults(fab);
  if (faults.empty()) return {};
  std::string text;
  for (std::size_t at = 0; at < std::min(faults.size(), kMaxFaultsShown); ++at) {
    text += fmt::format("{}{}: {}; allowed: {}", at == 0 ? "" : "\n",
                        fab_part_name(fab, faults[at]), faults[at].what, faults[at].allowed);
  }
  if (faults.size() > kMaxFaultsShown) {
    text += fmt::format("\nand {} more", faults.size() - kMaxFaultsShown);
  }
  return make_error(Errc::kInvalidArgument, text);
}

}  // namespace cohort::services::simulation
