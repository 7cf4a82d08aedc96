#include "platform/core/view_proposer.h"

#include <algorithm>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "platform/base/limits.h"
#include "platform/core/cut.h"

namespace cohort::core {

namespace {
constexpr Duration kJoinerWait = millis(300);  ///< for the answers of joining sites
constexpr const char* kNoQuorum = "no quorum: ";
}  // namespace

bool ViewProposer::lacked_quorum() const {
  return failure_.starts_with(kNoQuorum);
}

bool ViewProposer::has_quorum() const {
  return plan_.basis.has_quorum({plan_.voters.begin(), plan_.voters.end()});
}

bool ViewProposer::is_current(std::uint64_t view, const wire::Ballot& ballot) const {
  return view == plan_.basis.number && ballot == ballot_;
}

void ViewProposer::reset() {
  stage_ = Stage::kIdle;
  ballot_ = {};
  plan_ = {};
  since_ = {};
  votes_.clear();
  value_ = {};
  fresh_ = false;
  held_.clear();
  accepted_.clear();
  echoed_.clear();
  not_before_ = {};
  failure_.clear();
}

void ViewProposer::start(BallotPlan plan) {
  const std::uint64_t round = acceptor_.next_round(plan.forming);
  COHORT_PROBE(plan.forming ? "view.forming_begun"
               : round > 1  ? "view.ballot_again"
                            : "view.ballot_begun");
  std::string failure = std::move(failure_);
  reset();
  failure_ = std::move(failure);
  plan_ = std::move(plan);
  ballot_ = {round, static_cast<std::uint32_t>(plan_.rank)};
  stage_ = Stage::kWedging;
  since_ = context_.now;
  if (!plan_.forming && plan_.survivors.empty()) return stop_or_await_successors();
  if (!has_quorum()) {
    COHORT_PROBE("view.no_quorum");
    give_up(kNoQuorum + accusations_.summary());
    // If links have healed, all members are heard again within a heartbeat of the first one.
    not_before_ += context_.timers.heartbeat;
    return;
  }
  const std::uint64_t view = plan_.basis.number;
  context_.trace("event=ballot.begin site=" + to_string(context_.self) +
                 " view=" + std::to_string(view) + " round=" + std::to_string(round));
  const wire::Wedge wedge{view, ballot_, plan_.forming};
  for (const SiteLife& joiner : plan_.joiners) sender_.send(joiner.site, wedge);
  for (SiteId site : plan_.voters) {
    if (site != context_.self.site) sender_.send(site, wedge);
  }
  sender_.send(context_.self.site, wedge);
}

void ViewProposer::abandon(const std::string& reason) {
  // A ballot that fails again for the same reason is not news.
  if (failure_ != reason) {
    context_.trace("event=ballot.abandoned site=" + to_string(context_.self) + " reason=\"" +
                   reason + "\"");
  }
  failure_ = reason;
  stage_ = Stage::kIdle;
}

/// Abandons the ballot, discards the accusations and delays the next ballot.
void ViewProposer::give_up(const std::string& reason) {
  abandon(reason);
  accusations_.start_over();
  if (COHORT_MUTANT("hidden_random")) {
    static std::uint64_t calls = 0;
    for (std::uint64_t i = ++calls % 7; i > 0; --i) static_cast<void>(context_.rng.next());
  }
  not_before_ =
      context_.now + millis(50) + millis(static_cast<std::int64_t>(context_.rng.below(150)));
}

/// This site leaves, and hears no member that stays. One that lives would wait for this site for
/// ever.
void ViewProposer::stop_or_await_successors() {
  COHORT_PROBE("view.no_survivor_in_ballot");
  if (!leaving_.may_stop_without_successors()) {
    return give_up("no remaining site responds");
  }
  context_.fail_stop("left", true);
}

void ViewProposer::on_refusal(const wire::WedgeRefusal& refusal) {
  if (refusal.view != plan_.basis.number && !is_idle()) return;
  acceptor_.on_round(refusal.promised.round);
  if (is_idle() || refusal.ballot != ballot_) return;
  COHORT_PROBE("view.refused");
  give_up("refused");
}

/// A member votes in the life that is in the view. Its next life may ask to join, not vote.
bool ViewProposer::is_from_voter(SiteLife from, const wire::WedgeAnswer& answer) const {
  if (answer.joining) return !plan_.basis.rank_of(from.site);
  return plan_.basis.holds(from);
}

void ViewProposer::on_answer(SiteLife from, wire::WedgeAnswer answer) {
  if (stage_ != Stage::kWedging || !is_current(answer.view, answer.ballot)) return;
  if (!plan_.forming) {
    if (!is_from_voter(from, answer)) {
      COHORT_PROBE("view.answer_of_another_life");
      return;
    }
    const std::size_t members = plan_.basis.members.size();
    if (!answer.joining && !well_formed(answer.report, members)) return;
  }
  votes_[from.site] = {from, std::move(answer)};
  choose_value();
}

void ViewProposer::watch() {
  if (is_idle()) return;
  if (context_.now - since_ > context_.timers.ballot_timeout) {
    if (!plan_.forming && stage_ == Stage::kWedging) {
      for (SiteId site : plan_.voters) {
        if (votes_.contains(site)) continue;
        detector_.accuse(site, wire::RemovalCause::kSlow, "it did not answer a ballot");
      }
    }
    COHORT_PROBE(stage_ == Stage::kWedging    ? "view.timed_out_wedging"
                 : stage_ == Stage::kFetching ? "view.timed_out_fetching"
                                              : "view.timed_out_proposing");
    give_up("timed out");
    return;
  }
  drop_suspected();
  choose_value();
  propose_if_held();
  if (stage_ == Stage::kProposing || stage_ == Stage::kLeases) commit_if_chosen();
}

void ViewProposer::drop_suspected() {
  if (plan_.forming) return;
  const auto lost = [this](SiteId site) {
    return site != context_.self.site && detector_.suspected(site);
  };
  const std::size_t before = plan_.voters.size();
  std::erase_if(plan_.voters, lost);
  std::erase_if(plan_.survivors, lost);
  if (plan_.voters.size() == before) return;
  if (plan_.survivors.empty()) return stop_or_await_successors();
  COHORT_PROBE("view.voter_lost_in_ballot");
  if (stage_ == Stage::kWedging && excludes_a_member_needlessly()) {
    COHORT_PROBE("view.replanned");
    return abandon("lost a voter, so its accuser can stay");
  }
  if (!has_quorum()) {
    COHORT_PROBE("view.quorum_lost_in_ballot");
    return give_up("lost its quorum");
  }
  if (!fetches_from_a_lost_voter() || COHORT_MUTANT("waits_for_a_lost_holder")) return;
  COHORT_PROBE("view.holder_lost_in_ballot");
  give_up("lost a site that holds messages of its cut");
}

/// A member that reports an older member's failure before this site notices it looks like the
/// younger end of a broken link. Once the older member is suspected here, the reporter can stay.
bool ViewProposer::excludes_a_member_needlessly() const {
  return std::ranges::any_of(next_.plan().survivors, [this](SiteId site) {
    return std::ranges::count(plan_.survivors, site) == 0;
  });
}

/// Such messages may be gone with that site. The next ballot forms a cut without them.
bool ViewProposer::fetches_from_a_lost_voter() const {
  if (stage_ != Stage::kFetching || !fresh_) return false;
  return std::ranges::any_of(value_.holdings, [this](const wire::Holding& holding) {
    return std::ranges::count(plan_.voters, plan_.basis.members[holding.holder].site) == 0;
  });
}

/// When all voters have answered: adopts the accepted value of the highest ballot, because it may
/// be decided already; if there is none, the value is formed from the answers.
void ViewProposer::choose_value() {
  if (stage_ != Stage::kWedging) return;
  for (SiteId site : plan_.voters) {
    if (!votes_.contains(site)) return;
  }
  const bool waiting = context_.now - since_ < kJoinerWait;
  for (const SiteLife& joiner : plan_.joiners) {
    if (waiting && !votes_.contains(joiner.site)) return;
    if (!votes_.contains(joiner.site)) COHORT_PROBE("view.joiner_silent");
  }
  const wire::Acceptance* adopted = nullptr;
  for (const auto& [site, vote] : votes_) {
    const auto& accepted = vote.answer.accepted;
    if (!accepted || vote.answer.joining) continue;
    if (adopted == nullptr || adopted->ballot < accepted->ballot) adopted = &*accepted;
  }
  if (adopted != nullptr) COHORT_PROBE("view.value_adopted");
  value_ = adopted != nullptr ? adopted->value : next_.value(plan_, votes_);
  fresh_ = adopted == nullptr;
  if (fresh_) record_longer_lease();
  begin_fetching(adopted != nullptr);
}

/// A plant that is formed anew waits for the leases that its last view names. Processes of removed
/// sites may still have a longer one, from before an operator lowered it.
void ViewProposer::record_longer_lease() {
  if (!FeatureSet(value_.level).has(feature::kFormerLeases) ||
      COHORT_MUTANT("next_view_forgets_lease"))
    return;
  // Times of settling are rounded up to a millisecond.
  Duration longest = settled_before() - context_.now - limits::kLeaseMargin - millis(1);
  for (const wire::Removal& removal : value_.removed) {
    longest = std::max(longest, leases_.longest(removal.site.site));
  }
  if (longest <= timers_of(value_.plant).lease) return;
  COHORT_PROBE("view.names_longer_lease");
  value_.former_lease_ms =
      std::max(value_.former_lease_ms, static_cast<std::uint32_t>(to_millis(longest)));
}

/// Until when processes may act that are of no member of the view that ends.
MonotonicTime ViewProposer::settled_before() const {
  const bool formed_anew = plan_.forming && plan_.basis.number > 0;
  return formed_anew ? leases_.previous_leases_end(plan_.voters) : leases_.settled_at();
}

void ViewProposer::begin_fetching(bool adopted) {
  stage_ = Stage::kFetching;
  since_ = context_.now;
  held_.clear();
  const bool all_hold = !adopted && value_.holdings.empty();
  if (plan_.forming || (all_hold && !COHORT_BUGGIFY("view.always_fetch"))) {
    held_.insert(plan_.voters.begin(), plan_.voters.end());
  } else {
    COHORT_PROBE(adopted ? "view.fetch_for_adopted" : "view.fetch_begun");
    const std::vector<SiteId> voters = plan_.voters;
    sender_.send(voters, wire::Fetch{plan_.basis.number, ballot_, value_});
  }
  propose_if_held();
}

void ViewProposer::on_held(SiteId from, const wire::Held& held) {
  if (stage_ != Stage::kFetching || !is_current(held.view, held.ballot)) return;
  held_.insert(from);
  propose_if_held();
}

/// A value is accepted only after every voter holds its cut. Otherwise a decided cut could have a
/// message that was lost with its only holder, and no view would ever follow. An adopted value has
/// passed this test in its first ballot. Therefore it is proposed after some time in any case: what
/// a later voter lacks may be gone.
void ViewProposer::propose_if_held() {
  if (stage_ != Stage::kFetching) return;
  const bool late = context_.now - since_ >= context_.timers.ballot_timeout / 2;
  for (SiteId site : plan_.voters) {
    if (held_.contains(site)) continue;
    if (fresh_ || !late) return;
    COHORT_PROBE("view.proposed_though_not_held");
  }
  COHORT_PROBE("view.proposed");
  stage_ = Stage::kProposing;
  const std::vector<SiteId> voters = plan_.voters;
  sender_.send(voters, wire::Propose{plan_.basis.number, ballot_, value_, plan_.forming});
}

void ViewProposer::on_accepted(SiteId from, const wire::Accepted& accepted) {
  if (!is_current(accepted.view, accepted.ballot)) return;
  if (stage_ != Stage::kProposing && stage_ != Stage::kLeases) return;
  accepted_.insert(from);
  for (const auto& [site, ago] : accepted.last_echo_ago_ns) {
    MonotonicTime& youngest = echoed_[site];
    youngest = std::max(youngest, context_.now - Duration(std::max<std::int64_t>(ago, 0)));
  }
  commit_if_chosen();
}

void ViewProposer::commit_if_chosen() {
  if (!plan_.basis.has_quorum(accepted_)) return;
  if (stage_ == Stage::kProposing) COHORT_PROBE("view.chosen");
  stage_ = Stage::kLeases;
  if (!leases_expired()) {
    COHORT_PROBE("view.waits_for_lease");
    return;
  }
  commit();
}

bool ViewProposer::leases_expired() const {
  if (plan_.forming || COHORT_MUTANT("skip_lease_wait")) return true;
  for (const auto& [site, echoed] : echoed_) {
    if (detector_.certainly_gone(site) || leaving_.contains(site)) continue;
    // An acceptor has been frozen since its promise, and will only ever install this value.
    if (accepted_.contains(site)) continue;
    if (context_.now < echoed + leases_.longest(site) + limits::kLeaseMargin) return false;
  }
  return true;
}

/// How long processes of removed sites may still act after the commit. This includes sites whose
/// daemon is known to be dead, because their clients may live on (guarantee V11).
std::uint64_t ViewProposer::settles_ms() const {
  MonotonicTime settled = settled_before();
  for (const auto& [site, echoed] : echoed_) {
    const MonotonicTime over = echoed + leases_.longest(site) + limits::kLeaseMargin;
    if (!leaving_.contains(site)) settled = std::max(settled, over);
  }
  if (settled <= context_.now || COHORT_MUTANT("takeover_before_lease")) return 0;
  COHORT_PROBE("view.settles_later");
  const std::int64_t left = to_millis(settled - context_.now) + 1;
  return std::min<std::uint64_t>(static_cast<std::uint64_t>(left), limits::kSettlesMs);
}

void ViewProposer::commit() {
  COHORT_PROBE("view.committed");
  for (SiteId site : plan_.voters) {
    if (!accepted_.contains(site)) COHORT_PROBE("view.committed_without_some");
  }
  const wire::Commit commit{plan_.basis.number, value_, plan_.forming, settles_ms()};
  std::set<SiteId> receivers(plan_.voters.begin(), plan_.voters.end());
  for (const SiteLife& member : commit.value.members) receivers.insert(member.site);
  for (const SiteLife& member : plan_.basis.members) receivers.insert(member.site);
  receivers.erase(context_.self.site);
  stage_ = Stage::kIdle;
  sender_.send(std::vector<SiteId>(receivers.begin(), receivers.end()), commit);
  on_decided(commit, fresh_);
}

std::string_view ViewProposer::stage() const {
  switch (stage_) {
    case Stage::kIdle:
      break;
    case Stage::kWedging:
      return plan_.forming ? "forming" : "wedging";
    case Stage::kFetching:
      return "fetching";
    case Stage::kProposing:
      return "proposing";
    case Stage::kLeases:
      return "leases";
  }
  return "";
}

}  // namespace cohort::core
