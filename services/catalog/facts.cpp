#include "services/catalog/facts.h"

#include <algorithm>
#include <array>

#include "services/catalog/pattern.h"

namespace cohort::services::catalog {
namespace {

using enum AlarmKind;

constexpr std::string_view kScheduling = "scheduling";
constexpr std::string_view kSupervisor = "remote-execution";

/// The first matching pattern determines an alarm's kind.
constexpr auto kKinds = std::to_array<AlarmKindInfo>({
    {kHostLost, "host-lost", "site.{#site}.lost", "alarms"},
    {kHostDisk, "disk-filling", "site.{#site}.disk", kSupervisor},
    {kHostDiskLow, "disk-low", "site.{#site}.disk-short", kSupervisor},
    {kHostReadings, "sensor-store", "site.{#site}.sensors", "sensors"},
    {kHostRecordRetention, "record-retention", "site.{#site}.retention-record", "recorder"},
    {kHostRetention, "history-retention", "site.{#site}.retention-{class}", "sensors"},
    {kHostAudit, "audit-trail", "site.{#site}.audit", "operators"},
    {kHostArchive, "lot-archive", "site.{#site}.archive", kScheduling},
    {kHostBackup, "backup-failed", "site.{#site}.backup", kSupervisor},
    {kHostCertificate, "certificate", "site.{#site}.certificate-{use}", kSupervisor},
    {kHostClock, "no-time-source", "site.{#site}.clock", "clock"},
    {kHostNews, "news-dropped", "site.{#site}.news", "news"},
    {kClockSuspected, "clock-suspect", "site.{#site}.clock-suspects {name}", "clock"},
    {kNetworkPath, "network-path", "site.{#site}.path-{#path}-to-{#peer}", kSupervisor},
    {kMemberHung, "member-hung", "site.{#site}.hung-{service}", kSupervisor},
    {kServiceMembers, "too-few-members", "service.{name}.members", "alarms"},
    {kServiceRestart, "restart-abandoned", "service.{name}.restart-{#site}", "alarms"},
    {kStationSilent, "station-silent", "station.{station}.silent", kScheduling},
    {kStationObstacle, "station-obstacle", "station.{station}.obstacle", kScheduling},
    {kStationMessages, "station-messages", "station.{station}.messages", "station"},
    {kStationProfile, "station-profile", "station.{station}.profile", "station"},
    {kStationReadings, "station-readings", "station.{station}.readings", "sensors"},
    {kStationAlarm, "station-alarm", "station.{+station}.{id}", "station"},
    {kSensorLimit, "sensor-limit", "sensor.{+name}.{side}", "sensors"},
    {kSensorCapacity, "sensor-capacity", "sensors.capacity", "sensors"},
    {kDeviceSilent, "device-silent", "device.{name}.silent", "sensors"},
    {kLotHeld, "lot-held", "lot.{lot}.held", kScheduling},
    {kLotQueueTime, "queue-time", "lot.{lot}.queue-{#from}-{#to}", kScheduling},
    {kChartViolation, "chart-violation", "chart.{name}.violation", "charts"},
    {kChartHoldFailed, "chart-hold-failed", "chart.{name}.hold-failed", "charts"},
    {kChartStalled, "chart-stalled", "chart.{name}.stalled", "charts"},
    {kPlantLots, "lot-limit", "plant.lots", kScheduling},
    {kPlantFile, "plant-file", "plant.file", kScheduling},
    {kPlantClock, "outage-unknown", "plant.clock", kScheduling},
    {kPlantLog, "forced-recovery", "plant.log", kScheduling},
    {kPlantPaused, "plant-paused", "plant.paused", kScheduling},
    {kPlantRestored, "restored", "plant.restored", kScheduling},
    {kPlantLostPeriod, "lost-period", "plant.lost-period-{#number}", kScheduling},
    {kPlantClockBehind, "clock-behind", "plant.clock-behind", kScheduling},
    {kJobStalled, "job-stalled", "plant.stalled.{station}", kScheduling},
    {kJobsUnverified, "jobs-unverified", "plant.unverified.{station}", kScheduling},
    {kStockerInventory, "stocker-inventory", "plant.inventory.{station}", kScheduling},
    {kPmSignOff, "pm-sign-off", "plant.pm-sign-off.{station}", kScheduling},
    {kBlockedByPm, "blocked-by-pm", "plant.pm.{station}", kScheduling},
    {kBlockedByStation, "blocked-by-station", "plant.station.{station}", kScheduling},
    {kBlockedByVehicle, "blocked-by-vehicle", "plant.vehicle.{station}", kScheduling},
    {kBlockedByStocker, "blocked-by-stocker", "plant.full-stocker.{station}", kScheduling},
    {kBlockedByPorts, "blocked-by-ports", "plant.ports.{station}", kScheduling},
    {kBlockedByDedication, "blocked-by-dedication", "plant.dedication.{station}", kScheduling},
    {kBlockedByQualification, "blocked-by-qualification", "plant.qualification.{name}",
     kScheduling},
    {kBlockedByRecipe, "blocked-by-recipe", "plant.recipe.{name}", kScheduling},
    {kBlockedByReticle, "blocked-by-reticle", "plant.reticle.{name}", kScheduling},
    {kBlockedByResist, "blocked-by-resist", "plant.resist.{name}", kScheduling},
    {kBlockedByChart, "blocked-by-chart", "plant.chart.{name}", kScheduling},
    {kLongWait, "long-wait", "plant.long-wait.{name}", kScheduling},
    {kForwardingRejected, "forwarding-rejected", "forwarding.{name}.rejected",
     "history-forwarding"},
    {kForwardingDegraded, "forwarding-degraded", "forwarding.{name}.degraded",
     "history-forwarding"},
    {kForwarding, "forwarding-failed", "forwarding.{name}", "history-forwarding"},
    {kNotification, "notification-failed", "notification.{name}", "alarm-notification"},
    {kMqttBroker, "mqtt-failed", "mqtt.broker", "mqtt-gateway"},
    {kMqttRejected, "mqtt-rejected", "mqtt.rejected", "mqtt-gateway"},
    {kAlarmsFull, "alarms-full", "alarms.full", "alarms"},
    {kAlarmsNews, "news-skipped", "alarms.news", "alarms"},
});
static_assert(kKinds.size() + 1 == static_cast<std::size_t>(kMemberFailed),
              "every kind that the alarm service reports needs a row");

struct Match {
  const AlarmKindInfo* info = nullptr;
  Arguments parts = {};
};

Match match_name(std::string_view alarm) {
  for (const AlarmKindInfo& info : kKinds) {
    if (auto parts = match_pattern(info.pattern, alarm)) return {&info, std::move(*parts)};
  }
  return {};
}

}  // namespace

std::string format_command_line(const Recommendation& recommended) {
  const Command* const command = find_command(recommended.command);
  return command == nullptr ? std::string() : format_command_line(*command, recommended.arguments);
}

Recommendation recommend_for_hold(HoldKind kind, const std::string& lot, std::int64_t hold) {
  if (kind == HoldKind::kLotName) return {"lots cancel", {{"lot", lot}}};
  Recommendation release{"lots release-hold", {{"lot", lot}}};
  if (hold != 0) release.arguments["hold"] = std::to_string(hold);
  return release;
}

std::span<const AlarmKindInfo> alarm_kinds() {
  return kKinds;
}

AlarmKind find_alarm_kind(std::string_view name) {
  const auto* const found = std::ranges::find(kKinds, name, &AlarmKindInfo::name);
  return found == kKinds.end() ? kUnknown : found->kind;
}

AlarmName parse_alarm_name(std::string_view alarm) {
  const auto [info, parts] = match_name(alarm);
  // A pattern has at most one of the three subjects.
  return {info, text_of(parts, "name") + text_of(parts, "station") + text_of(parts, "lot"),
          static_cast<int>(integer_of(parts, "site").value_or(0)),
          static_cast<int>(integer_of(parts, "peer").value_or(0))};
}

AlarmFacts alarm_facts_of(std::string_view alarm) {
  if (alarm.empty()) return {};
  const auto [info, parts] = match_name(alarm);
  if (info == nullptr) return {std::string(kUnknownKind)};
  AlarmFacts facts{std::string(info->name), std::string(info->origin), text_of(parts, "station")};
  if (parts.contains("lot")) facts.lots = {text_of(parts, "lot")};
  if (info->kind == kSensorLimit) {
    // A sensor's name starts with its station's name.
    const std::string sensor = text_of(parts, "name");
    if (sensor.contains('.')) facts.station = sensor.substr(0, sensor.find('.'));
  }
  if (info->kind == kLotQueueTime) {
    facts.recommended = {"lots expedite", {{"lot", facts.lots.front()}, {"priority", "hot"}}};
  }
  return facts;
}

}  // namespace cohort::services::catalog
