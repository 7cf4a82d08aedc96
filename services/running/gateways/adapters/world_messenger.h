/// Delivers notices by webhook (libcurl) and by commands, a few at a time, in threads of their own.
#pragma once

#include <atomic>
#include <boost/asio/thread_pool.hpp>

#include "platform/net/runtime.h"
#include "platform/task/scheduler.h"
#include "services/running/gateways/notification/messenger.h"

namespace cohort::services::gateways {

class WorldMessenger : public Messenger {
 public:
  static constexpr std::size_t kAtOnce = 4;
  static constexpr Duration kWebhookPatience = seconds(10);
  static constexpr Duration kCommandPatience = seconds(30);
  /// Longest delay that a Retry-After header can demand, because alarms must not wait for days.
  static constexpr Duration kMaxRetryAfter = seconds(3'600);
  /// Maximum length of the receiver's response that an error quotes.
  static constexpr std::size_t kMaxResponseBytes = 400;

  /// Requires: both outlive the messenger.
  WorldMessenger(net::Runtime& runtime, task::Scheduler& scheduler);
  /// What is under way is broken off. Blocks: for a second at most.
  ~WorldMessenger() override;

  task::Task<SendResult> send(NotificationRule rule, Letter letter) override;

 private:
  net::Runtime& runtime_;
  task::Scheduler& scheduler_;
  std::atomic<bool> stopping_ = false;
  boost::asio::thread_pool threads_{kAtOnce};
};

// ---- what the threads do

/// Posts the letter's body, with its key as the Idempotency-Key header.
/// Errors: see Messenger::send(). Blocks: until the response, kWebhookPatience or `stopping`.
SendResult post_webhook(const NotificationRule& rule, const Letter& letter,
                        const std::atomic<bool>& stopping);
/// Runs the rule's command with the letter's body as input and its key in COHORT_NOTICE.
/// Errors: see Messenger::send(). Blocks: until the command exits. The command is killed after
/// kCommandPatience or when `stopping` is set.
Result<void> run_mail_command(const NotificationRule& rule, const Letter& letter,
                              const std::atomic<bool>& stopping);

}  // namespace cohort::services::gateways
