/// The run's course: wait until the plant serves, release the lots, kill and restart, wait for the
/// end, collect the facts.
#pragma once

#include <sys/types.h>

#include <functional>
#include <optional>
#include <string>

#include "deploy/driver/disturbances.h"
#include "deploy/driver/observer.h"
#include "deploy/driver/options.h"
#include "deploy/driver/plant_runner.h"
#include "deploy/driver/run_record.h"
#include "deploy/driver/terminal.h"
#include "platform/client/adapters/host.h"
#include "platform/task/task.h"

namespace cohort::deploy {

class Script {
 public:
  Script(const Options& options, Tools tools, Terminal& terminal);

  /// Returns the program's exit code; problems are in the record.
  task::Task<int> run();

  /// Called once the plant is whole and has its lots.
  std::function<void()> on_ready;
  /// Called once, when the console is built and the scripted host failure, if any, has happened.
  std::function<void()> on_console_due;

 private:
  task::Task<Result<void>> course();
  task::Task<Result<void>> release();
  /// Keeps the plant supplied with lots until the background build ends.
  task::Task<Result<void>> warm_up();
  /// Queries the lot counts, retrying while scheduling is unavailable.
  task::Task<Result<Progress>> poll_progress();
  task::Task<Result<void>> wait_for_lots();
  task::Task<Result<void>> advance(Progress progress);
  task::Task<Result<void>> disturb(double share);
  task::Task<Result<void>> wait_for_builder();
  Result<void> start_tour();
  task::Task<Result<void>> wait_for_tour();
  double elapsed_s() const;
  void show(const Progress& progress);
  void show_build(const std::string& plant_status);

  const Options& options_;
  Tools tools_;
  Terminal& terminal_;
  Observer observer_;
  MonotonicTime released_at_{};
  Disturbances disturbances_;
  int stage_ = 0;  ///< how many of the planned disturbances are done
  double warm_up_s_ = 0;
  std::int64_t warm_up_outs_ = 0;  ///< Lots completed during the warm-up.
  double next_kill_s_ = 0;
  std::optional<pid_t> tour_;
};

}  // namespace cohort::deploy
