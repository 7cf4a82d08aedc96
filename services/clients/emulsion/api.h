/// The emulsion service controls the tracks and scanners.
///
/// Emulsion, processing and transport are three groups that run the same class, StationService.
/// - Implementation: services/running/station_service/service.h
/// - Client API: services/clients/station_service/api.h, with kGroup as the group name
/// - Program: services/programs/app/emulsion_main.cpp, which selects the equipment kinds
#pragma once

namespace cohort::services::emulsion {

inline constexpr const char* kGroup = "emulsion";

}  // namespace cohort::services::emulsion
