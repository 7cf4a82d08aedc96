/// Reads the table [simulation] of a plant file: a fab that is only simulated
/// (docs/formats/simulation.md).
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "platform/base/result.h"
#include "platform/config/reader.h"
#include "services/simulation/rules/fab.h"

namespace cohort::services::simulation {

struct NamedFab {
  std::string name;
  Fab fab;
  std::string policy;  ///< the order that the rule as-given stands for; empty: not said
};

/// Empty: the file has no such table, or cannot be read as TOML.
/// Errors: kInvalidArgument: every fault, a line each: "FILE:LINE:COLUMN: key ..."; those of
/// config::read_text_file. Blocks: for the file.
Result<std::optional<NamedFab>> read_fab(const std::filesystem::path& path);
Result<std::optional<NamedFab>> parse_fab(std::string_view text, const std::filesystem::path& path);

/// For `plant check`: notes, at the table [simulation], each part of the fab that a live plant
/// cannot have.
void refuse_for_live_plants(config::TableReader& root);

}  // namespace cohort::services::simulation
