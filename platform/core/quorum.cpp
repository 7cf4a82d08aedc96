#include "platform/core/quorum.h"

#include "platform/base/instrument.h"

namespace cohort::core {

bool is_quorum(std::size_t present, std::size_t members, bool oldest_present) {
  if (COHORT_MUTANT("half_is_enough") && 2 * present == members) return true;
  return 2 * present > members || (2 * present == members && oldest_present);
}

}  // namespace cohort::core
