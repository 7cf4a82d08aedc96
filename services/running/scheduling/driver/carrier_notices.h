/// Sends each tool's load port assignments to its station service, which announces the carriers
/// before they arrive. Updates are idempotent and retried until acknowledged. They are sent on
/// every change, after a driver failover, and after the station service restarts.
#pragma once

#include <functional>
#include <memory>

#include "services/running/member/service_member.h"
#include "services/running/scheduling/state/state.h"

namespace cohort::services::scheduling {

class CarrierNotices {
 public:
  /// `drives` returns true while this member is the driver. Requires: all arguments outlive the
  /// object.
  CarrierNotices(ServiceMember& member, const SchedulingState& state, std::function<bool()> drives);
  ~CarrierNotices();
  CarrierNotices(const CarrierNotices&) = delete;
  CarrierNotices& operator=(const CarrierNotices&) = delete;

  void start();
  /// Marks the tools that may need an update. Must be called after every command.
  void on_command(const dispatch::ChangedRows& changed);

 private:
  struct Shared;
  std::shared_ptr<Shared> shared_;
};

}  // namespace cohort::services::scheduling
