/// Sends a query that a safety check depends on, but that not every tool supports.
#pragma once

#include <functional>
#include <utility>

#include "stations/adapters/tool_link.h"

namespace cohort::stations {

/// Use one object for each kind of query. Not thread-safe; use only on the event loop.
class OptionalQuery {
 public:
  /// `on_ignored` is called if the tool turns out to ignore the query.
  /// Requires: `link` outlives this object.
  OptionalQuery(ToolLink& link, std::function<void()> on_ignored)
      : link_(link), on_ignored_(std::move(on_ignored)) {}

  /// Passes the reply to `done`. The reply has no body if the tool does not support the query.
  /// Errors: kClosed (try again).
  void ask(const secs::Message& message, std::function<void(const ToolLink::Reply&)> done);

 private:
  bool is_ignored() const;

  ToolLink& link_;
  std::function<void()> on_ignored_;
  bool was_answered_ = false;
  int failure_count_ = 0;
};

}  // namespace cohort::stations
