/// Keeps the stored run statistics up to date (sensors/runs/README.md#stored-statistics). Every
/// member checks the hours that have changed in its store, and multicasts what is missing or
/// outdated.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "platform/client/process.h"
#include "sensors/runs/stored_statistics.h"

namespace cohort::sensors {

class RunSummarizer {
 public:
  struct Handlers {
    std::function<bool()> is_whole;
    std::function<bool()> is_oldest;
    std::function<WallTime()> wall_now;
    std::function<std::int64_t()> last_import;
    std::function<void(std::string_view)> log;
  };
  /// Time for which an hour must be unchanged. Members other than the oldest wait longer, so that
  /// they normally only verify its statistics.
  static constexpr Duration kQuietTime = seconds(2);
  static constexpr Duration kQuietTimeOfOthers = seconds(8);
  /// Additional time for the current hour, which may change with every reading.
  static constexpr Duration kCurrentHourDelay = seconds(60);
  /// Time after which a run is summarized although its readings have not all arrived.
  static constexpr Duration kMaxWaitForReadings = std::chrono::minutes(10);
  /// Longest pause between two passes over an hour. The pause grows with the work of a pass.
  static constexpr Duration kMaxRepeatDelay = std::chrono::minutes(5);

  /// Requires: process and store outlive it.
  RunSummarizer(client::Process& process, Store& store, Handlers handlers)
      : process_(process), store_(store), handlers_(std::move(handlers)) {}

  /// Waits for feature::kLongHistory, notifies the store, and works until the process closes.
  task::Task<void> run(GroupId group);
  /// Stores a delivered StatisticsBatch. Errors: kIo, kCorrupt: the store is broken.
  Result<void> store(const client::Delivery& delivery);
  /// Marks the statistics of expired runs as incomplete if they include withdrawn readings.
  void invalidate(const Withdrawal& withdrawal, std::int64_t import);

 private:
  struct Hour {
    std::uint64_t change = 0;
    MonotonicTime changed_at;
    MonotonicTime next_try;
    bool is_tried = false;
    MonotonicTime not_before;  ///< End of the pause after the last pass, even if the hour changes.
  };
  using SensorsByStation = std::map<std::string, std::vector<SensorId>>;

  std::vector<std::int64_t> find_due_hours();
  task::Task<Result<void>> summarize(std::int64_t hour, const SensorsByStation& sensors);
  task::Task<void> send_invalidated();
  task::Task<Result<void>> send(StatisticsBatch batch);
  task::Task<void> pause_after(std::uint64_t readings);

  client::Process& process_;
  Store& store_;
  Handlers handlers_;
  GroupId group_;
  std::map<std::int64_t, Hour> hours_;
  std::vector<Event> invalidated_;  ///< Records from invalidate() that have not been sent.
  std::uint64_t work_ = 0;          ///< Readings summarized since the last pause.
};

}  // namespace cohort::sensors
