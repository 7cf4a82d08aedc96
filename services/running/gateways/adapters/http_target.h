/// What a request line asks for, taken apart.
#pragma once

#include <string_view>

#include "services/running/gateways/mes/http_message.h"

namespace cohort::services::gateways {

/// Sets the request's path and query. False: it is no target of a request to this server.
bool read_target(std::string_view target, HttpRequest& request);

}  // namespace cohort::services::gateways
