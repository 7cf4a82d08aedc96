/// Assigns sequence numbers to this site's multicasts, and determines when each may be sent and to
/// which sites and processes. A large message is sent in fragments before it receives its sequence
/// number.
/// Source: platform/core/flow.md.
#pragma once

#include <vector>

#include "platform/core/fragments.h"
#include "platform/core/group_tables.h"
#include "platform/core/multicast.h"

namespace cohort::core {

class AgreedCursor;
class Epochs;
class StateDigest;
class TotalOrder;

struct NumberedMulticast {
  wire::MessageId id;
  std::vector<ProcessId> recipients;  ///< empty for a quiet multicast
};

class Numbering {
 public:
  /// State that determines a multicast's sequence number and header.
  struct Basis {
    const GroupTables& tables;
    const Epochs& epochs;
    const TotalOrder& order;
  };

  Numbering(SiteLife self, Sessions& sessions, const Flow& flow, Multicast& multicast,
            AgreedCursor& agreed, Basis basis)
      : self_(self),
        flow_(flow),
        multicast_(multicast),
        agreed_(agreed),
        basis_(basis),
        fragments_(sessions, flow) {}

  void install(std::uint64_t view, const std::vector<SiteLife>& members, std::size_t rank);

  /// Returns true if a multicast of this size can be assigned a sequence number now. Replies are
  /// not blocked by slow members.
  bool may_send(const wire::Multicast& request, std::size_t payload_bytes) const;
  /// Numbers and sends the multicast. Its payload may be moved from.
  NumberedMulticast send(ProcessId sender, wire::Multicast& request);

  // ---- Large messages
  // Start the transfer with fragments(), then call send() once ready() returns true.
  FragmentSender& fragments() { return fragments_; }
  const FragmentSender& fragments() const { return fragments_; }
  void pump_fragments();
  bool ready(const LargeSend& large) const;
  NumberedMulticast send(LargeSend& large);

  /// Adds all state that affects future behaviour to the digest.
  void add_to(StateDigest& digest) const;

 private:
  NumberedMulticast number(ProcessId sender, wire::Multicast& request, FragmentSender::Tail tail);
  wire::SiteSet sites_of(const wire::Destinations& destinations) const;
  std::vector<ProcessId> recipients_of(const wire::Destinations& destinations) const;

  SiteLife self_;
  const Flow& flow_;
  Multicast& multicast_;
  AgreedCursor& agreed_;
  Basis basis_;
  FragmentSender fragments_;
  std::uint64_t view_ = 0;
  std::vector<SiteLife> members_;
};

}  // namespace cohort::core
