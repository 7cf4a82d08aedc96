/// Tries to find one deliberate bug: runs seed after seed with the bug, until one fails.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "platform/base/result.h"

namespace cohort::sim::app {

/// A line of the registry: the bug, the properties that may reveal it, and the profile.
struct Mutant {
  std::string name;
  std::string properties;  ///< joined by '|'
  std::string profile;
  std::uint64_t hint = 0;  ///< a seed that found it before; 0: none

  /// For a Markdown table, where '|' has to be escaped.
  std::string properties_text() const;
};
/// Reads the list of deliberate bugs. Errors: those of config::read_text_file.
Result<std::vector<Mutant>> read_registry(const std::string& file);

struct MutantVerdict {
  bool caught = false;
  std::uint64_t seed = 0;
  std::uint64_t tried = 0;
  std::string found;  ///< all properties that the seed violated
};
/// Runs seeds until the first one fails. The bug counts as found if that seed violates one of its
/// properties. With `from_hint`, the seed that found it before is tried first, which is quick.
MutantVerdict try_mutant(const Mutant& mutant, std::uint64_t seeds, std::uint32_t jobs,
                         bool from_hint);

}  // namespace cohort::sim::app
