/// Answers the questions of sensors/query/questions.h, by the names that people use.
#pragma once

#include "platform/client/process.h"
#include "sensors/intake/intake.h"
#include "sensors/query/questions.h"

namespace cohort::sensors {

/// A member's store with the names that people use instead of its own.
class CalledStore final : public StoreView {
 public:
  /// Requires: both outlive it.
  CalledStore(const StoreView& store, const Intake& intake) : store_(store), intake_(intake) {}

  SensorIds sensors_from(const std::string& first, std::size_t limit) const override;
  SensorState state(SensorId sensor) const override;
  Result<void> visit_runs(SensorId sensor, WallTime from, WallTime to, const Offer& offer,
                          const Visitor& visitor) const override {
    return store_.visit_runs(sensor, from, to, offer, visitor);
  }
  Result<std::vector<Event>> events(WallTime from, WallTime to, const EventFilter& filter,
                                    std::size_t limit) const override;

  WallTime complete_from(DataClass which) const override { return store_.complete_from(which); }
  ChangedHours changed_hours(std::int64_t first, std::int64_t last) const override {
    return store_.changed_hours(first, last);
  }

  /// A sensor whose unit has changed has another name for the time before.
  std::string name_at(const std::string& name, WallTime time) const override;
  bool is_over(const std::string& name) const override {
    return names().is_over(names().stored_as(name));
  }
  bool is_collected(const std::string& station) const override {
    return intake_.shares().contains(station);
  }
  bool is_connected(const std::string& station) const override {
    return intake_.is_connected(station);
  }

 private:
  const SensorRegister& names() const { return intake_.sensor_register(); }
  /// Like sensors_from(), but only for the sensors that have the store's own name.
  SensorIds unrenamed_sensors_from(std::string first, std::size_t limit) const;

  const StoreView& store_;
  const Intake& intake_;
};

class QueryService {
 public:
  /// Binds the entries. Requires: before process.connect(); all outlive the service.
  QueryService(client::Process& process, const Store& store, const Intake& intake);

 private:
  template <typename Question>
  void bind();
  template <typename Question>
  task::Task<void> serve(client::Delivery request);

  client::Process& process_;
  const CalledStore store_;
  const Intake& intake_;
};

}  // namespace cohort::sensors
