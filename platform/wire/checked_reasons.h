/// Reasons that the simulator's checkers must recognize. A history records only the text, so the
/// core and the checkers share these constants.
#pragma once

namespace cohort::wire {

inline constexpr const char* kSiteLeftReason = "it asked to leave";
inline constexpr const char* kQueueFullReason = "its queue is full";
/// Followed by the timeout.
inline constexpr const char* kNotReadingReason = "it has read nothing for ";

}  // namespace cohort::wire
