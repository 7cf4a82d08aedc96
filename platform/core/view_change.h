/// Site views: which sites are members, and the agreement on each next view.
///
/// Each next view is one consensus among the members of the present view. The eldest member that is
/// not suspected leads a ballot; all members vote. This class gives every frame to the part that
/// owns the matter, decides when a ballot begins, and installs the decided views. The parts:
/// - ViewProposer: a ballot of this site, with its stages up to the decision;
/// - ViewAcceptor: this site's vote, that is, its promises and acceptances;
/// - NextView: the members of the next view, and the value that describes it;
/// - ViewClosing: the last messages of the old view, which all members deliver;
/// - Accusations: what members hold against each other, and which of them has to go;
/// - JoiningSites, LeavingSites: requests to join, and to leave in order;
/// - ViewForming, ViewOverride: views formed while none works, by a quorum or by an operator;
/// - ViewLeases, SiteLevels: how long removed sites may act; which release all hosts have.
///
/// Source: platform/core/view-change.md.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "platform/core/protocols_process.h"
#include "platform/core/view_forming.h"
#include "platform/core/view_override.h"
#include "platform/core/view_proposer.h"

namespace cohort::core {

class StateDigest;

class ViewChange {
 public:
  ViewChange(Context& context, Sessions& sessions, FailureDetector& detector, DataPlane& plane,
             const Settings& settings);
  ViewChange(const ViewChange&) = delete;
  ViewChange& operator=(const ViewChange&) = delete;

  /// What the composer needs at an install.
  struct Install {
    wire::ViewValue value;
    std::vector<SiteLife> old_members;  ///< empty if this life was in no view
    bool forming = false;
    std::vector<wire::PlantOutcome> own_outcomes;  ///< of operators' requests that this site took
  };
  /// Called once for each new view of this life.
  std::function<void(const Install&)> on_install;

  // ---- what others ask
  /// The view that this site is in, or the last one in its log.
  const ViewBasis& basis() const { return basis_; }
  /// Until when, by this site's clock, processes of removed sites may still act.
  MonotonicTime settled_at() const { return leases_.settled_at(); }
  /// Then this site's clients may not act any more, because that view does not wait for them.
  bool has_accepted_its_removal() const { return acceptor_.has_accepted_its_removal(); }
  /// The newest level (base/levels.h) that the site is known to have.
  std::uint32_t level_of(SiteId site) const { return levels_.of(site); }
  bool log_blank() const { return log_.blank(); }
  /// False: the site must not live on this site's echoes, because the accepted value drops it.
  bool echoes(SiteId site) const { return acceptor_.echoes(site); }
  bool leaving() const { return leaving_.this_site_leaves(); }
  std::uint64_t founders() const { return forming_.founders(); }
  const std::vector<ViewForming::Awaited>& awaited() const { return forming_.awaited(); }
  /// A view is decided that this site may not install yet.
  bool install_waits() const { return closing_.decided().has_value(); }
  /// The life is a member of that view, so its echoes count already.
  bool awaits(SiteLife life) const;
  /// The state of this site in view changes, in a word: joining, forming, member, promised,
  /// committed; during a ballot of its own also wedging, fetching, proposing, leases.
  std::string_view stage() const;
  /// Why sites were removed from views, newest last, each with the number of the next view.
  const std::vector<std::pair<std::uint64_t, wire::Removal>>& removals() const { return removals_; }

  // ---- inputs
  /// `level`: the newest one that this site and that one both know.
  void on_link_up(SiteId site, std::uint32_t level) { levels_.on_link_up(site, level); }
  void on_store_done(std::uint64_t token);
  /// The site leaves its view in order, then stops.
  void leave() { leaving_.leave(); }
  /// An operator's change of the plant; its outcome comes with an install. Errors: kNotServing,
  /// those of PlantChanges::submit().
  Result<wire::PlantRequestId> change_plant(wire::PlantChange change);
  /// An operator forms a view without a quorum (view_override.h).
  Result<std::uint64_t> force_form(const std::string& by) { return override_.force(by); }
  void yield_to_forced_view(std::uint64_t view, std::vector<SiteLife> members) {
    override_.yield_to_forced_view(view, std::move(members));
  }
  /// Whatever is due by now: suspicions, ballots, fetching, installs.
  void tick();
  MonotonicTime next_deadline() const;

  // ---- frames of a ballot
  void on_wedge(SiteId from, const wire::Wedge& wedge);
  void on_answer(SiteId from, wire::WedgeAnswer answer);
  void on_refusal(SiteId, const wire::WedgeRefusal& refusal) { proposer_.on_refusal(refusal); }
  void on_fetch(SiteId from, const wire::Fetch& fetch);
  void on_held(SiteId from, const wire::Held& held) { proposer_.on_held(from, held); }
  void on_propose(SiteId from, const wire::Propose& propose);
  void on_accepted(SiteId from, const wire::Accepted& accepted) {
    proposer_.on_accepted(from, accepted);
  }
  void on_commit(const wire::Commit& commit) { on_decided(commit, false); }
  void on_commit_request(SiteId from, const wire::CommitRequest& request);

  // ---- other frames
  void on_entries_request(SiteId from, const wire::EntriesRequest& request) {
    closing_.on_entries_request(from, request);
  }
  void on_entries(const wire::Entries& entries) { closing_.on_entries(entries); }
  void on_entry_piece(wire::EntryPiece piece) { closing_.on_entry_piece(std::move(piece)); }
  void on_accusation(SiteId from, const wire::Accusation& accusation) {
    accusations_.on_accusation(from, accusation);
  }
  void on_leave_request(SiteId from) { leaving_.on_request(from); }
  void on_former_view(const wire::FormerView& former);
  void on_plant_request(const wire::PlantRequest& request);
  void on_plant_update(const wire::PlantUpdate& update);
  /// Another site reports that this life is over.
  void on_dead(SiteId from, const wire::Dead& dead);
  /// The Status of a site that is in no view; of any site while this one is in none.
  void on_status(SiteId from, const wire::Status& status);
  /// The Status of a member of this site's view.
  void on_member_status(SiteId from, const wire::Status& status);

  /// Adds all state that affects future behaviour.
  void add_to(StateDigest& digest) const;

 private:
  void read_log(const std::vector<Bytes>& log);
  void on_own_frame(const wire::PeerFrame& frame);
  void note_first_lives();
  void start_ballot_if_due();
  void on_decided(const wire::Commit& commit, bool fresh);
  void on_removed(const wire::Commit& commit);
  void install(const wire::Commit& commit);
  void skip_to(const wire::ViewValue& value);
  void set_basis(const wire::ViewValue& value, bool operational);

  Context& context_;
  Sessions& sessions_;
  FailureDetector& detector_;
  DataPlane& plane_;

  ViewBasis basis_;
  ViewLog log_;
  ViewSender sender_;
  SiteLevels levels_;
  PlantChanges plant_changes_;
  JoiningSites joining_;
  LeavingSites leaving_;
  Accusations accusations_;
  ViewLeases leases_;
  NextView next_;
  ViewClosing closing_;
  ViewAcceptor acceptor_;
  ViewProposer proposer_;
  ViewForming forming_;
  ViewOverride override_;
  std::optional<wire::Commit> last_commit_;  ///< for sites that have missed it
  std::vector<std::pair<std::uint64_t, wire::Removal>> removals_;
};

}  // namespace cohort::core
