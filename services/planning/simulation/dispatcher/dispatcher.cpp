#include "services/planning/simulation/dispatcher/dispatcher.h"

#include <algorithm>
#include <functional>
#include <ranges>

#include "platform/base/assert.h"
#include "services/planning/simulation/dispatcher/tool_views.h"

namespace cohort::services::simulation {
namespace {

std::uint32_t one_of(Rng& rng, std::size_t count) {
  return static_cast<std::uint32_t>(((rng.next() >> 32) * count) >> 32);
}

bool ranks_by_urgency(const ToolGroup& group, Rule rule) {
  return changes_with_time(rule) || (rule == Rule::kAsGiven && group.critical_ratio);
}

std::vector<std::uint16_t> find_gated_groups(const Fab& fab) {
  std::vector<std::uint16_t> groups;
  for (const Step& step : fab.steps) {
    if (!step.queue_time.has_zone() || std::ranges::count(groups, step.group) > 0) continue;
    groups.push_back(step.group);
  }
  return groups;
}

}  // namespace

Dispatcher::Dispatcher(const Fab& fab, const DispatchOptions& options)
    : fab_(&fab),
      constraints_(options.constraints),
      rules_(options.rule),
      is_live_(fab.vehicles != kNoGroup),
      class_bits_(is_live_ ? 55U : 56U),
      learns_waits_(needs_usual_waits(rules_.order)),
      normal_priority_(normal_priority_of(fab)),
      timetable_(fab),
      groups_(fab.groups.size()),
      changeovers_(fab),
      batch_of_step_(fab.steps.size()) {
  const Rng choices = Rng(options.seed).fork("choice of the tool");
  for (std::size_t at = 0; at < groups_.size(); ++at) {
    const ToolGroup& given = fab.groups[at];
    Group& group = groups_[at];
    group.first_tool = static_cast<std::uint32_t>(tools_.size());
    group.rng = Rng(Rng(choices).next() + mix64(at));
    group.takes_batches = given.kind == GroupKind::kBatch;
    group.by_urgency = ranks_by_urgency(given, rules_.order);
    if (at != fab.vehicles) group.batch_rule = rules_.batches;
    group.least_setup_tool = given.least_setup_tool;
    group.same_setup_first = given.same_setup_first || rules_.order == Rule::kLeastSetup ||
                             keeps_setup(rules_.order, given.tools);
    group.free.reserve(given.tools);
    for (std::uint16_t tool = 0; tool < given.tools; ++tool) {
      tools_.push_back(Tool{.group = static_cast<std::uint16_t>(at), .place = tool});
      group.free.push_back(tool);
    }
  }
  if (rules_.order == Rule::kPlannedClock && (is_live_ || options.respects_queue_times)) {
    gate_.emplace(fab);
  }
  if (is_live_) gated_groups_ = find_gated_groups(fab);
  if (!gated_groups_.empty()) occupancy_.emplace(fab);
  if (is_only_simulated(rules_.order)) indices_.emplace(fab, rules_);
  if (uses_lookahead() || rules_.order == Rule::kShortestNextQueue) {
    lookahead_.emplace(fab, rules_.reserves);
  }
  deadlines_first_ = !is_live_ && (gate_ || rules_.queue_times_first);
  guards_steps_ = gate_ || occupancy_ || rules_.reserves;
  for (std::size_t at = 1; at < fab.setups.size(); ++at) {
    groups_[fab.setups[at].group].has_setups = true;
  }
  for (std::uint32_t at = 0; at < fab.steps.size(); ++at) {
    Group& group = groups_[fab.steps[at].group];
    if (!group.takes_batches) continue;
    if (const std::uint32_t shared = fab.steps[at].batch_with; shared != kNoStep) {
      batch_of_step_[at] = batch_of_step_[shared];
      continue;
    }
    batch_of_step_[at] = static_cast<std::uint32_t>(group.batches.size());
    group.batches.push_back(BatchQueue{.step = at, .wafers = 0, .lots = {}});
  }
}

// ---- free tools

void Dispatcher::open(Group& group, std::uint32_t tool) {
  if (tools_[tool].place != kClosed) return;
  tools_[tool].place = static_cast<std::uint16_t>(group.free.size());
  group.free.push_back(static_cast<std::uint16_t>(tool - group.first_tool));
}

void Dispatcher::close(Group& group, Tool& tool) {
  if (tool.place == kClosed) return;
  const std::uint16_t last = group.free.back();
  group.free[tool.place] = last;
  tools_[group.first_tool + last].place = tool.place;
  group.free.pop_back();
  tool.place = kClosed;
}

void Dispatcher::on_tool_closed(std::uint32_t tool) {
  close(groups_[tools_[tool].group], tools_[tool]);
}

void Dispatcher::set_tool_up(std::uint32_t tool, bool is_up) {
  Tool& changed = tools_[tool];
  if (changed.is_up == is_up) return;
  changed.is_up = is_up;
  if (is_up) {
    changeovers_.add_tool(changed.setup);
  } else {
    changeovers_.remove_tool(changed.setup);
  }
  if (gate_) gate_->set_tool_up(changed.group, is_up);
  has_changed(changed.group);
}

void Dispatcher::restore_setup(std::uint32_t tool, std::uint16_t setup, std::uint16_t lots_to_run) {
  Tool& changed = tools_[tool];
  // A job can start in the millisecond in which downtime ends, before set_tool_up() is called.
  if (changed.is_up) {
    changeovers_.remove_tool(changed.setup);
    changeovers_.add_tool(setup);
  }
  changed.setup = setup;
  changed.lots_to_run = lots_to_run;
}

// ---- blocked lots

void Dispatcher::has_changed(std::uint16_t group) {
  if (rules_.order != Rule::kPlannedClock) return;
  if (groups_[group].has_setups || gate_) mark_pending(group);
  if (!gate_) return;
  for (const std::uint16_t entrance : gate_->entrances_to(group)) mark_pending(entrance);
}

void Dispatcher::mark_pending(std::uint16_t number) {
  if (number == kNoGroup) return;
  Group& group = groups_[number];
  if (group.is_pending || group.free.empty()) return;
  group.is_pending = true;
  // A live plant dispatches its stations in index order.
  pending_.insert(
      is_live_ ? std::ranges::lower_bound(pending_, number, std::greater()) : pending_.end(),
      number);
}

const Start* Dispatcher::take_any(Group& group, Ms now) {
  if (group.queue.empty() && group.nonempty_batches.empty()) return nullptr;
  if (!is_live_ || group.free.size() == 1) {
    for (const std::uint16_t place : group.free) {
      if (const Start* const start = take(group, group.first_tool + place, now)) return start;
    }
    return nullptr;
  }
  std::size_t left = group.free.size();
  for (std::uint32_t tool = group.first_tool; left > 0; ++tool) {
    if (tools_[tool].place == kClosed) continue;
    if (const Start* const start = take(group, tool, now)) return start;
    --left;
  }
  return nullptr;
}

const Start* Dispatcher::next_pending(Ms now) {
  while (!pending_.empty()) {
    Group& group = groups_[pending_.back()];
    // Leave the group in `pending_` so that it is checked again.
    if (const Start* const start = take_any(group, now)) return start;
    group.is_pending = false;
    pending_.pop_back();
  }
  return nullptr;
}

// ---- matching lots to tools

/// Checks shifts, reservations and queue-time limits. Called only if `guards_steps_` is set.
bool Dispatcher::may_enter(std::uint32_t step, std::uint8_t priority) const {
  if (may_start_ && !may_start_(step)) return false;
  if (rules_.reserves) {
    const std::uint16_t group = fab_->steps[step].group;
    if (lookahead_->are_reserved(group, groups_[group].free.size(), priority)) return false;
  }
  if (occupancy_ && !occupancy_->may_begin(step)) return false;
  return !gate_ || !gate_->is_entrance(step) || gate_->is_open(step);
}

std::uint32_t Dispatcher::tool_for(Group& group, const Waiting& lot) {
  const auto accepts = [&](std::uint32_t tool) {
    return may_take(SingleLotView{*this, group, tool, lot.since}, lot);
  };
  if (lot.tool != kAnyTool) {
    const std::uint32_t tool = group.first_tool + lot.tool;
    return tools_[tool].place != kClosed && accepts(tool) ? tool : kNoTool;
  }
  if (lot.setup == 0 && guards_steps_ && !may_enter(lot.step, lot.priority)) return kNoTool;
  if (lot.setup == 0) return group.first_tool + group.free[one_of(group.rng, group.free.size())];
  std::uint32_t chosen = kNoTool;
  Ms min = 0;
  std::size_t equal = 0;
  for (const std::uint16_t place : group.free) {
    const std::uint32_t tool = group.first_tool + place;
    if (!accepts(tool)) continue;
    const Ms takes = group.least_setup_tool ? changeovers_.length(tools_[tool].setup, lot.step) : 0;
    if (chosen == kNoTool || takes < min) {
      chosen = tool;
      min = takes;
      equal = 1;
    } else if (takes == min && one_of(group.rng, ++equal) == 0) {
      chosen = tool;
    }
  }
  return chosen;
}

// ---- single-lot decisions

void Dispatcher::record_track_in(Group& group, const Waiting& lot, Ms now) {
  ++group.waits.lots;
  group.waits.waited += now - lot.since;
  if (learns_waits_ && lot.priority_rank() == 0xff - normal_priority_) {
    timetable_.learn(fab_->steps[lot.step].group, now - lot.since);
  }
  if (gate_) gate_->begins(lot.lot, lot.step);
  if (occupancy_) occupancy_->begins(lot.lot, lot.step);
  if (lookahead_) lookahead_->begins(lot, now);
}

const Start* Dispatcher::begin(Group& group, std::uint32_t tool, const Waiting& lot, Ms now) {
  Tool& taken = tools_[tool];
  close(group, taken);
  start_.changeover = 0;
  if (lot.setup != 0) {
    const Distribution time = changeovers_.time(taken.setup, lot.step);
    start_.changeover = time.mean - time.half;
    if (time.half > 0) {
      start_.changeover += one_of(group.rng, static_cast<std::size_t>(2 * time.half + 1));
    }
    if (lot.setup != taken.setup) restore_setup(tool, lot.setup, fab_->setups[lot.setup].min_lots);
    changeovers_.on_lot_dequeued(lot.setup);
  }
  if (taken.lots_to_run > 0) --taken.lots_to_run;
  record_track_in(group, lot, now);
  chosen_.assign(1, lot.lot);
  start_.tool = tool;
  start_.lots = chosen_;
  has_changed(taken.group);
  return &start_;
}

const Start* Dispatcher::take_from_queue(Group& group, std::uint32_t tool, Ms now) {
  const Waiting* const best = choose_lot(group.queue, SingleLotView{*this, group, tool, now});
  if (best == nullptr) return nullptr;
  return begin(group, tool, group.queue.take(best), now);
}

void Dispatcher::join_queue(Group& group, const Waiting& lot) {
  if (group.takes_batches) {
    const std::uint32_t index = batch_of_step_[lot.step];
    BatchQueue& batch = group.batches[index];
    if (batch.lots.empty()) {
      group.nonempty_batches.insert(std::ranges::lower_bound(group.nonempty_batches, index), index);
    }
    is_live_ ? batch.lots.insert_by_wait(lot) : batch.lots.insert(lot);
    batch.wafers += lot.wafers;
  } else {
    if (lot.setup != 0) changeovers_.on_lot_queued(lot.setup);
    // insert() is faster, and gives the same order if the lot goes last.
    const bool may_tie =
        is_live_ && !group.queue.empty() && group.queue.end()[-1].order >= lot.order;
    may_tie ? group.queue.insert_by_wait(lot) : group.queue.insert(lot);
  }
}

const Start* Dispatcher::on_lot_queued(const Arrival& arrival, Ms now) {
  Group& group = groups_[fab_->steps[arrival.step].group];
  const Waiting lot = waiting_lot(arrival, now);
  if (gate_) gate_->waits(lot.step);
  if (lookahead_) mark_pending(lookahead_->waits(lot));
  if (is_live_) {
    if (occupancy_) occupancy_->waits(lot.lot, lot.step);
    mark_pending(fab_->steps[lot.step].group);
    join_queue(group, lot);
    return nullptr;
  }
  if (group.takes_batches) return join_batch(group, lot, now);
  if (lot.setup != 0) changeovers_.on_lot_queued(lot.setup);
  const std::uint32_t tool = group.free.empty() ? kNoTool : tool_for(group, lot);
  if (tool == kNoTool) {
    group.queue.insert(lot);
    return nullptr;
  }
  if (rules_.order != Rule::kPlannedClock || group.queue.empty())
    return begin(group, tool, lot, now);
  // Adding this lot may make the queue long enough to justify a setup change. If so, start the
  // highest-ranked lot.
  group.queue.insert(lot);
  return take_from_queue(group, tool, now);
}

const Start* Dispatcher::on_tool_free(std::uint32_t tool, bool is_empty, Ms now) {
  Tool& free = tools_[tool];
  Group& group = groups_[free.group];
  const bool was_free = free.place != kClosed;
  free.is_empty = is_empty;
  // If the tool was already available, the only new option is a setup change, so there is nothing
  // to do for a group without setups.
  if (was_free && !group.has_setups) return nullptr;
  open(group, tool);
  if (is_live_) mark_pending(free.group);
  return is_live_ ? nullptr : take(group, tool, now);
}

const Start* Dispatcher::take(Group& group, std::uint32_t tool, Ms now) {
  if (!group.takes_batches) return take_from_queue(group, tool, now);
  auto batches = std::views::transform(
      group.nonempty_batches,
      [&group](std::uint32_t at) -> BatchQueue& { return group.batches[at]; });
  BatchQueue* const batch = choose_batch(batches, BatchView{*this, group, now, tool});
  return batch == nullptr ? nullptr : begin_batch(group, tool, *batch, now);
}

// ---- batch arrivals

const Start* Dispatcher::join_batch(Group& group, const Waiting& lot, Ms now) {
  join_queue(group, lot);
  BatchQueue& batch = group.batches[batch_of_step_[lot.step]];
  if (group.free.empty() || !may_start_batch(BatchView{*this, group, now}, batch)) return nullptr;
  const std::uint16_t place = group.free[one_of(group.rng, group.free.size())];
  return begin_batch(group, group.first_tool + place, batch, now);
}

// ---- queue access

Waiting Dispatcher::leave_batch(Group& group, BatchQueue& batch, const Waiting* lot) {
  const Waiting taken = batch.lots.take(lot);
  batch.wafers -= taken.wafers;
  if (batch.lots.empty()) std::erase(group.nonempty_batches, batch_of_step_[batch.step]);
  return taken;
}

bool Dispatcher::withdraw(std::uint32_t lot, std::uint32_t step) {
  Group& group = groups_[fab_->steps[step].group];
  LotQueue& queue = group.takes_batches ? group.batches[batch_of_step_[step]].lots : group.queue;
  const auto* const found =
      std::ranges::find_if(queue, [lot](const Waiting& waiting) { return waiting.lot == lot; });
  if (found == queue.end()) return false;
  const Waiting gone = group.takes_batches
                           ? leave_batch(group, group.batches[batch_of_step_[step]], found)
                           : queue.take(found);
  if (gone.setup != 0) changeovers_.on_lot_dequeued(gone.setup);
  if (gate_) gate_->withdrawn(lot, step);
  if (lookahead_) lookahead_->withdrawn(gone);
  forget(lot);
  return true;
}

std::size_t Dispatcher::waiting(std::uint16_t number) const {
  const Group& group = groups_[number];
  std::size_t lots = group.queue.size();
  for (const BatchQueue& batch : group.batches) lots += batch.lots.size();
  return lots;
}

}  // namespace cohort::services::simulation
