/// The Paxos acceptor for the next view. A proposer (view_proposer.h) first asks for a promise,
/// then for the acceptance of a value.
///
/// Ensures:
/// 1. After a promise, no lower ballot for the same view is promised or accepted.
/// 2. An acceptance is reported only once it is durable, and only if no higher ballot has been
///    promised since.
/// 3. A promise includes the previously accepted value.
/// 4. In an active view, a member receives a promise only if all older members are suspected or
///    leaving, so two members cannot outbid each other forever.
/// Source: platform/core/view-change.md.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "platform/core/accusations.h"
#include "platform/core/leaving_sites.h"
#include "platform/core/view_closing.h"
#include "platform/core/view_log.h"

namespace cohort::core {

class StateDigest;

/// First round number for view-forming ballots. These take precedence over ballots from an active
/// view, because all incarnations in that view have stopped by the time a new view is formed.
inline constexpr std::uint64_t kFormingRound = std::uint64_t{1} << 32;

class ViewAcceptor {
 public:
  ViewAcceptor(Context& context, ViewSender& sender, const FailureDetector& detector,
               DataPlane& plane, const ViewBasis& basis, ViewLog& log, const LeavingSites& leaving,
               Accusations& accusations, ViewClosing& closing)
      : context_(context),
        sender_(sender),
        detector_(detector),
        plane_(plane),
        basis_(basis),
        log_(log),
        leaving_(leaving),
        accusations_(accusations),
        closing_(closing) {}

  // ---- Startup
  // Restores a promise or an acceptance logged by an earlier incarnation.
  void read(const wire::ViewLogRecord& record);
  /// Discards state that the last decided view made obsolete. Call after reading the whole log.
  void finish_reading();

  // ---- Ballots
  void on_wedge(SiteId from, const wire::Wedge& wedge);
  void on_propose(SiteId from, const wire::Propose& propose);
  /// Replies to the proposer once a promise or an acceptance is durable.
  void on_store_done(std::uint64_t token);
  /// Retries a promise that was postponed pending evidence that an older member has failed. Call on
  /// every tick.
  void retry_promise();
  MonotonicTime next_retry() const { return postponed_ ? postponed_->until : kNever; }
  /// Resets the state after a new view is installed.
  void reset();

  bool has_promised(const wire::Ballot& ballot) const { return promised_ == ballot; }
  const std::optional<wire::Acceptance>& accepted() const { return accepted_; }
  /// Returns false if the accepted value excludes `site`. In that case, the site's lease must not
  /// be extended.
  bool echoes(SiteId site) const { return !dropped_.contains(site); }
  /// Returns true if the most recently accepted value excludes this site.
  bool has_accepted_its_removal() const;

  // ---- Round numbers for this site's ballots
  // Returns a round number higher than any seen so far.
  std::uint64_t next_round(bool forming);
  void on_round(std::uint64_t round);

  /// Adds all state that affects future behaviour to the digest.
  void add_to(StateDigest& digest) const;

 private:
  struct Accepting {
    std::uint64_t view = 0;
    wire::Ballot ballot;
    SiteId proposer;
  };
  struct Postponed {
    SiteId from;
    wire::Wedge wedge;
    MonotonicTime until{};
  };

  bool refuse_if_outranked(SiteId from, const wire::Wedge& wedge);
  void promise_if_eldest(SiteId from, const wire::Wedge& wedge);
  std::vector<wire::Removal> unsuspected_elders(const wire::Wedge& wedge) const;
  void promise(SiteId from, const wire::Wedge& wedge);
  void report_acceptance(const Accepting& accepting);

  Context& context_;
  ViewSender& sender_;
  const FailureDetector& detector_;
  DataPlane& plane_;
  const ViewBasis& basis_;
  ViewLog& log_;
  const LeavingSites& leaving_;
  Accusations& accusations_;
  ViewClosing& closing_;

  wire::Ballot promised_;            ///< highest ballot promised; its round is 0 if there is none
  std::uint64_t promised_view_ = 0;  ///< view that the promised ballot would replace
  std::optional<wire::Acceptance> accepted_;
  std::uint64_t accepted_view_ = 0;     ///< the number of the accepted view
  std::uint64_t highest_round_ = 0;     ///< highest round seen in any ballot
  std::set<SiteId> dropped_;            ///< members that the accepted value excludes
  std::optional<Postponed> postponed_;  ///< promise postponed until an older member is suspected
  /// Acceptances and promises that are not yet durable, keyed by store token.
  std::map<std::uint64_t, Accepting> accepting_;
  std::map<std::uint64_t, std::pair<SiteId, wire::WedgeAnswer>> promising_;
};

}  // namespace cohort::core
