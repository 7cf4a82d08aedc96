/// What must hold after every scenario, whatever it was.
#pragma once

#include "lab/driver/plant.h"

namespace cohort::lab {

/// Ends all faults, brings every site back and requires: one view of all, everybody served and in
/// the group; all changes arrive (guarantee L1); once no process begins anything new, everything
/// under way ends and all copies are the same (guarantee D1); no process ended by itself; and the
/// checkers accept the histories of all processes that ever ran (platform/guarantees.md).
void audit(Plant& plant);

}  // namespace cohort::lab
