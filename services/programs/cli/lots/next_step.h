/// Tells the operator what a lot's next step needs.
#pragma once

#include <string>

#include "services/clients/scheduling/api.h"
#include "services/programs/cli/context.h"

namespace cohort::cli {

/// Prints a line such as "next: op 1090, coat, on TRK1 or TRK2". Requires: `lot.next_step` is set.
void print_next_step(const Context& context, const services::scheduling::LotDetail& lot);

/// Prints the instructions, materials, mask and values to enter. Requires: `lot.next_step` is set.
void print_step_instructions(const Context& context, const services::scheduling::LotDetail& lot);

/// Prints each hold on a line of its own.
void print_holds(const Context& context, const services::scheduling::LotDetail& lot);

/// Names the lot's next step as an operator knows it: "op 1090", or "step 5" without a label.
std::string operation_text(const services::scheduling::LotRow& lot);

}  // namespace cohort::cli
