/// The store in memory: for tests and for a plant that runs inside one process.
#pragma once

#include "sensors/store/store.h"

namespace cohort::sensors {

/// Single-threaded. Keeps at most `kept` readings a sensor, the oldest go first.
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
  std::future<Result<StoreDigest>> digest() override;
  std::map<std::string, SensorId> sensors() const override { return names_; }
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
  void trim_events(EventKind kind);

  std::size_t kept_;
  std::map<std::string, SensorId> names_;
  std::map<SensorId, History> histories_;
  std::vector<Event> events_;  ///< as they were added
  WallTime kept_from_;
  std::int64_t withdrawn_ = 0;
};

}  // namespace cohort::sensors
