/// Answers many callers with one query to the tool, such as a controller's list of transfers.
#pragma once

#include <functional>
#include <vector>

#include "platform/base/result.h"
#include "stations/secs/message.h"

namespace cohort::stations {

/// Not thread-safe; use only on the event loop.
class SharedQuery {
 public:
  using Done = std::function<void(const Result<secs::Message>&)>;

  /// `send` sends the query and calls its argument once, but not after this object is destroyed.
  explicit SharedQuery(std::function<void(Done)> send) : send_(std::move(send)) {}

  /// Calls `done` with the reply to a query that is sent after this call, so the reply is never
  /// stale. If the query that is already in flight fails, `done` receives that error instead.
  void ask(Done done);
  /// Runs `calls`, and sends one query for all the ask() calls that it makes.
  void combine(const std::function<void()>& calls);

 private:
  void send_if_idle();

  std::function<void(Done)> send_;
  std::vector<Done> waiting_;
  int holds_ = 0;  ///< Number of queries in flight and active combine() calls.
};

}  // namespace cohort::stations
