#include "stations/adapters/optional_query.h"

namespace cohort::stations {
namespace {

/// A single lost reply must not disable a check.
constexpr int kMaxQueryFailures = 2;

}  // namespace

bool OptionalQuery::is_ignored() const {
  return !was_answered_ && failure_count_ >= kMaxQueryFailures;
}

void OptionalQuery::ask(const secs::Message& message,
                        std::function<void(const ToolLink::Reply&)> done) {
  if (is_ignored()) {
    // The timeouts may have been temporary, so send the query without waiting for the reply.
    link_.ask(message,
              [this](const ToolLink::Reply& reply) { was_answered_ |= reply.has_value(); });
    return done(secs::Message());
  }
  link_.ask(message, [this, done = std::move(done)](const ToolLink::Reply& reply) {
    was_answered_ |= reply.has_value();
    if (reply) return done(reply);
    const Errc code = reply.error().code;
    if (code == Errc::kTimedOut || code == Errc::kMalformed) ++failure_count_;
    if (is_ignored()) on_ignored_();
    if (code == Errc::kRefused || is_ignored()) return done(secs::Message());
    done(make_error(Errc::kClosed, reply.error().text));
  });
}

}  // namespace cohort::stations
