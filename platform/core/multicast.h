/// Numbers this site's multicasts and sends them to the sites that host destinations. The other
/// sites get skips, and the sequencer gets the heads of ABCASTs. Also receives the streams of the
/// other sites.
///
/// Every site sees each origin's numbers without gaps. What is numbered in one step is gathered for
/// each peer and leaves at the end of the step, skips included, in as few frames as possible. Skips
/// wait longer only if all numbers that they stand for are CBCASTs to one and the same site, as
/// replies mostly are, because no vector names such a number before another one follows it. A run
/// of skips carries the vector of its last number, so that the sequencer orders no message ahead of
/// its causes. It contains only numbers that may wait for these causes. Source:
/// platform/core/cbcast.md.
#pragma once

#include <optional>
#include <vector>

#include "platform/core/context.h"
#include "platform/core/fragments.h"
#include "platform/core/sessions.h"
#include "platform/core/stream.h"
#include "platform/wire/stream_batch.h"

namespace cohort::core {

class StateDigest;

class Multicast {
 public:
  explicit Multicast(Sessions& sessions) : sessions_(sessions) {}

  void install(std::uint64_t view, const std::vector<SiteLife>& members, std::size_t rank);

  /// Gives the message the next number and sends it. `head.vector` and `order_prefix` are filled in
  /// here. `tail`: the part of a large payload that its destinations have in fragments.
  /// `payload` may be moved from.
  std::uint64_t number(wire::MessageHead& head, Bytes& payload, std::uint64_t epoch,
                       std::uint64_t order_prefix, FragmentSender::Tail tail = {});
  void number_marker(std::uint64_t epoch, std::uint64_t order_prefix);
  /// Sends what has been gathered, except skips that may wait. Called before a frame leaves that
  /// must come after it, and at the end of each step.
  void flush();
  /// The same with all skips.
  void flush_all();

  /// False: not the next number (a repeat is ignored by the caller, a gap is the peer's fault).
  bool receive(std::size_t origin, wire::StreamFrame&& frame);

  std::size_t sites() const { return streams_.size(); }
  std::size_t rank() const { return rank_; }
  Stream& stream(std::size_t origin) { return streams_[origin]; }
  const Stream& stream(std::size_t origin) const { return streams_[origin]; }
  wire::SiteVector received() const;
  wire::SiteVector done() const;
  /// Like done(), but without the last numbers of an origin that concerned this site alone. A
  /// message that depends on everything done here needs no more than this at other sites.
  wire::SiteVector named() const;
  /// The cost of this site's messages that are not freed, which the window limits.
  std::size_t unstable_bytes() const { return streams_.empty() ? 0 : streams_[rank_].bytes(); }
  void free_to(std::size_t origin, std::uint64_t number);
  /// The entry as a frame for a site that lacks it. A skip if the message is not for that site.
  std::optional<wire::StreamFrame> frame_of(std::size_t origin, std::uint64_t number,
                                            std::size_t for_rank) const;

  /// Adds all state that affects future behaviour to the digest.
  void add_to(StateDigest& digest) const;

 private:
  struct PendingSkip {
    std::uint64_t first = 0;  ///< 0: none
    std::uint64_t last = 0;
    std::uint64_t epoch = 0;
    wire::MessageHead head;  ///< the vector and the prefix of `last`
  };
  /// What waits for the end of the step, for one peer. The batch comes before the skip.
  struct Gathered {
    wire::StreamBatchEncoder batch;
    PendingSkip skip;
  };

  /// The messages that the pending skips of all peers stand for.
  struct Waiting {
    wire::SiteSet sites = 0;  ///< the one site that they all went to; 0: none pending
    std::size_t bytes = 0;
    bool due = false;  ///< another message may have to wait for one of them
  };

  void note_skips(const StreamEntry& entry);
  void set_past(wire::MessageHead& head, std::uint64_t order_prefix) const;
  /// Sends the entry with this site's next number, and returns that number.
  std::uint64_t send_to_others(const StreamEntry& entry, FragmentSender::Tail tail);
  void add_skip(std::size_t peer, std::uint64_t number, const StreamEntry& entry);
  bool may_extend(const PendingSkip& skip, const StreamEntry& entry) const;
  void add_pending_skip(std::size_t peer);
  void add(std::size_t peer, const wire::StreamBatchEncoder::Number& number,
           const wire::MessageHead& head);
  void send_batch(std::size_t peer);

  Sessions& sessions_;
  std::uint64_t view_ = 0;
  std::vector<SiteLife> members_;
  std::size_t rank_ = 0;
  std::vector<Stream> streams_;
  std::vector<Gathered> gathered_;  ///< by rank
  Waiting waiting_;
};

}  // namespace cohort::core
