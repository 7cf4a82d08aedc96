/// Sends the driver's commands to all members, in order. In a busy plant, the commands of a short
/// interval share one multicast.
#pragma once

#include <deque>

#include "platform/task/one_shot.h"
#include "platform/tools/replicated_data.h"
#include "services/running/scheduling/news/publisher.h"

namespace cohort::services::scheduling {

/// Name of the message field that holds a batch of commands.
inline constexpr const char* kBatchField = "batch";

class CommandSender {
 public:
  /// Requires: all arguments outlive the sender.
  CommandSender(ServiceMember& member, const SchedulingState& state, tools::ReplicatedData& changes,
                const Publisher& publisher)
      : member_(member), state_(state), changes_(changes), publisher_(publisher) {}

  /// Sends an update and waits until this member has applied it. Returns false if the outcome is
  /// unknown.
  task::Task<bool> apply(client::Message change);
  /// Sends an update without waiting for it. Returns false if it cannot be sent.
  bool send(client::Message change);

 private:
  struct Pending {
    client::Message change;
    task::OneShot<bool> applied;
  };
  bool should_batch() const { return is_batching_ || state_.is_busy(); }
  client::Message with_posted_end(client::Message change) const;
  task::OneShot<bool> enqueue(client::Message change);
  task::Task<void> send_batches();

  ServiceMember& member_;
  const SchedulingState& state_;
  tools::ReplicatedData& changes_;
  const Publisher& publisher_;
  std::deque<Pending> pending_;  ///< Holds at most a few updates per open job.
  bool is_batching_ = false;
};

}  // namespace cohort::services::scheduling
