/// Holds this site's senders back if too many bytes are on their way to a site, or if a client
/// anywhere in the plant does not take what is delivered to it.
///
/// Both are levels, not credits that sites exchange, so a change of view cannot lose any. A site's
/// Status lists its slow clients in the same record as what it has received. A sender that learns
/// that its message was received therefore learns at the same time whether that made the receiver
/// slow, and each origin exceeds the high water by at most one window. Source:
/// platform/core/flow.md.
#pragma once

#include <set>
#include <vector>

#include "platform/core/context.h"
#include "platform/core/flow_limits.h"
#include "platform/core/sessions.h"

namespace cohort::core {

class StateDigest;

class Flow {
 public:
  Flow(const Context& context, const Sessions& sessions, FlowLimits limits)
      : context_(context), sessions_(sessions), limits_(limits) {}

  const FlowLimits& limits() const { return limits_; }
  /// Levels of sites that stay are kept until their first Status of the view.
  void install(const std::vector<SiteLife>& members, std::size_t rank);

  // ---- slow clients
  /// `sent_ns`: when the Status was sent. A Status that is older than the newest one is ignored.
  void on_slow(SiteLife site, std::int64_t sent_ns, const std::vector<ProcessId>& slow);
  void set_own_slow(std::vector<ProcessId> slow);
  const std::vector<ProcessId>& own_slow() const { return own_slow_; }
  bool any_slow() const { return !slow_.empty(); }
  bool slow(ProcessId process) const { return slow_.contains(process); }

  // ---- bytes on their way
  /// Once a step, before congested() is asked.
  void measure();
  /// Too many bytes are on their way to one of the sites.
  bool congested(wire::SiteSet sites) const { return (sites & congested_) != 0; }
  /// Whether one more fragment may leave for the site now.
  bool open_towards(std::size_t rank) const;
  /// The most bytes that the site may leave unacknowledged.
  std::size_t allowed(std::size_t rank) const { return links_[rank].allowed; }

  /// Adds all state that affects future behaviour to the digest.
  void add_to(StateDigest& digest) const;

 private:
  struct Link {
    std::uint64_t acked = 0;   ///< the session's count at the last measuring
    std::size_t present = 0;   ///< acknowledged in the running 100 ms
    std::size_t previous = 0;  ///< in the 100 ms before
    MonotonicTime since{};
    std::size_t allowed = 0;
  };
  /// The clients of one site that are slow, as its newest Status says.
  struct SlowClients {
    SiteLife site;
    std::int64_t sent_ns = 0;
    std::vector<ProcessId> slow;
  };
  void measure(std::size_t rank);
  void collect_slow();

  const Context& context_;
  const Sessions& sessions_;
  FlowLimits limits_;
  std::vector<SiteLife> members_;
  std::size_t rank_ = 0;
  std::vector<Link> links_;
  wire::SiteSet congested_ = 0;
  std::vector<SlowClients> slow_at_;
  std::vector<ProcessId> own_slow_;
  std::set<ProcessId> slow_;  ///< of all sites
};

}  // namespace cohort::core
