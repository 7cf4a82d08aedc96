/// The receivers of alarms, and the ways by which notices get to them.
#pragma once

#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "platform/base/result.h"
#include "platform/base/time.h"
#include "platform/task/task.h"

namespace cohort::services::gateways {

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
};

struct Letter {
  std::string key;   ///< the same whenever this notice is sent, and of no other one
  std::string text;  ///< for people
  std::string json;  ///< for webhooks
};

class Messenger {
 public:
  virtual ~Messenger() = default;
  /// Delivers by the rule's way. Errors: kIo: it was not accepted, or that is unknown; send it
  /// again. Blocks: never the loop; the task ends within half a minute.
  virtual task::Task<Result<void>> send(NotificationRule rule, Letter letter) = 0;
};

}  // namespace cohort::services::gateways
