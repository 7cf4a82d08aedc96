/// The version and the build of a program, so that people see what runs at a host.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace cohort::config {

/// Returns a text such as "cohortd 0.5.0 (release), build 5acf64c0ec7435b5": the version, the CMake
/// preset, and the start of the linker's build ID, which `file PROGRAM` shows in full. Omits the
/// preset or the ID if the program has none.
std::string version_text(std::string_view program);

/// Maximum number of stations that the quick build runs without a warning.
inline constexpr std::size_t kMaxQuickBuildStations = 100;

/// Returns a warning if this is the quick build and the plant is too large for it.
std::optional<std::string> quick_build_warning(std::size_t station_count);

}  // namespace cohort::config
