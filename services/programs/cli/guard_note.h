/// Tells the user that a CSV export has guarded cells against evaluation as formulas.
#pragma once

#include <fmt/format.h>

#include <cstdint>

#include "services/programs/cli/printer.h"

namespace cohort::cli {

/// Prints a note unless `count` is zero. The note is not a warning, so --strict ignores it.
inline void report_guarded_cells(Printer& printer, std::int64_t count) {
  if (count == 0) return;
  printer.problem(
      fmt::format("note: added a leading apostrophe to {} {} that a spreadsheet would treat as a "
                  "formula; use --raw to export the text unchanged",
                  count, count == 1 ? "cell" : "cells"));
}

}  // namespace cohort::cli
