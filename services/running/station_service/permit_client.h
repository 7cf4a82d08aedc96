/// Client that station services use to request start permits (docs/rules/jobs.md). It also
/// polls the scheduling service for closed orders, so that a coordinator never waits indefinitely
/// for a failed station.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "platform/client/process.h"
#include "platform/task/task.h"
#include "services/running/station_service/order_table.h"

namespace cohort::services::station_service {

class PermitClient {
 public:
  /// `on_closed` is called when a closed order is detected, and `on_abort_refused` when a tool
  /// rejects the abort of a job.
  /// Requires: `process` and `table` outlive this object.
  PermitClient(client::Process& process, const OrderTable& table,
               std::function<void(const std::string& key)> on_closed,
               std::function<void(const stations::Obstacle&)> on_abort_refused);
  ~PermitClient();
  PermitClient(const PermitClient&) = delete;
  PermitClient& operator=(const PermitClient&) = delete;

  void start();
  /// Call track() when a computation for the order begins and untrack() when it ends. An order may
  /// have several concurrent computations.
  void track(const Order& order);
  void untrack(const Order& order);

  /// Requests a start permit. If none is granted, the error gives the reason.
  /// Requires: the station has not started the job.
  task::Task<Result<void>> acquire(Order order, std::int64_t memory_since_ns);
  task::Task<void> give_back(Order order);
  /// Returns false only if the scheduling service confirms that the order has no permit, after all
  /// earlier coordinators have stopped acting. Tries for 30 s to get an answer.
  task::Task<bool> may_have_permit(Order order);

  /// Returns the order's Interest value from the order table, or kGivenUp if the scheduling service
  /// has closed the order.
  Interest interest_in(const Order& order) const;
  /// Returns true if the order may proceed without waiting for its stocker.
  bool bypasses_stocker(const std::string& key) const;
  /// Returns the time at which this member last received a permit for the order, or nullopt if it
  /// has received none.
  std::optional<MonotonicTime> permit_time(const std::string& key) const;
  /// Waits for a tracked job to end. If the order is closed first, the job state is reported as
  /// unknown. Meanwhile, passes people's requests for an abort to the station.
  task::Task<stations::JobStatus> await_end(std::string key, stations::Equipment* station);

 private:
  struct State;
  const OrderTable& table_;
  std::shared_ptr<State> state_;
};

}  // namespace cohort::services::station_service
