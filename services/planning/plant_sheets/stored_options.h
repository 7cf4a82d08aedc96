/// Keeps the options of a conversion in a comment of the plant file. Private to this library.
#pragma once

#include <string>
#include <string_view>

#include "services/planning/plant_sheets/sheet_options.h"

namespace cohort::services::sheets {

/// Formats options as for a shell, on one line. Returns "none" if there are none.
std::string format_options(const SheetOptions& options);

/// Returns the options in `stored`, a text from format_options(), that `given` does not replace.
SheetOptions find_reusable_options(std::string_view stored, const SheetOptions& given);

/// Returns the options of both, with those of `first` first.
SheetOptions join_options(SheetOptions first, const SheetOptions& second);

}  // namespace cohort::services::sheets
