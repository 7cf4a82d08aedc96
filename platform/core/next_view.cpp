#include "platform/core/next_view.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "platform/core/cut.h"
#include "platform/wire/checked_reasons.h"

namespace cohort::core {

namespace {
bool is_one_of(const std::vector<SiteId>& sites, SiteId site) {
  return std::find(sites.begin(), sites.end(), site) != sites.end();
}
}  // namespace

bool NextView::is_due() const {
  if (!leaving_.sites().empty() || accusations_.ballot_asked() || changes_.wanted()) return true;
  std::vector<SiteId> kept;
  for (const SiteLife& member : basis_.members) {
    if (accusations_.must_remove(member.site, kept)) return true;
    kept.push_back(member.site);
  }
  const std::vector<const JoiningSite*> joining = joining_.recent();
  return std::any_of(joining.begin(), joining.end(), [this](const JoiningSite* site) {
    return can_join(*site) && basis_.plant.host(site->life.site) != nullptr;
  });
}

/// Only reachable sites can join. Otherwise the ballot would produce an unchanged view and
/// immediately trigger another ballot.
bool NextView::can_join(const JoiningSite& site) const {
  return !basis_.rank_of(site.life.site) && sessions_.up(site.life.site, Channel::kControl);
}

BallotPlan NextView::plan() const {
  BallotPlan plan;
  plan.basis = basis_;
  plan.rank = *basis_.rank_of(context_.self.site);
  plan.plant = changes_.next(basis_.plant);
  const wire::PlantRecord& plant = plan.plant.record;
  plan.survivors = survivors(plant);
  for (const JoiningSite* site : joining_.recent()) {
    // Joining sites must not outnumber the surviving members, so that the view keeps its quorum
    // even if all the new sites fail.
    const bool room = plan.joiners.size() < plan.survivors.size();
    const bool listed = plant.host(site->life.site) != nullptr;
    if (listed && room && can_join(*site)) plan.joiners.push_back(site->life);
  }
  plan.voters = plan.survivors;
  const std::vector<SiteId> last = last_voters(plant);
  plan.voters.insert(plan.voters.end(), last.begin(), last.end());
  return plan;
}

/// Selects the surviving members, oldest first. Skips members with a broken link to an already
/// selected member, and suspected sites, which could not respond to the ballot.
std::vector<SiteId> NextView::survivors(const wire::PlantRecord& plant) const {
  std::vector<SiteId> kept;
  for (const SiteLife& member : basis_.members) {
    const SiteId site = member.site;
    if (leaving_.contains(site) || plant.host(site) == nullptr) continue;
    if (member != context_.self && detector_.suspected(site)) continue;
    if (accusations_.must_remove(site, kept)) {
      COHORT_PROBE("view.broken_link");
    } else {
      kept.push_back(site);
    }
  }
  return kept;
}

/// Returns the voters that are leaving or that an operator has removed from the plant.
std::vector<SiteId> NextView::last_voters(const wire::PlantRecord& plant) const {
  std::vector<SiteId> voters;
  for (SiteId site : leaving_.sites()) {
    if (!detector_.suspected(site)) voters.push_back(site);
  }
  for (const SiteLife& member : basis_.members) {
    const SiteId site = member.site;
    const bool reachable = site == context_.self.site || !detector_.suspected(site);
    const bool removed = plant.host(site) == nullptr;
    if (removed && reachable && !leaving_.contains(site)) voters.push_back(site);
  }
  return voters;
}

wire::ViewValue NextView::value(const BallotPlan& plan, Votes& votes) const {
  wire::ViewValue value;
  value.view = plan.basis.number + 1;
  add_members(value, plan, votes);
  value.overrides = plan.basis.overrides;
  value.plant = plan.plant.record;
  value.plant_outcomes = plan.plant.outcomes;
  for (const auto& [site, vote] : votes) {
    if (vote.answer.plant.version > value.plant.version) value.plant = vote.answer.plant;
  }
  value.plant.version = std::max<std::uint64_t>(value.plant.version, 1);
  value.level = levels_.common(value, plan.basis.level);
  value.markers = context_.markers_at(value.level);
  for (const auto& [site, vote] : votes) wire::add_markers(value.markers, vote.answer.markers);
  if (COHORT_MUTANT("view_without_markers")) value.markers.clear();
  if (plan.forming) return value;
  // If the lease is shortened, members keep using the old duration until they receive the new one.
  const bool shorter = timers_of(value.plant).lease < context_.timers.lease;
  if (shorter && FeatureSet(value.level).has(feature::kFormerLeases)) {
    value.former_lease_ms = static_cast<std::uint32_t>(to_millis(context_.timers.lease));
  }
  for (const SiteLife& member : plan.basis.members) {
    if (is_one_of(plan.survivors, member.site)) continue;
    value.removed.push_back(removal_of(member, plan.plant.record));
  }
  add_end_of_view(value, plan, votes);
  return value;
}

void NextView::add_members(wire::ViewValue& value, const BallotPlan& plan,
                           const Votes& votes) const {
  for (const SiteLife& member : plan.basis.members) {
    if (!is_one_of(plan.survivors, member.site)) continue;
    value.members.push_back(plan.forming ? votes.at(member.site).life : member);
  }
  for (const SiteLife& joiner : plan.joiners) {
    const auto vote = votes.find(joiner.site);
    if (vote == votes.end() || !vote->second.answer.joining) continue;
    COHORT_PROBE("view.joiner_listed");
    value.members.push_back(joiner);
    if (COHORT_MUTANT("young_site_first") && value.members.size() > 2)
      std::swap(value.members.back(), value.members[1]);
  }
  value.incarnations = plan.basis.latest_lives(value.members);
}

void NextView::add_end_of_view(wire::ViewValue& value, const BallotPlan& plan, Votes& votes) const {
  std::vector<std::optional<wire::Report>> reports(plan.basis.members.size());
  for (SiteId site : plan.survivors) {
    wire::Report& report = votes.at(site).answer.report;
    if (!report.has_table) COHORT_PROBE("view.member_without_table");
    if (!report.has_table) value.need_table.push_back(site);
    reports[*plan.basis.rank_of(site)] = std::move(report);
  }
  Cut cut = compute_cut(reports);
  value.cut = std::move(cut.last);
  value.holes = std::move(cut.holes);
  value.holdings = std::move(cut.holdings);
  value.opening = std::move(cut.opening);
  value.order_base = cut.order_base;
  value.order = std::move(cut.order);
}

wire::Removal NextView::removal_of(SiteLife member, const wire::PlantRecord& plant) const {
  if (leaving_.contains(member.site)) {
    return {member, wire::RemovalCause::kLeft, wire::kSiteLeftReason};
  }
  if (plant.host(member.site) == nullptr) {
    return {member, wire::RemovalCause::kOperator, "operator: removed from the plant"};
  }
  return accusations_.removal_of(member);
}

}  // namespace cohort::core
