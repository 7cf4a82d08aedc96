#include "services/plant_book/queues/zone_loads.h"

#include <algorithm>

#include "platform/base/feature_table.h"
#include "services/plant_book/queues/steps_ahead.h"

namespace cohort::services::dispatch {

ZoneLoads::ZoneLoads(const Book& book)
    : families_(book.model.families.size()),
      is_needed_(book.rules().has(feature::kBlockedZones) &&
                 std::ranges::any_of(book.model.families, [](const stations::Family& family) {
                   return !family.pm_plans.empty();
                 })) {}

ZoneLoads::Claim ZoneLoads::add(const Book& book, const Lot& lot) {
  const bool is_at_tool = lot.state == LotState::kReserved || lot.state == LotState::kProcessing;
  if (!is_needed_ || (lot.timers.empty() && !is_at_tool) || book.is_done(lot)) return {};
  const stations::Route& route = book.route_of(lot);
  std::uint16_t running_until = 0;
  for (const QueueTimer& timer : lot.timers) running_until = std::max(running_until, timer.to_step);
  std::vector<std::uint16_t> steps = zone_steps_ahead(route, lot, running_until);
  // Until its track-in, a dispatched lot is not in PmState::wafers either.
  if (lot.state != LotState::kProcessing) steps.push_back(lot.step);
  Claim claim{.recipes = {}, .wafers = std::ssize(lot.wafers)};
  for (const std::uint16_t step : steps) {
    const std::size_t recipe = route.steps[step - 1U];
    const std::size_t family = book.model.recipes[recipe].family;
    if (book.model.families[family].pm_plans.empty()) continue;
    claim.recipes.push_back(recipe);
    Load& load = families_[family][recipe];
    ++load.lots;
    load.wafers += claim.wafers;
  }
  return claim;
}

void ZoneLoads::remove(const Book& book, const Claim& claim) {
  for (const std::size_t recipe : claim.recipes) {
    ByRecipe& loads = families_[book.model.recipes[recipe].family];
    Load& load = loads.at(recipe);
    load.wafers -= claim.wafers;
    if (--load.lots == 0) loads.erase(recipe);
  }
}

}  // namespace cohort::services::dispatch
