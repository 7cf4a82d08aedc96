/// What the data plane reports to the clients' side, in the order of events.
#pragma once

#include "platform/core/group_table.h"
#include "platform/core/stream.h"

namespace cohort::core {

class Upcalls {
 public:
  virtual ~Upcalls() = default;
  /// Delivers `count` consecutive messages of a stream, starting with `first`. They differ only in
  /// their payloads. Durable messages are delivered one at a time.
  virtual void on_messages(const wire::MessageId& first, std::uint64_t count, const Stream& stream,
                           const GroupTable& table) = 0;
  /// A durable message for which on_messages() will be called if this site lives on, because
  /// everything before it is held here. Called in the order of on_messages(), and again after
  /// look_ahead_again().
  virtual void on_agreed(const wire::MessageId& id, const StreamEntry& entry,
                         const GroupTable& table) = 0;
  /// The site sends in a new epoch from now on. The epoch's changes are not delivered yet.
  virtual void on_switch(const wire::Opening& opening) = 0;
  virtual void on_change(const wire::Change& change, const ChangeOutcome& outcome,
                         std::uint64_t view, const GroupTable& table) = 0;
  /// on_change() has been called for all changes of the epoch.
  virtual void on_epoch(std::uint64_t epoch, const GroupTable& table) = 0;
  /// A site that has joined has its group table, as it is after the epoch that was delivered last.
  virtual void on_table(std::uint64_t epoch, const GroupTable& table) = 0;
};

}  // namespace cohort::core
