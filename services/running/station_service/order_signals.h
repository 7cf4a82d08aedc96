/// Wakes the tasks that wait for one order to change, without waking those of other orders.
#pragma once

#include <list>
#include <map>
#include <string>

#include "platform/task/event.h"

namespace cohort::services::station_service {

class OrderSignals {
 public:
  explicit OrderSignals(task::Scheduler& scheduler) : scheduler_(scheduler) {}

  /// Suspends until the next notification for the key. Await the result immediately.
  task::Event::Wait wait(const std::string& key) {
    const auto [entry, is_new] = by_key_.try_emplace(key);
    if (is_new) entry->second = events_.emplace(events_.end(), scheduler_);
    return entry->second->wait();
  }

  void notify(const std::string& key) {
    const auto entry = by_key_.extract(key);
    if (entry.empty()) return;
    entry.mapped()->pulse();
    events_.erase(entry.mapped());
  }

  /// Wakes all tasks, starting with the order that has waited longest.
  void notify_all() {
    for (task::Event& event : events_) event.pulse();
    events_.clear();
    by_key_.clear();
  }

 private:
  task::Scheduler& scheduler_;
  std::list<task::Event> events_;
  std::map<std::string, std::list<task::Event>::iterator> by_key_;
};

}  // namespace cohort::services::station_service
