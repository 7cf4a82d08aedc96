/// Compatibility with releases 0.1 and 0.2, whose sight_of() printed the host's local time although
/// the text says UTC. Members compare that text, so it must stay the same below level 4.
#pragma once

#include <cstdint>
#include <string>

namespace cohort::services::alarms {

/// Converts the time in a result of sight_of() to this host's zone. Returns other texts unchanged.
std::string to_legacy_sight(const std::string& sight);

}  // namespace cohort::services::alarms
