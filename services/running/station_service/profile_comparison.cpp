#include "services/running/station_service/profile_comparison.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "platform/tools/group_rpc.h"
#include "platform/wire/history.h"
#include "sensors/api.h"
#include "services/clients/station_service/protocol.h"

namespace cohort::services::station_service {

namespace {

constexpr Duration kViewPollInterval = seconds(1);
constexpr Duration kProfilesTimeout = seconds(5);
/// Interval at which a profile mismatch is reposted, because news items can be lost.
constexpr Duration kRepostInterval = seconds(60);

struct ProfileVersion {
  std::string file;
  std::int64_t digest = 0;
  std::vector<std::string> hosts;
};
using ProfileVersions = std::vector<ProfileVersion>;

/// Groups the profile versions by station. Omits members that run release 0.1, because they do not
/// report profiles.
std::map<std::string, ProfileVersions> versions_in(std::vector<tools::Reply> replies) {
  std::ranges::sort(replies, {}, [](const tools::Reply& each) { return each.from.site().value; });
  std::map<std::string, ProfileVersions> all;
  for (const tools::Reply& reply : replies) {
    for (const client::Message& row : reply.message.list("profiles")) {
      ProfileVersions& versions = all[row.text("station")];
      const ProfileVersion version{row.text("file"), row.integer("digest"), {}};
      auto same = std::ranges::find_if(versions, [&version](const ProfileVersion& each) {
        return each.file == version.file && each.digest == version.digest;
      });
      if (same == versions.end()) same = versions.insert(same, version);
      same->hosts.push_back(reply.message.text("host"));
    }
  }
  return all;
}

std::string difference_of(const ProfileVersions& versions) {
  std::vector<std::string> parts;
  std::set<std::string> files;
  for (const ProfileVersion& each : versions) {
    const bool is_another = !files.insert(each.file).second;
    parts.push_back(fmt::format("{}{} on {}", is_another ? "a different " : "",
                                each.file.empty() ? "none" : each.file,
                                fmt::join(each.hosts, ", ")));
  }
  return fmt::format(
      "tool profile differs between hosts: {}. To distribute one version, run: deploy/hosts "
      "PLANT.toml configure",
      fmt::join(parts, "; "));
}

}  // namespace

struct ProfileComparison::Parts {
  explicit Parts(ServiceMember& owner) : member(owner) {}

  void compare(const std::vector<tools::Reply>& replies);
  void post(const std::string& station, const std::string& text, bool is_set);
  static task::Task<void> run(std::shared_ptr<Parts> parts);

  ServiceMember& member;
  client::Message own;
  bool stopped = false;
  bool is_needed = false;  ///< True once any member is known to have a profile.
  std::uint64_t compared_view = 0;
  MonotonicTime repost_at = kNever;
  /// Stations whose profile alarm may be active. Every member tracks this set, because any member
  /// may become the oldest.
  std::set<std::string> alarmed;
};

void ProfileComparison::Parts::compare(const std::vector<tools::Reply>& replies) {
  std::set<std::string> same = alarmed;
  repost_at = kNever;
  for (const auto& [station, versions] : versions_in(replies)) {
    if (versions.size() == 1) continue;
    same.erase(station);
    const std::string text = difference_of(versions);
    if (alarmed.insert(station).second) member.log("station " + station + ": " + text);
    if (member.oldest()) post(station, text, true);
    repost_at = member.process().scheduler().now() + kRepostInterval;
  }
  if (!member.oldest()) return;
  for (const std::string& station : same) {
    post(station, "tool profile is identical on all hosts", false);
    alarmed.erase(station);
  }
}

void ProfileComparison::Parts::post(const std::string& station, const std::string& text,
                                    bool is_set) {
  client::Message body;
  body.set("station", station).set("name", "profile").set("text", text).set("set", is_set);
  member.post(sensors::protocol::kStationAlarm, std::move(body));
}

task::Task<void> ProfileComparison::Parts::run(std::shared_ptr<Parts> parts) {
  client::Process& process = parts->member.process();
  while (!parts->stopped && !process.closed()) {
    const std::uint64_t view = parts->member.view().number;
    const bool is_due =
        view != parts->compared_view || process.scheduler().now() >= parts->repost_at;
    if (parts->is_needed && is_due) {
      client::Destinations to;
      to.groups.push_back(parts->member.group());
      client::Message question;
      question.set("question", "profiles");
      tools::CallOptions options;
      options.want = tools::kAll;
      options.timeout = kProfilesTimeout;
      const auto replies =
          co_await tools::call(process, std::move(to), kReadEntry, std::move(question), options);
      if (parts->stopped) co_return;
      if (replies) parts->compare(*replies);
      if (replies) parts->compared_view = view;
    }
    co_await process.scheduler().sleep_for(kViewPollInterval);
  }
}

ProfileComparison::ProfileComparison(ServiceMember& member, const Options& options)
    : parts_(std::make_shared<Parts>(member)) {
  client::Message::List rows;
  for (const auto& [station, profile] : options.profiles) {
    const Bytes bytes(profile.text.begin(), profile.text.end());
    client::Message& row = rows.emplace_back();
    row.set("station", station).set("file", profile.file);
    row.set("digest", wire::history_digest(bytes));
    parts_->is_needed = parts_->is_needed || !profile.file.empty();
  }
  parts_->own.set("host", options.host).set("profiles", std::move(rows));
}

ProfileComparison::~ProfileComparison() {
  parts_->stopped = true;
}

/// A profile alarm can remain active after all members have exited, so the first member of a
/// multi-host service clears it at startup.
void ProfileComparison::start() {
  const ServiceMember& member = parts_->member;
  const bool is_first = member.view().members.size() == 1 && member.options().sites.size() != 1;
  for (const client::Message& row : parts_->own.list("profiles")) {
    if (is_first && !row.text("file").empty()) parts_->alarmed.insert(row.text("station"));
  }
  member.process().scheduler().spawn(Parts::run(parts_));
}

client::Message ProfileComparison::answer() const {
  parts_->is_needed = true;
  return parts_->own;
}

}  // namespace cohort::services::station_service
