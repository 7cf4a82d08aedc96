/// The store in memory: for tests and for a plant that runs inside one process.
#pragma once

#include "sensors/store/store.h"

namespace cohort::sensors {

/// Single-threaded. Keeps the newest `kept` readings of each sensor, and all events.
class MemoryStore final : public Store {
 public:
  explicit MemoryStore(std::size_t kept = 1'000'000) : kept_(kept) {}

  Result<SensorId> declare(const SensorInfo& info) override;
  Result<void> append(SensorId sensor, const Reading& reading) override;
  Result<void> append_event(const Event& event) override;
  Result<void> append_progress(const std::map<SensorId, Progress>& progress) override;
  Result<void> withdraw(const Withdrawal& withdrawal) override;
  std::int64_t withdrawn() const override { return withdrawn_; }
  Result<void> flush() override { return {}; }
  std::future<Result<StoreDigest>> digest(HourPage page = {}) override;
  void adopt_horizon(DataClass which, WallTime horizon, std::uint64_t correction) override;
  WallTime complete_from(DataClass which) const override { return complete_from_[which]; }
  SensorIds sensors_from(const std::string& first, std::size_t limit) const override {
    return copy_range(names_, first, limit);
  }
  SensorState state(SensorId sensor) const override;
  Result<void> visit_runs(SensorId sensor, WallTime from, WallTime to, const Offer& offer,
                          const Visitor& visitor) const override;
  Result<std::vector<Event>> events(WallTime from, WallTime to, const EventFilter& filter,
                                    std::size_t limit) const override;

 private:
  struct History {
    SensorState state;
    std::map<WallTime, Reading> readings;
  };
  const History& history(SensorId sensor) const;

  std::size_t kept_;
  std::map<std::string, SensorId> names_;
  std::map<SensorId, History> histories_;
  std::vector<Event> events_;  ///< as they were added
  PerClass<WallTime> complete_from_;
  PerClass<std::uint64_t> expired_sums_;
  std::int64_t withdrawn_ = 0;
};

}  // namespace cohort::sensors
