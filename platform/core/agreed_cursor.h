/// How far this site could deliver if no message had to be safe. Finds the durable messages that
/// the site may write to its log before it may deliver them, so that writing to the disk and
/// waiting for the other sites overlap.
///
/// Ensures: what the cursor has reached is closed under causality, streams and places, and all of
/// it is held here. If this site lives on in the next view, the cut therefore contains all of it
/// (view-change.md#the-cut), and it is delivered here, ABCASTs in the order in which they were
/// reached. Source: platform/core/durable.md.
#pragma once

#include <optional>

#include "platform/core/multicast.h"
#include "platform/core/total_order.h"

namespace cohort::core {

class AgreedCursor {
 public:
  AgreedCursor(const Multicast& multicast, const TotalOrder& order)
      : multicast_(multicast), order_(order) {}

  void install(std::size_t sites);
  /// next() will return this message for this site. Without any such message the cursor does no
  /// work.
  void want(std::size_t origin, std::uint64_t number) { wanted_[origin] = number; }
  /// next() returns messages again that it has returned and that are not delivered yet.
  void begin_again();
  /// The next durable message of this epoch or an earlier one. None: no further message can be
  /// reached now.
  std::optional<wire::StreamPlace> next(std::uint64_t epoch);

  /// Adds all state that affects future behaviour to the digest.
  void add_to(StateDigest& digest) const;

 private:
  bool wants_more() const;
  void catch_up();
  void pass_places();
  bool may_pass(std::size_t origin, const StreamEntry& entry) const;

  const Multicast& multicast_;
  const TotalOrder& order_;
  wire::SiteVector reached_;  ///< by origin
  wire::SiteVector wanted_;   ///< by origin: the last message that next() is to return
  std::uint64_t place_ = 0;   ///< the last that is reached
};

}  // namespace cohort::core
