/// Parser for tool profiles. The format is described in docs/formats/tool-profile.md.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <string>
#include <string_view>

#include "platform/base/result.h"
#include "platform/config/plant_file.h"
#include "stations/host/tool_profile.h"

namespace cohort::stations {

struct ProfileFile {
  std::filesystem::path path;
  std::string text;
  ToolProfile profile;
  /// Line number of each key and table, such as "link.device", "events[2]" or "events[2].id".
  std::map<std::string, std::uint32_t, std::less<>> lines;

  /// Returns the line of `key`, or of its innermost enclosing table if the key is absent.
  /// Accepts either spelling of a key that has an alias.
  std::uint32_t line_of(std::string_view key) const;
};

/// Reads and validates a profile. Blocks on file I/O.
/// Ensures: reports, events and variables are consistent; an event that names variables but no
/// report gets its own report.
/// Errors: kIo (unreadable), kLimit (too large), kInvalidArgument (one line per error, as in
/// config::read_plant_file()).
Result<ProfileFile> read_profile_file(const std::filesystem::path& path);

/// Parses a profile from memory. `path` supplies the profile's name and the file name in errors.
Result<ProfileFile> parse_profile_file(std::string_view text, const std::filesystem::path& path);

/// Sets the keys that the file omits to their defaults in a plant of this edition.
void apply_edition_defaults(std::uint16_t edition, ProfileFile& file);

/// Returns the TCP port for a station's readings: its main port plus the profile's offset, or plus
/// kDataPortOffset by default.
/// Errors: see read_profile_file().
Result<std::uint16_t> readings_port_of(const config::Station& station);

}  // namespace cohort::stations
