/// Finds the calls that a header offers to applications and that can reach the platform: what has a
/// price in multicasts (platform/tools/costs.md).
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace cohort::tidy {

struct PublicCall {
  std::string name;      ///< "call_quorum", "Semaphores::acquire"; overloads are one call
  std::size_t line = 0;  ///< where it is declared first, from 1
};

/// Free functions that are given a client::Process& or return a task, and public functions of
/// classes that have such a function or constructor (or one with the link of a session).
/// Constructors, destructors and operators are none. Nothing where the header says that it is
/// private to its folder.
std::vector<PublicCall> public_calls(std::string_view header);

}  // namespace cohort::tidy
