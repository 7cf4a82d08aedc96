/// openapi_base.json, as it was when this was built.
#pragma once

#include <string_view>

namespace cohort::services::gateways {

std::string_view openapi_text();

}  // namespace cohort::services::gateways
