// Precompiled header for the plant's services and their clients.
#pragma once

#include "equipment.h"
#include "platform/client/adapters/host.h"
#include "platform/tools/news.h"
#include "platform/tools/plant_level.h"
#include "platform/tools/replicated_data.h"
#include "sensors/store/store.h"
#include "services/clients/alarms/api.h"
#include "services/clients/authorization/gate.h"
#include "services/clients/operators/api.h"
#include "services/clients/recorder/api.h"
#include "services/clients/remote_execution/api.h"
#include "services/clients/scheduling/api.h"
#include "services/clients/station_service/api.h"
#include "services/plant_book/plant_book.h"
#include "services/running/member/service_member.h"

#ifdef __clang__
namespace cohort::precompiled {

/// Exists only to instantiate templates and is never called. See standard.h.
inline void instantiate_services() {
  instantiate_values<services::dispatch::Book, services::dispatch::Command, services::dispatch::Lot,
                     services::dispatch::Order, services::dispatch::ArchiveEntry,
                     services::MemberOptions, services::news::Standing, services::recorder::Entry,
                     tools::Domain>();
  instantiate_vectors<services::catalog::HoldEntry, services::catalog::Recommendation,
                      tools::Domain>();
}

}  // namespace cohort::precompiled
#endif
