/// Loads existing WIP into the book (docs/guide/travelers.md). Private to this library.
#pragma once

#include <string>

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

Result<void> carry_out(Change& change, const ImportLots& command);

/// Describes the effect of an accepted import: one line per row, followed by a total.
std::string describe_import(const Book& before, const Book& after, const ImportLots& command);

}  // namespace cohort::services::dispatch
