/// Limits and field names that supplement client_protocol.h: slots reserved for operators, and
/// replies that are too long for one record (platform/core/clients.md,
/// platform/wire/client-protocol.md).
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace cohort::limits {

/// Client slots reserved for operators, in addition to kClientsPerSite.
inline constexpr std::size_t kOperatorSlots = 8;
/// Maximum number of long replies that a daemon keeps while clients fetch them.
inline constexpr std::size_t kMaxLongAnswers = 4;
inline constexpr std::size_t kMaxLongAnswerBytes = 64 * 1024 * 1024;
/// Number of process addresses per incarnation. The counter in ProcessId has 24 bits.
inline constexpr std::uint32_t kProcessesPerLife = (1u << 24) - 1;

}  // namespace cohort::limits

namespace cohort::wire {

/// Names for Inspect replies that do not fit in one record. The first Inspection gives the total
/// encoded length in kAnswerBytes. The client then inspects kRestOfAnswer with the argument
/// "TOKEN BYTES" (the query's token and the bytes received so far), and each reply carries the next
/// part in kAnswerPart.
inline constexpr std::string_view kRestOfAnswer = "rest-of-answer";
inline constexpr std::string_view kAnswerBytes = "answer_bytes";
inline constexpr std::string_view kAnswerPart = "answer_part";

}  // namespace cohort::wire
