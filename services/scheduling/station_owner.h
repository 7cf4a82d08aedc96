/// The mapping from equipment kinds to the services that control them.
#pragma once

#include <string>

#include "services/emulsion/protocol.h"
#include "services/processing/protocol.h"
#include "services/transport/protocol.h"
#include "stations/model/equipment_kind.h"

namespace cohort::services::scheduling {

/// Returns the name of the service that controls stations of this kind.
inline std::string owner_of(stations::EquipmentKind kind) {
  using enum stations::EquipmentKind;
  if (kind == kTrack || kind == kScanner) return emulsion::kGroup;
  const bool has_carriers = stations::moves_carriers(kind) || kind == kStocker;
  return has_carriers ? transport::kGroup : processing::kGroup;
}

}  // namespace cohort::services::scheduling
