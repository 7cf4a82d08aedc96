#include "services/running/scheduling/news/event_backup.h"

#include <algorithm>

namespace cohort::services::scheduling {
namespace {

EventId first_event_at(std::uint64_t position) {
  constexpr EventId kMaxEventsPerPosition = 1'000'000;
  return static_cast<EventId>(position) * kMaxEventsPerPosition;
}

}  // namespace

void EventBackup::start_after(std::uint64_t position) {
  complete_from_ = first_event_at(position + 1);
}

void EventBackup::assign_ids(std::uint64_t position, std::vector<NewsItem>& events) {
  next_id_ = std::max(next_id_, first_event_at(position));
  for (NewsItem& event : events) event.body.set(news::kEventIdField, next_id_++);
}

void EventBackup::keep(NewsItem event) {
  // A member that joins between two events at one position numbers the rest of them wrongly.
  if (event_id_of(event.body) < complete_from_) return;
  events_.push_back(std::move(event));
  if (events_.size() <= kMaxEvents) return;
  complete_from_ = event_id_of(events_.front().body) + 1;
  events_.pop_front();
}

void EventBackup::confirm(EventId end) {
  confirmed_end_ = std::max(confirmed_end_, end);
  while (!events_.empty() && event_id_of(events_.front().body) < end) events_.pop_front();
}

void EventBackup::confirm_any_of(const std::set<EventId>& posted) {
  // Only exact matches count, because a restore from backup reuses log positions.
  EventId end = 0;
  for (const NewsItem& event : events_) {
    if (posted.contains(event_id_of(event.body))) end = event_id_of(event.body) + 1;
  }
  confirm(end);
}

}  // namespace cohort::services::scheduling
