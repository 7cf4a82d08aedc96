/// Transfer handling for the transport service. Reserves each vehicle's path, releases the blocks
/// that the vehicle has passed, and ends withdrawn transfers.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "platform/client/process.h"
#include "platform/task/one_shot.h"
#include "platform/task/task.h"
#include "services/clients/transport/blocks/blocks.h"
#include "services/running/member/service_member.h"
#include "services/running/station_service/obstacle_reports.h"
#include "services/running/station_service/order_signals.h"
#include "services/running/station_service/order_table.h"
#include "services/running/station_service/permit_client.h"
#include "stations/equipment.h"

namespace cohort::services::station_service {

class Moves {
 public:
  struct Parts {
    ServiceMember& member;
    const OrderTable& table;
    const PermitClient& permits;
    transport::Blocks& blocks;
    ObstacleReports& reports;
    OrderSignals& changed;  ///< Notified when an order or the view changes.
  };
  /// Requires: everything referenced by `parts` outlives this object, and this object outlives its
  /// tasks.
  explicit Moves(Parts parts) : parts_(parts) {}

  /// Reserves the vehicle's path. Returns nullopt if the vehicle may depart or has already
  /// departed; otherwise returns the order's final result.
  task::Task<std::optional<client::Message>> reserve_path(Order order,
                                                          stations::Equipment* vehicle);
  /// Waits until the vehicle reports the end of the job, or the job is abandoned.
  task::Task<stations::JobStatus> end_of(Order order, stations::Equipment* vehicle);
  /// Builds the reply to a BlocksQuery (api.h).
  client::Message describe_blocks() const;

 private:
  /// Reports the areas that the vehicle has reached, so that the blocks it has passed are released.
  void report_progress(const Order& order, const std::vector<std::string>& areas);
  task::Task<void> watch(Order order, stations::Equipment* vehicle,
                         task::OneShot<stations::JobStatus> end);

  Parts parts_;
};

}  // namespace cohort::services::station_service
