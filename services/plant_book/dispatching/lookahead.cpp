#include "services/plant_book/dispatching/lookahead.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "services/plant_book/dispatching/loads.h"

namespace cohort::services::simulation {

Lookahead::Lookahead(const Fab& fab, bool reserves)
    : fab_(&fab),
      next_(fab.steps.size()),
      work_(fab.steps.size()),
      queued_(fab.groups.size()),
      reserved_(fab.groups.size()),
      coming_(fab.steps.size()) {
  for (const LotType& type : fab.lots) {
    if (reserves) reserving_priority_ = std::max<unsigned>(reserving_priority_, type.priority);
  }
  if (reserving_priority_ == normal_priority_of(fab)) reserving_priority_ = 0;
  for (auto at = static_cast<std::uint32_t>(fab.steps.size()); at-- > 0;) {
    const Step& step = fab.steps[at];
    work_[at] = static_cast<Ms>(tool_ms(fab.groups[step.group], step, kWafersPerLot));
    if (step.last) continue;
    const Step& behind = fab.steps[at + 1];
    const Ms own = expected_ms(fab, step) + expected_transport_ms(fab, at + 1);
    const bool is_rare = 2 * behind.share < kWhole;
    if (is_rare) {
      next_[at] = {next_[at + 1].step, own + next_[at + 1].after * behind.share / kWhole};
    } else if (behind.group == fab.vehicles || fab.groups[behind.group].kind == GroupKind::kWait) {
      next_[at] = {next_[at + 1].step, own + next_[at + 1].after};
    } else {
      next_[at] = {at + 1, own};
    }
  }
}

/// Returns the first step that shares batches with `step`, or kNoStep if it is not a batch step.
std::uint32_t Lookahead::batch_step(std::uint32_t step) const {
  const Step& given = fab_->steps[step];
  if (fab_->groups[given.group].kind != GroupKind::kBatch) return kNoStep;
  return given.batch_with == kNoStep ? step : given.batch_with;
}

std::uint16_t Lookahead::waits(const Waiting& lot) {
  const std::uint16_t group = fab_->steps[lot.step].group;
  queued_[group] += work_[lot.step];
  if (lot.lot >= expected_.size()) expected_.resize(std::size_t{lot.lot} + 1);
  return group == fab_->vehicles ? kNoGroup : gone(lot.lot);
}

std::uint16_t Lookahead::gone(std::uint32_t lot) {
  if (lot >= expected_.size()) return kNoGroup;
  const Expected was = std::exchange(expected_[lot], Expected());
  if (was.step == kNoStep) return kNoGroup;
  const std::uint16_t group = fab_->steps[was.step].group;
  if (was.reserves) {
    --reserved_[group];
  } else {
    std::erase(coming_[batch_step(was.step)], lot);
  }
  return group;
}

void Lookahead::begins(const Waiting& lot, Ms now) {
  withdrawn(lot);
  gone(lot.lot);
  const Next& next = next_[lot.step];
  if (next.step == kNoStep) return;
  const std::uint32_t batch = batch_step(next.step);
  if (batch != kNoStep) {
    coming_[batch].push_back(lot.lot);
  } else if (reserving_priority_ > 0 && lot.priority >= reserving_priority_) {
    ++reserved_[fab_->steps[next.step].group];
  } else {
    return;
  }
  expected_[lot.lot] = {.step = next.step, .at = now + next.after, .reserves = batch == kNoStep};
}

Ms Lookahead::next_queue(std::uint32_t step) const {
  if (next_[step].step == kNoStep) return 0;
  const std::uint16_t group = fab_->steps[next_[step].step].group;
  return queued_[group] / fab_->groups[group].tools;
}

bool Lookahead::is_worth_waiting(std::uint32_t step, std::size_t lots, std::size_t more,
                                 Ms now) const {
  // Assume that an overdue lot's remaining delay equals its delay so far. This prevents a batch
  // from waiting forever.
  std::vector<Ms> delays;
  delays.reserve(coming_[step].size());
  for (const std::uint32_t lot : coming_[step]) delays.push_back(std::abs(expected_[lot].at - now));
  std::ranges::sort(delays);
  const Ms length = expected_ms(*fab_, fab_->steps[step]);
  for (std::size_t count = 1; count <= std::min(more, delays.size()); ++count) {
    const Ms delay = delays[count - 1];
    if (static_cast<Ms>(count) * (length - delay) > static_cast<Ms>(lots) * delay) return true;
  }
  return false;
}

}  // namespace cohort::services::simulation
