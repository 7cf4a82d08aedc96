/// Copies the runs that people have tracked out or voided from the book to the sensor history
/// (sensors/runs/README.md).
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
  /// Time for which runs stay in the book while no sensor service answers. Afterwards they move to
  /// the backlog, unless the plant has that service and the book has room.
  static constexpr Duration kMaxWait = seconds(30);

  ManualRunSender(std::shared_ptr<DriverContext> context, std::shared_ptr<HistoryBacklog> backlog,
                  std::function<void(std::string_view)> log)
      : context_(std::move(context)), backlog_(std::move(backlog)), log_(std::move(log)) {}

  void set_has_sensor_service(bool has_service) { has_sensor_service_ = has_service; }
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
  bool has_sensor_service_ = false;
  std::optional<MonotonicTime> failing_since_;
};

}  // namespace cohort::services::scheduling
