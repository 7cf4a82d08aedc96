/// A secret of one line in a file of its own, so that no plant file and no command line shows it.
#pragma once

#include <filesystem>
#include <string>

#include "platform/base/result.h"

namespace cohort::services::gateways {

/// The file's first line; empty where no file is named. Errors: kIo, kRefused (others could have
/// read it). Blocks: for the file.
Result<std::string> read_secret(const std::filesystem::path& file);

}  // namespace cohort::services::gateways
