#include "services/running/remote_execution/path_watch.h"

#include <algorithm>

#include "services/clients/news/api.h"

namespace cohort::services::remote_execution {

std::vector<Posting> PathWatch::look(const wire::Message& sites) {
  std::vector<Posting> postings;
  const wire::Message::List hosts = sites.list("hosts");
  std::erase_if(lost_, [&hosts](const auto& each) {  // of a host that the plant has no more
    return std::ranges::none_of(hosts, [&each](const wire::Message& host) {
      return host.integer("site") == each.first.first;
    });
  });
  for (const wire::Message& host : hosts) {
    const wire::Message::List paths = host.list("paths");
    if (paths.size() < 2 || paths.front().find("up") == nullptr) continue;
    bool reachable = false;
    for (const wire::Message& path : paths) reachable = reachable || path.flag("up");
    // A site that is down on all paths is the failure detector's business, not a lost path.
    if (!reachable) continue;
    for (std::size_t number = 0; number < paths.size(); ++number) {
      const wire::Message& path = paths[number];
      const bool up = path.flag("up");
      std::optional<Posting>& lost = lost_[{host.integer("site"), number}];
      if (lost.has_value() != up) continue;
      news::PathChange change{static_cast<std::uint16_t>(sites.integer("site")),
                              static_cast<std::uint16_t>(host.integer("site")), number + 1,
                              path.text("address"),
                              static_cast<std::uint16_t>(path.integer("port"))};
      if (!up) change.reason = path.text("reason");
      postings.emplace_back(up ? news::kPathUp : news::kPathDown, wire::to_message(change));
      lost = up ? std::nullopt : std::optional(postings.back());
    }
  }
  return postings;
}

std::vector<Posting> PathWatch::standing() const {
  std::vector<Posting> all;
  for (const auto& [path, lost] : lost_) {
    if (lost) all.push_back(*lost);
  }
  return all;
}

}  // namespace cohort::services::remote_execution
