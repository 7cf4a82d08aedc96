/// What remote execution asks of the operating system, and what it knows of a program.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/result.h"
#include "platform/store/space_watch.h"
#include "services/restart/hang_detector.h"

namespace cohort::services::remote_execution {

/// A program that may be started here.
struct Registered {
  std::string service;  ///< what requests call it
  std::string program;  ///< the executable
  std::vector<std::string> arguments;
  bool on_demand = false;   ///< not started with the site
  bool is_service = false;  ///< its members are those of the group of its name
  bool computes = false;    ///< it answers one question and ends (computing.h)
};

/// How a program ended: by itself, or by a signal (then `signal` is not 0).
struct Ended {
  std::uint64_t unix_pid = 0;
  int exit_code = 0;
  int signal = 0;
};

/// The operating system's side. Single-threaded.
class ProgramRunner {
 public:
  virtual ~ProgramRunner() = default;
  /// Returns the Unix pid. Errors: kIo. The program dies when this process does.
  virtual Result<std::uint64_t> start(const Registered& program) = 0;
  /// Errors: kInvalidArgument (no such signal), kIo.
  virtual Result<void> signal(std::uint64_t unix_pid, const std::string& name) = 0;
  /// The programs that have ended since the last call.
  virtual std::vector<Ended> collect_ended() = 0;
  /// The last bytes of what the program has printed, at most so many. Errors: kIo.
  virtual Result<std::string> output(const Registered& program, std::size_t most) = 0;
  /// How busy the host is; 1: as many are ready to run as it has processors.
  virtual double load() = 0;
  /// Returns the state of a running program.
  virtual Activity activity(std::uint64_t /*unix_pid*/) { return Activity::kIdle; }
  /// What the site's daemon says of the room on its disk. Empty: nothing.
  virtual std::optional<store::Outlook> outlook() { return std::nullopt; }
  /// The host's memory. Empty: it is not known.
  virtual std::optional<store::Room> memory() { return std::nullopt; }
  /// Of the programs here, with their build. Empty: it is not known.
  virtual std::string version() { return {}; }

  /// Of the host. 0: it is not known, and nothing is computed here.
  virtual std::uint32_t processors() { return 0; }
  /// Starts a program that reads the question and writes an answer, behind all others. Returns the
  /// Unix pid. Errors: kIo.
  virtual Result<std::uint64_t> compute(const Registered& /*program*/, ByteView /*question*/) {
    return make_error(Errc::kIo, "nothing is computed here");
  }
  /// What it has written. Requires: it has ended; once for each. Errors: kIo.
  virtual Result<Bytes> take_answer(std::uint64_t /*unix_pid*/) { return Bytes(); }
};

}  // namespace cohort::services::remote_execution
