/// The fields from which programs decide what an alarm means and how to respond to it
/// (docs/reference/alarms.md).
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "services/catalog/arguments.h"
#include "services/catalog/hold_kind.h"

namespace cohort::services::catalog {

/// A command that resolves a hold or an alarm. The user supplies the missing arguments.
struct Recommendation {
  std::string command = {};  ///< Command::name; empty if there is no recommendation.
  Arguments arguments = {};
  bool operator==(const Recommendation&) const = default;

  struct Argument {
    std::string name;
    std::string value;
    static void fields(auto& io, auto& x) { io("name", x.name), io("value", x.value); }
  };
  template <typename Self>
  static void fields(auto& io, Self& x) {
    std::vector<Argument> list;
    list.reserve(x.arguments.size());
    for (const auto& [name, value] : x.arguments) list.push_back({name, value});
    io("command", x.command), io("arguments", list);
    if constexpr (!std::is_const_v<Self>) {
      for (const Argument& argument : list) x.arguments[argument.name] = argument.value;
    }
  }
};

/// Formats the command for a shell. Returns an empty string if this version has no such command.
std::string format_command_line(const Recommendation& recommended);

/// Returns the command that ends a hold, for a lot that has no job with an unknown outcome. `hold`
/// is zero if the hold's number is unknown.
Recommendation recommend_for_hold(HoldKind kind, const std::string& lot, std::int64_t hold);

enum class AlarmKind : std::uint8_t {
  kUnknown,  ///< A kind that a later version has introduced.
  kHostLost,
  kHostDisk,
  kHostDiskLow,
  kHostReadings,
  kHostRecordRetention,
  kHostRetention,
  kHostAudit,
  kHostArchive,
  kHostBackup,
  kHostCertificate,
  kHostClock,
  kHostNews,
  kClockSuspected,
  kNetworkPath,
  kMemberHung,
  kServiceMembers,
  kServiceRestart,
  kStationSilent,
  kStationObstacle,
  kStationMessages,
  kStationProfile,
  kStationReadings,
  kStationAlarm,
  kSensorLimit,
  kSensorCapacity,
  kDeviceSilent,
  kLotHeld,
  kLotQueueTime,
  kChartViolation,
  kChartHoldFailed,
  kChartStalled,
  kPlantLots,
  kPlantFile,
  kPlantClock,
  kPlantLog,
  kPlantPaused,
  kPlantRestored,
  kPlantLostPeriod,
  kPlantClockBehind,
  kJobStalled,
  kJobsUnverified,
  kStockerInventory,
  kPmSignOff,
  kBlockedByPm,
  kBlockedByStation,
  kBlockedByVehicle,
  kBlockedByStocker,
  kBlockedByPorts,
  kBlockedByDedication,
  kBlockedByQualification,
  kBlockedByRecipe,
  kBlockedByReticle,
  kBlockedByResist,
  kLongWait,
  kBlockedByChart,
  kForwardingRejected,
  kForwardingDegraded,
  kForwarding,
  kNotification,
  kMqttBroker,
  kMqttRejected,
  kAlarmsFull,
  kAlarmsNews,
  // The alarm service cannot report the last two, so the console detects them.
  kMemberFailed,
  kNoQuorum,
};

struct AlarmKindInfo {
  AlarmKind kind = AlarmKind::kUnknown;
  std::string_view name;     ///< Stable value of AlarmFacts::kind.
  std::string_view pattern;  ///< Form of the alarms' names (pattern.h).
  std::string_view origin;
};

/// Returns the kinds that the alarm service can report, except kUnknown.
std::span<const AlarmKindInfo> alarm_kinds();
/// Returns the kind with this stable name, or kUnknown.
AlarmKind find_alarm_kind(std::string_view name);

/// The parts of an alarm's name. Names are stable, unlike texts (docs/stability.md).
struct AlarmName {
  const AlarmKindInfo* info = nullptr;  ///< Null if this version does not know the form.
  /// The affected lot, station, sensor, service or other object; empty for a host or the plant.
  std::string subject = {};
  int site = 0;
  int peer = 0;  ///< Site at the other end of a network path.
};
AlarmName parse_alarm_name(std::string_view alarm);

struct HoldEntry {
  std::int64_t hold = 0;  ///< Hold number; zero if a released version raised the alarm.
  std::string kind = {};  ///< One of kHoldKindNames, or a kind of a later version.
  bool operator==(const HoldEntry&) const = default;
  static void fields(auto& io, auto& x) { io.unless_default("hold", x.hold), io("kind", x.kind); }
};

/// Value of AlarmFacts::kind if neither the sender nor the alarm's name gives a kind.
inline constexpr std::string_view kUnknownKind = "unknown";

struct AlarmFacts {
  static constexpr std::size_t kMaxLots = 10;

  /// AlarmKindInfo::name, kUnknownKind, or a kind of a later version. Empty in data from released
  /// versions; see released_alarm_facts().
  std::string kind = {};
  /// The service that detected the condition, "station", or kUserOrigin for a lot that has only
  /// users' holds.
  std::string origin = {};
  std::string station = {};
  std::vector<std::string> lots = {};  ///< Up to kMaxLots of the affected lots.
  std::vector<HoldEntry> holds = {};   ///< A held lot's holds in effect, the leading one first.
  Recommendation recommended = {};
  bool operator==(const AlarmFacts&) const = default;

  template <typename Self>
  static void fields(auto& io, Self& x) {
    io.unless_default("kind", x.kind), io.unless_default("origin", x.origin);
    io.unless_default("station", x.station);
    if (!std::is_const_v<Self> || !x.lots.empty()) io.each("lots", "name", x.lots);
    io.unless_default("holds", x.holds), io.unless_default("recommended", x.recommended);
  }
};

/// Returns the facts that follow from an alarm's name, or empty facts for an empty name. The
/// service that raises the alarm adds the others.
AlarmFacts alarm_facts_of(std::string_view alarm);

}  // namespace cohort::services::catalog
