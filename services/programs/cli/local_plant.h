/// Finds the plant that `cohort plant run` runs from a folder, so that commands need no --config.
#pragma once

#include <filesystem>

#include "platform/base/result.h"
#include "platform/config/plant_file.h"

namespace cohort::cli {

/// Returns the folder's only plant file for one machine that has been started here, or else
/// the plant that is installed as a service. Ignores the
/// files of other users except root, because a plant file decides where passwords are sent.
/// Errors: kInvalidArgument if there is none, kRefused if there are several. Blocks: for the files.
Result<std::filesystem::path> find_local_plant(const std::filesystem::path& folder);

/// Returns advice if `cohort plant install` has moved the plant's data away, or else an empty text.
/// Requires: a plant on one machine. Blocks: for the files.
std::string describe_move_to_service(const config::PlantFile& plant);

}  // namespace cohort::cli
