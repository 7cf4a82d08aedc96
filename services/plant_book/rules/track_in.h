/// Starts the jobs that people track in (docs/rules/jobs.md). Private to this library.
#pragma once

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

Result<void> carry_out(Change& change, const TrackIn& track_in);

}  // namespace cohort::services::dispatch
