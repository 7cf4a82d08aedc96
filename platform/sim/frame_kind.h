/// The kind of a frame between two sites, by its name in platform/wire/frame.md, such as
/// "WEDGE-ANSWER". A frame of a stream is named after the most important number in it: MESSAGE,
/// HEADER, MARKER or SKIP.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "platform/base/bytes.h"

namespace cohort::sim {

/// Empty if the bytes are no frame.
std::string frame_kind(ByteView envelope);
/// All kinds, for error messages about an unknown kind.
std::vector<std::string> frame_kinds();
/// "STREAM" matches all four kinds of stream frames.
bool kind_matches(std::string_view wanted, std::string_view kind);

}  // namespace cohort::sim
