#include "platform/core/view_forming.h"

#include <algorithm>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"

namespace cohort::core {

namespace {
constexpr Duration kWaitForAll = seconds(2);  ///< a mere quorum forms no view before this
}  // namespace

std::optional<BallotPlan> ViewForming::plan() {
  if (joining_.view_active_elsewhere()) {
    // This site asks to join that view.
    COHORT_PROBE("view.forming_elsewhere");
    awaited_.clear();
    return std::nullopt;
  }
  BallotPlan plan;
  plan.forming = true;
  plan.basis = last_view();
  for (const SiteLife& member : plan.basis.members) {
    if (may_vote(member.site, plan.basis)) plan.voters.push_back(member.site);
  }
  if (plan.basis.members.empty() || !may_form(plan.basis, plan.voters)) return std::nullopt;
  if (plan.voters.front() != context_.self.site) return std::nullopt;
  if (plan.voters.size() < plan.basis.members.size()) COHORT_PROBE("view.forming_without_some");
  plan.rank = *plan.basis.rank_of(context_.self.site);
  plan.survivors = plan.voters;
  plan.plant.record = basis_.plant;
  return plan;
}

ViewBasis ViewForming::last_view() const {
  ViewBasis last = basis_;
  for (const JoiningSite* site : joining_.recent()) {
    const wire::Status& log = site->status;
    last.incarnations.insert(last.incarnations.end(), log.log_incarnations.begin(),
                             log.log_incarnations.end());
    last.level = std::max(last.level, log.log_level);
    if (log.log_view <= last.number) continue;
    COHORT_PROBE("view.forming_from_others_log");
    last.number = log.log_view;
    last.members = log.log_members;
    last.overrides = log.log_overrides;
    // Its plant record comes with FORMER-VIEW, before this site may vote.
  }
  return last;
}

/// Two kinds of sites do not vote yet. A site with a new disk has forgotten what it accepted, so it
/// does not count if any log holds something; it joins the view afterwards. A site whose log ends
/// before the last view could accept a value in place of one that it had accepted for that view,
/// and so forget it.
bool ViewForming::may_vote(SiteId site, const ViewBasis& last) {
  const bool any_log = last.may_have_been_active();
  const auto knows_it = [&](bool blank, std::uint64_t view) {
    return view == last.number && (!any_log || !blank);
  };
  if (site == context_.self.site) return knows_it(log_.blank(), basis_.number);
  const JoiningSite* joining = joining_.recent(site);
  return joining != nullptr && knows_it(joining->status.log_blank, joining->status.log_view) &&
         (last.number > 0 || has_same_founders(*joining));
}

/// Sites whose plant files name different first sites form no view together, because two such lists
/// may have quorums without a common site.
bool ViewForming::has_same_founders(const JoiningSite& site) {
  if (site.status.founders == founders()) return true;
  if (!other_founders_.insert(site.life).second) return false;
  context_.trace("event=site.founders_differ peer=" + to_string(site.life) +
                 " reason=\"the peer's plant file lists different sites; use the same file on "
                 "both, or start the new site with --join\"");
  return false;
}

/// The first view of a plant needs all its sites. If one is silent, it may be the only one that
/// knows of an earlier view, and the others may all have new disks. Only an operator can rule that
/// out.
bool ViewForming::may_form(const ViewBasis& last, const std::vector<SiteId>& voters) {
  const std::set<SiteId> present(voters.begin(), voters.end());
  const bool all = present.size() == last.members.size();
  const bool any_log = last.may_have_been_active() || COHORT_MUTANT("majority_founds");
  const bool enough = any_log ? last.has_quorum(present) : all;
  if (all) return enough;
  if (joining_.listened_for() < kWaitForAll || context_.now < leases_.previous_leases_end(voters)) {
    COHORT_PROBE("view.forming_waits_for_all");
    return false;
  }
  if (enough) {
    awaited_.clear();
    return true;
  }
  COHORT_PROBE("view.forming_without_quorum");
  await_others(last, present);
  return false;
}

/// Notes the sites that this one waits for, and traces them if they have changed.
void ViewForming::await_others(const ViewBasis& last, const std::set<SiteId>& present) {
  std::vector<Awaited> awaited;
  std::string names;
  for (const SiteLife& member : last.members) {
    if (present.contains(member.site)) continue;
    const JoiningSite* joining = joining_.recent(member.site);
    const bool blank = member.site == context_.self.site
                           ? log_.blank()
                           : joining != nullptr && joining->status.log_blank;
    awaited.push_back({member.site, blank && last.may_have_been_active()});
    names += (names.empty() ? "" : ",") + std::to_string(member.site.value);
    if (awaited.back().new_disk) names += ":new-disk";
  }
  if (awaited == awaited_) return;
  awaited_ = std::move(awaited);
  context_.trace("event=site.waits site=" + to_string(context_.self) +
                 " last_view=" + std::to_string(last.number) + " for=" + names + " reason=\"" +
                 (last.may_have_been_active()
                      ? "a new view requires a quorum of the last view"
                      : "the first view requires all sites in the plant file") +
                 "; run 'cohort sites' for advice\"");
}

/// Sites with a blank log are left out: with the view in its log, such a site would seem to have
/// kept what it had accepted.
void ViewForming::send_former_view(SiteId to, const wire::Status& status) {
  if (status.log_blank || status.log_view >= basis_.number) return;
  COHORT_PROBE("view.former_view_told");
  wire::ViewValue value;
  value.view = basis_.number;
  value.members = basis_.members;
  value.incarnations = basis_.incarnations;
  value.overrides = basis_.overrides;
  value.plant = basis_.plant;
  value.level = basis_.level;
  value.markers = context_.markers_at(value.level);
  if (FeatureSet(value.level).has(feature::kFormerLeases)) {
    value.former_lease_ms = static_cast<std::uint32_t>(to_millis(leases_.former()));
  }
  sessions_.send_unnumbered(to, Channel::kControl, wire::FormerView{std::move(value)});
}

std::uint64_t ViewForming::founders() const {
  std::uint64_t hash = 0;
  for (SiteId site : first_sites_) hash = mix64(hash ^ site.value);
  return hash;
}

}  // namespace cohort::core
