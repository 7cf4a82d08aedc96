#include "services/clients/shift/host_tracker.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "services/catalog/causes.h"
#include "services/catalog/released_texts.h"
#include "services/clients/news/api.h"
#include "services/clients/remote_execution/api.h"

namespace cohort::services::shift {

namespace {

/// Returns true if the site runs only remote execution, as it does after a drain.
bool is_drained(const recorder::Moment& snapshot, SiteId site) {
  std::vector<std::string> running;
  for (const auto& [name, service] : snapshot.services()) {
    if (std::ranges::count(service.members, site, &ProcessId::site) > 0) running.push_back(name);
  }
  return running.size() == 1 && running.front() == remote_execution::kGroup;
}

}  // namespace

HostTracker::HostTracker(const recorder::Moment& start, std::map<std::int64_t, std::string> names)
    : names_(std::move(names)) {
  for (const SiteLife life : start.sites()) {
    incarnations_[life.site.value] = life.incarnation.value;
    if (!start.unknown().services && is_drained(start, life.site)) {
      begin(drained_, life.site.value, {.kind = "maintenance", .reason = "no services running"});
    }
  }
  if (!incarnations_.empty()) add_absent_hosts();
}

void HostTracker::apply(const recorder::Entry& entry) {
  const wire::Message& body = entry.body;
  if (entry.subject == recorder::kSiteView) apply_view(entry);
  if (entry.subject == news::ProgramStarted::kSubject)
    end(drained_, body.integer("site"), entry.at);
  if (entry.subject == news::kCommandDone && body.flag("ok") && body.flag("drains")) {
    begin(drained_, body.integer("site"),
          {.kind = "maintenance", .reason = body.text("reason"), .from = entry.at});
  }
}

void HostTracker::apply_view(const recorder::Entry& entry) {
  for (const wire::Message& site : entry.body.list("departed")) {
    std::string reason = site.text("reason");
    const std::string cause = site.has("cause")
                                  ? site.text("cause")
                                  : std::string(catalog::released_departure_cause(reason));
    // Drop the name of the site that detected the failure, which would read as the failed site.
    if (reason.starts_with("site ") && reason.contains(": "))
      reason.erase(0, reason.find(": ") + 2);
    const bool is_orderly =
        cause == catalog::cause::kSiteLeft || cause == catalog::cause::kSiteRemoved;
    begin(absent_, site.integer("site"),
          {.kind = is_orderly ? "shutdown" : "failure", .reason = reason, .from = entry.at});
  }
  const auto previous = std::exchange(incarnations_, {});
  for (const wire::Message& site : entry.body.list("members")) {
    incarnations_[site.integer("site")] = site.integer("incarnation");
  }
  if (previous.empty()) add_absent_hosts();
  // Departures are not listed if the recorder was down, for example after a power failure.
  for (const auto& [site, incarnation] : previous) {
    const auto current = incarnations_.find(site);
    if (current != incarnations_.end() && current->second == incarnation) continue;
    begin(absent_, site, {.kind = "offline", .reason = "not recorded"});
  }
  for (const auto& [site, incarnation] : incarnations_) end(absent_, site, entry.at);
}

void HostTracker::add_absent_hosts() {
  for (const auto& [site, name] : names_) {
    if (incarnations_.contains(site)) continue;
    begin(absent_, site, {.kind = "offline", .reason = "already offline at the start"});
  }
}

void HostTracker::begin(Ongoing& ongoing, std::int64_t site, HostOutage outage) {
  if (!ongoing.emplace(site, outages_.size()).second) return;
  const auto name = names_.find(site);
  outage.host = name == names_.end() ? "site " + std::to_string(site) : name->second;
  outages_.push_back(std::move(outage));
}

void HostTracker::end(Ongoing& ongoing, std::int64_t site, WallTime at) {
  if (const auto node = ongoing.extract(site)) outages_[node.mapped()].to = at;
}

std::vector<HostOutage> HostTracker::outages(WallTime from) const {
  std::vector<HostOutage> rows = outages_;
  std::erase_if(rows, [from](const HostOutage& row) { return row.to && *row.to <= from; });
  std::ranges::sort(rows, {}, [](const HostOutage& row) {
    return std::tuple(row.to.has_value(), row.from, row.host);
  });
  return rows;
}

}  // namespace cohort::services::shift
