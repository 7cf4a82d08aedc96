/// Announces inbound carriers to tools, and cancels the announcement if a carrier is diverted
/// (expected_carriers.h). Announcements are sent by the member that owns the link to the tool. Each
/// announcement is replicated before it is sent, so that it is not duplicated after a failover.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "platform/task/task.h"
#include "platform/tools/replicated_data.h"
#include "services/running/member/service_member.h"
#include "services/running/station_service/order_table.h"
#include "stations/equipment.h"

namespace cohort::services::station_service {

class CarrierAnnouncer {
 public:
  struct Parts {
    ServiceMember& member;
    const std::map<std::string, stations::Equipment*>& stations;
    const OrderTable& table;
    tools::ReplicatedData& changes;  ///< Replicates updates to `table`.
  };
  /// Requires: everything referenced by `parts` outlives this object.
  explicit CarrierAnnouncer(Parts parts);
  ~CarrierAnnouncer();
  CarrierAnnouncer(const CarrierAnnouncer&) = delete;
  CarrierAnnouncer& operator=(const CarrierAnnouncer&) = delete;

  /// Starts sending announcements. Requires: this member has joined.
  void start();
  /// Sends the station's announcements that are due. Call when its expected carriers change.
  void update(const std::string& station);
  /// Schedules the carrier announcements to be resent after a reconnect, because the tool may have
  /// lost them.
  void on_reconnect(const std::string& station);
  /// Waits until no announcement for the order's lots is in flight. Requires: the order is in the
  /// table, which prevents new announcements.
  task::Task<void> wait_until_idle(Order order);

 private:
  struct Shared;
  std::shared_ptr<Shared> shared_;
};

}  // namespace cohort::services::station_service
