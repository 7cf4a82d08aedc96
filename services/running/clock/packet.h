/// What members of the clock send each other by UDP (sensors/clock/README.md). Pure.
#pragma once

#include <cstdint>
#include <variant>

#include "platform/base/bytes.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"
#include "sensors/clock/member.h"

namespace cohort::services::clock {

struct Packet {
  SiteId from;
  std::variant<cohort::clock::Question, cohort::clock::Answer> what;
};

/// Questions and answers are equally long, so that no host can be flooded through this one.
inline constexpr std::size_t kPacketBytes = 48;

Bytes encode(const Packet& packet);
/// Ensures: moments between 1970 and 2250, widths and doubts of a day at most. Errors: kMalformed.
Result<Packet> decode_packet(ByteView bytes);

}  // namespace cohort::services::clock
