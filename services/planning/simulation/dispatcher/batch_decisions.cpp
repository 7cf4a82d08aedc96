/// Dispatcher: batch selection and formation.
#include <algorithm>
#include <cmath>

#include "services/planning/simulation/dispatcher/tool_views.h"

namespace cohort::services::simulation {

bool Dispatcher::holds_back(const Group& group, const BatchQueue& batch, Ms now) const {
  const Step& step = fab_->steps[batch.step];
  const Waiting& first = *batch.lots.begin();
  if (guards_steps_ && !may_enter(batch.step, first.priority)) return true;
  const bool may_wait =
      group.batch_rule == BatchRule::kEnoughLots || group.batch_rule == BatchRule::kLookAhead;
  if (!may_wait || has_deadline(first) || first.priority_rank() == 0) return false;
  if (batch.wafers + first.wafers > step.max_batch_wafers) return false;  // The batch is full.
  const std::uint32_t lots = rules_.batch_lots / kParameterOne;
  if (group.batch_rule == BatchRule::kEnoughLots) return batch.lots.size() < lots;
  const std::uint32_t room = (step.max_batch_wafers - batch.wafers) / first.wafers;
  return lookahead_->is_worth_waiting(batch.step, batch.lots.size(), std::min(lots, room), now);
}

/// Returns a batch's rank; lower ranks are dispatched first. In a tie, the batch containing the
/// highest-ranked lot goes first.
std::int64_t Dispatcher::batch_value(const Group& group, const BatchQueue& batch, Ms now) const {
  if (group.batch_rule != BatchRule::kFullest && group.batch_rule != BatchRule::kGreatestCost) {
    return 0;
  }
  const std::uint32_t max = fab_->steps[batch.step].max_batch_wafers;
  const double filled = static_cast<double>(std::min(batch.wafers, max)) / max;
  if (group.batch_rule == BatchRule::kFullest) return -static_cast<std::int64_t>(filled * kWhole);
  // Urgency values are negative logarithms of costs. Factor out the largest cost to avoid
  // underflow.
  std::vector<double> values;
  values.reserve(batch.lots.size());
  for (const Waiting& lot : batch.lots) {
    values.push_back(static_cast<double>(urgency(lot, 0, now)) / Indices::kCostOne);
  }
  std::ranges::sort(values);
  values.resize(std::clamp<std::size_t>(max / batch.lots.begin()->wafers, 1, values.size()));
  double sum = 0;
  for (const double value : values) sum += std::exp(values.front() - value);
  return static_cast<std::int64_t>((values.front() - std::log(sum * filled)) * Indices::kCostOne);
}

const Start* Dispatcher::begin_batch(Group& group, std::uint32_t tool, BatchQueue& batch, Ms now) {
  close(group, tools_[tool]);
  chosen_.clear();
  fill_batch(batch, BatchView{*this, group, now}, [&](const Waiting* next) {
    const Waiting lot = leave_batch(group, batch, next);
    record_track_in(group, lot, now);
    chosen_.push_back(lot.lot);
  });
  start_ = {.tool = tool, .changeover = 0, .lots = chosen_};
  has_changed(tools_[tool].group);
  return &start_;
}

}  // namespace cohort::services::simulation
