#include "platform/core/view_basis.h"

#include <algorithm>
#include <map>

#include "platform/base/instrument.h"
#include "platform/base/lives.h"
#include "platform/core/quorum.h"

namespace cohort::core {

std::optional<std::size_t> ViewBasis::rank_of(SiteId site) const {
  for (std::size_t rank = 0; rank < members.size(); ++rank) {
    if (members[rank].site == site) return rank;
  }
  return std::nullopt;
}

bool ViewBasis::holds(SiteLife life) const {
  return std::find(members.begin(), members.end(), life) != members.end();
}

bool ViewBasis::has_quorum(const std::set<SiteId>& sites) const {
  std::size_t present = 0;
  for (const SiteLife& member : members) present += sites.contains(member.site) ? 1U : 0U;
  if (COHORT_MUTANT("minority_continues")) return present > 0;
  return is_quorum(present, members.size(), sites.contains(members.front().site));
}

wire::Incarnations ViewBasis::latest_lives(const std::vector<SiteLife>& others) const {
  std::map<SiteId, Incarnation> latest;
  for (const auto* lives : {&incarnations, &members, &others}) {
    for (SiteLife life : *lives) latest[life.site] = later_of(latest[life.site], life.incarnation);
  }
  wire::Incarnations all;
  for (const auto& [site, incarnation] : latest) all.push_back({site, incarnation});
  return all;
}

}  // namespace cohort::core
