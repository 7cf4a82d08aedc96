/// The audit trail: people's requests and their outcomes, each record chained to the one before by
/// a hash, so that any change, removal or insertion is detected. Pure.
#pragma once

#include <cstdint>
#include <deque>
#include <string>

#include "platform/base/bytes.h"
#include "platform/base/result.h"
#include "platform/base/time.h"
#include "platform/wire/codec.h"
#include "platform/wire/message.h"
#include "services/clients/authorization/chain.h"

namespace cohort::services::operators {

/// What one record says (services/running/operators/audit.md); empty texts are left out.
struct Event {
  bool in_full = false;  ///< `what` and `reason` may be long: older releases do not write that
  std::string event;     ///< "asked", "done", "refused", "unknown", "log-in", "log-in-refused" ...
  std::uint64_t of = 0;  ///< of an outcome: the record that asked
  std::string who;       ///< user; empty: without a log-in
  std::string from;      ///< the process that sent it
  std::string service;
  std::string command;
  std::string what;    ///< the command's fields, for people; may be longer than the other texts
  std::string reason;  ///< the person's
  std::string seen;    ///< what the person had before their eyes
  std::string text;    ///< why not, or what came of it
  wire::Message::List changes = {};  ///< the values that it changed (platform/wire/values.h)
};

struct Record {
  wire::Message fields;  ///< number, at_ns, then those of Event
  Bytes hash;            ///< of the hash before and the fields as JSON
};

/// A record as one line: its JSON with the hash as last field.
std::string line_of(const Record& record);

class Trail {
 public:
  Trail();

  /// Returns the record's number, from 1. Texts that are too long are cut.
  std::uint64_t append(const Event& event, WallTime at);

  /// The last limits::kRecordsKept; older ones are in the sites' files only.
  const std::deque<Record>& records() const { return records_; }
  std::uint64_t last() const { return last_; }

  void encode_to(wire::Encoder& out) const;
  void decode_from(wire::Decoder& in);

 private:
  std::deque<Record> records_;
  std::uint64_t last_ = 0;
  Bytes hash_;  ///< of the last record
};

}  // namespace cohort::services::operators
