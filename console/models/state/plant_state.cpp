#include "console/models/state/plant_state.h"

#include <algorithm>

#include "console/models/common/translate.h"

namespace cohort::console {

namespace {

template <typename List, typename Predicate>
auto* findIn(const List& list, Predicate predicate) {
  const auto found = std::find_if(list.cbegin(), list.cend(), predicate);
  return found == list.cend() ? nullptr : &*found;
}

}  // namespace

const GroupState* findGroup(const PlantState& state, const QString& name) {
  return findIn(state.groups, [&](const GroupState& group) { return group.name == name; });
}

const ServiceInfo* findService(const PlantState& state, const QString& name) {
  return findIn(state.plant.services, [&](const ServiceInfo& one) { return one.name == name; });
}

const SiteState* findSite(const PlantState& state, int site) {
  return findIn(state.sites, [&](const SiteState& one) { return one.site == site; });
}

const Lot* findLot(const PlantState& state, const QString& name) {
  return findIn(state.lots, [&](const Lot& one) { return one.name == name; });
}

const SensorInfo* findSensor(const PlantState& state, const QString& name) {
  return findIn(state.sensors, [&](const SensorInfo& one) { return one.name == name; });
}

const PlantAlarm* findAlarm(const PlantState& state, const QString& name) {
  return findIn(state.alarms.alarms, [&](const PlantAlarm& one) { return one.name == name; });
}

const Failure* findFailure(const PlantState& state, const QString& id) {
  // A failure that comes again has the id of the one that is over.
  const Failure* const standing =
      findIn(state.failures, [&](const Failure& one) { return !one.isOver && one.id == id; });
  if (standing != nullptr) return standing;
  return findIn(state.failures, [&](const Failure& one) { return one.id == id; });
}

QString suspicionOf(const PlantState& state, int site) {
  const auto* const found =
      findIn(state.suspects, [&](const auto& one) { return one.first == site; });
  return found == nullptr ? QString() : found->second;
}

QString siteName(const PlantState& state, int site) {
  const auto* info =
      findIn(state.plant.sites, [&](const SiteInfo& one) { return one.number == site; });
  if (info != nullptr && !info->name.isEmpty()) return info->name;
  return tr("site %1").arg(site);
}

int siteOfProcess(const QString& process) {
  return process.left(process.indexOf(QLatin1Char('.'))).toInt();
}

}  // namespace cohort::console
