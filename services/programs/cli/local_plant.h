/// Finds the plant that `cohort plant run` runs from a folder, so that commands need no --config.
#pragma once

#include <filesystem>

#include "platform/base/result.h"
#include "platform/config/plant_file.h"

namespace cohort::cli {

/// Returns true if the plant has one site and runs in real time.
bool is_one_machine_plant(const config::PlantFile& plant);

/// Returns the folder's only plant file for one machine that has been started here. Ignores the
/// files of other users except root, because a plant file decides where passwords are sent.
/// Errors: kInvalidArgument if there is none, or more than one. Blocks: for the files.
Result<std::filesystem::path> find_local_plant(const std::filesystem::path& folder);

}  // namespace cohort::cli
