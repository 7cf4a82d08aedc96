/// Posts the events and the changed rows of the plant book, in order, while this member is the
/// oldest. From level 4 on, a failover neither loses nor repeats an event
/// (services/running/scheduling/README.md).
#pragma once

#include <deque>
#include <vector>

#include "services/running/member/service_member.h"
#include "services/running/scheduling/news/event_backup.h"
#include "services/running/scheduling/news/news.h"
#include "services/running/scheduling/state/state.h"

namespace cohort::services::scheduling {

/// Field of a member's update that carries Publisher::posted_end().
inline constexpr const char* kPostedEndField = "posted";

class Publisher {
 public:
  /// Requires: both arguments outlive the publisher.
  Publisher(ServiceMember& member, const SchedulingState& state) : member_(member), state_(state) {}

  /// Starts following the book, if it is open. Call this before every command.
  void follow();
  /// Takes over the posting if this member has become the oldest.
  void on_view();
  /// Publishes the events and rows of the command that has just been applied.
  void publish(std::vector<NewsItem> events, const dispatch::ChangedRows& changed);
  /// Publishes an event that changes no rows.
  void publish(NewsItem event);
  /// Starts posting all rows, if this member is the oldest.
  void publish_snapshot();

  /// Returns an ID below which this member has multicast all events, or zero while some are queued.
  EventId posted_end() const;
  /// Applies the oldest member's posted_end().
  void confirm(EventId end) { backup_.confirm(end); }

 private:
  const dispatch::Book& book() const { return state_.book().book(); }
  void take_over();
  /// Posts the events that the previous oldest member did not, ahead of this member's own.
  task::Task<void> recover_events();
  task::Task<void> post_remaining_parts();
  void enqueue(std::vector<NewsItem> items);
  task::Task<void> flush_later();
  void flush();

  ServiceMember& member_;
  const SchedulingState& state_;
  EventBackup backup_;
  PostedRows rows_;
  std::deque<NewsItem> outbox_;
  EventId flushed_end_ = 0;  ///< Value of EventBackup::next_id() at the last flush.
  bool is_following_ = false;
  bool is_posting_ = false;  ///< True once this member has taken over.
  bool has_snapshot_ = false;
  bool is_posting_parts_ = false;
  bool is_flush_pending_ = false;  ///< True while a task is going to flush the outbox.
};

}  // namespace cohort::services::scheduling
