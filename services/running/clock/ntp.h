/// What a client and a time server say to each other (RFC 5905, 48 bytes without extensions). Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "platform/base/bytes.h"
#include "platform/base/result.h"
#include "sensors/clock/exchange.h"

namespace cohort::services::clock {

inline constexpr std::size_t kNtpBytes = 48;

/// A client's question; its answer repeats the number.
Bytes encode_ntp_question(std::uint64_t number);

struct NtpAnswer {
  std::uint64_t number = 0;  ///< of the question
  cohort::clock::TimeInterval
      time;                   ///< when it answered, by its own word: root delay and dispersion
  std::uint8_t stratum = 1;   ///< 1: it has a clock of its own
  std::uint32_t follows = 0;  ///< above that: the server's own source, an IPv4 address or a hash
};
/// Why a server does not answer (a "kiss of death", RFC 5905, 7.4).
struct NtpRefusal {
  std::uint64_t number = 0;  ///< of the question
  std::string code;  ///< "RATE": it is asked too often; "DENY", "RSTR": it is not to be asked
};
/// None: the packet is something else.
std::optional<NtpRefusal> decode_ntp_refusal(ByteView bytes);

/// Errors: kMalformed; kRefused: the server has no time to give now (it is not synchronised, a leap
/// second is near, or it asks for fewer requests), with the reason.
Result<NtpAnswer> decode_ntp_answer(ByteView bytes);

}  // namespace cohort::services::clock
