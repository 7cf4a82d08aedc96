/// Loads the files that make up a fab model.
#pragma once

#include <filesystem>
#include <map>
#include <string>

#include "platform/base/result.h"

namespace cohort::services::simulation {

/// File contents by file name.
using Files = std::map<std::string, std::string, std::less<>>;

/// Loads all files in a folder, or only `path` itself if it is a file.
/// Errors: kIo, kLimit (more than 256 MB).
Result<Files> read_folder(const std::filesystem::path& path);

}  // namespace cohort::services::simulation
