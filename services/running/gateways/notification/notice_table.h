/// The alarms that each rule has sent, and its pending notice: the same table at every member. Pure
/// (services/running/alarms/README.md).
///
/// A notice is written down before it is sent, and again once it is delivered. So another member
/// that takes over sends the same notice with the same key, and a receiver can recognise it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/result.h"
#include "platform/base/time.h"
#include "services/running/gateways/notification/messenger.h"

namespace cohort::services::gateways {

/// An unacknowledged alarm, as in the notice.
struct NoticedAlarm {
  std::string alarm;
  std::string source;
  std::string text;
  std::uint8_t priority = 3;
  WallTime raised;
  bool operator==(const NoticedAlarm&) const = default;
  static void fields(auto& io, auto& x) {
    io("alarm", x.alarm), io("source", x.source), io("text", x.text);
    io("priority", x.priority), io("raised_ns", x.raised);
  }
};

struct Notice {
  std::uint64_t number = 0;  ///< of its rule, from 1
  std::vector<NoticedAlarm> alarms;
  bool operator==(const Notice&) const = default;
};

class NoticeTable {
 public:
  static constexpr std::size_t kRules = 32;
  static constexpr std::size_t kAlarmsPerNotice = 50;
  static constexpr std::size_t kAlarms = 5'000;  ///< as many as the alarm service has
  static constexpr std::size_t kWords = 256;
  /// Value for end() in place of the delivery time, if the receiver rejected the notification.
  /// Members of all releases store the value unchanged, so their tables stay identical.
  static constexpr WallTime kRejected{-1};

  /// The alarms that the rule has to send now: new ones, and those whose repetition is due; at most
  /// kAlarmsPerNotice. Empty while a notice of the rule is pending. `open`: those that
  /// are neither acknowledged nor shelved.
  std::vector<NoticedAlarm> due(const NotificationRule& rule, const std::vector<NoticedAlarm>& open,
                                WallTime now) const;

  /// The rule's next notice. If there is no room for a new rule, those go that are not among
  /// `rules`, the plant file's. Errors: kRefused (one is pending), kLimit, kInvalidArgument.
  Result<void> begin(const std::string& rule, std::vector<NoticedAlarm> alarms,
                     const std::set<std::string>& rules);
  /// It is delivered, or not needed any more. One that is not pending is no error.
  void end(const std::string& rule, std::uint64_t number, WallTime at);
  /// It was acknowledged, or it is gone: should it come again, it is sent at once.
  void forget(const std::string& alarm);

  /// Null: none.
  const Notice* pending(const std::string& rule) const;
  /// Returns the alarms whose last notification was rejected. due() excludes them.
  std::set<std::string> rejected(const std::string& rule) const;
  /// Alarms that were sent and are not among `open` any more.
  std::vector<std::string> settled(const std::vector<NoticedAlarm>& open) const;

  Bytes encode() const;
  /// Errors: kMalformed; then the table is as it was.
  Result<void> decode(ByteView bytes);

  bool operator==(const NoticeTable&) const = default;

 private:
  struct Told {
    std::uint64_t last_number = 0;
    std::optional<Notice> pending;
    std::map<std::string, WallTime> alarms;  ///< when each was last sent
    bool operator==(const Told&) const = default;
  };
  std::map<std::string, Told> rules_;
};

}  // namespace cohort::services::gateways
