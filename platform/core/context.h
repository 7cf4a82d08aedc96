/// What all parts of the protocols process share during one step: the site's identity, the time,
/// and the effects so far. Owned by ProtocolsProcess; the parts keep a reference.
#pragma once

#include <deque>
#include <string>
#include <utility>

#include "platform/base/ids.h"
#include "platform/base/levels.h"
#include "platform/base/rng.h"
#include "platform/base/time.h"
#include "platform/core/effect.h"
#include "platform/core/timers.h"
#include "platform/wire/log_markers.h"

namespace cohort::core {

struct Context {
  Context(SiteLife life, std::uint64_t seed) : self(life), rng(seed) {}

  SiteLife self;
  MonotonicTime now{};
  Effects effects;
  Rng rng;
  Timers timers;  ///< of the view in force
  /// Of the view in force. Messages, records and decisions above this level (base/levels.h) are not
  /// used yet.
  std::uint32_t level = kFirstLevel;
  std::uint32_t newest_level = kNewestLevel;  ///< that this site's program supports
  bool stopped = false;                       ///< FailStop was emitted, and no further step follows
  /// Those of this site's logs, and those that its views have carried.
  wire::NewestMarkers markers;

  /// What a view or a frame of this level carries of them.
  wire::NewestMarkers markers_at(std::uint32_t of) const;

  void trace(std::string text) { effects.push_back(Trace{std::move(text)}); }

  /// `above`: the incarnation of the next life must be greater than this one, because the host's
  /// disk was replaced.
  void fail_stop(std::string reason, bool final = false, Incarnation above = {}) {
    if (stopped) return;
    stopped = true;
    trace("event=fail_stop site=" + to_string(self) + " reason=\"" + reason + "\"");
    effects.push_back(FailStop{std::move(reason), final, above});
  }
};

}  // namespace cohort::core
