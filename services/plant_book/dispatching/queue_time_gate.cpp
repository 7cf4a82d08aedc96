#include "services/plant_book/dispatching/queue_time_gate.h"

#include <algorithm>

#include "services/plant_book/dispatching/lot_starts.h"

namespace cohort::services::simulation {
namespace {

/// Expected queueing may consume two fifths of the slack between the minimum transit time and the
/// queue-time limit. With a smaller fraction, lots accumulate at the zone's entrance; a larger one
/// causes too many violations.
constexpr Ms kSlackNumerator = 2;
constexpr Ms kSlackDenominator = 5;

/// Returns the number of lots of this size in the step's smallest batch.
std::uint32_t min_batch_lots(const Fab& fab, const Step& step, std::uint16_t wafers) {
  const std::uint16_t slots = batch_slots(fab.groups[step.group], wafers);
  return std::max<std::uint32_t>(1, (step.min_batch_wafers + slots - 1U) / slots);
}

}  // namespace

QueueTimeGate::QueueTimeGate(const Fab& fab)
    : fab_(&fab),
      at_entrance_(fab.steps.size(), kNone),
      inside_(fab.steps.size(), kNone),
      waiting_(fab.steps.size()),
      tool_time_(fab.steps.size()),
      committed_(fab.groups.size()),
      entrances_to_(fab.groups.size()) {
  for (const ToolGroup& group : fab.groups) tools_up_.push_back(group.tools);
  const std::vector<std::uint16_t> wafers = wafers_at_steps(fab);
  for (std::uint32_t at = 0; at < fab.steps.size(); ++at) {
    const Step& step = fab.steps[at];
    const Ms whole = expected_ms(fab, step, wafers[at]);
    const Ms interval = interval_ms(step, wafers[at]);
    const bool cascades = fab.groups[step.group].kind == GroupKind::kCascading && interval > 0;
    tool_time_[at] = cascades ? interval : whole / min_batch_lots(fab, step, wafers[at]);
  }
  for (std::uint32_t at = 0; at < fab.steps.size(); ++at) {
    if (fab.steps[at].queue_time.has_zone() && inside_[at] == kNone) add_zone(at);
  }
  for (QueueTimeZone& zone : zones_) {
    if (zone.batch == kNoStep) continue;
    zone.batch_lots = min_batch_lots(fab, fab.steps[zone.batch], wafers[zone.batch]);
  }
}

void QueueTimeGate::add_zone(std::uint32_t entrance) {
  QueueTimeZone zone{.entrance = entrance, .last = entrance};
  while (fab_->steps[zone.last].queue_time.has_zone()) {
    zone.last = fab_->steps[zone.last].queue_time.until;
  }
  const auto number = static_cast<std::uint32_t>(zones_.size());
  const std::uint16_t first_group = fab_->steps[entrance].group;
  at_entrance_[entrance] = number;
  for (std::uint32_t at = entrance + 1; at <= zone.last; ++at) {
    const Step& step = fab_->steps[at];
    inside_[at] = number;
    if (zone.batch == kNoStep && fab_->groups[step.group].kind == GroupKind::kBatch) {
      zone.batch = at;
    }
    auto& entrances = entrances_to_[step.group];
    if (std::ranges::find(entrances, first_group) == entrances.end()) {
      entrances.push_back(first_group);
    }
  }
  zones_.push_back(zone);
}

/// Returns true if the lot can form or complete a batch in the zone. A lot that cannot do so would
/// exceed its queue-time limit while waiting for the batch to fill.
bool QueueTimeGate::has_partners(const QueueTimeZone& zone) const {
  return zone.batch == kNoStep || zone.before_batch % zone.batch_lots != 0 ||
         waiting_[zone.entrance] >= zone.batch_lots;
}

/// Returns true if at least one tool is up for every step after the zone's entrance.
bool QueueTimeGate::has_tools(const QueueTimeZone& zone) const {
  for (std::uint32_t at = zone.entrance + 1; at <= zone.last; ++at) {
    const std::uint16_t group = fab_->steps[at].group;
    if (tools_up_[group] <= 0 && fab_->groups[group].tools > 0) return false;
  }
  return true;
}

/// Estimates the queue time of a lot that arrives after the delay `from_now` and queues behind the
/// lots already admitted.
Ms QueueTimeGate::wait_at(std::uint32_t at, Ms from_now) const {
  const std::uint16_t group = fab_->steps[at].group;
  if (fab_->groups[group].kind == GroupKind::kWait) return 0;
  const std::int32_t up = tools_up_[group];
  const Ms free = up > 0 ? (committed_[group] + tool_time_[at] / 2) / up
                         : fab_->groups[group].breakdowns.repair;
  return std::max<Ms>(0, free - from_now);
}

bool QueueTimeGate::is_open(std::uint32_t entrance) const {
  const QueueTimeZone& zone = zones_[at_entrance_[entrance]];
  if (!has_partners(zone)) return false;
  const std::uint32_t missing = zone.before_batch % zone.batch_lots;
  if (missing != 0) return true;
  // A live plant never blocks a lot indefinitely; operators decide what to do about violations.
  if (fab_->vehicles != kNoGroup && zone.lots == 0) return has_tools(zone);
  // There is no benefit in delaying the lot if the downstream tools have no committed work.
  const auto has_work = [this](const Step& step) { return committed_[step.group] > 0; };
  const auto ahead = std::span(fab_->steps).subspan(entrance + 1, zone.last - entrance);
  if (zone.lots == 0 && std::ranges::none_of(ahead, has_work) && has_tools(zone)) return true;
  Ms slowest = tool_time_[entrance];
  Ms time = 0;      // Expected time since the entrance step ended.
  Ms shortest = 0;  // Time since the entrance step ended, excluding queueing.
  Ms begun = 0;     // Value of `time` when the current timer started.
  Ms begun_shortest = 0;
  QueueTime limit = fab_->steps[entrance].queue_time;
  for (std::uint32_t at = entrance + 1; at <= zone.last; ++at) {
    const Step& step = fab_->steps[at];
    const auto scale_by_share = [&step](Ms length) { return length * step.share / kWhole; };
    const Ms way = scale_by_share(expected_transport_ms(*fab_, at));
    time += way;
    shortest += way;
    if (at == zone.batch) time += (zone.batch_lots - 1) * slowest;
    time += scale_by_share(wait_at(at, time));
    const bool is_exit = at == limit.until;
    if (is_exit) {
      const Ms needed = shortest - begun_shortest;
      const Ms waits = time - begun - needed;
      if (waits * kSlackDenominator > (limit.limit - needed) * kSlackNumerator) return false;
      limit = step.queue_time;
    }
    const Ms work = scale_by_share(expected_ms(*fab_, step));
    time += work;
    shortest += work;
    if (is_exit) {
      begun = time;
      begun_shortest = shortest;
    }
    slowest = std::max(slowest, scale_by_share(tool_time_[at]));
  }
  return true;
}

void QueueTimeGate::commit(std::uint32_t first, std::uint32_t last, int sign) {
  for (std::uint32_t at = first; at <= last; ++at) {
    const Step& step = fab_->steps[at];
    committed_[step.group] += sign * (tool_time_[at] * step.share / kWhole);
    QueueTimeZone& zone = zones_[inside_[at]];
    if (at == zone.batch) zone.before_batch += static_cast<std::uint32_t>(sign);
  }
}

void QueueTimeGate::begins(std::uint32_t lot, std::uint32_t step) {
  --waiting_[step];
  if (lot >= next_.size()) next_.resize(std::max<std::size_t>(lot + 1, 2 * next_.size()), kNoStep);
  leave(lot, step);
  if (!is_entrance(step)) return;
  gone(lot);
  QueueTimeZone& zone = zones_[at_entrance_[step]];
  ++zone.lots;
  commit(step + 1, zone.last, 1);
  next_[lot] = step + 1;
}

/// Releases the tool time committed to the lot for all steps up to and including the one it has
/// just started.
void QueueTimeGate::leave(std::uint32_t lot, std::uint32_t up_to) {
  std::uint32_t& next = next_[lot];
  if (next == kNoStep || up_to < next) return;
  QueueTimeZone& zone = zones_[inside_[next]];
  commit(next, std::min(up_to, zone.last), -1);
  if (up_to >= zone.last) --zone.lots;
  next = up_to >= zone.last ? kNoStep : up_to + 1;
}

void QueueTimeGate::count(std::uint32_t next_step, bool waits, int sign) {
  // A negative `sign` decrements the counters through unsigned wraparound.
  const auto change = static_cast<std::uint32_t>(sign);
  if (waits) waiting_[next_step] += change;
  if (!is_inside(next_step)) return;
  QueueTimeZone& zone = zones_[inside_[next_step]];
  zone.lots += change;
  commit(next_step, zone.last, sign);
}

void QueueTimeGate::withdrawn(std::uint32_t lot, std::uint32_t step) {
  --waiting_[step];
  gone(lot);
}

void QueueTimeGate::gone(std::uint32_t lot) {
  if (lot < next_.size()) leave(lot, kNoStep);
}

}  // namespace cohort::services::simulation
