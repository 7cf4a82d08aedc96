/// What the driver does to the plant while lots run: kills, and restarts of what it killed itself.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "deploy/driver/observer.h"
#include "deploy/driver/options.h"
#include "deploy/driver/plant_runner.h"
#include "deploy/driver/run_record.h"
#include "platform/client/adapters/host.h"
#include "platform/task/task.h"

namespace cohort::deploy {

/// What a run's parts work with. Copied; what it points to outlives them.
struct Tools {
  client::Host& host;
  PlantRunner& runner;
  RunRecord& record;
  /// One line that is rewritten in place on a terminal, printed every few seconds elsewhere.
  std::function<void(const std::string& line)> show;
  std::function<bool()> interrupted;  ///< Ctrl-C was pressed

  Duration since(MonotonicTime moment) const { return host.scheduler().now() - moment; }
};

inline double to_seconds(Duration duration) {
  return std::chrono::duration<double>(duration).count();
}

/// Waits. Errors: kClosed (interrupted), kIo (a process of the plant ended by itself).
task::Task<Result<void>> pause(Tools tools, Duration duration);

class Disturbances {
 public:
  /// Requires: all outlive the object.
  Disturbances(const Options& options, Tools tools, Observer& observer);

  /// Times are counted from this moment.
  void begin_at(MonotonicTime moment) { begun_at_ = moment; }

  /// Each returns once all services have all their members again; the kill is in the record.
  /// The next one of that service that reaches Options::kill_at, where it stands still before.
  task::Task<Result<void>> kill_coordinator(std::string service);
  task::Task<Result<void>> kill_and_restart_site();
  task::Task<Result<void>> kill_member(SiteId site, std::string service);
  /// All members at once.
  task::Task<Result<void>> kill_service(std::string service);
  /// One member of one service, or a whole site: each call the next of a fixed round.
  task::Task<Result<void>> kill_next();

  /// Errors: kTimedOut, naming the services that have too few members.
  task::Task<Result<void>> wait_until_whole(std::string doing);
  /// Waits until the plant accepts commands. Errors: kTimedOut.
  task::Task<Result<void>> wait_until_open();

 private:
  /// The death has to be seen before "all members are there" means anything.
  task::Task<Result<void>> wait_for_replacement(std::string doing);
  double elapsed_s() const;
  /// To the record; what takes over from now on takes over from this one.
  void note(std::string what, std::int64_t pid, MonotonicTime at);

  const Options& options_;
  Tools tools_;
  Observer& observer_;
  MonotonicTime begun_at_{};
  MonotonicTime killed_at_{};
  std::optional<pid_t> drill_pid_;
  std::int64_t drill_site_ = 0;
  std::size_t round_ = 0;
};

}  // namespace cohort::deploy
