#include "services/planning/simulation/dispatcher/changeovers.h"

namespace cohort::services::simulation {

Changeovers::Changeovers(const Fab& fab)
    : fab_(&fab), known_(fab.setups.size()), demand_(fab.setups.size()) {
  for (const ToolGroup& group : fab.groups) demand_[0].tools += group.tools;
  for (const Changeover& changeover : fab.changeovers) known_[changeover.to].push_back(changeover);
}

Distribution Changeovers::time(std::uint16_t from, std::uint32_t step) const {
  const std::uint16_t to = fab_->steps[step].setup;
  if (to == 0 || (to == from && !fab_->steps[step].setup_always)) return {};
  if (const Ms own = fab_->steps[step].setup_ms; own >= 0) return {own, 0};
  Distribution from_any;
  for (const Changeover& known : known_[to]) {
    if (known.from == 0) {
      from_any = {known.length, known.half_width};
    } else if (known.from == from) {
      return {known.length, known.half_width};
    }
  }
  return from_any;
}

}  // namespace cohort::services::simulation
