/// Levels: which formats, messages and decisions the hosts of a plant have in common. A plant works
/// at the newest level that all its hosts know. When the last old host has been upgraded, the next
/// site view raises the level, for all members at the same point. How to add something:
/// docs/protocol/upgrades.md.
#pragma once

#include <cstdint>

namespace cohort {

/// Everything that the first release (commit 27fe7dc) does.
inline constexpr std::uint32_t kFirstLevel = 1;
/// What this version can do in addition.
inline constexpr std::uint32_t kNewestLevel = 4;

}  // namespace cohort
