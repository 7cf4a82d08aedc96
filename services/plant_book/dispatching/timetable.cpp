#include "services/plant_book/dispatching/timetable.h"

#include <algorithm>

#include "services/plant_book/dispatching/lot_starts.h"

namespace cohort::services::simulation {

Timetable::Timetable(const Fab& fab)
    : fab_(&fab),
      waits_(fab.groups.size()),
      wafers_(wafers_at_steps(fab)),
      first_(fab.steps.size()),
      work_left_(fab.steps.size()),
      step_work_(fab.steps.size()),
      work_after_(fab.steps.size()),
      usual_(fab.steps.size()) {
  std::vector<std::int64_t> steps(fab.groups.size());
  std::vector<Ms> work(fab.groups.size());
  std::uint32_t first = 0;
  for (std::uint32_t at = 0; at < fab.steps.size(); ++at) {
    const Step& step = fab.steps[at];
    first_[at] = first;
    if (step.last) first = at + 1;
    work[step.group] += expected_ms(fab, step, wafers_[at]);
    ++steps[step.group];
  }
  for (std::size_t group = 0; group < waits_.size(); ++group) {
    waits_[group] = LearnedWait::assumed(work[group] / std::max<std::int64_t>(1, steps[group]));
  }
  add_up();
  for (std::size_t at = fab.steps.size(); at-- > 0;) {
    const Step& step = fab.steps[at];
    if (step.group != fab.vehicles) {
      step_work_[at] =
          step.ranked_work >= 0 ? step.ranked_work : expected_ms(fab, step, wafers_[at]);
      work_after_[at] = step.last ? 0 : work_left_[at + 1];
    } else if (!step.last) {
      step_work_[at] = step_work_[at + 1];
      work_after_[at] = work_after_[at + 1];
    }
  }
}

Ms Timetable::usual_wait(std::uint16_t group) const {
  if (fab_->groups[group].kind == GroupKind::kWait || group == fab_->vehicles) return 0;
  return waits_[group].mean_ms();
}

void Timetable::restore(std::span<const LearnedWait> waits) {
  std::ranges::copy(waits, waits_.begin());
  add_up();
}

void Timetable::new_day() {
  for (LearnedWait& wait : waits_) wait.fade();
  add_up();
}

void Timetable::add_up() {
  for (std::size_t at = usual_.size(); at-- > 0;) {
    const Step& step = fab_->steps[at];
    // A live plant ignores transfers when it ranks lots.
    const bool is_transport_step = step.group == fab_->vehicles;
    const Ms work = is_transport_step
                        ? 0
                        : expected_ms(*fab_, step, wafers_[at]) +
                              expected_transport_ms(*fab_, static_cast<std::uint32_t>(at));
    const auto scale_by_share = [&step](Ms length) { return length * step.share / kWhole; };
    const Ms wait = usual_wait(step.group);
    const bool is_given = step.ranked_work >= 0;
    work_left_[at] = is_given ? step.ranked_work : scale_by_share(work);
    usual_[at] = is_given ? step.ranked_work + scale_by_share(wait) : scale_by_share(work + wait);
    if (step.last) continue;
    work_left_[at] += work_left_[at + 1];
    usual_[at] += usual_[at + 1];
  }
}

}  // namespace cohort::services::simulation
