/// Additions to the client protocol for workstations, which connect through a gateway
/// (platform/wire/client-protocol.md).
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "platform/base/time.h"

namespace cohort::wire {

/// Frame that a gateway sends after the TLS handshake, and then once per interval. No record starts
/// with a zero byte.
inline constexpr std::array<std::uint8_t, 1> kGatewayHeartbeat{0};
inline constexpr Duration kGatewayHeartbeatInterval = seconds(1);

/// Prefix of Hello::program in a relayed session. The daemon grants such a session none of the
/// rights of the gateway's Unix account.
inline constexpr std::string_view kWorkstationProgram = "workstation:";

}  // namespace cohort::wire
