/// The command `cohort stations queue`.
#pragma once

#include <CLI/CLI.hpp>

#include "services/programs/cli/invocation.h"

namespace cohort::cli {

void add_station_queue(CLI::App& stations, Invocation& invocation);

}  // namespace cohort::cli
