/// Finds out when a network path to another site is lost or back, from the daemon's own status; for
/// plants whose sites have two (platform/wire/frame.md). Pure.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "platform/wire/message.h"

namespace cohort::services::remote_execution {

/// A news item: subject and body.
using Posting = std::pair<std::string, wire::Message>;

class PathWatch {
 public:
  /// `sites`: the daemon's answer to the question "sites". Returns what has changed since the last
  /// look: news::kPathDown or kPathUp, one a path. A path that was never up is down, not lost: it
  /// is not reported before its other one is up.
  std::vector<Posting> look(const wire::Message& sites);
  /// Those that are lost, as they were posted.
  std::vector<Posting> standing() const;

 private:
  /// By site and path, as last posted.
  std::map<std::pair<std::int64_t, std::size_t>, std::optional<Posting>> lost_;
};

}  // namespace cohort::services::remote_execution
