/// The transport service controls the vehicles and transfer controllers.
///
/// Emulsion, processing and transport are three groups that run the same class, StationService.
/// - Implementation: services/running/station_service/service.h
/// - Client API: services/clients/station_service/api.h, with kGroup as the group name
/// - Program: services/programs/app/transport_main.cpp, which selects the equipment kinds
/// - Transfers: services/running/station_service/moves.h, with block reservation in blocks/
#pragma once

#include "platform/tools/semaphores.h"

namespace cohort::services::transport {

inline constexpr const char* kGroup = "transport";
/// The blocks of the vehicles' ways, beside the entries of every station service (blocks.h).
inline constexpr tools::SemaphoreEntries kBlockEntries{24, 25, 26};

}  // namespace cohort::services::transport
