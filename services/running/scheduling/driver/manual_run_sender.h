/// Copies the runs that people have tracked out or voided from the book to the sensor history
/// (docs/protocol/runs.md).
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string_view>

#include "services/running/scheduling/driver/driver_context.h"
#include "services/running/scheduling/driver/measurement_feed.h"

namespace cohort::services::scheduling {

class ManualRunSender : public std::enable_shared_from_this<ManualRunSender> {
 public:
  /// Time for which runs stay in the book while the sensor service is down, as it is for a moment
  /// after a restart. Afterwards they move to the backlog, so that the book cannot fill up.
  static constexpr Duration kMaxWait = seconds(30);

  ManualRunSender(std::shared_ptr<DriverContext> context, std::shared_ptr<HistoryBacklog> backlog,
                  std::function<void(std::string_view)> log)
      : context_(std::move(context)), backlog_(std::move(backlog)), log_(std::move(log)) {}

  /// Starts sending if this member is the driver and the book has unsent runs.
  void update();

 private:
  static task::Task<void> send_all(std::shared_ptr<ManualRunSender> self);
  /// Sends and confirms the oldest run. Returns false if it must be tried again.
  task::Task<bool> send_next();

  std::shared_ptr<DriverContext> context_;
  std::shared_ptr<HistoryBacklog> backlog_;
  std::function<void(std::string_view)> log_;
  bool is_running_ = false;
  std::optional<MonotonicTime> failing_since_;
};

}  // namespace cohort::services::scheduling
