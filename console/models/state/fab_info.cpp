#include "console/models/state/fab_info.h"

#include <algorithm>

#include "console/models/state/lot.h"

namespace cohort::console {

namespace {

const RouteStep* findStep(const FabRoute* route, int step) {
  const bool has = route != nullptr && step >= 1 && step <= route->steps.size();
  return has ? &route->steps.at(step - 1) : nullptr;
}

/// Releases 0.1 to 0.3 send only the description, which two versions share if they were superseded
/// within the same minute.
const FabRoute* findEarlierRoute(const FabInfo& fab, const Lot& lot) {
  const QString description = lot.route;
  const FabRoute* found = nullptr;
  for (const EarlierFabRoute& earlier : fab.earlierRoutes) {
    // A lot's description can add seconds to that of its version.
    if (!description.startsWith(earlier.description)) continue;
    if (lot.routeVersion != 0 && earlier.version != lot.routeVersion) continue;
    if (found != nullptr) return nullptr;
    found = &earlier.route;
  }
  return found;
}

}  // namespace

const FabRoute* routeOf(const FabInfo& fab, const QString& product) {
  const auto made = std::find_if(fab.products.cbegin(), fab.products.cend(),
                                 [&product](const FabProduct& one) { return one.name == product; });
  if (made == fab.products.cend()) return nullptr;
  const auto route = std::find_if(fab.routes.cbegin(), fab.routes.cend(),
                                  [&made](const FabRoute& one) { return one.name == made->route; });
  return route == fab.routes.cend() ? nullptr : &*route;
}

const RouteStep* stepOf(const FabInfo& fab, const QString& product, int step) {
  return findStep(routeOf(fab, product), step);
}

const FabRoute* routeOf(const FabInfo& fab, const Lot& lot) {
  const FabRoute* const route =
      lot.route.isEmpty() ? routeOf(fab, lot.product) : findEarlierRoute(fab, lot);
  // A closed lot, or a lot at a past moment, may be on a version that no longer exists.
  const bool fits = route != nullptr && (lot.steps == 0 || lot.steps == route->steps.size());
  return fits ? route : nullptr;
}

const RouteStep* stepOf(const FabInfo& fab, const Lot& lot, int step) {
  return findStep(routeOf(fab, lot), step);
}

}  // namespace cohort::console
