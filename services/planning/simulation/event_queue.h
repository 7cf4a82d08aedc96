/// Event queue ordered by time, then by insertion order. Events in the next few hours are stored in
/// a timing wheel, and later events in a heap.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <functional>
#include <vector>

#include "services/plant_book/dispatching/fab.h"

namespace cohort::services::simulation {

struct Event {
  /// Sort key: the time, followed by a 24-bit sequence number. The sequence number wraps around
  /// every 16 million pushes, which can reorder events within the same millisecond.
  std::uint64_t key = 0;
  std::uint32_t what = 0;
  std::uint32_t id = 0;

  Ms at() const { return static_cast<Ms>(key >> kNumberBits); }
  static constexpr unsigned kNumberBits = 24;
};

/// Maximum time that fits in the sort key: about 34 years.
inline constexpr Ms kMaxTime = Ms{1} << (64 - Event::kNumberBits);

class EventQueue {
 public:
  /// Chooses the bucket width based on the number of tools. Larger fabs use narrower buckets.
  explicit EventQueue(std::size_t tools = 1) {
    for (std::size_t many = kMaxToolsForWidestBucket; many < tools && bucket_bits_ > 0; many *= 2) {
      --bucket_bits_;
    }
  }

  /// Adds an event, clamping its time to kMaxTime.
  /// Requires: `at` is not earlier than the last popped event.
  void push(Ms at, std::uint32_t what, std::uint32_t id) {
    at = std::min(at, kMaxTime - 1);
    const std::uint64_t number = pushes_++ & ((1U << Event::kNumberBits) - 1);
    const Event event{static_cast<std::uint64_t>(at) << Event::kNumberBits | number, what, id};
    const std::uint64_t bucket = bucket_of(event);
    if (bucket <= open_bucket_) {
      insert(event);
    } else if (bucket - open_bucket_ < kBuckets) {
      link(bucket, event);
    } else {
      far_.push_back(event);
      std::ranges::push_heap(far_, std::greater(), &Event::key);
    }
  }

  /// Pops the next event before `end`. Returns false if there is none.
  bool pop_before(Ms end, Event& event) {
    if (open_.empty() && !open_next()) return false;
    if (open_.back().at() >= end) return false;
    event = open_.back();
    open_.pop_back();
    return true;
  }

  /// Returns the probable next event, or null if it is not known yet.
  const Event* likely_next() const { return open_.empty() ? nullptr : &open_.back(); }

 private:
  /// Fabs with up to this many tools use the maximum bucket width (8.2 s).
  static constexpr std::size_t kMaxToolsForWidestBucket = 1'500;
  static constexpr std::size_t kBuckets = 1U << 14;
  static constexpr std::uint32_t kNone = 0xffffffff;

  struct Node {
    Event event;
    std::uint32_t next = kNone;
  };

  std::uint64_t bucket_of(const Event& event) const {
    return event.key >> (Event::kNumberBits + bucket_bits_);
  }

  /// Inserts an event into the current bucket. The bucket is sorted by descending time and
  /// typically holds about five events.
  void insert(const Event& event) {
    open_.push_back(event);
    Event* const first = open_.data();
    Event* place = first + open_.size() - 1;
    for (; place > first && place[-1].key < event.key; --place) *place = place[-1];
    *place = event;
  }

  void link(std::uint64_t bucket, const Event& event) {
    std::uint32_t node = free_;
    if (node == kNone) {
      node = static_cast<std::uint32_t>(nodes_.size());
      nodes_.emplace_back();
    } else {
      free_ = nodes_[node].next;
    }
    std::uint32_t& head = heads_[bucket % kBuckets];
    nodes_[node] = {event, head};
    head = node;
    ++linked_;
  }

  void take_bucket() {
    std::uint32_t& head = heads_[open_bucket_ % kBuckets];
    while (head != kNone) {
      Node& node = nodes_[head];
      insert(node.event);
      const std::uint32_t next = node.next;
      node.next = free_;
      free_ = head;
      head = next;
      --linked_;
    }
    while (!far_.empty() && bucket_of(far_.front()) <= open_bucket_) {
      insert(far_.front());
      std::ranges::pop_heap(far_, std::greater(), &Event::key);
      far_.pop_back();
    }
  }

  bool open_next() {
    while (open_.empty()) {
      if (linked_ > 0) {
        ++open_bucket_;
      } else if (!far_.empty()) {
        open_bucket_ = bucket_of(far_.front());
      } else {
        return false;
      }
      take_bucket();
    }
    return true;
  }

  unsigned bucket_bits_ = 13;  ///< Log2 of the bucket width in milliseconds.
  std::vector<Event> open_;
  std::vector<Event> far_;
  std::vector<Node> nodes_;
  std::vector<std::uint32_t> heads_ = std::vector<std::uint32_t>(kBuckets, kNone);
  std::uint32_t free_ = kNone;
  std::uint64_t open_bucket_ = 0;
  std::uint64_t pushes_ = 0;
  std::size_t linked_ = 0;
};

}  // namespace cohort::services::simulation
