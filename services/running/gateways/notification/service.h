/// One member of the alarm notification: the replicated table of what was sent, kept over the death
/// of all members, and, at the oldest, the sending (docs/guide/gateways.md).
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "platform/client/process.h"
#include "platform/tools/logged_group.h"
#include "platform/tools/replicated_data.h"
#include "services/clients/gateways/api.h"
#include "services/running/gateways/notification/messenger.h"
#include "services/running/gateways/notification/notice_table.h"
#include "services/running/member/service_member.h"

namespace cohort::services::gateways {

/// A durable update of a member, for members only.
inline constexpr std::uint8_t kNoticeEntry = 16;

class AlarmNotification {
 public:
  struct Options {
    MemberOptions member;
    std::string plant;  ///< its name, for people
    std::vector<NotificationRule> rules;
  };
  /// Between two attempts, doubled each time up to the second.
  static constexpr Duration kFirstPause = seconds(1);
  static constexpr Duration kLongestPause = seconds(300);
  /// A rule that fails for longer has an alarm.
  static constexpr Duration kTolerance = seconds(15);
  /// Interval at which an alarm is resent after the receiver has rejected it.
  static constexpr Duration kRejectedRetryInterval = seconds(60);

  /// Requires: before process.connect(); process and messenger outlive the service.
  AlarmNotification(client::Process& process, Options options, Messenger& messenger);

  /// Errors: those of ServiceMember::join.
  task::Task<Result<void>> start();

  const NoticeTable& table() const { return table_; }

 private:
  tools::LoggedGroup::Options logged();
  client::Message apply(const client::Delivery& delivery);
  task::Task<void> watch_alarms();
  task::Task<void> follow(std::size_t rule);
  /// Sends what the rule has to send now. False: it could not be delivered.
  task::Task<bool> tell(std::size_t rule);
  /// Selects the alarms for the rule's next notification. Rejected alarms are resent one at a time
  /// and only when nothing else is due, so that they cannot block other alarms.
  std::vector<NoticedAlarm> next_alarms(std::size_t rule);
  bool is_needed(const Notice& notice) const;
  /// How a rule's last attempt ended: posts when it has failed for a while, and when it works.
  void note(std::size_t rule, const SendResult& sent);
  client::Message describe(std::size_t rule) const;
  std::vector<news::Standing> standing() const;

  Options options_;
  Messenger& messenger_;
  std::vector<std::uint64_t> delivered_;  ///< by this member: of each rule the last notice's number
  struct Failure {
    MonotonicTime since = kNever;  ///< kNever: it works, as far as is known
    std::string reason;
    bool is_told = false;
    std::map<std::string, MonotonicTime> retry_at;  ///< Next attempt for each rejected alarm.
  };
  std::vector<Failure> failures_;                    ///< of the rules, at this member
  std::map<std::string, MonotonicTime> not_before_;  ///< End of a requested delay, by webhook.
  NoticeTable table_;
  tools::ReplicatedData changes_;
  tools::LoggedGroup logged_;
  ServiceMember member_;
  /// At the oldest: the unacknowledged alarms by the alarm service's last answer, if any.
  std::optional<std::vector<NoticedAlarm>> open_;
};

}  // namespace cohort::services::gateways
