/// Reports when a site's disk is filling up or low on space, based on the daemon's forecast
/// (platform/store/space_watch.h). Does no I/O.
#pragma once

#include <optional>

#include "platform/base/time.h"
#include "platform/store/space_watch.h"
#include "platform/wire/message.h"

namespace cohort::services::remote_execution {

class DiskWatch {
 public:
  /// Returns a news::kDisk body (without the site) if the state has changed or it is time to repeat
  /// a warning. Warnings are repeated in case the news service was down when they were first
  /// posted.
  std::optional<wire::Message> update(const store::Outlook& outlook, WallTime wall,
                                      MonotonicTime now);
  /// Suppresses the first report if the disk is healthy, since it would read as a recovery.
  void assume_healthy() { reported_ = reported_.value_or(State{}); }
  /// Returns the body of the latest disk warning, if it is still active.
  std::optional<wire::Message> standing() const { return standing_; }

 private:
  struct State {
    bool fills = false;
    bool is_short = false;
    bool operator==(const State&) const = default;
  };
  std::optional<State> reported_;
  MonotonicTime next_report_ = kNever;
  std::optional<wire::Message> standing_;
};

}  // namespace cohort::services::remote_execution
