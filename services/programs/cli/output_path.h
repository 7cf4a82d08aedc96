/// Protects a plant's configuration from being overwritten by a command's output.
#pragma once

#include "platform/config/output_file.h"
#include "platform/config/plant_file.h"

namespace cohort::cli {

/// Errors: kInvalidArgument if `output` is the plant file or one of its tool profiles.
inline Result<void> check_output_path(const std::filesystem::path& output,
                                      const config::PlantFile& plant) {
  std::vector<std::filesystem::path> inputs{plant.path};
  for (const config::Station& station : plant.stations) inputs.push_back(station.profile);
  return config::check_not_an_input(output, inputs);
}

}  // namespace cohort::cli
