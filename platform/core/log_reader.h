/// Answers questions of processes, of this site and others, about the groups' logs at this site. If
/// all members of a group have failed, the group is restarted from such a log, and its programs may
/// run elsewhere by then (paper section 3.8).
///
/// A question that names a new group is answered once this site has that group in its table. By
/// then everything that was sent to an earlier group of the name is delivered here and written, and
/// reads follow the writes before them. Source: platform/core/durable.md,
/// platform/wire/group-log.md.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <string>

#include "platform/core/context.h"
#include "platform/core/group_table.h"
#include "platform/wire/log_question.h"
#include "platform/wire/peer_protocol.h"

namespace cohort::core {

class StateDigest;

class LogReader {
 public:
  explicit LogReader(Context& context) : context_(context) {}

  /// Brings bytes to a process, of this site or another; set by the composer.
  std::function<void(const wire::DirectFrame&)> send;
  /// Whether a process of this site may decide how its logs are used; set by the composer.
  std::function<Result<void>(ProcessId)> may_decide;

  /// Bytes that a process sent to the daemon itself. Malformed ones get no answer.
  void on_question(const wire::DirectFrame& frame);
  void on_records(const LogRecords& read);
  /// A LogWrite is on the disk. False: it was not one of this class.
  bool on_written(std::uint64_t token);
  /// At the end of a step: starts the questions that need wait no longer. Null: the site has no
  /// table yet.
  void flush(const GroupTable* table);

  /// Adds all state that affects future behaviour to the digest.
  void add_to(StateDigest& digest) const;

 private:
  struct Asked {
    ProcessId asker;
    std::uint8_t entry = 0;
    std::uint64_t bytes = 0;  ///< of the question; the asker may send as many more after the answer
    wire::LogQuestion question;
    bool reading = false;
  };
  /// A record that is sent in many answers: without it, each answer would read all of the record.
  struct LongRecord {
    std::string log;
    std::uint64_t first = 0;  ///< number of the log's first record
    std::uint64_t from = 0;   ///< its own number
    Bytes framed;
  };
  Result<void> check(const Asked& asked) const;
  void answer_with_markers(const Asked& asked) const;
  bool answer_from_memory(const Asked& asked);
  void keep_if_long(const wire::LogQuestion& question, const wire::LogAnswer& reply,
                    const wire::LogPart& part);
  void read(std::uint64_t token, Asked& asked);
  void answer(const Asked& asked, wire::LogAnswer named) const;

  Context& context_;
  std::map<std::uint64_t, Asked> asked_;
  std::deque<LongRecord> long_records_;  ///< the newest last
  std::uint64_t next_token_ = 1;
};

}  // namespace cohort::core
