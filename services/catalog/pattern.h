/// Extracts the variable parts of a name or text. Private to this folder.
#pragma once

#include <optional>
#include <string_view>

#include "services/catalog/arguments.h"

namespace cohort::services::catalog {

/// Matches all of `text`, and returns the values of the pattern's placeholders. "{key}" matches as
/// few characters as possible, "{+key}" as many as possible, and "{#key}" one or more digits.
std::optional<Arguments> match_pattern(std::string_view pattern, std::string_view text);

}  // namespace cohort::services::catalog
