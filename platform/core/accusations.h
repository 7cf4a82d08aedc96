/// Collects accusations between the members of a view and decides which members to remove. Each
/// member reports its suspicions (failure_detector.h) to the coordinator. A ballot from a younger
/// site that omits an older site also counts as an accusation. When the link between two sites is
/// broken, the younger site is removed. With four or more sites, if only one site reports a member
/// as unresponsive, removal is delayed to wait for a second report, because that site or link may
/// just be overloaded.
/// Source: platform/core/failure-detection.md.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "platform/core/failure_detector.h"
#include "platform/core/view_basis.h"
#include "platform/core/view_sender.h"

namespace cohort::core {

class StateDigest;

class Accusations {
 public:
  Accusations(const Context& context, ViewSender& sender, FailureDetector& detector,
              const ViewBasis& basis)
      : context_(context), sender_(sender), detector_(detector), basis_(basis) {}

  /// Returns the oldest member that is not suspected of failure. That member leads the next ballot.
  SiteId coordinator() const;

  void on_accusation(SiteId from, const wire::Accusation& accusation);
  /// Detects unresponsive members, reports suspicions and expires stale accusations. Call on every
  /// tick.
  void update();
  /// Withdraws unconfirmed suspicions of sites that are responding again.
  /// Requires: this site has not started a ballot or sent a promise, because other sites rely on
  /// its reports during a ballot.
  void withdraw_ended_silences();
  /// Reports the members that are delaying the current epoch as suspects. `late` holds the rank and
  /// the evidence for each.
  void accuse_late(const std::vector<std::pair<std::size_t, std::string>>& late);
  /// Requests a new ballot from the coordinator when this site is still blocked after a failed
  /// ballot.
  void ask_for_ballot();
  /// Returns true if a ballot is needed even though no member has to be removed.
  bool ballot_asked() const { return ballot_asked_; }

  /// Returns true if `member` must be removed, given that the older members in `kept` stay.
  bool must_remove(SiteId member, const std::vector<SiteId>& kept) const;
  /// Returns true if no further suspicions are expected in the near future.
  bool settled() const;
  /// Builds the reason for removing `member` from local and reported evidence.
  wire::Removal removal_of(SiteLife member) const;
  /// Formats the suspected sites and all accusations for a trace.
  std::string summary() const;

  /// Resets after a failed ballot: clears all accusations and stops suspecting sites that are
  /// responding again.
  void start_over();
  void on_install();

  /// Adds all state that affects future behaviour to the digest.
  void add_to(StateDigest& digest) const;

 private:
  struct Accused {
    wire::Removal what;
    MonotonicTime since{};
    MonotonicTime repeated{};
  };

  bool needs_two_accusers() const { return basis_.members.size() >= 4; }
  bool accuses(SiteId by, SiteId member) const;
  bool suspects(SiteId by, SiteId member) const;
  bool has_broken_link(SiteId a, SiteId b) const;
  bool is_recent_silence(SiteId a, SiteId b) const;
  void report();

  const Context& context_;
  ViewSender& sender_;
  FailureDetector& detector_;
  const ViewBasis& basis_;
  std::map<std::pair<SiteId, SiteId>, Accused> accusations_;  ///< keyed by (accuser, accused)
  MonotonicTime reported_at_{};
  bool ballot_asked_ = false;
  MonotonicTime asked_for_ballot_at_{};
};

}  // namespace cohort::core
