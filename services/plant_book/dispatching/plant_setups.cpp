#include "services/plant_book/dispatching/plant_setups.h"

#include <fmt/format.h>

#include <limits>

namespace cohort::services::simulation {
namespace {

constexpr std::size_t kAny = std::numeric_limits<std::size_t>::max();

}  // namespace

std::uint16_t PlantSetups::setup_for(Fab& fab, std::uint16_t group, std::size_t recipe,
                                     const stations::Product& product) {
  const std::size_t family = model_.recipes[recipe].family;
  if (const std::string& name = model_.recipes[recipe].setup; !name.empty()) {
    const auto [known, is_new] =
        named_.try_emplace({family, name}, static_cast<std::uint16_t>(fab.setups.size()));
    if (is_new)
      fab.setups.push_back({name, group, model_.families[family].setup_table.min_run_lots});
    return known->second;
  }
  const stations::SetupTimes& times = model_.families[family].setup;
  if (times == stations::SetupTimes()) return 0;
  // Use a separate setup for each product or recipe only if switching between them requires setup
  // time.
  const bool by_product = times.product_ms > 0 || times.both_ms != times.recipe_ms;
  const bool by_recipe = times.recipe_ms > 0 || times.both_ms != times.product_ms;
  const auto place = static_cast<std::size_t>(&product - model_.products.data());
  const Key key{family, by_recipe ? recipe : kAny, by_product ? place : kAny};
  const auto number = static_cast<std::uint16_t>(fab.setups.size());
  const auto [known, is_new] = setups_.try_emplace(key, number);
  if (is_new) {
    fab.setups.push_back({.name = fmt::format("{} {}", model_.recipes[recipe].name, product.name),
                          .group = group,
                          .min_lots = 0});
  }
  return known->second;
}

void PlantSetups::add_changeovers(Fab& fab) const {
  for (std::size_t family = 0; family < model_.families.size(); ++family) {
    for (const stations::SetupChange& change : model_.families[family].setup_table.changes) {
      const auto from = named_.find({family, change.from});
      const auto to = named_.find({family, change.to});
      if (to == named_.end() || (from == named_.end() && !change.from.empty())) continue;
      fab.changeovers.push_back({.from = change.from.empty() ? std::uint16_t{0} : from->second,
                                 .to = to->second,
                                 .length = change.time_ms});
    }
  }
  for (const auto& [key, to] : setups_) {
    const auto& [family, recipe, product] = key;
    const stations::SetupTimes& times = model_.families[family].setup;
    fab.changeovers.push_back({.from = 0, .to = to, .length = times.both_ms});
    for (auto other = setups_.lower_bound({family, 0, 0});
         other != setups_.end() && std::get<0>(other->first) == family; ++other) {
      const bool same_recipe = std::get<1>(other->first) == recipe;
      const bool same_product = std::get<2>(other->first) == product;
      if (same_recipe == same_product) continue;
      fab.changeovers.push_back({.from = other->second,
                                 .to = to,
                                 .length = same_recipe ? times.product_ms : times.recipe_ms});
    }
  }
}

}  // namespace cohort::services::simulation
