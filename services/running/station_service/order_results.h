/// Builds the result message for each possible job outcome (OrderResult in api.h).
#pragma once

#include <string_view>

#include "platform/base/result.h"
#include "platform/wire/message.h"
#include "services/clients/station_service/order.h"

namespace cohort::services::station_service {

wire::Message completed_result(const Order& order, const stations::JobStatus& status);
wire::Message refused_result(std::string_view why);
/// Builds the result for a job whose outcome is no longer available from the station.
wire::Message unknown_result(std::string_view why);
/// Builds the result for a job that started but ended early.
wire::Message aborted_result(const Order& order, const stations::JobStatus& status);
/// Builds the result for a transfer that was withdrawn before pickup.
wire::Message withdrawn_result(const Order& order);
/// Builds the result for an error from ensure_started().
wire::Message not_started_result(const Error& error);

}  // namespace cohort::services::station_service
