/// Reads a simulation-only fab from a plant file's [simulation] table (docs/formats/simulation.md).
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"
#include "platform/config/reader.h"
#include "services/plant_book/dispatching/fab.h"

namespace cohort::services::simulation {

struct NamedFab {
  std::string name;
  Fab fab;
  std::string policy;  ///< Dispatch rule that "as-given" selects; empty if unspecified.
};

/// Reads the file (blocking). Returns nullopt if it has no [simulation] table or is not valid TOML.
/// Errors: kInvalidArgument, with one "FILE:LINE:COLUMN: key ..." line per problem; any error of
/// config::read_text_file().
Result<std::optional<NamedFab>> read_fab(const std::filesystem::path& path);
Result<std::optional<NamedFab>> parse_fab(std::string_view text, const std::filesystem::path& path);

/// Reports each feature in [simulation] that a live plant does not support. Used by `plant check`.
void refuse_for_live_plants(config::TableReader& root);

}  // namespace cohort::services::simulation
