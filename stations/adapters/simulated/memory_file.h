/// The file behind a machine's memory: read at the start, appended to before a start is answered.
/// If it gets long, the memory goes on in a new one; "NAME-earlier.jsonl" has what was before.
#pragma once

#include <filesystem>
#include <memory>
#include <string>

#include "platform/base/result.h"
#include "stations/gem/adapters/commit_queue.h"
#include "stations/simulated/memory_log.h"

namespace cohort::stations {

/// Locks the file against other processes. All writes go through a commit queue, which reports
/// their completion and errors.
class MemoryFile {
 public:
  /// Opens or creates the file (and its folder), gives its contents, and what was before, to the
  /// machine and cuts off an unfinished last line.
  /// Errors: kIo (cannot be opened, read or locked: another process runs this station), kCorrupt
  /// (the text names the file and the line; the file stays as it is).
  static Result<MemoryFile> open(const std::filesystem::path& path, Machine& machine,
                                 std::shared_ptr<gem::CommitQueue> commits);

  const memory_log::Restored& restored() const { return restored_; }

  void append(std::string line);

  bool is_longer_than(std::size_t bytes) const { return bytes_ > bytes; }
  /// Goes on in a new file that begins with these lines (memory_log::beginning). Of the older ones
  /// only the last stays.
  void start_anew(std::string beginning);

 private:
  struct File;
  MemoryFile() = default;

  std::shared_ptr<File> file_;  ///< Used only by the queue's threads after open().
  std::shared_ptr<gem::CommitQueue> commits_;
  std::size_t bytes_ = 0;
  memory_log::Restored restored_;
};

}  // namespace cohort::stations
