/// The story that `cohort why-left` prints about a site's latest departure.
#pragma once

#include "services/programs/cli/context.h"

namespace cohort::cli {

/// Prints what failed, who took over and what it cost, from the plant's record. `departure` is a
/// row of the daemon's "why-left" answer. Says so if the record is unavailable.
task::Task<void> print_departure_story(Context context, SiteId site, wire::Message departure);

}  // namespace cohort::cli
