/// The mapping from equipment kinds to the services that control them. Part of api.h.
#pragma once

#include <string>

#include "services/clients/emulsion/api.h"
#include "services/clients/processing/api.h"
#include "services/clients/transport/api.h"
#include "stations/model/equipment_kind.h"

namespace cohort::services::station_service {

/// Returns the name of the service that controls stations of this kind.
inline std::string owner_of(stations::EquipmentKind kind) {
  using enum stations::EquipmentKind;
  if (kind == kTrack || kind == kScanner) return emulsion::kGroup;
  const bool has_carriers = stations::moves_carriers(kind) || kind == kStocker;
  return has_carriers ? transport::kGroup : processing::kGroup;
}

}  // namespace cohort::services::station_service
