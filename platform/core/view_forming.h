/// Forms a view when none is active: when a plant first starts or after a total failure. Ballots
/// work as in an active view, but votes are counted per site, because each site has a new
/// incarnation. The voters are the members of the latest view in any log, or the sites in the plant
/// file if there is no such view. The ballot starts immediately if all voters are present, or after
/// a delay if only a quorum is present. This class decides when the ballot may start and which
/// sites vote.
/// Source: platform/core/view-change.md.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "platform/core/next_view.h"
#include "platform/core/sessions.h"
#include "platform/core/view_leases.h"
#include "platform/core/view_log.h"

namespace cohort::core {

class ViewForming {
 public:
  /// `first_sites` lists the sites that may form the first view. It is empty if this site can only
  /// join an existing plant.
  ViewForming(Context& context, Sessions& sessions, const ViewBasis& basis, const ViewLog& log,
              const JoiningSites& joining, const ViewLeases& leases,
              std::vector<SiteId> first_sites)
      : context_(context),
        sessions_(sessions),
        basis_(basis),
        log_(log),
        joining_(joining),
        leases_(leases),
        first_sites_(std::move(first_sites)) {}

  /// Returns the ballot that this site should start now, if any. Requires: this site is not in a
  /// view.
  std::optional<BallotPlan> plan();
  /// Returns the latest view logged by this site or by any reachable site.
  ViewBasis last_view() const;
  /// Sends the last logged view to a joining site whose log is behind, so that it can vote.
  void send_former_view(SiteId to, const wire::Status& status);

  /// Returns a hash of the sites that may form the first view, or 0 if this site can only join an
  /// existing plant.
  std::uint64_t founders() const;
  /// A site that is needed to form a view.
  struct Awaited {
    SiteId site;
    /// True if the site is reachable but is not counted because its log is empty.
    bool new_disk = false;
    bool operator==(const Awaited&) const = default;
  };
  /// Returns the sites still needed to form a view. The list is empty while any site has an active
  /// view.
  const std::vector<Awaited>& awaited() const { return awaited_; }

 private:
  bool may_vote(SiteId site, const ViewBasis& last);
  bool has_same_founders(const JoiningSite& site);
  bool may_form(const ViewBasis& last, const std::vector<SiteId>& voters);
  void await_others(const ViewBasis& last, const std::set<SiteId>& present);

  Context& context_;
  Sessions& sessions_;
  const ViewBasis& basis_;
  const ViewLog& log_;
  const JoiningSites& joining_;
  const ViewLeases& leases_;
  std::vector<SiteId> first_sites_;
  /// Peers for which a plant file mismatch has already been reported.
  std::set<SiteLife> other_founders_;
  std::vector<Awaited> awaited_;  ///< Sites needed to form a view, kept for status output.
};

}  // namespace cohort::core
