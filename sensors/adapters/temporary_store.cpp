#include "sensors/adapters/temporary_store.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdlib>
#include <system_error>

#include "sensors/adapters/sqlite_store.h"
#include "sensors/runs/run_record.h"

namespace cohort::sensors {

/// A private folder with a child process that removes it as soon as `pipe_` is closed. A destructor
/// alone would leave a copy of the user's data behind after Ctrl-C or `| head`.
class TemporaryStore::Folder {
 public:
  Folder() {
    const char* const chosen = std::getenv("TMPDIR");
    parent_ = chosen != nullptr && *chosen != '\0' ? chosen : "/tmp";
  }
  Folder(const Folder&) = delete;
  Folder& operator=(const Folder&) = delete;
  ~Folder() {
    if (pipe_ >= 0) ::close(pipe_);
    while (remover_ > 0 && ::waitpid(remover_, nullptr, 0) < 0 && errno == EINTR) {
    }
  }

  const std::string& parent() const { return parent_; }
  const std::string& path() const { return path_; }

  Result<void> create() {
    path_ = parent_ + "/cohort-logs-XXXXXX";
    if (::mkdtemp(path_.data()) == nullptr) return system_error(errno);
    const int error = start_remover();
    if (error == 0) return {};
    ::rmdir(path_.c_str());
    return system_error(error);
  }

 private:
  static Result<void> system_error(int number) {
    return make_error(Errc::kIo, std::system_category().message(number));
  }

  /// Returns zero or an error number.
  int start_remover() {
    std::array<int, 2> ends = {};
    if (::pipe2(ends.data(), O_CLOEXEC) != 0) return errno;
    pipe_ = ends[1];
    posix_spawn_file_actions_t actions;
    posix_spawn_file_actions_init(&actions);
    posix_spawn_file_actions_adddup2(&actions, ends[0], STDIN_FILENO);
    posix_spawnattr_t attributes;
    posix_spawnattr_init(&attributes);
    // The terminal's signals do not reach another session.
    posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID);
    std::string shell = "/bin/sh";
    std::string option = "-c";
    std::string script = R"(read -r line; command -p rm -rf -- "$0")";
    const std::array<char*, 5> arguments = {shell.data(), option.data(), script.data(),
                                            path_.data(), nullptr};
    const int error =
        ::posix_spawn(&remover_, shell.c_str(), &actions, &attributes, arguments.data(), environ);
    posix_spawnattr_destroy(&attributes);
    posix_spawn_file_actions_destroy(&actions);
    ::close(ends[0]);
    if (error != 0) remover_ = 0;
    return error;
  }

  std::string parent_;
  std::string path_;
  int pipe_ = -1;
  pid_t remover_ = 0;
};

TemporaryStore::TemporaryStore() : folder_(std::make_unique<Folder>()) {}

TemporaryStore::~TemporaryStore() = default;

Result<std::unique_ptr<TemporaryStore>> TemporaryStore::create() {
  std::unique_ptr<TemporaryStore> result(new TemporaryStore());
  if (auto ok = result->folder_->create(); !ok) return result->explain(ok.error());
  SqliteOptions options;
  options.path = result->folder_->path() + "/sensors.db";
  auto store = SqliteStore::open(options);
  if (!store) return result->explain(store.error());
  result->store_ = std::move(*store);
  return result;
}

Result<void> TemporaryStore::add(const SensorInfo& sensor, std::span<const Reading> readings) {
  Result<SensorId> id = store_->find(sensor.name);
  if (!id) id = store_->declare(sensor);
  if (!id) return explain(id.error());
  for (const Reading& reading : readings) {
    const Result<Reading> checked = check_reading(reading);
    if (!checked) return std::unexpected(checked.error());
    if (auto ok = finish_append(store_->append(*id, *checked)); !ok) return ok;
  }
  return {};
}

Result<void> TemporaryStore::add(const Run& run) {
  return finish_append(append_run(*store_, run));
}

Result<void> TemporaryStore::flush() {
  unflushed_ = 0;
  if (auto ok = store_->flush(); !ok) return explain(ok.error());
  return {};
}

Result<void> TemporaryStore::finish_append(const Result<void>& appended) {
  if (!appended) return explain(appended.error());
  return ++unflushed_ < limits::kQueuedReadings / 2 ? Result<void>() : flush();
}

std::unexpected<Error> TemporaryStore::explain(const Error& error) const {
  if (error.code != Errc::kIo) return std::unexpected(error);
  return make_error(Errc::kIo,
                    fmt::format("cannot write temporary files in {}: {}; set TMPDIR to a writable "
                                "folder with free space",
                                folder_->parent(), error.text));
}

}  // namespace cohort::sensors
