// Precompiled header for sources that talk to equipment.
#pragma once

#include "plant_model.h"
#include "stations/equipment.h"
#include "stations/gem/gem300/process_jobs.h"
#include "stations/host/tool_notes.h"
#include "stations/host/tool_profile.h"
#include "stations/hsms/io.h"
#include "stations/job_plan.h"
#include "stations/message_log.h"
#include "stations/secs/message.h"

#ifdef __clang__
namespace cohort::precompiled {

/// Exists only to instantiate templates and is never called. See standard.h.
inline void instantiate_equipment() {
  instantiate_values<stations::ToolProfile, stations::Job, stations::JobStatus, stations::JobPlan,
                     stations::JobResults, stations::PendingEvent, secs::Message>();
  instantiate_vectors<secs::Item, stations::ToolValue, stations::LotCarrier>();
  instantiate_optionals<secs::Item, secs::Message, stations::ToolValue>();
  instantiate_results<secs::Item, secs::Message>();
}

}  // namespace cohort::precompiled
#endif
