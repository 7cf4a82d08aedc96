#include "stations/adapters/simulated/memory_file.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <string>
#include <utility>

namespace cohort::stations {
namespace {

std::unexpected<Error> io_error(const std::filesystem::path& path, std::string_view what) {
  return make_error(Errc::kIo,
                    fmt::format("{}: cannot {}: {}", path.string(), what, std::strerror(errno)));
}

Result<std::string> read_all(int descriptor, const std::filesystem::path& path) {
  std::string text;
  char part[64 * 1024];
  while (true) {
    const ssize_t count = ::read(descriptor, part, sizeof part);
    if (count < 0 && errno == EINTR) continue;
    if (count < 0) return io_error(path, "read");
    if (count == 0) return text;
    text.append(part, static_cast<std::size_t>(count));
  }
}

std::filesystem::path next_after(const std::filesystem::path& path) {
  return path.string() + ".new";
}

std::filesystem::path earlier_than(const std::filesystem::path& path) {
  return path.parent_path() / (path.stem().string() + "-earlier" + path.extension().string());
}

/// A new name must survive a crash as the file's content does.
Result<void> sync_folder(const std::filesystem::path& file) {
  const std::filesystem::path folder = file.parent_path();
  const int descriptor = ::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  const bool is_synced = descriptor >= 0 && ::fsync(descriptor) == 0;
  const Result<void> synced = is_synced ? Result<void>() : io_error(folder, "write to disk");
  if (descriptor >= 0) ::close(descriptor);
  return synced;
}

Result<memory_log::Restored> restore_earlier(const std::filesystem::path& current,
                                             Machine& machine) {
  const std::filesystem::path path = earlier_than(current);
  std::error_code none;
  if (!std::filesystem::exists(path, none)) return memory_log::Restored();
  const int descriptor = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (descriptor < 0) return io_error(path, "open");
  const auto text = read_all(descriptor, path);
  ::close(descriptor);
  if (!text) return std::unexpected(text.error());
  auto restored = memory_log::restore(*text, machine);
  if (restored) return restored;
  return make_error(restored.error().code,
                    fmt::format("{}: {}", path.string(), restored.error().text));
}

}  // namespace

struct MemoryFile::File final : gem::Committable {
  File(int opened, std::filesystem::path name) : descriptor(opened), path(std::move(name)) {}
  File(const File&) = delete;
  File& operator=(const File&) = delete;
  ~File() override { ::close(descriptor); }

  Result<void> write(std::string_view left) const;
  Result<void> commit() override;
  Result<void> rotate(std::string_view beginning);

  int descriptor;
  std::filesystem::path path;
};

Result<MemoryFile> MemoryFile::open(const std::filesystem::path& path, Machine& machine,
                                    std::shared_ptr<gem::CommitQueue> commits) {
  std::error_code failed;
  std::filesystem::create_directories(path.parent_path(), failed);
  // The last life may have ended between the two steps of rotate().
  if (!std::filesystem::exists(path, failed)) {
    std::filesystem::rename(next_after(path), path, failed);
  }
  const int descriptor = ::open(path.c_str(), O_RDWR | O_CREAT | O_APPEND | O_CLOEXEC, 0640);
  if (descriptor < 0) return io_error(path, "open");
  MemoryFile file;
  file.file_ = std::make_shared<File>(descriptor, path);
  file.commits_ = std::move(commits);
  if (::flock(descriptor, LOCK_EX | LOCK_NB) != 0) {
    return make_error(Errc::kIo, fmt::format("{}: another process is already running this station",
                                             path.string()));
  }
  auto earlier = restore_earlier(path, machine);
  if (!earlier) return std::unexpected(earlier.error());
  const auto text = read_all(descriptor, path);
  if (!text) return std::unexpected(text.error());
  const auto restored = memory_log::restore(*text, machine, *earlier);
  if (!restored) {
    return make_error(restored.error().code,
                      fmt::format("{}: {}", path.string(), restored.error().text));
  }
  if (restored->kept < text->size() &&
      ::ftruncate(descriptor, static_cast<off_t>(restored->kept)) != 0) {
    return io_error(path, "truncate the incomplete last line");
  }
  file.restored_ = *restored;
  file.bytes_ = restored->kept;
  return file;
}

void MemoryFile::append(std::string line) {
  line += '\n';
  bytes_ += line.size();
  commits_->write(file_, [file = file_, text = std::move(line)] { return file->write(text); });
}

void MemoryFile::start_anew(std::string beginning) {
  beginning += '\n';
  bytes_ = beginning.size();
  commits_->write(file_,
                  [file = file_, text = std::move(beginning)] { return file->rotate(text); });
}

Result<void> MemoryFile::File::write(std::string_view left) const {
  while (!left.empty()) {
    const ssize_t count = ::write(descriptor, left.data(), left.size());
    if (count < 0 && errno == EINTR) continue;
    if (count < 0) return io_error(path, "append");
    left.remove_prefix(static_cast<std::size_t>(count));
  }
  return {};
}

Result<void> MemoryFile::File::commit() {
  if (::fdatasync(descriptor) != 0) return io_error(path, "write to disk");
  return {};
}

Result<void> MemoryFile::File::rotate(std::string_view beginning) {
  if (auto committed = commit(); !committed) return committed;
  const std::filesystem::path next = next_after(path);
  const int opened = ::open(next.c_str(), O_RDWR | O_CREAT | O_TRUNC | O_APPEND | O_CLOEXEC, 0640);
  if (opened < 0) return io_error(next, "open");
  File anew(opened, next);
  if (::flock(opened, LOCK_EX | LOCK_NB) != 0) return io_error(next, "lock");
  if (auto written = anew.write(beginning); !written) return written;
  if (auto committed = anew.commit(); !committed) return committed;
  std::error_code failed;
  std::filesystem::rename(path, earlier_than(path), failed);
  if (!failed) std::filesystem::rename(next, path, failed);
  if (failed) {
    return make_error(
        Errc::kIo, fmt::format("{}: cannot rotate the file: {}", path.string(), failed.message()));
  }
  std::swap(descriptor, anew.descriptor);
  return sync_folder(path);
}

}  // namespace cohort::stations
