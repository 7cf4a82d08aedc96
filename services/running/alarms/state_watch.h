/// Polls the services for alarm conditions and submits corrections to the alarm table. Runs on the
/// oldest member, every few seconds and whenever news indicates a change.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "services/running/alarms/alarm_table.h"
#include "services/running/alarms/condition_tracker.h"
#include "services/running/member/service_member.h"

namespace cohort::services::alarms {

class StateWatch {
 public:
  struct Options {
    const AlarmTable* table = nullptr;  ///< This member's copy of the table.
    Minimums minimums;
    /// Callback that sends alarm changes to all members in one update. If it returns false, the
    /// update is retried at the next poll.
    std::function<task::Task<bool>(std::vector<Cause>)> hand_in;
    /// Returns true if an earlier update was announced but never applied. Any update discards it.
    std::function<bool()> has_unfinished_update;
  };
  static constexpr Duration kPeriod = seconds(5);
  /// Grace periods that let a site or service restart without raising an alarm.
  static constexpr Duration kSiteGracePeriod = seconds(10);
  static constexpr Duration kServiceGracePeriod = seconds(30);

  /// Requires: `member` and `options.table` outlive this object.
  StateWatch(ServiceMember& member, Options options);
  ~StateWatch();
  StateWatch(const StateWatch&) = delete;
  StateWatch& operator=(const StateWatch&) = delete;

  /// Starts polling. Call after the member has joined.
  void start();
  /// Schedules an early poll. Called when a news event indicates that the alarm may have changed.
  void poll_soon(std::string_view alarm);
  /// Returns true if this member has completed a full poll since becoming the oldest member.
  bool has_polled() const;
  /// Returns true if the alarm's state is determined by polling, so that a news event only triggers
  /// a poll. Alarms for lost service members are an exception: a news event raises them
  /// immediately.
  bool decides(const std::string& alarm) const;
  /// Returns the newest version of the alarm rules that all hosts support.
  Rules rules() const;

 private:
  struct Impl;
  std::shared_ptr<Impl> impl_;
};

}  // namespace cohort::services::alarms
