/// Names of the dispatch rules, as used in plant files and commands. The rules are described in
/// services/plant_book/rules/rules.h.
#pragma once

#include <array>
#include <string_view>

namespace cohort::stations {

inline constexpr auto kPolicyNames = std::to_array<std::string_view>(
    {"fifo", "least-setup", "last-step-first", "first-step-first", "earliest-due", "critical-ratio",
     "shortest-remaining", "planned-clock", "slack", "first-released", "shortest-step",
     "operation-due"});

}  // namespace cohort::stations
