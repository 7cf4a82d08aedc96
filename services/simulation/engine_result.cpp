/// What the engine measures, and the check of its books at the end of each run.
#include <fmt/format.h>

#include <algorithm>

#include "services/simulation/engine.h"

namespace cohort::services::simulation {

void Engine::begin_measuring() {
  for (Tool& tool : tools_) tool.busy_from = tool.up_time(now_);
  for (std::uint16_t at = 0; at < fab_->group_count(); ++at) {
    result_.groups[at].busy = 0;
    waits_before_[at] = dispatcher_.waits(at);
  }
}

Result<RunResult> Engine::result() {
  std::uint64_t queued = 0;
  for (std::uint16_t at = 0; at < fab_->group_count(); ++at) queued += dispatcher_.waiting(at);
  const Result<Ms> lot_time = lots_.audit(queued, options_.seed, now_);
  if (!lot_time) return std::unexpected(lot_time.error());
  RunResult result = result_;
  result.lot_time = *lot_time;
  for (const Lot& lot : lots_.all()) {
    const bool is_there = lot.place != Place::kNone && lot.place < Place::kScrapped;
    const bool is_late = is_there && now_ > lot.due;
    if (is_late && result_of(lot) != nullptr) ++result.types[lot.type].overdue;
  }
  for (const Tool& tool : tools_) {
    if (tool.inside > 0) result.groups[tool.group].busy += tool.up_time(now_) - tool.busy_from;
  }
  for (std::uint16_t at = 0; at < fab_->group_count(); ++at) {
    const Dispatcher::Waits& waits = dispatcher_.waits(at);
    result.groups[at].starts = waits.lots - waits_before_[at].lots;
    result.groups[at].waited = waits.waited - waits_before_[at].waited;
  }
  result.lots_at_end = lots_.count();
  // What began on the day before and went on belongs to the last one as well.
  for (const ToolStay& stay : diary_.stays()) {
    if (stay.to > end_ - kDay) result.last_day.push_back(stay);
  }
  return result;
}

Error Engine::crowded() const {
  std::uint16_t worst = 0;
  for (std::uint16_t at = 0; at < fab_->group_count(); ++at) {
    if (dispatcher_.waiting(at) > dispatcher_.waiting(worst)) worst = at;
  }
  if (admission_ && admission_->held() > dispatcher_.waiting(worst)) {
    return {Errc::kLimit,
            fmt::format("on day {} there are {} lots, the most that a run holds; {} of "
                        "them wait in front of the fab: give the rule a higher limit",
                        day_ + 1, lots_.count(), admission_->held())};
  }
  return {
      Errc::kLimit,
      fmt::format("on day {} there are {} lots in the fab, the most that a run holds; {} of "
                  "them wait for group {}: release fewer lots or give it more tools",
                  day_ + 1, lots_.count(), dispatcher_.waiting(worst), fab_->groups[worst].name)};
}

}  // namespace cohort::services::simulation
