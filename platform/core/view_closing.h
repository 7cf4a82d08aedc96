/// Completes message delivery for the outgoing view. Each view value defines a cut: the messages
/// from the old view that every member delivers before installing the new one. This class fetches
/// the entries that this site is missing and serves other sites' requests. It fetches twice per
/// view change: before the proposal, because all voters must hold the entire cut, and after the
/// decision. The decided view is installed as soon as the cut is complete.
/// Source: platform/core/view-change.md.
#pragma once

#include <functional>
#include <optional>

#include "platform/core/data_plane.h"
#include "platform/core/failure_detector.h"
#include "platform/core/view_basis.h"
#include "platform/core/view_sender.h"

namespace cohort::core {

class StateDigest;

class ViewClosing {
 public:
  ViewClosing(Context& context, Sessions& sessions, ViewSender& sender,
              const FailureDetector& detector, DataPlane& plane, const ViewBasis& basis)
      : context_(context),
        sessions_(sessions),
        sender_(sender),
        detector_(detector),
        plane_(plane),
        basis_(basis) {}

  /// Fetches missing entries at a proposer's request, and replies with HELD once this site has the
  /// entire cut.
  /// Requires: this site's latest promise was for the proposer's ballot.
  void fetch(SiteId proposer, const wire::Fetch& fetch);
  /// Cancels the current fetch. Called when this site sends a promise for a different ballot.
  void stop_fetching() { fetch_.reset(); }
  /// Fetches the entries still missing from the cut of a decided view. `fresh` is true if this site
  /// created the view value in the current step.
  void complete(const wire::Commit& commit, bool fresh);
  /// Callback that installs the decided view once its cut is complete and this site has a lease.
  std::function<void(const wire::Commit&)> on_complete;
  /// Returns the view that is decided but not yet installed, if any.
  const std::optional<wire::Commit>& decided() const { return decided_; }

  /// Resends timed-out requests and retries installing the view. Call on every tick.
  void retry();
  MonotonicTime next_retry() const { return retry_at_; }
  /// Resets the state after a new view is installed.
  void reset();

  // ---- Frame handlers
  void on_entries_request(SiteId from, const wire::EntriesRequest& request);
  void on_entries(const wire::Entries& entries);
  void on_entry_piece(wire::EntryPiece piece);

  /// Adds all state that affects future behaviour to the digest.
  void add_to(StateDigest& digest) const;

 private:
  void ask_for_entries();
  void on_fetched(std::size_t entries);
  void answer_if_held();
  void install_if_complete();
  bool may_install() const;
  void send_in_pieces(SiteId to, std::uint32_t origin, wire::StreamFrame frame);

  Context& context_;
  Sessions& sessions_;
  ViewSender& sender_;
  const FailureDetector& detector_;
  DataPlane& plane_;
  const ViewBasis& basis_;

  std::optional<wire::Fetch> fetch_;
  SiteId proposer_;  ///< sender of `fetch_`
  std::optional<wire::Commit> decided_;
  MonotonicTime decided_since_ = kNever;
  bool fresh_ = false;  ///< true if no other site can have installed `decided_` before this site
  MonotonicTime retry_at_ = kNever;
  std::size_t attempt_ = 0;  ///< retry count; each retry asks a different site
  std::size_t asked_ = 0;    ///< number of requested entries still outstanding
};

}  // namespace cohort::core
