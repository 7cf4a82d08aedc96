/// A view that presents an archive under the plant's current sensor names. The archive itself uses
/// the original names reported by the equipment.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "sensors/protocol/changes.h"
#include "sensors/store/store.h"

namespace cohort::cli {

class NamedArchive final : public sensors::StoreView {
 public:
  NamedArchive(std::shared_ptr<const sensors::StoreView> archive,
               const std::vector<sensors::StoredName>& names);

  sensors::SensorIds sensors_from(const std::string& first, std::size_t limit) const override {
    return sensors::copy_range(ids_, first, limit);
  }
  /// Resolves a sensor name. Accepts the original name too, unless another sensor now uses it.
  std::string name_at(const std::string& name, WallTime time) const override;
  sensors::SensorState state(sensors::SensorId sensor) const override;
  Result<void> visit_runs(sensors::SensorId sensor, WallTime from, WallTime to,
                          const sensors::Offer& offer,
                          const sensors::Visitor& visitor) const override {
    return archive_->visit_runs(sensor, from, to, offer, visitor);
  }
  Result<std::vector<sensors::Event>> events(WallTime from, WallTime to,
                                             const sensors::EventFilter& filter,
                                             std::size_t limit) const override {
    return archive_->events(from, to, filter, limit);
  }

 private:
  std::string name_of(const std::string& stored_as) const;

  std::shared_ptr<const sensors::StoreView> archive_;
  std::map<std::string, std::string> names_;  ///< Current names, keyed by archived name.
  sensors::SensorIds ids_;                    ///< Keyed by current name.
};

}  // namespace cohort::cli
