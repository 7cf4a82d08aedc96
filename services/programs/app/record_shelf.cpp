#include "services/programs/app/record_shelf.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <string_view>
#include <system_error>
#include <utility>

#include "services/running/recorder/packed_chapter.h"

namespace cohort::services::app {

namespace {

namespace fs = std::filesystem;
using recorder::ChapterName;

constexpr std::string_view kDamaged = ".damaged";
/// Name of the file that is being written. A crash can leave only this one file behind.
constexpr std::string_view kPartialFile = "partial.tmp";

class Descriptor {
 public:
  Descriptor(const fs::path& path, int flags)
      : fd_(::open(path.c_str(), flags | O_CLOEXEC, 0644)) {}
  ~Descriptor() {
    if (fd_ >= 0) ::close(fd_);
  }
  Descriptor(const Descriptor&) = delete;
  Descriptor& operator=(const Descriptor&) = delete;
  int get() const { return fd_; }

 private:
  int fd_;
};

/// Returns an error for the current errno.
std::unexpected<Error> io_error(std::string_view action, const fs::path& path) {
  const std::string reason = std::generic_category().message(errno);
  return make_error(Errc::kIo, fmt::format("cannot {} {}: {}", action, path.native(), reason));
}

std::int64_t size_of_file(const fs::path& path) {
  std::error_code error;
  const std::uintmax_t size = fs::file_size(path, error);
  return error ? 0 : static_cast<std::int64_t>(size);
}

Result<std::int64_t> write_atomically(const fs::path& path, const fs::path& partial,
                                      ByteView bytes) {
  const Descriptor file(partial, O_WRONLY | O_CREAT | O_TRUNC);
  if (file.get() < 0) return io_error("create", partial);
  for (ByteView rest = bytes; !rest.empty();) {
    const ssize_t written = ::write(file.get(), rest.data(), rest.size());
    if (written < 0 && errno != EINTR) return io_error("write", partial);
    if (written > 0) rest = rest.subspan(static_cast<std::size_t>(written));
  }
  if (::fsync(file.get()) != 0) return io_error("sync", partial);
  if (::rename(partial.c_str(), path.c_str()) != 0) return io_error("create", path);
  const Descriptor folder(path.parent_path(), O_RDONLY | O_DIRECTORY);
  if (folder.get() < 0 || ::fsync(folder.get()) != 0) return io_error("sync", path.parent_path());
  return std::ssize(bytes);
}

}  // namespace

RecordShelf::RecordShelf(fs::path folder, store::SqliteStore::Post post, fs::path space)
    : folder_(std::move(folder)), post_(std::move(post)), space_(std::move(space)) {
  std::error_code ignored;  // The first write reports a folder that cannot be created.
  fs::create_directories(folder_, ignored);
  fs::remove(folder_ / kPartialFile, ignored);
}

RecordShelf::~RecordShelf() {
  if (writer_.joinable()) writer_.join();
}

std::vector<std::string> RecordShelf::list_folder() const {
  std::vector<std::string> names;
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(folder_, ignored)) {
    names.push_back(entry.path().filename());
  }
  return names;
}

// ---- unpacked chapters

std::string RecordShelf::store_path(const ChapterName& chapter) const {
  return path_of(recorder::file_stem(chapter).append(recorder::kStoreExtension));
}

std::vector<ChapterName> RecordShelf::chapters() const {
  std::vector<ChapterName> chapters;
  for (const std::string& file : list_folder()) {
    const auto name = recorder::parse_file_name(file, recorder::kStoreExtension);
    if (name) chapters.push_back(*name);
  }
  std::ranges::sort(chapters);
  return chapters;
}

Result<std::unique_ptr<store::Store>> RecordShelf::open(const ChapterName& chapter) {
  auto store =
      store::SqliteStore::open(store_path(chapter), post_, store::SqliteStore::wait_for_room);
  if (!store) return std::unexpected(store.error());
  return std::unique_ptr<store::Store>(std::move(*store));
}

std::int64_t RecordShelf::bytes_of(const ChapterName& chapter) const {
  return size_of_file(store_path(chapter)) + size_of_file(store_path(chapter) + "-wal");
}

void RecordShelf::remove(const ChapterName& chapter) {
  std::error_code ignored;  // The next start finds the file again.
  for (const char* part : {"", "-wal", "-shm"}) fs::remove(store_path(chapter) + part, ignored);
}

void RecordShelf::set_aside(const ChapterName& chapter) {
  set_file_aside(recorder::file_stem(chapter).append(recorder::kStoreExtension));
  set_file_aside(recorder::packed_file_name(chapter));
  remove(chapter);
}

// ---- plain files

std::map<std::string, std::int64_t> RecordShelf::files() const {
  std::map<std::string, std::int64_t> sizes;
  for (const std::string& file : list_folder()) sizes[file] = size_of_file(folder_ / file);
  return sizes;
}

Result<Bytes> RecordShelf::read_file(const std::string& file, std::uint64_t offset,
                                     std::size_t size) const {
  const fs::path path = folder_ / file;
  const Descriptor in(path, O_RDONLY);
  if (in.get() < 0 && errno == ENOENT) return Bytes();
  struct stat status{};
  if (in.get() < 0 || ::fstat(in.get(), &status) != 0) return io_error("open", path);
  const auto file_size = static_cast<std::uint64_t>(status.st_size);
  Bytes bytes(std::min<std::uint64_t>(size, file_size - std::min(offset, file_size)));
  std::size_t filled = 0;
  while (filled < bytes.size()) {
    const ssize_t count = ::pread(in.get(), bytes.data() + filled, bytes.size() - filled,
                                  static_cast<off_t>(offset + filled));
    if (count < 0 && errno != EINTR) return io_error("read", path);
    if (count == 0) bytes.resize(filled);
    if (count > 0) filled += static_cast<std::size_t>(count);
  }
  return bytes;
}

void RecordShelf::write_file(const std::string& file, std::function<Result<Bytes>()> produce,
                             std::function<void(Result<std::int64_t>)> done) {
  if (writer_.joinable()) writer_.join();
  writer_ = std::thread([this, file, produce = std::move(produce), done = std::move(done)] {
    const fs::path partial = folder_ / kPartialFile;
    const Result<Bytes> bytes = produce();
    const Result<std::int64_t> size =
        bytes ? write_atomically(folder_ / file, partial, *bytes) : std::unexpected(bytes.error());
    std::error_code ignored;
    if (!size) fs::remove(partial, ignored);
    post_([done, size] { done(size); });
  });
}

void RecordShelf::remove_file(const std::string& file) {
  std::error_code ignored;  // The next start finds the file again.
  fs::remove(folder_ / file, ignored);
}

void RecordShelf::set_file_aside(const std::string& file) {
  std::error_code missing;
  fs::rename(folder_ / file, folder_ / (file + std::string(kDamaged)), missing);
  if (missing) return;
  std::vector<std::string> damaged = list_folder();
  std::erase_if(damaged, [](const std::string& name) { return !name.ends_with(kDamaged); });
  std::ranges::sort(damaged);  // Chapters sort by their first entry, and before the notes.
  for (std::size_t i = 0; i + kMaxDamagedFiles < damaged.size(); ++i) remove_file(damaged[i]);
}

bool RecordShelf::is_short_of_room() const {
  const auto outlook = space_.read();
  return outlook && outlook->is_short;
}

}  // namespace cohort::services::app
