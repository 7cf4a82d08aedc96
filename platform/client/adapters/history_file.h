/// The history of one process life as a text file, one line a record (platform/wire/history.md).
#pragma once

#include <filesystem>
#include <functional>
#include <string>
#include <string_view>

#include "platform/base/result.h"
#include "platform/base/time.h"
#include "platform/wire/history.h"

namespace cohort::client {

/// Ensures: the record of a send or a membership request is written before add() returns, so a
/// killed process's history contains every request that others saw; other records wait for flush().
/// Nothing is forced to the disk: a history outlives its process, not its host.
class HistoryFile {
 public:
  /// The history of a process ends once it has so many bytes. Its last record is then a note
  /// "history.full", by which the checkers know that they can judge nothing.
  static constexpr std::size_t kBytes = 256 * 1024 * 1024;

  HistoryFile(std::filesystem::path folder, std::string program, std::size_t most = kBytes);
  ~HistoryFile();
  HistoryFile(const HistoryFile&) = delete;
  HistoryFile& operator=(const HistoryFile&) = delete;

  /// The first record names the process, and so the file: PROGRAM-SITE.INCARNATION.COUNTER.history.
  /// A process that was never welcomed has no history: its records are left out.
  void add(const wire::HistoryRecord& record);
  void flush();
  /// The last record, kEnd, of a process that stops on purpose; nothing after a kEnd.
  void end(std::string_view why, MonotonicTime now);

  /// True while something waits for flush().
  bool waiting() const { return !buffer_.empty(); }

  /// Called once when a write failed or the history has its full size; it ends there.
  std::function<void(const std::string& why)> on_failure;

 private:
  void open(ProcessId process);
  void put(const wire::HistoryRecord& record);
  bool was_removed() const;
  void end_early(const std::string& why);

  std::filesystem::path folder_;
  std::string program_;
  std::string buffer_;
  wire::HistoryRecord last_;  ///< its process and number only
  int descriptor_ = -1;
  std::size_t most_;
  std::size_t bytes_ = 0;    ///< of all records so far
  std::size_t flushed_ = 0;  ///< of them in the file
  bool failed_ = false;
};

}  // namespace cohort::client
