/// Prepares text from other systems for use in alarms and logs.
#pragma once

#include <string>
#include <string_view>

namespace cohort::sensors {

/// Returns `text` as one line of valid UTF-8. Each run of spaces and control characters becomes
/// one space, or is removed at either end. Each invalid byte becomes U+FFFD.
std::string printable_line(std::string_view text);

}  // namespace cohort::sensors
