/// The `cohort plant` commands that look after a plant's data and its service.
#pragma once

#include "services/programs/cli/invocation.h"

namespace cohort::cli {

/// Adds backup, restore, reset, accept-loss, install and lost-periods.
void add_plant_data_commands(CLI::App& plant, Invocation& invocation);

/// Returns the path of this executable.
std::filesystem::path own_program();

/// Replaces this process with a Python script from the folder deploy. Returns only if that fails.
Exit run_deploy_script(const std::string& name, std::vector<std::string> words, Printer& printer);

/// Prints a warning if `folder` is on the same disk as the plant's data.
void warn_about_shared_disk(const config::PlantFile& plant, const std::filesystem::path& folder,
                            Printer& printer);

}  // namespace cohort::cli
