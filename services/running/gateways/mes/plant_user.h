/// The gateway as one of the plant's users: in a plant with users, commands need a log-in
/// (docs/guide/operators.md).
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "platform/client/process.h"
#include "services/clients/operators/api.h"

namespace cohort::services::gateways {

class PlantUser {
 public:
  struct Options {
    std::string name;  ///< empty: the plant has no users, or the gateway only reads
    std::string password;
    std::function<WallTime()> wall_now;
    std::function<void(std::string_view)> log;
  };
  static constexpr Duration kRetry = seconds(5);

  /// Requires: the process outlives the user.
  PlantUser(client::Process& process, Options options)
      : process_(process), options_(std::move(options)) {}

  /// Logs in, and again before the session ends, as long as the process lives.
  task::Task<void> stay_logged_in();

  /// The sender of the gateway's commands; without a log-in, one without a name.
  const operators::Person& person() const { return person_; }
  /// A command was refused. True if its session has ended before its time, as when a clock is set:
  /// the next log-in follows within kRetry.
  bool is_to_log_in(const Error& refusal);

 private:
  /// How long until the next time.
  task::Task<Duration> log_in();

  client::Process& process_;
  Options options_;
  operators::Person person_;
  bool has_session_ended_ = false;
  std::string last_fault_;  ///< logged once
};

}  // namespace cohort::services::gateways
