#include "services/running/gateways/adapters/world_messenger.h"

#include <curl/curl.h>

#include <boost/asio/post.hpp>

#include "platform/task/one_shot.h"

namespace cohort::services::gateways {

WorldMessenger::WorldMessenger(net::Runtime& runtime, task::Scheduler& scheduler)
    : runtime_(runtime), scheduler_(scheduler) {
  curl_global_init(CURL_GLOBAL_DEFAULT);  // before there are threads
}

WorldMessenger::~WorldMessenger() {
  stopping_ = true;
  threads_.join();
  curl_global_cleanup();
}

task::Task<SendResult> WorldMessenger::send(NotificationRule rule, Letter letter) {
  const task::OneShot<SendResult> done(scheduler_);
  boost::asio::post(threads_, [this, done, rule = std::move(rule), letter = std::move(letter)] {
    SendResult sent = rule.command.empty() ? post_webhook(rule, letter, stopping_)
                                           : SendResult(run_mail_command(rule, letter, stopping_));
    runtime_.post([done, sent = std::move(sent)]() mutable {
      task::OneShot<SendResult>(done).set(std::move(sent));
    });
  });
  co_return co_await done.wait();
}

}  // namespace cohort::services::gateways
