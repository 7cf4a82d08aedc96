#include <fmt/format.h>
#include <signal.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cstring>
#include <thread>
#include <vector>

#include "platform/net/runtime.h"
#include "services/gateways/adapters/world_messenger.h"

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

std::vector<char*> pointers(std::vector<std::string>& texts) {
  std::vector<char*> all;
  for (std::string& text : texts) all.push_back(text.data());
  all.push_back(nullptr);
  return all;
}

/// 0, or the error's number. The child leads a group of its own, with no signal blocked.
int spawn(pid_t& child, std::vector<std::string> words, const std::string& key, int input) {
  std::vector<std::string> settings{"COHORT_NOTICE=" + key};
  for (char** at = environ; *at != nullptr; ++at) settings.emplace_back(*at);
  posix_spawn_file_actions_t files;
  posix_spawn_file_actions_init(&files);
  posix_spawn_file_actions_adddup2(&files, input, STDIN_FILENO);
  posix_spawn_file_actions_addopen(&files, STDOUT_FILENO, "/dev/null", O_WRONLY, 0);
  posix_spawn_file_actions_adddup2(&files, STDOUT_FILENO, STDERR_FILENO);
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
  const Input input(letter.text);
  if (!input.written()) return make_error(Errc::kIo, "cannot allocate memory for the message");
  pid_t child = 0;
  if (const int error = spawn(child, rule.command, letter.key, input.file()); error != 0) {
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
  if (WIFEXITED(status) && WEXITSTATUS(status) == 0) return {};
  return make_error(Errc::kIo,
                    WIFEXITED(status)
                        ? fmt::format("{} exited with code {}", program, WEXITSTATUS(status))
                        : fmt::format("{} was killed by a signal", program));
}

}  // namespace cohort::services::gateways
