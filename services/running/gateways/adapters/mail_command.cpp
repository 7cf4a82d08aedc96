#include <fcntl.h>
#include <fmt/format.h>
#include <signal.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <sysexits.h>
#include <unistd.h>

#include <cstdlib>
#include <cstring>
#include <thread>
#include <vector>

#include "platform/net/runtime.h"
#include "sensors/forward/adapters/printable.h"
#include "services/running/gateways/adapters/world_messenger.h"

namespace cohort::services::gateways {
namespace {

constexpr Duration kStep = millis(20);

/// The program's input: a file without a name, so that no thread waits for it to read.
class Input {
 public:
  explicit Input(const std::string& text) : file_(memfd_create("notice", MFD_CLOEXEC)) {
    if (file_ < 0) return;
    written_ = write(file_, text.data(), text.size()) == static_cast<ssize_t>(text.size()) &&
               lseek(file_, 0, SEEK_SET) == 0;
  }
  ~Input() {
    if (file_ >= 0) close(file_);
  }
  Input(const Input&) = delete;
  Input& operator=(const Input&) = delete;
  bool written() const { return written_; }
  int file() const { return file_; }

 private:
  int file_;
  bool written_ = false;
};

/// In-memory file for the program's standard error. Unlike a pipe, it never blocks the program and
/// stays writable for a mailer that continues in the background.
class ErrorOutput {
 public:
  ErrorOutput() : file_(memfd_create("errors", MFD_CLOEXEC | MFD_ALLOW_SEALING)) {
    is_open_ = ftruncate(file_, kMaxBytes) == 0 && fcntl(file_, F_ADD_SEALS, F_SEAL_GROW) == 0;
  }
  ~ErrorOutput() {
    if (file_ >= 0) close(file_);
  }
  ErrorOutput(const ErrorOutput&) = delete;
  ErrorOutput& operator=(const ErrorOutput&) = delete;
  bool is_open() const { return is_open_; }
  int file() const { return file_; }

  std::string excerpt() const {
    std::string text(WorldMessenger::kMaxResponseBytes, '\0');
    return pread(file_, text.data(), text.size(), 0) > 0 ? sensors::printable_line(text) : "";
  }

 private:
  static constexpr off_t kMaxBytes = 16 << 20;
  int file_;
  bool is_open_ = false;
};

bool has_utf8_locale() {
  for (const char* name : {"LC_ALL", "LC_CTYPE", "LANG"}) {
    const char* const value = std::getenv(name);
    if (value == nullptr || *value == 0) continue;
    return strcasestr(value, "utf-8") != nullptr || strcasestr(value, "utf8") != nullptr;
  }
  return false;
}

/// Builds the program's environment. Mailers assume that their input uses the locale's encoding.
std::vector<std::string> command_environment(const std::string& key) {
  std::vector<std::string> settings{"COHORT_NOTICE=" + key};
  for (char** at = environ; *at != nullptr; ++at) settings.emplace_back(*at);
  if (!has_utf8_locale()) {
    std::erase_if(settings, [](const std::string& each) { return each.starts_with("LC_ALL="); });
    settings.emplace_back("LC_ALL=C.UTF-8");
  }
  return settings;
}

std::vector<char*> pointers(std::vector<std::string>& texts) {
  std::vector<char*> all;
  for (std::string& text : texts) all.push_back(text.data());
  all.push_back(nullptr);
  return all;
}

/// 0, or the error's number. The child leads a group of its own, with no signal blocked.
int spawn(pid_t& child, std::vector<std::string> words, const std::string& key, int input,
          int errors) {
  std::vector<std::string> settings = command_environment(key);
  posix_spawn_file_actions_t files;
  posix_spawn_file_actions_init(&files);
  posix_spawn_file_actions_adddup2(&files, input, STDIN_FILENO);
  posix_spawn_file_actions_addopen(&files, STDOUT_FILENO, "/dev/null", O_WRONLY, 0);
  posix_spawn_file_actions_adddup2(&files, errors, STDERR_FILENO);
  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  sigset_t none;
  sigset_t all;
  sigemptyset(&none);
  sigfillset(&all);
  posix_spawnattr_setsigmask(&attributes, &none);
  posix_spawnattr_setsigdefault(&attributes, &all);
  posix_spawnattr_setpgroup(&attributes, 0);
  posix_spawnattr_setflags(
      &attributes,
      static_cast<short>(POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETPGROUP));
  const int error = posix_spawn(&child, words.front().c_str(), &files, &attributes,
                                pointers(words).data(), pointers(settings).data());
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&files);
  return error;
}

}  // namespace

Result<void> run_mail_command(const NotificationRule& rule, const Letter& letter,
                              const std::atomic<bool>& stopping) {
  const std::string& program = rule.command.front();
  const Input input(letter.body);
  const ErrorOutput errors;
  if (!input.written() || !errors.is_open()) {
    return make_error(Errc::kIo, "cannot allocate memory for the message");
  }
  pid_t child = 0;
  if (const int error = spawn(child, rule.command, letter.key, input.file(), errors.file());
      error != 0) {
    return make_error(Errc::kIo, fmt::format("{}: {}", program, std::strerror(error)));
  }
  const MonotonicTime end = net::Runtime::now() + WorldMessenger::kCommandPatience;
  int status = 0;
  while (waitpid(child, &status, WNOHANG) == 0) {
    if (stopping || net::Runtime::now() >= end) {
      kill(-child, SIGKILL);
      waitpid(child, &status, 0);
      return make_error(Errc::kIo, fmt::format("{} timed out", program));
    }
    std::this_thread::sleep_for(kStep);
  }
  if (!WIFEXITED(status)) return make_error(Errc::kIo, program + " was killed by a signal");
  const int code = WEXITSTATUS(status);
  if (code == 0) return {};
  // Sendmail-compatible programs use these codes when the server rejects a message.
  const bool is_rejection = code == EX_DATAERR || code == EX_UNAVAILABLE;
  const std::string output = errors.excerpt();
  return make_error(
      is_rejection ? Errc::kRefused : Errc::kIo,
      fmt::format("{} exited with code {}{}{}", program, code, output.empty() ? "" : ": ", output));
}

}  // namespace cohort::services::gateways
