/// Stable storage as its users see it: a log of records that survive a crash once their append has
/// been reported done (platform/store/README.md). In memory for the simulator and tests, SQLite for
/// real. Single-threaded towards its user.
#pragma once

#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/limits.h"
#include "platform/base/result.h"
#include "platform/wire/group_log_replay.h"

namespace cohort::store {

/// The longest payload, and what a group's log has beside it in a record.
inline constexpr std::size_t kRecordBytes = limits::kPayloadBytes + 1024;

class Store {
 public:
  using Done = std::function<void(Result<void>)>;

  virtual ~Store() = default;

  /// Every record that was ever reported done, and possibly later ones, oldest first.
  /// Errors: kCorrupt (a record in the middle is damaged or missing: stop, do not go on), kIo.
  /// Blocks: for the disk; call it before the protocols start.
  virtual Result<std::vector<Bytes>> read_all() = 0;

  /// Appends a record; `done` is called in the user's loop, never from inside append(), once the
  /// record is durable, in the order of the appends. After a failure nothing is durable any more:
  /// every later append fails too, and the user must stop, because what it would say of its storage
  /// could be wrong.
  /// Errors (to `done`): kIo, kLimit (a record beyond kRecordBytes). Blocks: never.
  virtual void append(Bytes record, Done done) = 0;

  /// Appends several records, with one disk sync if the store supports it. Calls `done` once.
  /// Requires: `records` is not empty.
  virtual void append_all(std::vector<Bytes> records, Done done) {
    for (std::size_t index = 0; index + 1 < records.size(); ++index) {
      append(std::move(records[index]), [](const Result<void>&) {});  // The last one fails too.
    }
    append(std::move(records.back()), std::move(done));
  }

  /// Replaces all records by these in one atomic step, ordered with the appends before and after it
  /// (a checkpoint). `done` as for append.
  virtual void replace_all(std::vector<Bytes> records, Done done) = 0;

  /// Appends a record to a named log of its own; ordered and reported as append() is.
  virtual void append_to(const std::string& log, Bytes record, Done done) = 0;
  /// All records of a named log, oldest first. Errors and blocking: as read_all.
  virtual Result<std::vector<Bytes>> read_log(const std::string& log) = 0;
  /// A part of it, as it is after all that was handed over before: from the record with that number
  /// (0: the first) on, as many as fit into `bytes`, and at least one. Errors (to `done`, which is
  /// called as append()'s): kCorrupt, which ends nothing; kIo. Blocks: never.
  using PartRead = std::function<void(Result<wire::LogPart>)>;
  virtual void read_part(const std::string& log, std::uint64_t from, std::size_t bytes,
                         PartRead done) = 0;
  /// Lets the last whole checkpoint of a group's log replace what came before it (wire::shorten),
  /// in one atomic step; the records that stay keep their numbers. Ordered and reported as
  /// append().
  virtual void shorten(const std::string& log, Done done) = 0;
};

}  // namespace cohort::store
