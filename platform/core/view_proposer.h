/// The Paxos proposer for the next view. The members of the current view are the acceptors
/// (view_acceptor.h). A ballot has these stages:
/// - wedge: the voters promise to ignore lower ballots, stop sending and delivering, and report the
///   entries that they hold;
/// - fetch: the value is built from the reports, or adopted from an earlier ballot that may have
///   been decided, and the voters fetch missing messages;
/// - propose: a quorum durably accepts the value, which decides it;
/// - leases: the proposer waits for the leases of excluded sites to expire;
/// - commit: the decided view is sent to every site.
/// Source: platform/core/view-change.md.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "platform/core/next_view.h"
#include "platform/core/view_acceptor.h"
#include "platform/core/view_leases.h"

namespace cohort::core {

class StateDigest;

class ViewProposer {
 public:
  ViewProposer(Context& context, ViewSender& sender, FailureDetector& detector,
               ViewAcceptor& acceptor, Accusations& accusations, const LeavingSites& leaving,
               const ViewLeases& leases, const NextView& next)
      : context_(context),
        sender_(sender),
        detector_(detector),
        acceptor_(acceptor),
        accusations_(accusations),
        leaving_(leaving),
        leases_(leases),
        next_(next) {}

  /// Returns true if no ballot is in progress and the retry delay has elapsed.
  bool may_start() const { return is_idle() && context_.now >= not_before_; }
  bool is_idle() const { return stage_ == Stage::kIdle; }
  /// Returns true if the last ballot failed because too few members responded.
  bool lacked_quorum() const;
  /// Requires: may_start().
  void start(BallotPlan plan);
  /// Handles timeouts and drops failed voters. Call on every tick.
  void watch();
  /// Discards the current ballot. Called when the view that the ballot was meant to replace has
  /// ended.
  void reset();
  /// Called with each decided view. `fresh` is true if this ballot created the value instead of
  /// adopting it.
  std::function<void(const wire::Commit&, bool fresh)> on_decided;

  // ---- replies from acceptors
  void on_answer(SiteLife from, wire::WedgeAnswer answer);
  void on_refusal(const wire::WedgeRefusal& refusal);
  void on_held(SiteId from, const wire::Held& held);
  void on_accepted(SiteId from, const wire::Accepted& accepted);

  /// Returns "wedging", "forming", "fetching", "proposing" or "leases", or an empty string if idle.
  std::string_view stage() const;

  /// Adds all state that affects future behaviour to `digest`.
  void add_to(StateDigest& digest) const;

 private:
  enum class Stage : std::uint8_t { kIdle, kWedging, kFetching, kProposing, kLeases };

  bool is_current(std::uint64_t view, const wire::Ballot& ballot) const;
  bool is_from_voter(SiteLife from, const wire::WedgeAnswer& answer) const;
  bool has_quorum() const;
  void abandon(const std::string& reason);
  void give_up(const std::string& reason);
  void stop_or_await_successors();
  void drop_suspected();
  bool excludes_a_member_needlessly() const;
  bool fetches_from_a_lost_voter() const;
  void record_longer_lease();
  MonotonicTime settled_before() const;
  void choose_value();
  void begin_fetching(bool adopted);
  void propose_if_held();
  void commit_if_chosen();
  void commit();
  bool leases_expired() const;
  std::uint64_t settles_ms() const;

  Context& context_;
  ViewSender& sender_;
  FailureDetector& detector_;
  ViewAcceptor& acceptor_;
  Accusations& accusations_;
  const LeavingSites& leaving_;
  const ViewLeases& leases_;
  const NextView& next_;

  Stage stage_ = Stage::kIdle;
  wire::Ballot ballot_;
  BallotPlan plan_;
  MonotonicTime since_{};  ///< Start time of the ballot or of its fetch stage.
  Votes votes_;
  wire::ViewValue value_;
  /// True if this ballot created the value instead of adopting an earlier one.
  bool fresh_ = false;
  std::set<SiteId> held_;      ///< Voters that have all messages up to the proposed cut.
  std::set<SiteId> accepted_;  ///< voters that have accepted the value
  std::map<SiteId, MonotonicTime> echoed_;  ///< time of the latest echo to each excluded site
  MonotonicTime not_before_{};              ///< Earliest time to retry after a failed ballot.
  std::string failure_;                     ///< why the last ballot failed
};

}  // namespace cohort::core
