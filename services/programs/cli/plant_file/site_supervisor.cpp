#include "services/programs/cli/plant_file/site_supervisor.h"

#include <fmt/format.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <optional>
#include <thread>
#include <utility>

namespace cohort::cli {

namespace {

using SupervisorClock = std::chrono::steady_clock;

constexpr std::chrono::milliseconds kStartupPollInterval(20);
constexpr std::chrono::milliseconds kChildRestartDelay(1000);
constexpr std::chrono::seconds kChildStopTimeout(20);
/// Time for the daemon of a supervisor that has just been killed to exit.
constexpr std::chrono::seconds kPreviousDaemonTimeout(1);
/// The site is stopped if a program exits kMaxQuickExits times in a row within kMinStableTime.
constexpr std::chrono::seconds kMinStableTime(30);
constexpr int kMaxQuickExits = 5;

/// Returns the process that listens on a Unix socket, or nullopt if none does. The process ID is
/// zero if the listener is in another PID namespace.
std::optional<pid_t> find_socket_owner(const std::filesystem::path& path) {
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  path.native().copy(address.sun_path, sizeof(address.sun_path) - 1);
  const int file = ::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
  if (file < 0) return std::nullopt;
  ucred peer{};
  socklen_t size = sizeof(peer);
  const bool is_known =
      ::connect(file, reinterpret_cast<const sockaddr*>(&address), sizeof(address)) == 0 &&
      ::getsockopt(file, SOL_SOCKET, SO_PEERCRED, &peer, &size) == 0;
  ::close(file);
  return is_known ? std::optional(peer.pid) : std::nullopt;
}

struct SupervisedChild {
  std::string name;
  pid_t pid = 0;  ///< Zero if the child is not running.
  SupervisorClock::time_point started = {};
  SupervisorClock::time_point restart_at = {};
  int quick_exits = 0;

  bool is_due() const { return pid == 0 && SupervisorClock::now() >= restart_at; }

  /// Returns the wait status if the child has exited since the last call.
  std::optional<int> reap() {
    int status = 0;
    if (pid == 0 || ::waitpid(pid, &status, WNOHANG) != pid) return std::nullopt;
    pid = 0;
    restart_at = SupervisorClock::now() + kChildRestartDelay;
    return status;
  }
};

class SiteSupervisor {
 public:
  SiteSupervisor(const config::PlantFile& plant, std::filesystem::path programs,
                 const SupervisorHandlers& handlers)
      : plant_(plant),
        site_(plant.sites.front().number),
        programs_(std::move(programs)),
        handlers_(handlers) {
    sigemptyset(&signals_);
    for (const int number : {SIGINT, SIGTERM, SIGCHLD}) sigaddset(&signals_, number);
    struct sigaction hangup = {};
    ::sigaction(SIGHUP, nullptr, &hangup);
    if (hangup.sa_handler != SIG_IGN) sigaddset(&signals_, SIGHUP);  // Honors nohup.
    ::sigprocmask(SIG_BLOCK, &signals_, nullptr);
    std::signal(SIGCHLD, SIG_DFL);
    std::signal(SIGPIPE, SIG_IGN);  // The plant must outlive the reader of its messages.
  }

  Result<void> run() {
    Result<void> result = poll();
    while (result && !wait_for_stop_signal(is_settled() ? kMinStableTime : kStartupPollInterval)) {
      result = poll();
    }
    if (result) handlers_.on_notice("stopping the plant");
    stop(probe_, SIGKILL);
    // The services must leave their groups while the daemon is still running.
    stop(services_, SIGTERM);
    stop(daemon_, SIGTERM);
    return result;
  }

 private:
  bool is_settled() const { return is_ready_ && daemon_.pid != 0 && services_.pid != 0; }

  /// Also returns early, with false, when a child exits.
  bool wait_for_stop_signal(std::chrono::milliseconds timeout) const {
    const timespec time{timeout.count() / 1000, timeout.count() % 1000 * 1'000'000};
    const int number = ::sigtimedwait(&signals_, nullptr, &time);
    return number > 0 && number != SIGCHLD;
  }

  /// Collects the children that have exited, and starts those that are due.
  Result<void> poll() {
    for (SupervisedChild* const child : {&daemon_, &services_}) {
      if (auto alive = check(*child); !alive) return alive;
    }
    if (probe_.reap() == 0) {
      is_ready_ = true;
      handlers_.on_ready();
    }
    if (daemon_.is_due()) return start_program(daemon_);
    if (services_.is_due() && daemon_.pid != 0 &&
        find_socket_owner(config::socket_path(plant_, site_)) == daemon_.pid) {
      return start_program(services_);
    }
    if (is_ready_ || services_.pid == 0 || !probe_.is_due()) return {};
    return start(probe_, [this] { return handlers_.wait_until_ready() ? 0 : 1; });
  }

  Result<void> check(SupervisedChild& child) const {
    const std::optional<int> status = child.reap();
    if (!status) return {};
    const std::string what =
        WIFSIGNALED(*status)
            ? fmt::format("{} was killed by signal {}", child.name, WTERMSIG(*status))
            : fmt::format("{} exited with status {}", child.name, WEXITSTATUS(*status));
    const bool is_quick = SupervisorClock::now() - child.started < kMinStableTime;
    child.quick_exits = is_quick ? child.quick_exits + 1 : 0;
    if (is_ready_ && child.quick_exits < kMaxQuickExits) {
      handlers_.on_notice(what + "; restarting it");
      return {};
    }
    return make_error(Errc::kIo, fmt::format("{}: {}; see the messages above and the logs in {}",
                                             is_ready_ ? "stopped the plant after repeated failures"
                                                       : "cannot start the plant",
                                             what, config::log_directory(plant_, site_).string()));
  }

  Result<void> start_program(SupervisedChild& child) const {
    const std::filesystem::path program = programs_ / child.name;
    const std::string site = std::to_string(site_.value);
    return start(child, [&] {
      ::execl(program.c_str(), program.c_str(), "--config", plant_.path.c_str(), "--site",
              site.c_str(), nullptr);
      handlers_.on_notice(fmt::format("cannot run {}: {}", program.string(), std::strerror(errno)));
      return 1;
    });
  }

  /// Runs `body` in a new process group, so that Ctrl-C reaches only the supervisor.
  Result<void> start(SupervisedChild& child, const std::function<int()>& body) const {
    const pid_t parent = ::getpid();
    std::fflush(nullptr);
    const pid_t pid = ::fork();
    if (pid < 0) {
      return make_error(Errc::kIo,
                        fmt::format("cannot start {}: {}", child.name, std::strerror(errno)));
    }
    if (pid == 0) {
      ::setpgid(0, 0);
      ::prctl(PR_SET_PDEATHSIG, SIGKILL);
      if (::getppid() != parent) ::_exit(1);
      ::sigprocmask(SIG_UNBLOCK, &signals_, nullptr);
      ::_exit(body());
    }
    child.pid = pid;
    child.started = SupervisorClock::now();
    return {};
  }

  void stop(SupervisedChild& child, int signal_number) {
    if (child.pid == 0) return;
    ::kill(child.pid, signal_number);
    const auto deadline = SupervisorClock::now() + kChildStopTimeout;
    while (!child.reap()) {
      if (is_forced_ || SupervisorClock::now() > deadline) ::kill(child.pid, SIGKILL);
      if (wait_for_stop_signal(kStartupPollInterval)) is_forced_ = true;
    }
  }

  const config::PlantFile& plant_;
  const SiteId site_;
  const std::filesystem::path programs_;
  const SupervisorHandlers& handlers_;
  sigset_t signals_{};  ///< Blocked, and received with sigtimedwait().
  SupervisedChild daemon_{"cohortd"};
  SupervisedChild services_{"cohort-remote-execution"};
  SupervisedChild probe_{"the readiness check"};
  bool is_ready_ = false;
  bool is_forced_ = false;  ///< True after a signal during the shutdown.
};

}  // namespace

Result<void> supervise_site(const config::PlantFile& plant, const std::filesystem::path& programs,
                            const SupervisorHandlers& handlers) {
  const std::filesystem::path socket = config::socket_path(plant, plant.sites.front().number);
  const auto deadline = SupervisorClock::now() + kPreviousDaemonTimeout;
  while (const std::optional<pid_t> owner = find_socket_owner(socket)) {
    if (SupervisorClock::now() > deadline) {
      return make_error(Errc::kAlreadyExists,
                        fmt::format("a plant is already running on the data in {} (its daemon is "
                                    "process {}); use that plant, or stop it first",
                                    plant.plant.data_directory.string(), *owner));
    }
    std::this_thread::sleep_for(kStartupPollInterval * 10);
  }
  return SiteSupervisor(plant, programs, handlers).run();
}

}  // namespace cohort::cli
