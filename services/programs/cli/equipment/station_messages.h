#pragma once

#include "services/programs/cli/invocation.h"

namespace cohort::cli {

/// Adds `stations messages`.
void add_station_messages(CLI::App& stations, Invocation& invocation);

}  // namespace cohort::cli
