/// The HTTP routes of the catalog's commands. Pure.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string_view>

#include "platform/wire/message.h"
#include "services/catalog/arguments.h"

namespace cohort::services::gateways {

/// Adds an operation for each command that has a route to an OpenAPI document.
void add_command_routes(nlohmann::json& document);

/// Returns the command with this operation ID, or null.
const catalog::Command* find_operation(std::string_view id);

/// Converts the fields of a request, as returned by ApiDocument::read().
catalog::Arguments to_arguments(const catalog::Command& command, const wire::Message& request);

/// Returns true if only an Idempotency-Key makes it safe to repeat the request.
bool needs_key(const catalog::Command& command, const catalog::Arguments& arguments);

/// Returns true if the response describes a lot.
bool returns_lot(const catalog::Command& command);

}  // namespace cohort::services::gateways
