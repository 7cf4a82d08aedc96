/// `cohort plant run`: runs a real plant on this machine (docs/guide/one-machine.md).
#pragma once

#include <filesystem>

#include "services/programs/cli/printer.h"

namespace cohort::cli {

/// Runs the plant in the file until a signal stops it.
Exit run_plant_on_this_host(const std::filesystem::path& path, bool json, Printer& printer);

}  // namespace cohort::cli
