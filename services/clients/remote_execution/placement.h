/// Chooses the best sites for a program: pure.
#pragma once

#include <cstdint>
#include <vector>

#include "platform/base/ids.h"

namespace cohort::services::remote_execution {

/// A site at which the program is registered.
struct Candidate {
  SiteId site;
  bool runs = false;           ///< the program does, there
  std::uint32_t programs = 0;  ///< that run there
  double load = 0;             ///< of the host; 1: all its processors are busy
};

/// The sites at which it does not run, the best first: those whose processors have room, then those
/// with fewer programs, then by load and number. So that many starts at once spread although no
/// load shows them yet.
std::vector<SiteId> best_sites(std::vector<Candidate> candidates);

}  // namespace cohort::services::remote_execution
