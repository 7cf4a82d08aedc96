/// Runs the only site of a plant as child processes: the daemon, and the remote execution service,
/// which starts the other services. The children are killed if this process dies.
#pragma once

#include <filesystem>
#include <functional>
#include <string>

#include "platform/base/result.h"
#include "platform/config/plant_file.h"

namespace cohort::cli {

struct SupervisorHandlers {
  /// Runs in a child process. Blocks until the services are ready, and returns false on an error.
  std::function<bool()> wait_until_ready;
  std::function<void()> on_ready;
  /// Reports restarts and the shutdown.
  std::function<void(const std::string& text)> on_notice;
};

/// Starts the site with the executables in `programs`, and restarts a program that exits. Returns
/// when SIGINT, SIGTERM or SIGHUP has stopped the site; a second signal kills it.
/// Requires: the plant has one site, and this process has one thread.
/// Errors: kAlreadyExists if the site is running; kIo if a program cannot start or keeps exiting.
Result<void> supervise_site(const config::PlantFile& plant, const std::filesystem::path& programs,
                            const SupervisorHandlers& handlers);

}  // namespace cohort::cli
