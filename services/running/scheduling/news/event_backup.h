/// Keeps the events that the oldest member may not have posted yet, so that its successor can post
/// them (services/running/scheduling/README.md). Performs no I/O.
#pragma once

#include <cstdint>
#include <deque>
#include <set>
#include <utility>
#include <vector>

#include "services/running/scheduling/news/news.h"

namespace cohort::services::scheduling {

/// An event's log position and its index at that position. All members assign the same IDs.
using EventId = std::int64_t;

/// Returns the ID in a posting, or zero if the posting is not an event.
inline EventId event_id_of(const wire::Message& body) {
  return body.integer(news::kEventIdField);
}

class EventBackup {
 public:
  static constexpr std::size_t kMaxEvents = 20'000;

  /// Declares that this member has not seen the events up to and including a log position.
  void start_after(std::uint64_t position);
  /// Assigns IDs to the next events at a log position. Positions must not decrease.
  void assign_ids(std::uint64_t position, std::vector<NewsItem>& events);
  /// Returns a bound that is higher than all assigned IDs, and not higher than any future one.
  EventId next_id() const { return next_id_; }

  /// Stores an event. Drops the oldest one above kMaxEvents.
  void keep(NewsItem event);
  /// Drops the events with IDs below `end`, which are known to have been posted.
  void confirm(EventId end);
  /// Confirms the stored events up to the last one that is among `posted`.
  void confirm_any_of(const std::set<EventId>& posted);

  /// Returns true if every unconfirmed event is stored.
  bool is_complete() const { return confirmed_end_ >= complete_from_; }
  bool empty() const { return events_.empty(); }
  std::deque<NewsItem> take_events() { return std::exchange(events_, {}); }

 private:
  std::deque<NewsItem> events_;
  EventId next_id_ = 0;
  EventId confirmed_end_ = 0;
  EventId complete_from_ = 0;  ///< No event from this ID on was missed or dropped.
};

}  // namespace cohort::services::scheduling
