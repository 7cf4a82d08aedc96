/// Quorum arithmetic of site views: pure.
#pragma once

#include <cstddef>

namespace cohort::core {

/// More than half of a view's members, or exactly half of them with its oldest site. Any two
/// quorums of one view intersect.
bool is_quorum(std::size_t present, std::size_t members, bool oldest_present);

}  // namespace cohort::core
