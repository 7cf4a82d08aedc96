/// A tool group's queue, stored in rank order in a flat array.
#pragma once

#include <algorithm>
#include <cstdint>
#include <tuple>
#include <vector>

#include "services/plant_book/dispatching/fab.h"

namespace cohort::services::simulation {

inline constexpr std::uint16_t kAnyTool = 0xffff;

/// A lot that joins the queue for a step.
struct Arrival {
  std::uint32_t lot = 0;  ///< ID chosen by the caller.
  std::uint32_t step = 0;
  std::uint16_t tool = kAnyTool;  ///< Dedicated tool, as an index within the group.
  std::uint16_t wafers = 0;
  std::uint8_t priority = 0;
  Ms released = 0;
  Ms due = 0;
  Ms deadline = 0;  ///< Queue-time deadline; 0 if there is none.
};

struct Waiting {
  std::uint64_t order = 0;  ///< Sort key, lowest first: priority rank, then the rule's value.
  Ms since = 0;
  Ms due = 0;
  std::uint32_t lot = 0;
  std::uint32_t step = 0;
  std::uint16_t tool = kAnyTool;  ///< Dedicated tool, as an index within the group.
  std::uint16_t setup = 0;
  std::uint16_t wafers = 0;
  std::uint8_t priority = 0;

  static bool ranks_before(const Waiting& left, const Waiting& right) {
    return std::tie(left.order, left.since, left.lot) <
           std::tie(right.order, right.since, right.lot);
  }

  /// Returns the rank of the lot's priority; lower ranks are dispatched first. Rank 0 is for lots
  /// that take precedence over all others because their queue timer is running.
  std::uint8_t priority_rank() const { return static_cast<std::uint8_t>(order >> 56); }
};

/// A sorted array with spare capacity at both ends, because lots are usually inserted at the back
/// and removed from the front.
class LotQueue {
 public:
  std::size_t size() const { return items_.size() - head_; }
  bool empty() const { return items_.size() == head_; }
  const Waiting* begin() const { return items_.data() + head_; }
  const Waiting* end() const { return items_.data() + items_.size(); }

  /// Inserts a lot after all lots with the same sort key.
  void insert(const Waiting& lot) {
    if (empty() || items_.back().order <= lot.order) {
      if (items_.size() == items_.capacity() && head_ > items_.size() / 2) close_gap();
      items_.push_back(lot);
      return;
    }
    const auto first = items_.begin() + static_cast<std::ptrdiff_t>(head_);
    const auto at =
        std::upper_bound(first, items_.end(), lot.order,
                         [](std::uint64_t order, const Waiting& w) { return order < w.order; });
    if (head_ == 0 || at - first > items_.end() - at) {
      items_.insert(at, lot);
      return;
    }
    *std::move(first, at, first - 1) = lot;
    --head_;
  }

  /// Inserts a lot, breaking ties by arrival time and then by ID.
  void insert_by_wait(const Waiting& lot) {
    const auto first = items_.begin() + static_cast<std::ptrdiff_t>(head_);
    items_.insert(std::upper_bound(first, items_.end(), lot, &Waiting::ranks_before), lot);
  }

  /// Applies `change` to every lot, then sorts as insert_by_wait() does.
  void rerank(const auto& change) {
    const auto first = items_.begin() + static_cast<std::ptrdiff_t>(head_);
    std::for_each(first, items_.end(), change);
    std::sort(first, items_.end(), Waiting::ranks_before);
  }

  /// Removes and returns a lot. Requires: `lot` points into this queue.
  Waiting take(const Waiting* lot) {
    const auto place = static_cast<std::size_t>(lot - begin());
    const Waiting taken = *lot;
    const auto first = items_.begin() + static_cast<std::ptrdiff_t>(head_);
    const auto at = first + static_cast<std::ptrdiff_t>(place);
    if (place > size() / 2) {
      items_.erase(at);
    } else {
      std::move_backward(first, at, at + 1);
      ++head_;
    }
    if (empty()) {
      items_.clear();
      head_ = 0;
    }
    return taken;
  }

 private:
  void close_gap() {
    items_.erase(items_.begin(), items_.begin() + static_cast<std::ptrdiff_t>(head_));
    head_ = 0;
  }

  std::vector<Waiting> items_;
  std::size_t head_ = 0;  ///< Index of the first queued lot.
};

}  // namespace cohort::services::simulation
