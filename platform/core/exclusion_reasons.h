/// The reasons for which a daemon excludes a slow client. A history records only the text, so the
/// simulator's checker recognizes the reasons by these constants.
#pragma once

namespace cohort::core {

inline constexpr const char* kQueueFullReason = "its queue is full";
/// Followed by the timeout.
inline constexpr const char* kNotReadingReason = "it has read nothing for ";

}  // namespace cohort::core
