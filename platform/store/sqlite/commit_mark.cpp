#include "platform/store/sqlite/commit_mark.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <fstream>
#include <sstream>
#include <utility>

#include "platform/store/sqlite/database.h"

namespace cohort::store {

namespace {

constexpr std::streamsize kMaxMarkBytes = 512;

/// Formats a mark as one line of fixed length that ends with its digest.
std::string format_mark(const CommitMark& mark) {
  const std::string fields =
      fmt::format("history {:020} commits {:020} first_ns {:020} last_ns {:020} restore {:020}",
                  mark.history, mark.commits, mark.first_at.ns, mark.last_at.ns, mark.restore_id);
  const Bytes bytes(fields.begin(), fields.end());
  return fmt::format("{} digest {:020}\n", fields, record_digest(bytes));
}

}  // namespace

bool CommitCounts::covers(const CommitMark& mark) const {
  const auto known = by_history.find(mark.history);
  return known != by_history.end() && known->second >= mark.commits;
}

Result<std::optional<CommitMark>> read_commit_mark(const std::filesystem::path& path) {
  std::ifstream file(path, std::ios::binary);
  if (!file && errno == ENOENT) return std::nullopt;
  if (!file) {
    return make_error(Errc::kIo,
                      fmt::format("cannot read {}: {}", path.native(), std::strerror(errno)));
  }
  std::string text(kMaxMarkBytes, '\0');
  text.resize(static_cast<std::size_t>(file.read(text.data(), kMaxMarkBytes).gcount()));
  CommitMark mark;
  std::istringstream words(text);
  std::string label;
  words >> label >> mark.history >> label >> mark.commits >> label >> mark.first_at.ns;
  words >> label >> mark.last_at.ns >> label >> mark.restore_id;
  if (format_mark(mark) == text) return mark;
  return make_error(Errc::kCorrupt, fmt::format("{} is damaged", path.native()));
}

Result<MarkFile> MarkFile::create(const std::filesystem::path& path, const CommitMark& mark) {
  MarkFile file(::open(path.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0644));
  if (file.descriptor_ < 0 || !file.write(mark) ||
      ::ftruncate(file.descriptor_, std::ssize(format_mark(mark))) != 0 || !file.sync()) {
    return make_error(Errc::kIo,
                      fmt::format("cannot write {}: {}", path.native(), std::strerror(errno)));
  }
  if (auto named = sync_folder(path); !named) return std::unexpected(named.error());
  return file;
}

MarkFile::MarkFile(MarkFile&& other) noexcept : descriptor_(std::exchange(other.descriptor_, -1)) {}

MarkFile::~MarkFile() {
  if (descriptor_ >= 0) ::close(descriptor_);
}

bool MarkFile::write(const CommitMark& mark) const {
  const std::string line = format_mark(mark);
  return ::pwrite(descriptor_, line.data(), line.size(), 0) == std::ssize(line);
}

bool MarkFile::sync() const {
  return ::fdatasync(descriptor_) == 0;
}

}  // namespace cohort::store
