#include "services/clients/remote_execution/placement.h"

#include <algorithm>
#include <tuple>

namespace cohort::services::remote_execution {

std::vector<SiteId> best_sites(std::vector<Candidate> candidates) {
  std::erase_if(candidates, [](const Candidate& each) { return each.runs; });
  const auto rank = [](const Candidate& each) {
    return std::tuple(each.load >= 1, each.programs, each.load, each.site);
  };
  std::sort(candidates.begin(), candidates.end(),
            [&](const Candidate& a, const Candidate& b) { return rank(a) < rank(b); });
  std::vector<SiteId> sites;
  for (const Candidate& each : candidates) sites.push_back(each.site);
  return sites;
}

}  // namespace cohort::services::remote_execution
