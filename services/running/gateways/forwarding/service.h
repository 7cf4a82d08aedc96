/// One member of the forwarding: the replicated table of how far each sink has come, kept over the
/// death of all members, and, at one of them, the couriers (docs/guide/forwarding.md).
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "platform/client/process.h"
#include "platform/tools/logged_group.h"
#include "platform/tools/replicated_data.h"
#include "sensors/forward/sink.h"
#include "services/running/gateways/forwarding/couriers.h"
#include "services/running/gateways/forwarding/sink_table.h"
#include "services/running/member/service_member.h"

namespace cohort::services::gateways {

class HistoryForwarding {
 public:
  static constexpr Duration kStep = millis(500);
  /// How often a mark that moves is written down. So much is sent again if a member fails.
  static constexpr Duration kMarkPeriod = seconds(5);
  static constexpr Duration kLinkPollInterval = seconds(2);
  /// Time for which the alarm stays active after a sink's last rejection.
  static constexpr Duration kRejectionAlarmDuration = seconds(60);

  /// Requires: before process.connect(); process and couriers outlive the service.
  HistoryForwarding(client::Process& process, MemberOptions options,
                    std::vector<sensors::SinkSettings> sinks, Couriers& couriers);
  ~HistoryForwarding();

  /// Errors: those of ServiceMember::join.
  task::Task<Result<void>> start();

 private:
  tools::LoggedGroup::Options logged();
  client::Message apply(const client::Delivery& delivery);
  client::Message answer() const;
  task::Task<void> run();
  /// The member beside the oldest of the sensor stores, because that store has missed the least.
  task::Task<void> look_for_duty();
  void begin();
  void end();
  void on_report(const std::string& sink, const sensors::SinkReport& report);
  /// Polls the stations' link states while this member forwards.
  task::Task<void> poll_links();
  task::Task<void> write_down();
  /// Posts losses, and their end, as news.
  void tell(const std::string& sink, const SinkRow& row);
  std::vector<news::Standing> standing() const;

  std::vector<sensors::SinkSettings> sinks_;
  Couriers& couriers_;
  std::function<WallTime()> wall_now_;
  SinkTable table_;
  tools::ReplicatedData changes_;
  tools::LoggedGroup logged_;
  ServiceMember member_;
  std::optional<ProcessId> on_duty_;
  bool forwards_ = false;
  std::map<std::string, sensors::SinkReport> reports_;  ///< this member's couriers'
  struct RejectionAlarm {
    std::string reason;
    MonotonicTime next_update;  ///< Earliest time for a new reason, to limit log and alarm traffic.
    MonotonicTime end;
  };
  std::map<std::string, RejectionAlarm> rejection_alarms_;  ///< This member's alarms, by sink.
  MonotonicTime written_at_{};
};

}  // namespace cohort::services::gateways
