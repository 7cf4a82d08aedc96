#include "services/programs/cli/history/named_archive.h"

#include <utility>

namespace cohort::cli {

NamedArchive::NamedArchive(std::shared_ptr<const sensors::StoreView> archive,
                           const std::vector<sensors::StoredName>& names)
    : archive_(std::move(archive)) {
  for (const auto& [stored_as, sensor] : names) names_[stored_as] = sensor;
  for (const auto& [stored_as, id] : archive_->sensors()) ids_.emplace(name_of(stored_as), id);
}

std::string NamedArchive::name_of(const std::string& stored_as) const {
  const auto known = names_.find(stored_as);
  return known == names_.end() ? stored_as : known->second;
}

std::string NamedArchive::name_at(const std::string& name, WallTime /*time*/) const {
  return ids_.contains(name) ? name : name_of(name);
}

sensors::SensorState NamedArchive::state(sensors::SensorId sensor) const {
  sensors::SensorState state = archive_->state(sensor);
  state.info.name = name_of(state.info.name);
  return state;
}

}  // namespace cohort::cli
