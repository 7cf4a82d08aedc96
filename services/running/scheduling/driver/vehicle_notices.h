/// The messages of scheduling's driver to the transport service beside orders: withdrawn moves, and
/// vehicles that no order waits for. Sent until they are acknowledged, and again by the next
/// driver: a second time has no effect.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>

#include "platform/client/process.h"
#include "services/running/member/service_member.h"
#include "services/running/scheduling/state/state.h"

namespace cohort::services::scheduling {

class VehicleNotices {
 public:
  /// `drives`: whether this member speaks for scheduling now.
  /// Requires: all outlive the object.
  VehicleNotices(ServiceMember& member, SchedulingState& state, std::function<bool()> drives);
  ~VehicleNotices();
  VehicleNotices(const VehicleNotices&) = delete;
  VehicleNotices& operator=(const VehicleNotices&) = delete;

  void start();
  /// Must be called after every command.
  void on_command(const dispatch::Command& command);

 private:
  struct Shared;
  task::Task<void> run(std::shared_ptr<Shared> shared);
  task::Task<bool> tell(client::Message change);
  client::Message withdrawal_of(const dispatch::Order& order) const;

  ServiceMember& member_;
  SchedulingState& state_;
  std::function<bool()> drives_;
  std::shared_ptr<Shared> shared_;
};

}  // namespace cohort::services::scheduling
