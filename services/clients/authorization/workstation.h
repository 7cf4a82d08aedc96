/// The mark on commands and logins that come from a workstation
/// (services/running/operators/README.md).
#pragma once

#include <cstdint>
#include <string_view>

namespace cohort::services::operators {

/// Envelope field that the gateway sets to the name in the workstation's certificate.
inline constexpr std::string_view kWorkstationField = "workstation";

}  // namespace cohort::services::operators
