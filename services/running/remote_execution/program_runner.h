/// The interface between remote execution and the operating system.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/result.h"
#include "platform/store/space_watch.h"
#include "services/clients/remote_execution/api.h"
#include "services/running/restart/hang_detector.h"

namespace cohort::services::remote_execution {

/// A program that is registered to run at this site.
struct Registered {
  std::string service;  ///< Name used in requests.
  std::string program;  ///< The executable.
  std::vector<std::string> arguments;
  bool on_demand = false;   ///< True if the program is not started automatically.
  bool is_service = false;  ///< True if the program joins the group named `service`.
  bool computes = false;    ///< True for a one-shot computation (computing.h).
  /// For the backup program, the time between its runs. Zero for all other programs.
  Duration backup_interval = {};
};

/// A program's exit status. `signal` is non-zero if a signal killed it.
struct Ended {
  std::uint64_t unix_pid = 0;
  int exit_code = 0;
  int signal = 0;
};

/// Process control and host statistics. Single-threaded.
class ProgramRunner {
 public:
  virtual ~ProgramRunner() = default;
  /// Starts a program and returns its pid. The program is killed when this process exits.
  /// Errors: kIo.
  virtual Result<std::uint64_t> start(const Registered& program) = 0;
  /// Sends a signal. Errors: kInvalidArgument (unknown signal), kIo.
  virtual Result<void> signal(std::uint64_t unix_pid, const std::string& name) = 0;
  /// Returns the programs that have exited since the last call.
  virtual std::vector<Ended> collect_ended() = 0;
  /// Returns up to `max` bytes from the end of the program's output. Errors: kIo.
  virtual Result<std::string> output(const Registered& program, std::size_t max) = 0;
  /// Returns the host's load average divided by its number of processors.
  virtual double load() = 0;
  /// Returns the state of a running program.
  virtual Activity activity(std::uint64_t /*unix_pid*/) { return Activity::kIdle; }
  /// Returns the daemon's disk space forecast, if available.
  virtual std::optional<store::Outlook> outlook() { return std::nullopt; }
  /// Returns the host's free and total memory, if known.
  virtual std::optional<store::Room> memory() { return std::nullopt; }
  /// Returns the version and build of the installed programs; empty if unknown.
  virtual std::string version() { return {}; }
  /// Returns the current state of the certificate files that the site uses.
  virtual std::vector<CertificateRow> certificates() { return {}; }

  /// Returns the time of the site's last verified backup, if there is one.
  virtual std::optional<WallTime> last_backup() { return std::nullopt; }

  /// Returns the number of processors. Zero means unknown and disables computations.
  virtual std::uint32_t processors() { return 0; }
  /// Starts a computation at idle priority and returns its pid. Errors: kIo.
  virtual Result<std::uint64_t> compute(const Registered& /*program*/, ByteView /*question*/) {
    return make_error(Errc::kIo, "this site does not support compute jobs");
  }
  /// Returns a computation's output. Call once, after it has exited. Errors: kIo.
  virtual Result<Bytes> take_answer(std::uint64_t /*unix_pid*/) { return Bytes(); }
};

}  // namespace cohort::services::remote_execution
