/// Client interface of remote execution (paper section 4, figure 1). One member per site starts,
/// stops, signals and lists the site's registered programs. A failed service member is restarted at
/// the request of its group's oldest member (services/running/restart). Remote execution restarts a
/// service on its own only if no member is left anywhere.
///
/// The functions below send each request to the member at the target site. If the plant has the
/// operators service, user requests to start, stop or signal must go through it. Automatic restarts
/// and starting the operators service itself are exempt.
///
/// The plant file defines what is registered. A site's services (executable "cohort-SERVICE") start
/// with the member; its other programs start with the member or on demand. All of them are killed
/// when the member exits.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "platform/client/process.h"
#include "platform/task/task.h"
#include "services/clients/operators/api.h"
#include "services/clients/restart/api.h"

namespace cohort::services::remote_execution {

inline constexpr const char* kGroup = restart::kGroup;

using restart::kStartEntry;
using restart::restart;
using restart::Started;

/// Stop request: {service} -> Started. Sends SIGTERM. The program remains stopped until a start
/// request arrives that does not have `restart` set. Rejected if the program is not running.
inline constexpr std::uint8_t kStopEntry = 17;
/// {service, signal} -> Started. The signal is "TERM", "KILL", "STOP", "CONT" or "USR2".
inline constexpr std::uint8_t kSignalEntry = 18;
/// {} -> Programs
inline constexpr std::uint8_t kListEntry = 19;
/// Output request: {service, bytes} -> Output. Returns the program's last complete lines of output,
/// including output from before a restart. The size is limited by `bytes` and kOutputBytes.
inline constexpr std::uint8_t kOutputEntry = 20;
inline constexpr std::int64_t kOutputBytes = 32 * 1024;
/// Entry for a Command forwarded by the operators service. The reply contains {ok, error} and the
/// fields of Started.
inline constexpr std::uint8_t kCommandEntry = 21;
/// Computation -> Computed. Runs a one-shot program at idle priority. Rejected if every processor
/// is already running a computation.
inline constexpr std::uint8_t kComputeEntry = 22;

/// Details of a site drain, recorded and shown to other users.
struct Absence {
  std::string reason = {};
  std::optional<WallTime> until = {};  ///< Expected end of the drain.
  std::string who = {};                ///< User name; used if the plant has no operators service.
};

struct Command {
  std::string command = {};  ///< "start", "stop" or "signal"
  std::uint16_t site = 0;
  std::string service = {};
  std::string signal = {};
  bool drains = false;  ///< True if this stop is part of the drain described by `absence`.
  Absence absence = {};
  static void fields(auto& io, auto& x) {
    io("command", x.command), io("site", x.site), io("service", x.service);
    io.unless_default("signal", x.signal), io.unless_default("drains", x.drains);
    io.unless_default("reason", x.absence.reason), io("until_ns", x.absence.until);
    io.unless_default("who", x.absence.who);
  }
};

struct ProgramRow {
  std::string service = {};
  std::string program = {};
  std::string state = {};  ///< "running", "ended" or "never"
  std::uint32_t starts = 0;
  WallTime started = {};
  std::uint64_t unix_pid = 0;
  std::optional<int> signal = {};     ///< Signal number, if a signal killed the program.
  std::optional<int> exit_code = {};  ///< Set if the program exited.
  static void fields(auto& io, auto& x) {
    io("service", x.service), io("program", x.program), io("state", x.state);
    io("starts", x.starts), io("started_ns", x.started), io("unix_pid", x.unix_pid);
    io("signal", x.signal), io("exit_code", x.exit_code);
  }
};

/// The state of the certificate files that a site uses for one purpose.
struct CertificateRow {
  /// "site", "mes", "history", "mqtt", "forwarding-SINK" or "notification-RULE"
  std::string use = {};
  std::string file = {};                 ///< The file that expires first.
  std::optional<WallTime> expires = {};  ///< Unset if the files could not be loaded.
  std::string problem = {};              ///< Why the files are unusable; empty if they are valid.
  bool expires_soon = false;             ///< True from 30 days before `expires`.
  static void fields(auto& io, auto& x) {
    io("use", x.use), io("file", x.file), io("expires_ns", x.expires);
    io.unless_default("problem", x.problem), io.unless_default("expires_soon", x.expires_soon);
  }
  bool operator==(const CertificateRow&) const = default;
};

struct Programs {
  std::uint16_t site = 0;
  double load = 0;  ///< Host load; 1 means that all processors are busy.
  std::vector<ProgramRow> programs = {};
  // Release 0.1 does not send the remaining fields.
  std::string version = {};  ///< Version and build of the site's programs.
  std::optional<std::uint64_t> memory_free_bytes = {};
  std::optional<std::uint64_t> memory_total_bytes = {};
  std::optional<std::uint64_t> disk_free_bytes = {};
  std::optional<std::uint64_t> disk_total_bytes = {};
  /// Time until the disk is full; unset if more than a day.
  std::optional<std::int64_t> disk_left_s = {};
  std::uint32_t processors = 0;                   ///< Number of processors; zero if unknown.
  std::vector<CertificateRow> certificates = {};  ///< Not sent by release 0.3 and earlier.
  /// Time of the last good backup; zero if backups are scheduled but there is none yet.
  std::optional<WallTime> last_backup = {};
  static void fields(auto& io, auto& x) {
    io("site", x.site), io("load", x.load), io("programs", x.programs);
    io.unless_default("version", x.version);
    io("memory_free_bytes", x.memory_free_bytes), io("memory_total_bytes", x.memory_total_bytes);
    io("disk_free_bytes", x.disk_free_bytes), io("disk_total_bytes", x.disk_total_bytes);
    io("disk_left_s", x.disk_left_s), io.unless_default("processors", x.processors);
    io.unless_default("certificates", x.certificates), io("last_backup_ns", x.last_backup);
  }
};

struct Computation {
  std::string program = {};
  Bytes question = {};  ///< The program's standard input.
  static void fields(auto& io, auto& x) { io("program", x.program), io("question", x.question); }
};
struct Computed {
  Bytes answer = {};  ///< The program's standard output.
  static void fields(auto& io, auto& x) { io("answer", x.answer); }
};

struct Output : ProgramRow {
  std::uint16_t site = 0;
  std::string output = {};
  static void fields(auto& io, auto& x) {
    ProgramRow::fields(io, x);
    io("site", x.site), io("output", x.output);
  }
};

/// Location of a running program.
struct Place {
  std::uint16_t site = 0;
  std::uint64_t unix_pid = 0;
  bool already = false;
  static void fields(auto& io, auto& x) {
    io("site", x.site), io("unix_pid", x.unix_pid), io("already", x.already);
  }
};
struct Spread {
  std::string service = {};
  std::uint32_t wanted = 1;
  std::vector<Place> sites = {};
  static void fields(auto& io, auto& x) {
    io("service", x.service), io("wanted", x.wanted), io("sites", x.sites);
  }
};

/// Asks the member at `site` to start the service.
/// Errors: kUnknownGroup, kInvalidArgument (no member at `site`; the message lists the sites that
/// have one), kRefused, any error from call().
task::Task<Result<Started>> start(client::Process& process, SiteId site, std::string service,
                                  operators::Person person = {});
task::Task<Result<Started>> stop(client::Process& process, SiteId site, std::string service,
                                 operators::Person person = {});
task::Task<Result<Started>> signal(client::Process& process, SiteId site, std::string service,
                                   std::string signal_name, operators::Person person = {});
/// Stops a service as part of draining the site.
task::Task<Result<Started>> stop(client::Process& process, SiteId site, std::string service,
                                 operators::Person person, Absence absence);
task::Task<Result<Programs>> list(client::Process& process, SiteId site);
/// Lists the programs of every site that responds. Errors: kUnknownGroup, any error of call().
task::Task<Result<std::vector<Programs>>> list_all(client::Process& process);
task::Task<Result<Output>> output(client::Process& process, SiteId site, std::string service,
                                  std::int64_t bytes = kOutputBytes);

/// Runs a computation at the site (kComputeEntry) and waits without a timeout.
/// Errors: kInvalidArgument (no member there), kNoReplyPossible (the member failed), kRefused.
task::Task<Result<Bytes>> compute(client::Process& process, SiteId site, std::string program,
                                  Bytes question);

/// Starts instances of the program until it is running at `wanted` sites, trying the best
/// candidates first (placement.h).
/// Errors: kInvalidArgument (not registered at any site), kRefused (too few sites; instances
/// already started keep running), any error from call().
/// Costs: 1 CBCAST, 1 reply per site and 1 call per start.
task::Task<Result<Spread>> start_at_best(client::Process& process, std::string service,
                                         std::uint32_t wanted, operators::Person person = {});

// ---- draining a site for host maintenance
// The calling process drives each step. If it exits, the remaining services are left as they are.

/// A service deployed at the site.
struct Deployed {
  std::string service = {};
  std::uint32_t minimum = 1;  ///< Minimum number of members, plant-wide.
};

/// Callback that receives the result for each service.
using StepCallback = std::function<void(const std::string& service, const Result<Started>& done)>;

/// Returns a message for each service that would fall below its minimum member count if the site
/// were drained.
/// Costs: local lookups only.
task::Task<std::vector<std::string>> drain_blockers(client::Process& process, SiteId site,
                                                    std::vector<Deployed> services);

/// Stops the services in reverse order, waiting for each to leave its group and hand over its work.
/// `services` is in start order and excludes remote execution. A service that is not running is
/// reported and skipped.
/// Errors: kRefused (a service could not be stopped), kClosed.
task::Task<Result<void>> drain(client::Process& process, SiteId site,
                               std::vector<Deployed> services, Absence absence,
                               operators::Person person, StepCallback report);

/// Starts the service at `to`, waits for it to join, then stops it at `from`.
/// Errors: as for start() and stop(); kTimedOut if it has not joined within a minute, in which case
/// it keeps running at `from`.
task::Task<Result<void>> move(client::Process& process, std::string service, SiteId from, SiteId to,
                              operators::Person person);

/// Restarts the drained services. Stops at the first failure and returns its error.
task::Task<Result<void>> resume(client::Process& process, SiteId site,
                                std::vector<Deployed> services, operators::Person person,
                                StepCallback report);

}  // namespace cohort::services::remote_execution
