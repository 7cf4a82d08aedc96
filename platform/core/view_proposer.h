/// Leads the ballot in which the members of a view agree on the next one: the proposer of a
/// consensus (Paxos), whose acceptors are the members (view_acceptor.h).
///
/// A ballot goes through these stages:
/// - wedge: the voters promise to take part in no lower ballot, stop sending and delivering, and
///   report what they hold;
/// - fetch: the value is formed from the reports, or adopted from an earlier ballot that may have
///   been decided; the voters fetch the messages that they lack;
/// - propose: a quorum accepts the value, durably; from then on it is decided;
/// - leases: sites that are left out may still act until their leases are over;
/// - commit: every site gets the decided view.
/// Source: docs/protocol/view-change.md.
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

  /// No ballot is under way, and the pause after one that failed is over.
  bool may_start() const { return is_idle() && context_.now >= not_before_; }
  bool is_idle() const { return stage_ == Stage::kIdle; }
  /// The last ballot failed because too few members were heard.
  bool lacked_quorum() const;
  /// Requires: may_start().
  void start(BallotPlan plan);
  /// Each tick: gives up after a time, and goes on without voters that are lost.
  void watch();
  /// The view that the ballot was to succeed is over.
  void reset();
  /// Called with each decided view. `fresh`: this ballot formed the value, and did not adopt it.
  std::function<void(const wire::Commit&, bool fresh)> on_decided;

  // ---- answers of the acceptors
  void on_answer(SiteLife from, wire::WedgeAnswer answer);
  void on_refusal(const wire::WedgeRefusal& refusal);
  void on_held(SiteId from, const wire::Held& held);
  void on_accepted(SiteId from, const wire::Accepted& accepted);

  /// In a word: wedging, forming, fetching, proposing or leases; empty if no ballot is under way.
  std::string_view stage() const;

  /// Adds all state that affects future behaviour.
  void add_to(StateDigest& digest) const;

 private:
  enum class Stage : std::uint8_t { kIdle, kWedging, kFetching, kProposing, kLeases };

  bool is_current(std::uint64_t view, const wire::Ballot& ballot) const;
  bool is_of_voter(SiteLife from, const wire::WedgeAnswer& answer) const;
  bool has_quorum() const;
  void abandon(const std::string& reason);
  void give_up(const std::string& reason);
  void stop_or_wait_for_heirs();
  void drop_suspected();
  bool excludes_a_member_needlessly() const;
  bool fetches_from_a_lost_voter() const;
  void name_longer_lease();
  MonotonicTime settled_before() const;
  void choose_value();
  void begin_fetching(bool adopted);
  void propose_if_held();
  void commit_if_chosen();
  void commit();
  bool leases_are_over() const;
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
  MonotonicTime since_{};  ///< when the ballot, or its fetching, began
  Votes votes_;
  wire::ViewValue value_;
  bool fresh_ = false;                      ///< the value was formed in this ballot, not adopted
  std::set<SiteId> held_;                   ///< voters that hold the value's cut
  std::set<SiteId> accepted_;               ///< voters that have accepted the value
  std::map<SiteId, MonotonicTime> echoed_;  ///< the youngest echo to each site that is left out
  MonotonicTime not_before_{};              ///< the next ballot, after one that failed
  std::string failure_;                     ///< why the last ballot failed
};

}  // namespace cohort::core
