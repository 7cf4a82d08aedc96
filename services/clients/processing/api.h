/// The processing service controls furnaces, implanters, etchers and metrology tools.
///
/// Emulsion, processing and transport are three groups that run the same class, StationService.
/// - Implementation: services/running/station_service/service.h
/// - Client API: services/clients/station_service/api.h, with kGroup as the group name
/// - Program: services/programs/app/processing_main.cpp, which selects the equipment kinds
#pragma once

namespace cohort::services::processing {

inline constexpr const char* kGroup = "processing";

}  // namespace cohort::services::processing
