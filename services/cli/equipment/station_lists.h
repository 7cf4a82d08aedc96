/// The commands `cohort stations list`, `families`, `show` and `jobs`.
#pragma once

#include "services/cli/command.h"

namespace cohort::cli {

void add_station_lists(CLI::App& stations, Invocation& invocation);

}  // namespace cohort::cli
