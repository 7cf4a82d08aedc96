/// Engine: initialization of steps, tools and WIP.
#include <algorithm>

#include "services/planning/simulation/draws.h"
#include "services/planning/simulation/engine.h"

namespace cohort::services::simulation {
namespace {

/// Placeholder type for initial WIP lots, which have no lot type.
constexpr std::uint16_t kNoType = 0xffff;

std::size_t tools_of(const Fab& fab) {
  std::size_t tools = 0;
  for (const ToolGroup& group : fab.groups) {
    if (group.kind != GroupKind::kWait) tools += group.tools;
  }
  return tools;
}

}  // namespace

Engine::Engine(const Fab& fab, const RunOptions& options, PlantScript* script)
    : fab_(&fab),
      script_(script),
      options_(options),
      is_live_(fab.vehicles != kNoGroup),
      end_(options.days * kDay),
      dispatcher_(fab, {.rule = options.rule,
                        .seed = options.seed,
                        .respects_queue_times =
                            options.queue_times != QueueTimes::kCount || enforces_queue_times(fab),
                        .constraints = script}),
      events_(tools_of(fab)),
      crews_(fab, options.measured_from * kDay, end_),
      steps_(plan_steps(fab, options.queue_times)),
      releases_(fab, options.seed),
      lots_(steps_.slot_count),
      activity_log_(end_ - 2 * kDay, options.records_last_day ? end_ : 0),
      waits_before_(fab.groups.size()) {
  result_.seed = options.seed;
  result_.length = end_;
  result_.warm_up = options.warm_up * kDay;
  result_.measured_from = options.measured_from * kDay;
  result_.types.resize(fab.lots.size());
  result_.groups.resize(fab.groups.size());
  if (options.rule.releases != ReleaseRule::kAtOnce) admission_.emplace(fab, options.rule);
  always_dispatches_ = is_live_ || admission_ || dispatcher_.uses_lookahead();
  plan_shifts();
  plan_tools();
  deferred_pm_.resize(tools_.size());
}

Engine::Engine(const Fab& fab, const RunOptions& options) : Engine(fab, options, nullptr) {
  place_initial_lots();
  for (std::uint32_t type = 0; type < fab.lots.size(); ++type) {
    if (const auto first = releases_.plan(type)) events_.push(*first, kLotStart, type);
  }
}

void Engine::plan_tools() {
  const Rng root(options_.seed);
  const std::uint64_t breakdowns = root.fork("breakdowns").next();
  const std::uint64_t upkeep = root.fork("maintenance").next();
  const std::uint64_t batches = root.fork("batches").next();
  std::uint64_t first_stream = 0;
  for (std::uint16_t number = 0; number < fab_->group_count(); ++number) {
    const ToolGroup& group = fab_->groups[number];
    batch_rngs_.emplace_back(mix64(batches + number));
    const WorkCalendar& calendar = calendars_[number];
    if (!calendar.is_continuous()) {
      events_.push(calendar.next_open(0) > 0 ? 0 : calendar.shift_from(0).end_ms, kShiftEnd,
                   number);
    }
    const auto original_tools = static_cast<std::uint64_t>(group.tools - group.added_tools);
    for (std::uint16_t place = 0; place < group.tools; ++place) {
      const auto id = static_cast<std::uint32_t>(tools_.size());
      Tool& tool = tools_.emplace_back();
      tool.group = number;
      tool.capacity = group.kind == GroupKind::kCascading ? 2 : 1;
      const std::uint64_t stream =
          place + (place < original_tools ? first_stream : (number + 1U) * kMaxTools);
      tool.breakdowns = Rng(mix64(breakdowns + stream));
      tool.upkeep = Rng(mix64(upkeep + stream));
      if (group.breakdowns.first > 0 && !plan_scripted_breakdown(id, 0)) {
        const Distribution first{group.breakdowns.first, group.breakdowns.between_half_width};
        events_.push(calendar.next_open(calendar.after(0, draw(tool.breakdowns, first))),
                     kToolBreakdown, id);
      }
      if (script_ == nullptr) plan_maintenance(id, place);
    }
    first_stream += original_tools;
  }
}

void Engine::plan_maintenance(std::uint32_t id, std::uint16_t place) {
  const ToolGroup& group = fab_->groups[tools_[id].group];
  tools_[id].counters = static_cast<std::uint32_t>(counters_.size());
  std::int64_t wafers_due = std::numeric_limits<std::int64_t>::max();
  for (std::uint32_t at = 0; at < group.maintenance.size(); ++at) {
    const Maintenance& maintenance = group.maintenance[at];
    const std::int64_t first = maintenance.first + place * maintenance.period / group.tools;
    if (maintenance.by_wafers) {
      wafers_due = std::min(wafers_due, first);
    } else {
      events_.push(first, kMaintenance + at, id);
    }
    counters_.push_back(first);
  }
  tools_[id].wafers_due = wafers_due;
}

void Engine::place_initial_lots() {
  const std::uint64_t seeds = Rng(options_.seed).fork("lots at the start").next();
  for (std::size_t at = 0; at < fab_->initial.size(); ++at) {
    const InitialLot& given = fab_->initial[at];
    Lot lot;
    lot.rng = Rng(mix64(seeds + at));
    lot.entered = given.released;
    lot.due = given.due;
    lot.type = kNoType;
    lot.wafers = given.wafers;
    lot.priority = given.priority;
    const std::uint32_t id = lots_.add(lot, now_);
    dispatcher_.on_lot_released(id, given.released);
    go_to(id, given.step, false);
  }
}

}  // namespace cohort::services::simulation
