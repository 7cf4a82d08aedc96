/// Forms a view without a quorum at an operator's request, for a plant that has permanently lost
/// its quorum. The forced view has a higher number than any view formed independently of it, so the
/// sites in those views restart and join the forced view.
/// Source: platform/core/view-change.md, "Forcing a view".
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "platform/core/view_forming.h"

namespace cohort::core {

class StateDigest;

class ViewOverride {
 public:
  ViewOverride(Context& context, ViewSender& sender, const ViewBasis& basis, ViewLog& log,
               const JoiningSites& joining, const ViewForming& forming, const SiteLevels& levels,
               const ViewLeases& leases)
      : context_(context),
        sender_(sender),
        basis_(basis),
        log_(log),
        joining_(joining),
        forming_(forming),
        levels_(levels),
        leases_(leases) {}

  /// Starts forming a view that contains this site and all reachable sites, and returns the view
  /// number. `by` is the operator's name, which is recorded in all later views.
  /// Errors: kRefused, with a message that explains how to proceed.
  Result<std::uint64_t> force(const std::string& by);
  /// Once the forced view is durable, sends it to the other members and returns it.
  std::optional<wire::Commit> on_store_done(std::uint64_t token);

  /// Stops this incarnation because its view has been superseded by a forced view that includes
  /// `members`.
  void yield_to_forced_view(std::uint64_t view, std::vector<SiteLife> members);

  /// Adds all state that affects future behaviour to `digest`.
  void add_to(StateDigest& digest) const;

 private:
  /// Returns the reason why a view cannot be forced now, or an empty string.
  std::string objection() const;
  wire::ViewValue value(const ViewBasis& last, const std::string& by) const;

  Context& context_;
  ViewSender& sender_;
  const ViewBasis& basis_;
  ViewLog& log_;
  const JoiningSites& joining_;
  const ViewForming& forming_;
  const SiteLevels& levels_;
  const ViewLeases& leases_;
  /// Write token and commit of the forced view that is being stored.
  std::optional<std::pair<std::uint64_t, wire::Commit>> forced_;
};

}  // namespace cohort::core
