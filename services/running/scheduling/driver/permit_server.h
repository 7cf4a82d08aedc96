/// Answers the station services' requests for start permits (station_service::kPermitEntry).
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "services/clients/station_service/api.h"
#include "services/running/scheduling/driver/driver_context.h"

namespace cohort::services::scheduling {

class PermitServer {
 public:
  explicit PermitServer(std::shared_ptr<DriverContext> context) : context_(std::move(context)) {}

  /// Handles a permit request, replying only after the reported state is durable.
  /// Requires: this object outlives the task.
  task::Task<void> serve(client::Delivery request);

 private:
  /// Decides whether to grant the permit. Returns nullopt if this member cannot answer the request.
  task::Task<std::optional<station_service::PermitReply>> decide(
      station_service::PermitRequest request);
  station_service::PermitReply check_orders(const station_service::PermitRequest& request) const;
  /// Returns the outstanding order with this number and key, or null.
  const dispatch::Order* find_order(std::uint64_t number, const std::string& key) const;
  /// Returns the reason why a permit cannot be granted for the order yet, or an empty string.
  std::string reason_to_wait(const dispatch::Order& order);

  std::shared_ptr<DriverContext> context_;
  MonotonicTime first_request_ = kNever;
};

}  // namespace cohort::services::scheduling
