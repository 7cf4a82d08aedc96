/// One member of the alarm service: the replicated table, kept over the death of all members, and,
/// at the oldest, what the plant's news mean for it (docs/reference/alarms.md).
#pragma once

#include "platform/client/process.h"
#include "platform/tools/logged_group.h"
#include "platform/tools/replicated_data.h"
#include "services/clients/alarms/api.h"
#include "services/clients/authorization/gate.h"
#include "services/clients/authorization/seal.h"
#include "services/running/alarms/alarm_table.h"
#include "services/running/alarms/state_watch.h"
#include "services/running/member/news_follower.h"
#include "services/running/member/service_member.h"

namespace cohort::services::alarms {

inline constexpr const char* kFromNews = "news";

/// What begins and ends alarms: {change, group, number, at_ns, causes, rules}.
struct CausesChange {
  std::string change = kFromNews;
  GroupId group = {};        ///< of the news
  std::uint64_t number = 0;  ///< of the last posting
  WallTime at = {};
  std::vector<Cause> causes = {};
  int rules = 0;  ///< 0: those of the first release
  static void fields(auto& io, auto& x) {
    io("change", x.change), io("group", x.group), io("number", x.number);
    io("at_ns", x.at), io("causes", x.causes), io.unless_default("rules", x.rules);
  }
};

class AlarmService {
 public:
  /// Requires: before process.connect(); `process` outlives the service.
  AlarmService(client::Process& process, MemberOptions options, Minimums minimums);

  /// Joins with the table, from the other members or from the logs. Errors: those of
  /// ServiceMember::join.
  task::Task<Result<void>> start();

  const AlarmTable& table() const { return table_; }

 private:
  tools::LoggedGroup::Options logged();
  Result<void> decode(ByteView bytes);
  client::Message apply(const client::Message& message);
  Result<void> change(const client::Message& message);
  /// Errors: kRefused if the alarm has changed since the sender saw it, with the difference.
  Result<void> is_as_seen(const AlarmChange& change) const;
  Result<void> take_causes(const client::Message& message);
  void apply_causes(const CausesChange& change);
  /// Errors: kInvalidArgument, and those of wire::from_message().
  Result<void> announce(const client::Message& message);
  bool is_announced(std::string_view source) const;
  Alarms all() const;
  /// Rows of the alarms that the change names, as they are now.
  client::Message::List named_by(const client::Message& change) const;
  /// To the news, by the oldest member alone.
  void tell_all();
  void post_rows(const char* subject, const client::Message::List& rows);
  /// What items raise and clear.
  std::vector<Cause> causes_of_item(const tools::NewsItem& item) const;
  bool concerns(const tools::NewsItem& item);
  std::vector<CausesChange> changes_of(const std::vector<tools::NewsItem>& items,
                                       GroupId group) const;
  task::Task<bool> hand_in_news(std::vector<tools::NewsItem> items);
  task::Task<bool> hand_in_states(std::vector<Cause> causes);
  task::Task<bool> hand_in(CausesChange change);
  /// Returns true once the update is durable.
  task::Task<bool> send_update(client::Message update);

  Minimums minimums_;
  bool closed_;
  operators::Seal seal_;
  AlarmTable table_;
  /// Changes that are in the log but not yet in the table, oldest first. Replicated; holds at most
  /// one change from news and one from polling.
  std::vector<CausesChange> announced_;
  operators::Gate gate_;
  tools::ReplicatedData changes_;
  tools::LoggedGroup logged_;
  ServiceMember member_;
  StateWatch states_;
  NewsFollower news_;
  bool has_told_ = false;  ///< this member posts the changes of alarms
};

}  // namespace cohort::services::alarms
