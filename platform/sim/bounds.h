/// Checks after every step that a daemon holds no more than its limits allow (guarantee F1).
#pragma once

#include <optional>
#include <string>

#include "platform/core/flow_limits.h"
#include "platform/core/held.h"

namespace cohort::sim {

/// Describes what exceeds which limit; no value if all is within the limits. `all_heard`: the site
/// has been in contact with all others. Without that, the site must keep messages that it can
/// neither free nor deliver, so there is no limit on what it holds from one origin
/// (platform/core/flow.md).
std::optional<std::string> beyond_bounds(const core::Held& held, const core::FlowLimits& limits,
                                         bool all_heard);

}  // namespace cohort::sim
