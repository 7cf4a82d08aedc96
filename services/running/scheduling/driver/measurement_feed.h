/// Copies a completed job and its wafer values to the sensor history (sensors/runs/README.md and
/// docs/rules/process.md).
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <string>
#include <utility>
#include <vector>

#include "sensors/protocol/measurements.h"
#include "sensors/runs/run.h"
#include "services/clients/station_service/api.h"
#include "services/plant_book/state/book.h"
#include "services/running/member/service_member.h"

namespace cohort::services::scheduling {

/// The messages of charted and manual jobs that could not be sent because the sensor service was
/// down. They are lost if this member fails.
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

/// Multicasts a message to the sensor service, without waiting for a reply.
/// Errors: kUnknownGroup if the service is not running.
task::Task<Result<void>> send_to_history(client::Process& process, std::uint8_t entry,
                                         client::Message message);

/// Builds the messages for a run that was tracked out or voided, with their entries, in the order
/// in which they must be sent. The messages are the same at every member. `key` is the run's job
/// key.
std::vector<std::pair<std::uint8_t, client::Message>> history_messages_of(
    const dispatch::Book& book, const dispatch::ManualRun& run, const std::string& key);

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
