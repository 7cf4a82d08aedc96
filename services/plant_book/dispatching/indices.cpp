#include "services/plant_book/dispatching/indices.h"

#include <algorithm>
#include <cmath>

#include "services/plant_book/dispatching/value.h"

namespace cohort::services::simulation {
namespace {

/// A mean duration, clamped to at least 1 ms so that it is safe to divide by.
class MeanTime {
 public:
  void add(Ms time) {
    sum_ += static_cast<double>(time);
    ++count_;
  }
  double ms() const { return std::max(1.0, sum_ / std::max(1.0, count_)); }

 private:
  double sum_ = 0;
  double count_ = 0;
};

double number_of(std::uint32_t parameter) {
  return static_cast<double>(parameter) / kParameterOne;
}

}  // namespace

Indices::Indices(const Fab& fab, const RuleSet& rules)
    : rules_(rules), normal_priority_(normal_priority_of(fab)) {
  if (rules.order < Rule::kTardinessCost) return;
  hot_lot_cost_ = -std::log(number_of(rules.hot_weight));
  std::vector<MeanTime> steps(fab.groups.size());
  std::vector<MeanTime> changeovers(fab.groups.size());
  for (const Step& step : fab.steps) {
    steps[step.group].add(expected_ms(fab, step));
    if (step.setup != 0 && step.setup_ms > 0) changeovers[step.group].add(step.setup_ms);
  }
  for (const Changeover& known : fab.changeovers) {
    changeovers[fab.setups[known.to].group].add(known.length);
  }
  for (const Step& step : fab.steps) {
    Cost& cost = costs_.emplace_back();
    cost.of_work = std::log(static_cast<double>(std::max<Ms>(1, expected_ms(fab, step))));
    cost.of_slack_ms = 1 / (number_of(rules.slack_scale) * steps[step.group].ms());
    if (rules.order != Rule::kTardinessAndSetupCost) continue;
    cost.of_changeover_ms = 1 / (number_of(rules.setup_scale) * changeovers[step.group].ms());
  }
}

void Indices::released(std::uint32_t lot, Ms evenly) {
  if (lot >= even_releases_.size()) even_releases_.resize(std::size_t{lot} + 1);
  even_releases_[lot] = evenly;
}

std::int64_t Indices::value_of(const Timetable& timetable, const Arrival& lot, Ms now) const {
  switch (rules_.order) {
    case Rule::kLeastLaxity:
      return lot.due - timetable.usual_left(lot.step);
    case Rule::kSmoothVariance:
      return lot.released - timetable.usual_left(lot.step);
    case Rule::kSmoothMean:
      return even_releases_[lot.lot] - timetable.usual_left(lot.step);
    case Rule::kWeightedShortestStep:
      return for_weight(timetable.step_work(lot.step), lot.priority);
    default:
      return now;  // Break ties in arrival order.
  }
}

Ms Indices::due_of(const Timetable& timetable, const Arrival& lot) const {
  if (rules_.order == Rule::kWeightedDue) return lot.due;
  return operation_due(lot.released, lot.due, timetable.work_after(lot.step),
                       timetable.route_work(lot.step));
}

std::int64_t Indices::weighted_value(const Timetable& timetable, const Waiting& lot, Ms changeover,
                                     Ms now) const {
  if (rules_.order == Rule::kWeightedDue) {
    return for_weight(std::max(timetable.work_left(lot.step), lot.due - now), lot.priority);
  }
  const Ms work = timetable.step_work(lot.step);
  if (rules_.order == Rule::kWeightedOperationDue) {
    return for_weight(std::max(work, lot.due - now), lot.priority);
  }
  // Costs are capped so that the difference between any two fits in 64 bits.
  constexpr double kMaxCost = 1e12;
  const Cost& cost = costs_[lot.step];
  const double sum = cost.of_work + (is_hot(lot.priority) ? hot_lot_cost_ : 0) +
                     cost.of_slack_ms * static_cast<double>(std::max<Ms>(0, lot.due - work - now)) +
                     cost.of_changeover_ms * static_cast<double>(changeover);
  return static_cast<std::int64_t>(std::min(sum, kMaxCost) * kCostOne);
}

}  // namespace cohort::services::simulation
