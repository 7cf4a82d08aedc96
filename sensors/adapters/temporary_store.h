/// A sensor store for examining logs without a plant. It is a plant's SqliteStore in a temporary
/// folder, so its memory use does not grow with the number of readings.
#pragma once

#include <memory>
#include <span>

#include "sensors/runs/run.h"
#include "sensors/store/store.h"

namespace cohort::sensors {

/// Single-threaded. The folder is removed when the store is destroyed or the process is killed.
class TemporaryStore final : public StoreView {
 public:
  /// Creates an empty store in $TMPDIR, or else in /tmp. Errors: kIo.
  static Result<std::unique_ptr<TemporaryStore>> create();
  ~TemporaryStore() override;

  /// Adds readings, and their sensor if it is new. Queries see them after flush().
  /// Errors: kInvalidArgument, kLimit, kIo. Blocks: whenever the disk has to catch up.
  Result<void> add(const SensorInfo& sensor, std::span<const Reading> readings);
  /// Adds a run. Errors: as above.
  Result<void> add(const Run& run);
  Result<void> flush();

  SensorIds sensors_from(const std::string& first, std::size_t limit) const override {
    return store_->sensors_from(first, limit);
  }
  bool is_collected(const std::string& /*station*/) const override { return false; }
  SensorState state(SensorId sensor) const override { return store_->state(sensor); }
  Result<void> visit_runs(SensorId sensor, WallTime from, WallTime to, const Offer& offer,
                          const Visitor& visitor) const override {
    return store_->visit_runs(sensor, from, to, offer, visitor);
  }
  Result<std::vector<Event>> events(WallTime from, WallTime to, const EventFilter& filter,
                                    std::size_t limit) const override {
    return store_->events(from, to, filter, limit);
  }

 private:
  class Folder;

  TemporaryStore();
  /// Flushes before the store's queue can overflow, and explains an error of the latest append.
  Result<void> finish_append(const Result<void>& appended);
  std::unexpected<Error> explain(const Error& error) const;

  std::unique_ptr<Folder> folder_;
  std::unique_ptr<Store> store_;
  std::size_t unflushed_ = 0;
};

}  // namespace cohort::sensors
