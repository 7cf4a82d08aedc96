/// Keeps a person's session between two commands: in a file of their own, which only they can
/// read.
#pragma once

#include <filesystem>
#include <string>

#include "platform/base/result.h"
#include "services/clients/authorization/seal.h"

namespace cohort::services::operators {

/// COHORT_SESSION if it is set; else in the user's folder for data of the log-in at the host
/// (XDG_RUNTIME_DIR), or in ~/.config: cohort/PLANT.session.
std::filesystem::path session_path(const std::string& plant);

/// In place of an earlier one. Errors: kIo. Blocks: for the file.
Result<void> keep_session(const std::filesystem::path& path, ByteView secret);
/// Errors: kIo (there is none), kRefused (others could have read it), kMalformed.
Result<Seal> read_session(const std::filesystem::path& path);

}  // namespace cohort::services::operators
