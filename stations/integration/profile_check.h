/// Checks a profile against the lists that the tool reports. No I/O.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "stations/config/profile_file.h"
#include "stations/integration/tool_lists.h"

namespace cohort::stations {

/// A mismatch between profile and tool, with a suggested fix.
struct Difference {
  /// Profile key, such as "events[2].id". Keeps the spelling of earlier releases, because the key
  /// appears in --json output.
  std::string key;
  std::string what;
  std::string fix;
  std::string cause = {};  ///< Set if the tool rejected a request; see tool_causes.h.
  bool operator==(const Difference&) const = default;
};

/// A part of the profile that could not be verified.
struct Unchecked {
  std::string subject;
  std::string reason;
  std::string cause = {};  ///< Set if a request to the tool failed; see tool_causes.h.
};

struct CheckResult {
  std::vector<Difference> differences;
  std::vector<Unchecked> unchecked;
};

/// Suggests what to change after the tool rejected a message with S9F7. Returns `otherwise` for any
/// other error.
std::string suggest_id_formats(const ToolProfile& profile, const ToolLists& tool,
                               const Error& error, std::string otherwise);

/// Returns the distinct IDs of all variables in the profile.
std::vector<ToolId> variables_of(const ToolProfile& profile);

/// Returns all mismatches, and everything that the lists cannot verify. `recipes` names the plant
/// recipes that this tool must have, and may be empty.
CheckResult compare_profile(const ToolProfile& profile, const ToolLists& tool,
                            const std::vector<std::string>& recipes);

}  // namespace cohort::stations
