/// A simulated MES that sends commands through the real gateway.
#pragma once

#include <optional>
#include <string>

#include "platform/wire/message.h"
#include "services/plant_book/state/book.h"
#include "services/plant_book/types/command.h"
#include "services/running/gateways/mes/http_message.h"

namespace cohort::plant_sim {

/// Builds the HTTP request for a command, or returns nullopt if the gateway has no endpoint for it.
/// `key` is the Idempotency-Key.
std::optional<services::gateways::HttpRequest> mes_request(
    const services::dispatch::Command& command, const std::string& key);

/// Converts an HTTP response to the reply format of the scheduling service.
Result<wire::Message> mes_answer(const services::gateways::HttpResponse& response,
                                 const services::dispatch::Book& book);

}  // namespace cohort::plant_sim
