#include "platform/client/adapters/history_file.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <utility>

#include "platform/wire/history_notes.h"

namespace cohort::client {

HistoryFile::HistoryFile(std::filesystem::path folder, std::string program, std::size_t most)
    : folder_(std::move(folder)), program_(std::move(program)), most_(most) {}

HistoryFile::~HistoryFile() {
  flush();
  if (descriptor_ >= 0) ::close(descriptor_);
}

void HistoryFile::add(const wire::HistoryRecord& record) {
  if (!record.process.valid()) return;
  if (descriptor_ < 0) open(record.process);
  if (failed_) return;
  put(record);
  if (bytes_ > most_) {
    wire::HistoryRecord full;
    full.process = record.process;
    full.sequence = record.sequence + 1;
    full.time_ns = record.time_ns;
    full.text = wire::kHistoryFull;
    put(full);
    flush();
    end_early(fmt::format("the limit of {} MB per process was reached", most_ >> 20U));
  } else if (record.kind == wire::HistoryKind::kSend || record.kind == wire::HistoryKind::kAsk) {
    flush();
  }
}

void HistoryFile::put(const wire::HistoryRecord& record) {
  last_.process = record.process;
  last_.sequence = record.sequence;
  last_.kind = record.kind;
  const std::size_t before = buffer_.size();
  buffer_ += wire::to_line(record);
  buffer_ += '\n';
  bytes_ += buffer_.size() - before;
}

void HistoryFile::end(std::string_view why, MonotonicTime now) {
  if (descriptor_ >= 0 && last_.kind != wire::HistoryKind::kEnd) {
    wire::HistoryRecord end;
    end.kind = wire::HistoryKind::kEnd;
    end.process = last_.process;
    end.sequence = last_.sequence + 1;
    end.time_ns = now.time_since_epoch().count();
    end.text = why;
    add(end);
  }
  flush();
}

void HistoryFile::open(ProcessId process) {
  if (failed_) return;
  std::error_code ignored;  // the open below reports what is wrong
  std::filesystem::create_directories(folder_, ignored);
  const SiteLife life = process.life();
  const auto path = folder_ / fmt::format("{}-{}.{}.{}.history", program_, life.site.value,
                                          life.incarnation.value, process.counter());
  constexpr mode_t kMode = 0644;
  descriptor_ = ::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_APPEND | O_CLOEXEC, kMode);
  if (descriptor_ < 0) end_early(std::strerror(errno));
}

/// The site empties or removes histories if it needs the room.
bool HistoryFile::was_removed() const {
  struct stat status{};
  if (descriptor_ < 0 || ::fstat(descriptor_, &status) != 0) return false;
  return status.st_nlink == 0 || static_cast<std::size_t>(status.st_size) < flushed_;
}

void HistoryFile::flush() {
  if (!failed_ && !buffer_.empty() && was_removed()) {
    end_early("the file was removed to free disk space");
  }
  std::size_t written = 0;
  while (written < buffer_.size() && !failed_) {
    const ssize_t size = ::write(descriptor_, buffer_.data() + written, buffer_.size() - written);
    if (size < 0 && errno == EINTR) continue;
    if (size < 0) {
      end_early(std::strerror(errno));
    } else {
      written += static_cast<std::size_t>(size);
      flushed_ += static_cast<std::size_t>(size);
    }
  }
  buffer_.clear();
}

void HistoryFile::end_early(const std::string& why) {
  if (std::exchange(failed_, true)) return;
  if (descriptor_ >= 0) ::close(std::exchange(descriptor_, -1));
  if (on_failure)
    on_failure(fmt::format("stopped recording the history in {}: {}", folder_.native(), why));
}

}  // namespace cohort::client
