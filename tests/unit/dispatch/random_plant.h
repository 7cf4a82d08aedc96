/// Generates random commands for a book: operator commands, station reports and job results.
#pragma once

#include <iterator>
#include <string>

#include "platform/base/rng.h"
#include "services/plant_book/plant_book.h"

namespace cohort::test {

class RandomPlant {
 public:
  RandomPlant(stations::PlantModel model, std::uint64_t seed)
      : book(std::move(model), services::dispatch::Policy::kFifo), random_(seed) {}

  /// Advances the time and returns the next command, which may be invalid.
  services::dispatch::Command next() {
    using namespace services::dispatch;
    const Book& now = book.book();
    at += static_cast<PlantTime>(random_.below(900'000));
    const std::string lot = some_key(now.active, "nobody");
    const std::uint64_t order = now.orders.empty() ? 1 : some_entry(now.orders).first;
    const std::string station = now.stations[below(now.stations.size())].name;
    const std::string recipe = now.model.recipes[below(now.model.recipes.size())].name;
    const std::string product = now.model.products[below(now.model.products.size())].name;
    const std::string reason = "reason " + std::to_string(random_.below(4));
    const auto step = static_cast<std::uint16_t>(random_.below(5));
    switch (random_.below(60)) {
      case 0:
        return ReleaseLots{product, 1 + below(3), "", Priority(random_.below(3))};
      case 1:
        return ReleasePlan{"week", 5 + below(5), 0, random_.below(3)};
      case 2:
        return HoldLot{lot, reason, step};
      case 3:
        return ReleaseHold{lot, random_.below(2) == 0 ? 0 : 1 + below(2)};
      case 4:
        return random_.below(4) == 0 ? Command(CancelLot{lot, reason}) : Command(Tick{});
      case 5:
        return SetPolicy{random_.below(2) == 0 ? "critical-ratio" : "least-setup"};
      case 6:
        return OrderFailed{order, random_.below(2) == 0, reason, ""};
      case 7:
      case 8:
        return ResolveLot{lot, random_.below(2) == 0, reason};
      case 9:
        return SplitLot{lot, 1 + below(12), "", reason};
      case 10:
        return MergeLot{lot, some_key(now.active, "nobody"), reason};
      case 11:
        return ScrapWafers{lot, 0, reason, {static_cast<std::uint8_t>(1 + below(25))}};
      case 12:
        return ReworkLot{lot, step, reason};
      case 13:
        return ExpediteLot{lot, Priority::kHot, static_cast<PlantTime>(random_.below(9'000'000))};
      case 14:
        return StationCondition{station, Condition(random_.below(4)), at};
      case 15:
      case 16:
        return StationCondition{station, Condition::kUp, at};
      case 17:
        return SetStation{station, EquipmentState(random_.below(6)), reason};
      case 18:
      case 19:
        return SetStation{station, EquipmentState::kStandby, reason};
      case 20:
        return SetRecipe{recipe, RecipeState(random_.below(4)), reason};
      case 21:
      case 22:
        return SetRecipe{recipe, RecipeState::kReleased, reason};
      case 23:
        return WithdrawMove{order, random_.below(2) == 0, reason};
      case 24:
        return SetVehicleLevel{station, random_.below(3) == 0 ? "respected" : "utilized"};
      case 25:
        return reticle(reason);
      case 26:
        return bottle();
      case 27:
        return ChangeModel{now.model};
      default:
        return result_of(order);
    }
  }

  services::dispatch::PlantBook book;
  services::dispatch::PlantTime at = 0;

 private:
  std::uint32_t below(std::size_t count) {
    return static_cast<std::uint32_t>(random_.below(count));
  }
  template <typename Map>
  const typename Map::value_type& some_entry(const Map& map) {
    return *std::next(map.begin(), static_cast<std::ptrdiff_t>(random_.below(map.size())));
  }
  template <typename Map>
  std::string some_key(const Map& map, const char* otherwise) {
    return map.empty() ? otherwise : some_entry(map).first;
  }

  services::dispatch::Command result_of(std::uint64_t order) {
    using namespace services::dispatch;
    if (random_.below(3) == 0) return OrderStarted{order, random_.below(9) == 0 ? "slow" : ""};
    const PlantTime began = at - std::min<PlantTime>(at, 600'000);
    OrderDone done{order, began, at, below(2)};
    if (random_.below(4) == 0) done.measured = 0.5 * below(100);
    return done;
  }
  services::dispatch::Command reticle(const std::string& reason) {
    const auto& all = book.book().reticles;
    return services::dispatch::DecideReticle{all.empty() ? "?" : all[below(all.size())].name,
                                             random_.below(3) > 0, reason};
  }
  services::dispatch::Command bottle() {
    using namespace services::dispatch;
    const std::string name = some_key(book.book().bottles, "?");
    const std::string track = book.book().stations[below(book.book().stations.size())].name;
    if (random_.below(2) == 0) return PlaceBottle{name, random_.below(5) == 0 ? "" : track};
    const auto& resists = book.book().model.resists;
    return AddBottle{"bottle-" + std::to_string(++bottles_),
                     resists.empty() ? "?" : resists[below(resists.size())].name, 900'000,
                     static_cast<PlantTime>(random_.below(2) * 500'000'000)};
  }

  Rng random_;
  int bottles_ = 0;
};

}  // namespace cohort::test
