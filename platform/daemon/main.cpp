/// cohortd: the daemon of one site.
#include <fmt/format.h>
#include <sys/prctl.h>

#include <CLI/CLI.hpp>
#include <boost/asio/signal_set.hpp>
#include <csignal>
#include <cstdio>
#include <optional>
#include <thread>

#include "platform/base/assert.h"
#include "platform/base/heap_trim.h"
#include "platform/config/plant_file.h"
#include "platform/config/program_flags.h"
#include "platform/config/version.h"
#include "platform/daemon/lock_file.h"
#include "platform/daemon/restart.h"
#include "platform/daemon/service_manager.h"
#include "platform/daemon/site_addresses.h"
#include "platform/daemon/site_daemon.h"
#include "platform/daemon/space_keeper.h"
#include "platform/log/log_file.h"
#include "platform/net/runtime.h"

namespace {

using namespace cohort;

enum ExitCode : int {
  kExitLeft = 0,
  kExitFailed = 1,
  kExitUsage = 2,
  kExitCannotStart = 3,
  kExitRestartsTooOften = 4,
};

constexpr const char* kExitCodes =
    "Exit codes: 0 clean shutdown; 1 failure; 2 invalid option or plant file; 3 cannot start (site "
    "already running, port in use or storage unreadable); 4 stopped 5 times within 30 s, the last "
    "time because of a disk failure. If the disk is full, the daemon waits for free space.\n"
    "SIGTERM or SIGINT: leave the plant; a second signal stops the daemon immediately. SIGUSR2: "
    "write recent protocol events to log/cohortd.trace. SIGHUP: reload changed certificates. After "
    "a loss of quorum, removal from the view or a disk failure, the daemon restarts as a new "
    "incarnation; after 5 restarts within 30 s, it waits 5 s before each restart.";

/// With less room on its disk a site may not even start.
constexpr std::uint64_t kRoomToStart = 256 * 1024;

/// How long an orderly leave may take.
constexpr Duration kLeaveTimeout = seconds(3);

struct Options {
  std::string plant_path;
  std::uint16_t site = 0;
  bool verbose = false;
  bool joins = false;
  bool adopts_addresses = false;
};

/// Parses the command line; an exit code where the program ends with that.
std::optional<int> parse(int argc, char** argv, Options& options) {
  CLI::App app("Runs one site of a Cohort plant.", "cohortd");
  config::add_program_flags(app, "cohortd");
  app.add_option("--config", options.plant_path, "the plant file")->type_name("FILE")->required();
  app.add_option("--site", options.site, "the number of this site")->required();
  app.add_flag("--join", options.joins,
               "join a running plant to which this site has been added, instead of forming a new "
               "one. The plant file must list this site and at least one running site");
  app.add_flag("--adopt-addresses", options.adopts_addresses,
               "replace the stored addresses of all sites with those in the plant file, then exit. "
               "After moving a whole plant, run this at every site while all sites are stopped")
      ->excludes("--join");
  app.add_flag("--verbose", options.verbose,
               "log debug messages, and also print informational messages to stderr");
  app.footer(kExitCodes);
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? kExitLeft : kExitUsage;
  }
  return std::nullopt;
}

int complain(int code, const std::string& text) {
  fmt::print(stderr, "cohortd: {}\n", text);
  return code;
}

daemon::SiteDaemon* running = nullptr;  ///< for the assertion's hook only

void dump_on_assertion() {
  if (running) running->dump_traces("an assertion failed");
}

/// Runs one life on an event loop of its own.
class Life {
 public:
  Life(const config::PlantFile& plant, const Options& options, LogFile& log)
      : plant_(plant),
        site_{options.site},
        joins_(options.joins),
        log_(log),
        manager_(runtime_),
        signals_(runtime_.context(), SIGTERM, SIGINT, SIGUSR2),
        patience_(runtime_, [this] {
          log_.write(LogLevel::kWarning,
                     "timed out waiting for the other sites to confirm the shutdown");
          runtime_.stop(kExitLeft);
        }) {
    signals_.add(SIGHUP);
  }

  /// Returns an exit code, or nothing where the life ended and another is to begin.
  std::optional<int> run() {
    auto daemon = daemon::SiteDaemon::start(
        runtime_, log_,
        {plant_, site_, [this](const daemon::LifeEnd& end) { on_end(end); }, joins_});
    if (!daemon) {
      log_.write(LogLevel::kError, daemon.error().text);
      return kExitCannotStart;
    }
    daemon_ = std::move(*daemon);
    running = daemon_.get();
    set_assert_dump_hook(dump_on_assertion);
    manager_.tell_ready("site " + to_string(daemon_->life()) + " of " + plant_.plant.name);
    wait_for_signal();
    const int code = runtime_.run();
    running = nullptr;
    daemon_.reset();
    return again_ ? std::nullopt : std::optional<int>(code);
  }

  bool disk_failed() const { return disk_failed_; }

 private:
  void wait_for_signal() {
    signals_.async_wait([this](const boost::system::error_code& error, int signal) {
      if (error) return;
      on_signal(signal);
      wait_for_signal();
    });
  }

  void on_signal(int signal) {
    if (signal == SIGUSR2) {
      daemon_->dump_traces("SIGUSR2 received");
    } else if (signal == SIGHUP) {
      daemon_->renew_certificates();
    } else if (leaving_) {
      runtime_.stop(kExitLeft);
    } else {
      leaving_ = true;
      manager_.tell_stopping();
      log_.write(LogLevel::kInfo, "leaving the plant: signal received");
      daemon_->leave();
      patience_.set_in(kLeaveTimeout);
    }
  }

  void on_end(const daemon::LifeEnd& end) {
    log_.write(
        end.final ? LogLevel::kInfo : LogLevel::kError,
        fmt::format("event=end site={} reason=\"{}\"", to_string(daemon_->life()), end.reason));
    again_ = !end.final && !leaving_;
    disk_failed_ = end.disk_failed;
    if (!end.final) daemon_->dump_traces("the site stopped: " + end.reason);
    runtime_.stop(kExitLeft);
  }

  config::PlantFile plant_;
  SiteId site_;
  bool joins_;
  LogFile& log_;
  net::Runtime runtime_;
  daemon::ServiceManager manager_;
  boost::asio::signal_set signals_;
  net::Alarm patience_;
  std::unique_ptr<daemon::SiteDaemon> daemon_;
  bool leaving_ = false;
  bool again_ = false;
  bool disk_failed_ = false;
};

/// Only returns where the program cannot replace itself.
int begin_again(char** argv, LogFile& log, bool disk_failed) {
  auto history = daemon::RestartHistory::from_environment();
  const Duration delay = history.note(net::Runtime::now());
  const bool often = delay == daemon::kSlowRestartDelay;
  if (often && disk_failed) {
    log.write(LogLevel::kError, "giving up after repeated disk failures; see the log");
    return kExitRestartsTooOften;
  }
  if (often) {
    log.write(LogLevel::kWarning,
              fmt::format("more than {} restarts within {} s; next restart in {} s",
                          daemon::kQuickRestarts, to_millis(daemon::kRestartWindow) / 1000,
                          to_millis(delay) / 1000));
  }
  log.flush();
  std::this_thread::sleep_for(delay);
  log.write(LogLevel::kError, daemon::start_again(argv, history));
  return kExitFailed;
}

/// A disk that is full may have room later, unlike one that fails.
bool is_full(const std::filesystem::path& folder) {
  const auto room = daemon::room_at(folder);
  return room && room->free < kRoomToStart;
}

int run_address_adoption(const config::PlantFile& plant, SiteId site) {
  const auto changed = daemon::adopt_addresses(plant, site);
  if (!changed) {
    return complain(changed.error().code == Errc::kInvalidArgument ? kExitUsage : kExitCannotStart,
                    "cannot adopt the addresses: " + changed.error().text);
  }
  fmt::print("site {}: {}\n", site.value,
             *changed ? "adopted the plant file's addresses"
                      : "no stored address differs from the plant file");
  return kExitLeft;
}

int run(char** argv, const Options& options) {
  auto plant = config::read_plant_file(options.plant_path);
  if (!plant) return complain(kExitUsage, plant.error().text);
  const SiteId site{options.site};
  if (!plant->site(site)) {
    return complain(kExitUsage, fmt::format("{}: plant {} has no site {}", options.plant_path,
                                            plant->plant.name, options.site));
  }
  const auto lock = daemon::LockFile::take(config::site_directory(*plant, site) / "cohortd.lock");
  if (!lock) return complain(kExitCannotStart, lock.error().text);
  if (options.adopts_addresses) return run_address_adoption(*plant, site);
  auto log = LogFile::open("cohortd", config::log_directory(*plant, site) / "cohortd.log",
                           options.verbose, config::limit_of_files(*plant, LogFile::kBytes));
  if (!log) return complain(kExitCannotStart, log.error().text);
  if (const auto warning = config::quick_build_warning(plant->stations.size())) {
    (*log)->write(LogLevel::kWarning, *warning);
  }
  std::optional<int> code;
  bool disk_failed = false;
  {
    Life life(*plant, options, **log);
    code = life.run();
    disk_failed = life.disk_failed();
  }
  const bool waits_for_room =
      (disk_failed || code == kExitCannotStart) && is_full(config::site_directory(*plant, site));
  if (waits_for_room) {
    (*log)->write(
        LogLevel::kError,
        "the disk is full and the daemon cannot free any more space; retrying until other "
        "files are removed");
    return begin_again(argv, **log, false);
  }
  return code ? *code : begin_again(argv, **log, disk_failed);
}

}  // namespace

int main(int argc, char** argv) {
  // A program that has replaced itself is called after the link that it was started through.
  ::prctl(PR_SET_NAME, "cohortd");
  Options options;
  if (const auto code = parse(argc, argv, options)) return *code;
  keep_freed_memory();
  return run(argv, options);
}
