/// What a service of vehicles does more for its orders, the moves: it makes their ways free, gives
/// back the blocks that a vehicle has left, and ends a move that is not wanted any more.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "platform/client/process.h"
#include "platform/task/event.h"
#include "platform/task/one_shot.h"
#include "platform/task/task.h"
#include "services/member/service_member.h"
#include "services/station_service/obstacle_reports.h"
#include "services/station_service/order_table.h"
#include "services/station_service/permit_client.h"
#include "services/transport/blocks.h"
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
    task::Event& changed;  ///< pulsed when the table or the view has changed
  };
  /// Requires: all outlive the object, and it the tasks.
  explicit Moves(Parts parts) : parts_(parts) {}

  /// For a vehicle that has not begun. Empty: it may depart, or has. Else the order ends in this
  /// way.
  task::Task<std::optional<client::Message>> clear_way(Order order, stations::Equipment* vehicle);
  /// Returns once the vehicle has reported the end of the job, or is not waited for any more.
  task::Task<stations::JobStatus> end_of(Order order, stations::Equipment* vehicle);
  /// The answer to the question "blocks" of protocol.h.
  client::Message describe_blocks() const;

 private:
  /// The vehicle has come to these areas: the blocks that it has left are free for others.
  void tell_way(const Order& order, const std::vector<std::string>& areas);
  task::Task<void> watch(Order order, stations::Equipment* vehicle,
                         task::OneShot<stations::JobStatus> end);

  Parts parts_;
};

}  // namespace cohort::services::station_service
