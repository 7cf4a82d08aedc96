/// Tracks how long sites excluded from a view may remain active. A site's lease starts at the last
/// echo that it received from a quorum. The next view, and any process that takes over the site's
/// work, wait for the lease to expire. A view can change the lease duration; members use the
/// previous duration until they install that view.
/// Source: platform/core/failure-detection.md, hosts.md; guarantees V10 and V11 in
/// platform/guarantees.md.
#pragma once

#include <set>
#include <vector>

#include "platform/core/context.h"
#include "platform/core/joining_sites.h"

namespace cohort::core {

class StateDigest;

class ViewLeases {
 public:
  ViewLeases(const Context& context, const JoiningSites& joining)
      : context_(context), joining_(joining) {}

  /// Applies a new view. `before` is this site's previous lease duration, or 0 if it had none.
  void on_view(Duration before, const wire::ViewValue& value);
  /// Records that `member` has installed the current view and uses its lease duration.
  void on_installed_at(SiteId member);

  /// Returns how long the site's daemon and clients may remain active after the site's last echo.
  Duration longest(SiteId site) const;
  /// Returns the longest lease of any site, plus a margin for clock drift.
  Duration longest_with_margin() const;
  /// Returns the previous view's lease duration if it was longer, otherwise 0.
  Duration former() const { return former_; }
  /// Returns the time by which all leases of the last view have expired, except those of the
  /// current incarnations of `sites`. Renewing a lease requires echoes from a quorum. Every such
  /// quorum includes an earlier incarnation of one of `sites`, and that incarnation stopped before
  /// the current one started.
  MonotonicTime previous_leases_end(const std::vector<SiteId>& sites) const;

  /// Records that processes on removed sites may remain active for another `ms` milliseconds.
  void settle_in(std::uint64_t ms);
  /// Returns the local time until which processes on removed sites may remain active.
  MonotonicTime settled_at() const { return settled_at_; }

  /// Adds all state that affects future behaviour to `digest`.
  void add_to(StateDigest& digest) const;

 private:
  const Context& context_;
  const JoiningSites& joining_;
  Duration former_{0};
  std::set<SiteId> installed_;  ///< Members that have switched to the current lease duration.
  MonotonicTime settled_at_{};
};

}  // namespace cohort::core
