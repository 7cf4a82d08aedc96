/// Points the author of a profile to the lines that need to change. No I/O.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "stations/config/profile_file.h"

namespace cohort::stations {

/// Finds settings that are valid but will keep lots from finishing. Each warning starts with the
/// file, line and key.
std::vector<std::string> find_profile_warnings(const ProfileFile& file);

/// Returns " at FILE:LINE" for a key, or an empty text if the profile does not set the key.
std::string locate_key(const ProfileFile& file, std::string_view key);

/// Returns "; check ..." with the keys that configure the named standard step. Returns an empty
/// text for other steps, because their errors already contain a profile line.
std::string advise_step(const ProfileFile& file, std::string_view step);

}  // namespace cohort::stations
