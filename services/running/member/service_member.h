/// The common part of every member of every service: joins its group with the state, keeps the
/// other members running while it is the oldest, and posts the changes of its group.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/client/process.h"
#include "platform/tools/logged_group.h"
#include "platform/tools/state_transfer.h"
#include "platform/wire/message_fields.h"
#include "services/clients/news/api.h"
#include "services/running/restart/hang_detector.h"

namespace cohort::services {

/// The settings of a service that depend on its site.
struct MemberOptions {
  std::string service;        ///< the group's name
  SiteId site;                ///< this member's
  std::vector<SiteId> sites;  ///< those that need a member by the plant file; empty: no restarts
  std::uint64_t unix_pid = 0;
  std::function<WallTime()> wall_now;
  std::function<void(std::string_view)> log;  ///< one line for people
  Bytes credentials = {};  ///< the credentials that the group demands of a new member
  bool closed = false;     ///< the plant has operators: people's commands come through them alone
  /// Returns the state of another process on this host. Optional.
  std::function<Activity(std::uint64_t unix_pid)> activity_of = nullptr;
  /// Kills the hung remote execution that started this member. Optional.
  std::function<void(std::uint64_t unix_pid)> kill_supervisor = nullptr;
};

class ServiceMember {
 public:
  /// Requires: before process.connect(); `process` outlives the member.
  ServiceMember(client::Process& process, MemberOptions options,
                std::vector<tools::Domain> domains);
  /// The same for a group whose state outlives all its members. Requires: `logged` outlives it.
  ServiceMember(client::Process& process, MemberOptions options, tools::LoggedGroup& logged);
  ~ServiceMember();
  ServiceMember(const ServiceMember&) = delete;
  ServiceMember& operator=(const ServiceMember&) = delete;

  /// Joins the service's group, creating it if it does not exist, and has the state when it
  /// returns. Errors: those of StateTransfer::join or LoggedGroup::join, after retries where
  /// waiting helps.
  task::Task<Result<GroupId>> join();

  /// Called at each view of the group after join(), in the order of events.
  std::function<void(const client::ViewChange&)> on_view;

  /// Posts to the news service. Texts that are too long for a posting are cut; what cannot be
  /// posted is counted, and said in the log now and then.
  void post(std::string subject, client::Message body);
  template <typename News>
  void post(const News& news) {
    post(News::kSubject, wire::to_message(news));
  }
  /// What this member has posted and still holds, for whoever has missed it (news/standing.h): of
  /// its site, and, if it is the oldest, of the whole group. No value: it is not known yet.
  /// Requires: before process.connect(), once; what the function uses outlives this member.
  using Standing = std::function<std::optional<std::vector<news::Standing>>()>;
  void stand_by(Standing standing);
  void log(std::string_view text) const;

  client::Process& process() const;
  const MemberOptions& options() const;
  GroupId group() const;
  /// The last view seen; empty before join().
  const client::GroupView& view() const;
  /// True if this member is the oldest of its group.
  bool oldest() const;

 private:
  struct Parts;
  std::shared_ptr<Parts> parts_;
};

/// Refuses what others than members of the group send to that entry. Not for its handler to ask: it
/// also runs for what a log holds, when the senders have gone. Requires: before process.connect().
void take_from_members_only(client::Process& process, std::uint8_t entry);

}  // namespace cohort::services
