/// Prints or saves a report that is laid out as a shift::Sheet.
#pragma once

#include <string>

#include "services/clients/shift/sheet.h"
#include "services/programs/cli/context.h"

namespace cohort::cli {

void print_sheet(const Context& context, const services::shift::Sheet& sheet);
/// Writes a printable page. Errors: kIo.
Result<void> save_sheet(const services::shift::Sheet& sheet, const std::string& path);

}  // namespace cohort::cli
