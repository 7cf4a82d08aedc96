/// The receivers of alarms, and the ways by which notices get to them.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include "platform/base/result.h"
#include "platform/base/time.h"
#include "platform/task/task.h"

namespace cohort::services::gateways {

/// Layout of a notification. The default is Cohort's JSON for a webhook and text for a command.
enum class NoticeFormat : std::uint8_t { kPlain, kSlack, kTeams, kGoogleChat, kDiscord, kEmail };

struct NotificationRule {
  std::string name;
  std::string alarms = "*";               ///< a pattern of their names, as for news: "station.*"
  std::uint8_t priority = 2;              ///< alarms at least so urgent; 1 is the most urgent
  Duration repeat{0};                     ///< until they are acknowledged; 0: sent once
  std::string webhook = {};               ///< a URL that is sent a POST; or:
  std::vector<std::string> command = {};  ///< a program and its arguments, given a text
  std::filesystem::path token_file = {};  ///< whose first line the webhook wants as a token
  std::filesystem::path authority = {};   ///< PEM: whom the webhook's certificate is from; empty:
                                          ///< one that this host trusts
  NoticeFormat format = NoticeFormat::kPlain;
  std::string proxy = {};  ///< URL of the webhook's proxy; empty to use the environment's.
};

struct Letter {
  std::string key;   ///< the same whenever this notice is sent, and of no other one
  std::string body;  ///< Request body for a webhook, or standard input for a command.
};

struct SendError : Error {
  SendError(Error error, Duration delay = {}) : Error(std::move(error)), retry_after(delay) {}
  Duration retry_after;  ///< Time for which the receiver has asked not to be contacted.
};
using SendResult = std::expected<void, SendError>;

class Messenger {
 public:
  virtual ~Messenger() = default;
  /// Delivers a notification to the rule's webhook or command.
  /// Errors: kRefused if the receiver rejected this notification but may accept others; kIo if the
  /// receiver is unavailable or misconfigured, or the outcome is unknown.
  /// Blocks: never the loop; the task ends within half a minute.
  virtual task::Task<SendResult> send(NotificationRule rule, Letter letter) = 0;
};

}  // namespace cohort::services::gateways
