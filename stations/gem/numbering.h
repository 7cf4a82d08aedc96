/// Shifts the IDs of variables, constants, events and alarms to emulate another vendor's numbering
/// (stations/gem/README.md). IDs inside variable values, such as the list of enabled events, are
/// not shifted. No I/O.
#pragma once

#include <cstdint>

#include "stations/secs/message.h"

namespace cohort::gem {

/// Adds `offset` to every ID in a message to the host.
secs::Message to_host_ids(secs::Message message, std::uint64_t offset);
/// Subtracts `offset` from every ID in a message from the host. Unknown IDs remain unknown.
secs::Message from_host_ids(secs::Message message, std::uint64_t offset);

}  // namespace cohort::gem
