#include "services/programs/app/posix_runner.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <fstream>
#include <limits>
#include <thread>
#include <utility>

#include "platform/base/limits.h"
#include "platform/config/version.h"

namespace cohort::services::app {

namespace {

struct NamedSignal {
  const char* name;
  int number;
};
constexpr std::array<NamedSignal, 5> kSignals{{{"TERM", SIGTERM},
                                               {"KILL", SIGKILL},
                                               {"STOP", SIGSTOP},
                                               {"CONT", SIGCONT},
                                               {"USR2", SIGUSR2}}};

constexpr int kExecFailed = 127;

/// For a program that computes: what it may take at most.
constexpr rlim_t kComputingSeconds = 3'600;
constexpr rlim_t kComputingMemory = rlim_t{4} << 30U;
constexpr rlim_t kAnswerBytes = limits::kPayloadBytes;

/// Between fork and exec.
void stand_back() {
  setpriority(PRIO_PROCESS, 0, 19);
  const std::pair<__rlimit_resource, rlim_t> most[] = {
      {RLIMIT_CPU, kComputingSeconds}, {RLIMIT_AS, kComputingMemory}, {RLIMIT_FSIZE, kAnswerBytes}};
  for (const auto& [what, amount] : most) {
    const rlimit limit{amount, amount};
    setrlimit(what, &limit);
  }
}

/// In the child, between fork and exec: only calls that are safe there.
[[noreturn]] void become(char* const* arguments, const std::array<int, 3>& files, bool idles,
                         pid_t parent) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (getppid() != parent) _exit(kExecFailed);  // it died before it could be watched
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);
  for (const int number : {SIGTERM, SIGINT, SIGPIPE, SIGCHLD, SIGHUP}) ::signal(number, SIG_DFL);
  if (idles) stand_back();
  for (const int number : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
    const int file = files[static_cast<std::size_t>(number)];
    if (file >= 0) dup2(file, number);
  }
  execv(arguments[0], arguments);
  _exit(kExecFailed);
}

Error failed(const std::string& what, const std::string& of) {
  return Error{Errc::kIo, fmt::format("{} {}: {}", what, of, std::strerror(errno))};
}

}  // namespace

PosixRunner::PosixRunner(std::filesystem::path output_directory, std::filesystem::path space)
    : output_directory_(std::move(output_directory)),
      backup_status_(space.parent_path() / "last-backup"),
      space_(std::move(space)) {}

std::filesystem::path PosixRunner::output_of(const remote_execution::Registered& program) const {
  return output_directory_ / (program.service + ".out");
}

Result<std::string> PosixRunner::output(const remote_execution::Registered& program,
                                        std::size_t most) {
  const std::string path = output_of(program).string();
  if (!std::filesystem::exists(path)) return std::string();  // it was never started
  std::ifstream file(path, std::ios::binary | std::ios::ate);
  if (!file) return std::unexpected(failed("cannot read", path));
  const auto length = static_cast<std::size_t>(file.tellg());
  std::string last(std::min(length, most), '\0');
  file.seekg(static_cast<std::streamoff>(length - last.size()));
  file.read(last.data(), static_cast<std::streamsize>(last.size()));
  last.resize(static_cast<std::size_t>(file.gcount()));
  return last;
}

double PosixRunner::load() {
  double minute = 0;
  if (getloadavg(&minute, 1) != 1) return 0;
  return minute / std::max(1u, std::thread::hardware_concurrency());
}

std::optional<store::Room> PosixRunner::memory() {
  std::ifstream file("/proc/meminfo");
  std::optional<std::uint64_t> free;
  std::optional<std::uint64_t> total;
  std::string name;
  for (std::uint64_t kilobytes = 0; (!free || !total) && file >> name >> kilobytes;) {
    if (name == "MemAvailable:") free = kilobytes * 1'024;
    if (name == "MemTotal:") total = kilobytes * 1'024;
    file.ignore(std::numeric_limits<std::streamsize>::max(), '\n');
  }
  if (!free || !total) return std::nullopt;
  return store::Room{*free, *total};
}

std::optional<WallTime> PosixRunner::last_backup() {
  WallTime time;
  return std::ifstream(backup_status_) >> time.ns ? std::optional(time) : std::nullopt;
}

std::string PosixRunner::version() {
  static const std::string kVersion = config::version_text("cohort");
  return kVersion;
}

Result<int> PosixRunner::open_output(const remote_execution::Registered& program) {
  std::error_code ignored;
  std::filesystem::create_directories(output_directory_, ignored);
  const std::string output = output_of(program).string();
  const int file = open(output.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0644);
  if (file < 0) return std::unexpected(failed("cannot write", output));
  return file;
}

Result<std::uint64_t> PosixRunner::start(const remote_execution::Registered& program) {
  const Result<int> file = open_output(program);
  if (!file) return std::unexpected(file.error());
  auto started = spawn(program, {-1, *file, *file}, false);
  close(*file);
  return started;
}

Result<std::uint64_t> PosixRunner::spawn(const remote_execution::Registered& program,
                                         const Files& files, bool idles) {
  std::vector<std::string> words{program.program};
  words.insert(words.end(), program.arguments.begin(), program.arguments.end());
  std::vector<char*> arguments;
  for (std::string& word : words) arguments.push_back(word.data());
  arguments.push_back(nullptr);
  const pid_t parent = getpid();
  const pid_t child = fork();
  if (child == 0) become(arguments.data(), files, idles, parent);
  if (child < 0) return std::unexpected(failed("cannot start", program.program));
  running_.insert(static_cast<std::uint64_t>(child));
  return static_cast<std::uint64_t>(child);
}

void PosixRunner::watch_certificate(std::string use, net::CertificateFiles files) {
  certificates_.emplace_back(std::move(use), net::CertificateLoader(std::move(files)));
}

std::vector<remote_execution::CertificateRow> PosixRunner::certificates() {
  std::vector<remote_execution::CertificateRow> rows;
  rows.reserve(certificates_.size());
  for (auto& [use, loader] : certificates_) {
    loader.update();
    const net::CertificateStatus status = loader.status();
    rows.push_back(
        {use, status.file.string(), status.expires, status.problem, status.expires_soon});
  }
  return rows;
}

std::uint32_t PosixRunner::processors() {
  return std::max(1U, std::thread::hardware_concurrency());
}

/// Question and answer are files in memory.
Result<std::uint64_t> PosixRunner::compute(const remote_execution::Registered& program,
                                           ByteView question) {
  const Result<int> errors = open_output(program);
  if (!errors) return std::unexpected(errors.error());
  const int input = memfd_create("question", MFD_CLOEXEC);
  const int output = memfd_create("answer", MFD_CLOEXEC);
  const bool is_written = input >= 0 && output >= 0 &&
                          write(input, question.data(), question.size()) == std::ssize(question) &&
                          lseek(input, 0, SEEK_SET) == 0;
  Result<std::uint64_t> started =
      is_written ? spawn(program, {input, output, *errors}, true)
                 : std::unexpected(failed("cannot pass the request to", program.program));
  close(*errors);
  if (input >= 0) close(input);
  if (started) {
    answers_[*started] = output;
  } else if (output >= 0) {
    close(output);
  }
  return started;
}

Result<Bytes> PosixRunner::take_answer(std::uint64_t unix_pid) {
  const int file = answers_.extract(unix_pid).mapped();
  const off_t length = lseek(file, 0, SEEK_END);
  Bytes answer(static_cast<std::size_t>(std::max<off_t>(0, length)));
  const bool is_read = pread(file, answer.data(), answer.size(), 0) == std::ssize(answer);
  close(file);
  if (!is_read)
    return std::unexpected(failed("cannot read the output of process", std::to_string(unix_pid)));
  return answer;
}

Result<void> PosixRunner::signal(std::uint64_t unix_pid, const std::string& name) {
  for (const NamedSignal& known : kSignals) {
    if (name != known.name) continue;
    if (!running_.contains(unix_pid)) {
      return make_error(Errc::kRefused, fmt::format("pid {} is not running", unix_pid));
    }
    if (kill(static_cast<pid_t>(unix_pid), known.number) == 0) return {};
    return std::unexpected(failed("cannot signal process", std::to_string(unix_pid)));
  }
  return make_error(
      Errc::kInvalidArgument,
      fmt::format("unknown signal '{}'; allowed: TERM, KILL, STOP, CONT, USR2", name));
}

std::vector<remote_execution::Ended> PosixRunner::collect_ended() {
  std::vector<remote_execution::Ended> ended;
  for (auto at = running_.begin(); at != running_.end();) {
    int status = 0;
    if (waitpid(static_cast<pid_t>(*at), &status, WNOHANG) != static_cast<pid_t>(*at)) {
      ++at;
      continue;
    }
    remote_execution::Ended end;
    end.unix_pid = *at;
    if (WIFSIGNALED(status)) end.signal = WTERMSIG(status);
    if (WIFEXITED(status)) end.exit_code = WEXITSTATUS(status);
    ended.push_back(end);
    at = running_.erase(at);
  }
  return ended;
}

}  // namespace cohort::services::app
