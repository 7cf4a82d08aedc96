/// Copies a completed job and its wafer values to the sensor history (docs/protocol/runs.md and
/// measurements.md).
#pragma once

#include <vector>

#include "sensors/protocol/measurements.h"
#include "sensors/runs/run.h"
#include "services/dispatch/book/book.h"
#include "services/member/service_member.h"
#include "services/station_service/api.h"

namespace cohort::services::scheduling {

/// Builds one message per quantity for the sensor history. Returns none if the result has no values
/// or the book lacks feature::kWaferValues. `plant_ms` is the plant time of `result.measured_ns`.
std::vector<sensors::Measurements> measurements_of(const dispatch::Book& book,
                                                   const dispatch::Order& order,
                                                   const station_service::OrderResult& result,
                                                   dispatch::PlantTime plant_ms);

/// Sends the message without waiting for the sensor service. A failure is logged.
task::Task<void> send_measurements(ServiceMember* member, sensors::Measurements measurements);

/// Describes a completed step as a run, except for its name and its track-in and track-out times.
sensors::Run describe_run(const dispatch::Book& book, const dispatch::Order& order,
                          const station_service::OrderResult& result);

/// Sends the run without waiting for the sensor service. Does nothing if that is not running.
task::Task<void> send_run(ServiceMember* member, sensors::Run run);

}  // namespace cohort::services::scheduling
