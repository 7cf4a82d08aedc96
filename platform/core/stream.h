/// The numbers of one origin site in one view, without gaps: messages, markers, and skips for
/// messages that went to other sites.
///
/// Invariants: floor <= done <= received, named <= done; entries are kept from floor + 1 to
/// received.
///
/// Consecutive messages that differ only in their payloads are stored as a run, with one head and
/// one buffer. An entry is a view into its run, so a steady stream allocates memory per run.
#pragma once

#include <cstdint>
#include <deque>

#include "platform/base/assert.h"
#include "platform/base/limits.h"
#include "platform/wire/peer_protocol.h"

namespace cohort::core {

class StateDigest;

/// Size up to which copying a payload into a shared buffer is cheaper than a buffer of its own.
inline constexpr std::size_t kMaxPackedPayloadBytes = 512;

/// One number of a stream. Valid until the number is freed.
struct StreamEntry {
  wire::EntryKind kind = wire::EntryKind::kSkip;
  std::uint64_t epoch = 0;
  /// The head of the run. For the origin's own element of the vector, use Stream::vector_of().
  const wire::MessageHead& head;
  ByteView payload;

  /// A CBCAST to this site alone, for which no other site will ever wait.
  bool concerns_only(std::size_t rank) const {
    return kind == wire::EntryKind::kMessage && head.order != wire::Order::kTotal &&
           head.destination_sites == wire::site_bit(rank);
  }

  /// What the entry counts for in windows and queues.
  std::size_t cost() const {
    if (kind != wire::EntryKind::kMessage) return 0;
    const std::size_t destinations =
        head.destinations.groups.size() + head.destinations.processes.size();
    return payload.size() + limits::kMessageCostBytes + 8 * destinations;
  }
};

class Stream {
 public:
  /// `origin` is the rank of the site that assigns the numbers.
  explicit Stream(std::size_t origin) : origin_(origin) {}
  // A copy's entries would point into the original.
  Stream(const Stream&) = delete;
  Stream& operator=(const Stream&) = delete;
  Stream(Stream&&) noexcept = default;
  Stream& operator=(Stream&&) = delete;
  ~Stream() = default;

  std::uint64_t floor() const { return floor_; }
  std::uint64_t done() const { return done_; }
  /// The last number that is done and concerns other sites too. Vectors name this number.
  std::uint64_t named() const { return named_; }
  std::uint64_t received() const { return received_; }

  /// Appends all numbers of the frame. Requires: frame.first == received() + 1.
  void append(wire::StreamFrame&& frame);
  /// Appends one message. Copies a small payload that continues a run, and moves any other.
  void append_message(std::uint64_t epoch, const wire::MessageHead& head, Bytes& payload);

  /// The costs of the messages kept.
  std::size_t bytes() const { return bytes_; }

  /// Null if the number is freed or not received.
  const StreamEntry* find(std::uint64_t number) const {
    if (number <= floor_ || number > received()) return nullptr;
    return &entries_[number - floor_ - 1];
  }

  /// Returns the vector with which a number was sent. Requires: find(number) is not null.
  wire::SiteVector vector_of(std::uint64_t number) const;

  /// `named`: other sites may have to wait for this number.
  void mark_done(bool named) {
    COHORT_ASSERT(done_ < received(), "only received entries can be marked as done");
    ++done_;
    if (named) named_ = done_;
  }

  /// Frees entries that all sites hold and this site has done.
  void free_to(std::uint64_t number);
  /// Drops the entries beyond the cut.
  void truncate(std::uint64_t last);

  /// Adds all state that affects future behaviour to the digest.
  void add_to(StateDigest& digest) const;

 private:
  wire::StreamFrame& add_run(std::uint64_t epoch, const wire::MessageHead& head);
  void add_entry(const wire::StreamFrame& run, ByteView payload);

  std::size_t origin_;
  std::uint64_t floor_ = 0;
  std::uint64_t received_ = 0;
  std::uint64_t done_ = 0;
  std::uint64_t named_ = 0;
  std::size_t bytes_ = 0;
  std::deque<wire::StreamFrame> runs_;  ///< owners of the entries' heads and payloads
  std::deque<StreamEntry> entries_;
};

}  // namespace cohort::core
