#include "services/planning/simulation/config/live_lots.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "services/planning/simulation/release_streams.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::simulation {
namespace {

class LiveLotList {
 public:
  LiveLotList(const Fab& fab, LiveModel& live) : fab_(fab), live_(live) {
    for (const LotType& type : fab.lots) priorities_.insert(type.priority);
    for (const InitialLot& lot : fab.initial) priorities_.insert(lot.priority);
  }

  void add_initial(const InitialLot& given) {
    const auto after = std::ranges::upper_bound(fab_.routes, given.step, {}, &Route::first);
    const auto route = static_cast<std::size_t>(after - fab_.routes.begin() - 1);
    const std::uint16_t step = live_.step_numbers[given.step];
    if (step == stations::step_out(live_.model.routes[route])) {
      return live_.approximations.add("initial lots that are past their last tool are dropped",
                                      "step " + fab_.steps[given.step].name);
    }
    LiveLot& lot = add(route, given.wafers, given.priority);
    lot.step = step;
    if (given.due != 0) lot.due = given.due;
    if (!runs_on_tool(fab_, given.step)) {
      live_.approximations.add("initial lots in a delay start at the next step", lot.name);
    }
    if (given.released != 0) live_.approximations.add("initial lots lose their age", lot.name);
  }

  void add_start(const FabLots::Lot& given) {
    LiveLot& lot = add(fab_.lots[given.type].route, given.wafers, given.priority);
    lot.start = given.entered;
    if (given.due != given.entered) lot.due = given.due;
  }

  std::vector<LiveLot> take() { return std::move(lots_); }

 private:
  LiveLot& add(std::size_t route, std::uint16_t wafers, std::uint8_t priority) {
    constexpr auto kTopRank = static_cast<std::ptrdiff_t>(dispatch::Priority::kSuperHot);
    LiveLot& lot = lots_.emplace_back();
    lot.name = fmt::format("L{:06}", lots_.size());
    lot.product = live_.model.products[route].name;
    lot.wafers = std::min<std::uint16_t>(wafers, dispatch::limits::kWafersPerLot);
    if (lot.wafers < wafers) live_.approximations.add("lots are limited to one carrier", lot.name);
    const auto rank = std::distance(priorities_.begin(), priorities_.find(priority));
    lot.priority = static_cast<dispatch::Priority>(std::min(rank, kTopRank));
    if (rank > kTopRank) {
      live_.approximations.add("all priorities above the two lowest become super-hot", lot.name);
    }
    return lot;
  }

  const Fab& fab_;
  LiveModel& live_;
  std::set<std::uint8_t> priorities_;
  std::vector<LiveLot> lots_;
};

}  // namespace

Result<std::vector<LiveLot>> list_live_lots(const Fab& fab, LiveModel& live, Ms end) {
  std::multimap<Ms, FabLots::Lot> starts;
  ReleaseStreams streams(fab, 1);
  for (std::uint32_t type = 0; type < fab.lots.size(); ++type) {
    for (auto at = streams.plan(type); at && *at < end; at = streams.plan(type)) {
      if (starts.size() == kMaxLiveLots) {
        return make_error(Errc::kLimit, fmt::format("more than {} lots would start; reduce --days",
                                                    kMaxLiveLots));
      }
      starts.emplace(*at, streams.release(type, *at));
    }
  }
  LiveLotList list(fab, live);
  for (const InitialLot& lot : fab.initial) list.add_initial(lot);
  for (const auto& [at, lot] : starts) list.add_start(lot);
  return list.take();
}

}  // namespace cohort::services::simulation
