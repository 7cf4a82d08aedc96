/// Warnings for `cohort plant check`: problems that do not make the plant file invalid, but would
/// prevent part of the plant from working.
#pragma once

#include "platform/wire/message.h"
#include "services/running/gateways/config/gateway_file.h"
#include "stations/config/fab_file.h"

namespace cohort::cli {

/// Reports services that the stations require but that are not configured, doubtful tool profiles,
/// unlisted setups, and gateway or program files that are unusable on this host. Each warning has a
/// "message" field and a "service", a "recipe" or a "file" field. Blocks on file I/O.
wire::Message::List find_plant_warnings(const stations::FabFile& fab,
                                        const services::gateways::Gateways& gateways);

}  // namespace cohort::cli
