#include "platform/config/output_file.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <fstream>
#include <tuple>
#include <utility>

#include "platform/config/file_error.h"

namespace cohort::config {

namespace {

namespace fs = std::filesystem;

constexpr int kMaxSymlinkDepth = 40;
constexpr mode_t kNewFileMode = 0666;

/// Follows symbolic links, including dangling ones, to the file that should be replaced. Returns an
/// empty path if `path` must be opened directly instead.
fs::path find_replaceable_target(fs::path path) {
  std::error_code ignored;  // Any error is reported when the file is opened.
  for (int depth = 0; depth < kMaxSymlinkDepth; ++depth) {
    const fs::path folder = fs::canonical(fs::absolute(path, ignored).parent_path(), ignored);
    // A link in /proc, such as the target of /dev/stdout, refers to a file that is already open.
    if (folder.empty() || folder.native().starts_with("/proc/")) return {};
    path = folder / path.filename();
    const fs::file_type type = fs::symlink_status(path, ignored).type();
    if (type == fs::file_type::regular || type == fs::file_type::not_found) return path;
    if (type != fs::file_type::symlink) return {};
    path = folder / fs::read_symlink(path, ignored);
  }
  return {};
}

}  // namespace

struct OutputFile::State {
  fs::path path;    ///< The path as specified by the user, for error messages.
  fs::path target;  ///< The file to replace; empty if `path` is written directly.
  fs::path temporary;
  int descriptor = -1;
  bool is_linked = false;  ///< True while the name `temporary` exists.
  std::ofstream stream;

  ~State() {
    if (is_linked) ::unlink(temporary.c_str());
    if (descriptor >= 0) ::close(descriptor);
  }

  std::string descriptor_path() const { return fmt::format("/proc/self/fd/{}", descriptor); }

  /// Returns false and sets errno on failure.
  bool open_temporary() {
    struct stat existing{};
    const bool exists = ::stat(target.c_str(), &existing) == 0;
    if (exists && ::access(target.c_str(), W_OK) != 0) return false;
    const mode_t mode = exists ? S_IRUSR | S_IWUSR : kNewFileMode;
    const auto now = std::chrono::steady_clock::now().time_since_epoch().count();
    temporary = target.parent_path() / fmt::format(".cohort-{}-{}.tmp", ::getpid(), now);
    // An unnamed file leaves nothing behind if the process is killed, but NFS does not support it.
    descriptor = ::open(target.parent_path().c_str(), O_TMPFILE | O_WRONLY | O_CLOEXEC, mode);
    if (descriptor < 0) {
      descriptor = ::open(temporary.c_str(), O_CREAT | O_EXCL | O_WRONLY | O_CLOEXEC, mode);
      if (descriptor < 0) return false;
      is_linked = true;
    }
    stream.open(descriptor_path(), std::ios::binary);
    if (!stream) return false;
    if (exists) {
      // Best effort: only root can change the owner, and some file systems have no permissions.
      std::ignore = ::fchown(descriptor, static_cast<uid_t>(-1), existing.st_gid);
      std::ignore = ::fchown(descriptor, existing.st_uid, static_cast<gid_t>(-1));
      ::fchmod(descriptor, existing.st_mode & ACCESSPERMS);
    }
    return true;
  }

  /// Returns false and sets errno on failure.
  bool rename_temporary(bool may_replace) {
    if (::fsync(descriptor) != 0) return false;
    is_linked = is_linked || ::linkat(AT_FDCWD, descriptor_path().c_str(), AT_FDCWD,
                                      temporary.c_str(), AT_SYMLINK_FOLLOW) == 0;
    if (!is_linked) return false;
    if (::renameat2(AT_FDCWD, temporary.c_str(), AT_FDCWD, target.c_str(),
                    may_replace ? 0 : RENAME_NOREPLACE) != 0) {
      // NFS does not support RENAME_NOREPLACE, but link() also fails if the target exists.
      return errno == EINVAL && ::link(temporary.c_str(), target.c_str()) == 0;
    }
    is_linked = false;
    return true;
  }
};

OutputFile::OutputFile(std::unique_ptr<State> state) : state_(std::move(state)) {}
OutputFile::OutputFile(OutputFile&&) noexcept = default;
OutputFile& OutputFile::operator=(OutputFile&&) noexcept = default;
OutputFile::~OutputFile() = default;

Result<OutputFile> OutputFile::create(const fs::path& path) {
  auto state = std::make_unique<State>();
  state->path = path;
  state->target = find_replaceable_target(path);
  if (state->target.empty()) {
    state->stream.open(path, std::ios::binary);
    if (!state->stream) return file_error(path, "write", errno);
  } else if (!state->open_temporary()) {
    return file_error(path, "write", errno);
  }
  return OutputFile(std::move(state));
}

std::ostream& OutputFile::stream() {
  return state_->stream;
}

Result<void> OutputFile::commit(std::ios::openmode mode) {
  errno = 0;  // Clear errno, which may have been overwritten since an earlier write failed.
  state_->stream.close();
  const bool may_replace = (mode & std::ios::noreplace) == 0;
  if (state_->stream && (state_->target.empty() || state_->rename_temporary(may_replace)))
    return {};
  return file_error(state_->path, "write", errno);
}

Result<void> check_not_an_input(const fs::path& output, const std::vector<fs::path>& inputs) {
  std::error_code ignored;  // A file that does not exist is not an input.
  if (!fs::is_regular_file(output, ignored)) return {};
  for (const fs::path& input : inputs) {
    if (!fs::equivalent(output, input, ignored)) continue;
    return make_error(
        Errc::kInvalidArgument,
        fmt::format("{}: cannot write: this would overwrite the input file {}; choose another name",
                    output.native(), input.native()));
  }
  return {};
}

}  // namespace cohort::config
