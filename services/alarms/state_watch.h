/// At the oldest member of the alarm service: asks those who watch over the plant what holds, every
/// few seconds and whenever news say that something has changed, and hands in what the table of
/// alarms lacks.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "services/alarms/alarm_table.h"
#include "services/alarms/picture.h"
#include "services/member/service_member.h"

namespace cohort::services::alarms {

class StateWatch {
 public:
  struct Options {
    const AlarmTable* table = nullptr;  ///< this member's
    Minimums minimums;
    /// Gives causes to all members by one update. False: they are found again at the next look.
    std::function<task::Task<bool>(std::vector<Cause>)> hand_in;
  };
  static constexpr Duration kPeriod = seconds(5);
  /// A site that starts anew is not lost, nor is a service.
  static constexpr Duration kSitePatience = seconds(10);
  static constexpr Duration kServicePatience = seconds(30);

  /// Requires: the member and the options' table outlive the watch.
  StateWatch(ServiceMember& member, Options options);
  ~StateWatch();
  StateWatch(const StateWatch&) = delete;
  StateWatch& operator=(const StateWatch&) = delete;

  /// After the member's join.
  void start();
  /// News say that this may have begun, or be over.
  void look_soon(std::string_view alarm);
  /// False until this member, as the oldest, has looked at everything once.
  bool has_looked() const;
  /// True if the picture says whether it is active, so that news are only a reason to look. A
  /// service that has lost a member has its alarm at once, by the news of it.
  bool decides(const std::string& alarm) const;
  /// Returns the newest rules that every host of the plant knows.
  Rules rules() const;

 private:
  struct Parts;
  std::shared_ptr<Parts> parts_;
};

}  // namespace cohort::services::alarms
