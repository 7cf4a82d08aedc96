/// Progress of the background build that deploy/demo starts on its first run.
#pragma once

#include <istream>
#include <string>

namespace cohort::deploy {

struct BuildProgress {
  int done_steps = 0;
  int total_steps = 0;  ///< Zero until the first step is done.
  int elapsed_s = 0;
  int link_steps = 0;  ///< Number of completed steps that linked a library or a program.

  /// Returns the number of completed fifths of the build, or -1 before the first step.
  int milestone() const { return total_steps == 0 ? -1 : 5 * done_steps / total_steps; }
};

/// Parses the last status line of a log written by Ninja with NINJA_STATUS="[%f/%t %e] ".
BuildProgress parse_build_log(std::istream& log);

/// Formats the steps done and, once enough are done for an estimate, the time left.
std::string format_build_progress(const BuildProgress& progress);

}  // namespace cohort::deploy
