#include "stations/adapters/shared_query.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace cohort::stations {

void SharedQuery::ask(Done done) {
  waiting_.push_back(std::move(done));
  send_if_idle();
}

void SharedQuery::combine(const std::function<void()>& calls) {
  ++holds_;
  calls();
  --holds_;
  send_if_idle();
}

void SharedQuery::send_if_idle() {
  if (holds_ > 0 || waiting_.empty()) return;
  ++holds_;
  send_([this, callers = std::exchange(waiting_, {})](const Result<secs::Message>& reply) mutable {
    // The later callers would otherwise wait for a second timeout.
    if (!reply) std::ranges::move(std::exchange(waiting_, {}), std::back_inserter(callers));
    for (const Done& done : callers) done(reply);
    --holds_;
    send_if_idle();
  });
}

}  // namespace cohort::stations
