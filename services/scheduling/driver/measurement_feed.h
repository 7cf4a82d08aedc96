/// Copies a completed job and its wafer values to the sensor history (docs/protocol/runs.md and
/// measurements.md).
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <utility>
#include <vector>

#include "sensors/protocol/measurements.h"
#include "sensors/runs/run.h"
#include "services/dispatch/book/book.h"
#include "services/member/service_member.h"
#include "services/station_service/api.h"

namespace cohort::services::scheduling {

/// The messages of charted jobs that could not be sent because the sensor service was down. They
/// are lost if this member fails.
class HistoryBacklog {
 public:
  static constexpr std::size_t kMaxBytes = 16 * 1024 * 1024;

  /// Keeps a message. Returns false if the backlog is full.
  bool add(std::uint8_t entry, client::Message message);
  /// Sends the messages in order, until one fails. Requires: no other call is in progress.
  task::Task<void> resend(client::Process& process);

 private:
  std::deque<std::pair<std::uint8_t, client::Message>> messages_;
  std::size_t bytes_ = 0;
};

/// Builds one message per quantity for the sensor history. Returns none if the result has no values
/// or the book lacks feature::kWaferValues. `plant_ms` is the plant time of `result.measured_ns`.
std::vector<sensors::Measurements> measurements_of(const dispatch::Book& book,
                                                   const dispatch::Order& order,
                                                   const station_service::OrderResult& result,
                                                   dispatch::PlantTime plant_ms);

/// Sends the message without waiting for the sensor service. After a failure, keeps it in `backlog`
/// if that is not null, and otherwise logs the failure.
task::Task<void> send_measurements(ServiceMember* member, sensors::Measurements measurements,
                                   HistoryBacklog* backlog);

/// Describes a completed step as a run, except for its name and its track-in and track-out times.
sensors::Run describe_run(const dispatch::Book& book, const dispatch::Order& order,
                          const station_service::OrderResult& result);

/// Sends the run without waiting for the sensor service. If that is not running, keeps the run in
/// `backlog` or, if that is null, does nothing.
task::Task<void> send_run(ServiceMember* member, sensors::Run run, HistoryBacklog* backlog);

}  // namespace cohort::services::scheduling
