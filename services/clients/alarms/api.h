/// Client interface of the alarm service. The service derives alarms from the plant's news and
/// retains each alarm until it is cleared and acknowledged (docs/reference/alarms.md).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"
#include "platform/client/process.h"
#include "platform/task/task.h"
#include "services/catalog/facts.h"
#include "services/clients/operators/api.h"

namespace cohort::services::alarms {

inline constexpr const char* kGroup = "alarms";

/// Entry for durable updates: AlarmChange -> {ok, error (if not ok)}.
inline constexpr std::uint8_t kUpdateEntry = 16;
/// Entry for AlarmsQuery.
inline constexpr std::uint8_t kReadEntry = 17;

/// Maximum number of alarms that the service stores.
inline constexpr std::size_t kMaxAlarms = 5'000;
/// Maximum length of a name, reason or alarm text. Longer values are refused.
inline constexpr std::size_t kMaxTextBytes = 256;
/// Maximum time for which an alarm can be shelved.
inline constexpr std::chrono::hours kMaxShelveTime{12};

struct AlarmRow {
  std::string alarm = {};   ///< Unique name, such as "station.TRK1.1".
  std::string source = {};  ///< Affected object, such as "TRK1".
  std::string text = {};
  int priority = 3;        ///< 1 (urgent) to 4 (informational).
  std::string state = {};  ///< "unacknowledged", "acknowledged", "returned" or "shelved"
  bool active = false;
  bool first = false;  ///< True if the alarm was raised while its source had no other active alarm.
  std::uint32_t times = 1;
  WallTime raised = {};
  std::optional<WallTime> cleared = {};
  /// User who acknowledged the alarm; empty if it is unacknowledged.
  std::string acknowledged_by = {};
  std::optional<WallTime> shelved_until = {};
  std::string shelved_by = {};
  /// Empty if a released version replies; see catalog::released_alarm_facts().
  catalog::AlarmFacts facts = {};
  static void fields(auto& io, auto& x) {
    io("alarm", x.alarm), io("source", x.source), io("text", x.text), io("priority", x.priority);
    io("state", x.state), io("active", x.active), io("first", x.first), io("times", x.times);
    io("raised_ns", x.raised), io("cleared_ns", x.cleared);
    io.unless_default("acknowledged_by", x.acknowledged_by);
    io("shelved_until_ns", x.shelved_until), io.unless_default("shelved_by", x.shelved_by);
    catalog::AlarmFacts::fields(io, x.facts);
  }
};

struct Alarms {
  bool flood = false;  ///< True if the alarm rate of the last ten minutes exceeds the flood limit.
  std::vector<AlarmRow> alarms = {};  ///< Sorted by urgency, highest first.
  static void fields(auto& io, auto& x) { io("flood", x.flood), io("alarms", x.alarms); }
};
struct AlarmsQuery {
  static constexpr std::string_view kQuestion = "alarms";
  using Answer = Alarms;
  static void fields(auto&, auto&) {}
};

struct AlarmChange {
  /// The action: "acknowledge" (active or cleared alarms), "shelve" (hide for up to twelve hours),
  /// "unshelve", or "tell" (post all alarms as news).
  std::string change = {};
  std::string alarm = {};
  std::string who = {};  ///< User name. Used only if the plant has no operators service.
  std::string reason = {};
  WallTime until = {};
  WallTime at = {};
  /// Alarm state that the user saw, from sight_of(). The change is refused if the state has changed
  /// since.
  std::string seen = {};
  static void fields(auto& io, auto& x) {
    io("change", x.change), io.unless_default("alarm", x.alarm), io.unless_default("who", x.who);
    io.unless_default("reason", x.reason), io.unless_default("until_ns", x.until);
    io.unless_default("at_ns", x.at), io.unless_default("seen", x.seen);
  }
};

/// Describes the alarm's displayed state for Person::seeing(), such as "unacknowledged since
/// 2026-12-21 11:02:03.120 UTC". The text differs for each occurrence.
std::string sight_of(const AlarmRow& alarm);

/// Sends a change, through the operators service if the plant has one; `who` is then the logged-in
/// user.
/// Errors: kUnknownGroup (service not running), kRefused, any error of call().
task::Task<Result<client::Message>> command(client::Process& process, AlarmChange change,
                                            operators::Person person = {});
task::Task<Result<Alarms>> ask(client::Process& process);

}  // namespace cohort::services::alarms
