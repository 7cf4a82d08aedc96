/// The state of a process on a Linux host.
#pragma once

#include <cstdint>

#include "services/running/restart/hang_detector.h"

namespace cohort::services::app {

/// Reads the states of the process's threads from /proc. Returns kIdle if they cannot be read.
Activity process_activity(std::uint64_t unix_pid);

}  // namespace cohort::services::app
