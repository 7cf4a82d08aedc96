/// Engineering runs: a tool in the state `engineering` runs the test-wafer lots that are dedicated
/// to it, and no others (docs/rules/process.md). All functions return false without
/// feature::kUsefulWaits.
#pragma once

#include <cstdint>

#include "services/plant_book/state/book.h"

namespace cohort::services::dispatch {

/// Returns true if a user has set the process tool to engineering.
bool is_in_engineering(const Book& book, const BookStation& tool);
/// Returns true if the tool can start an engineering run now.
bool is_free_for_engineering(const Book& book, const BookStation& tool);
/// Returns true if the tool, which is up and not due for a PM, may run the lot's step as an
/// engineering run.
bool is_engineering_run(const Book& book, const BookStation& tool, const Lot& lot,
                        std::uint16_t step);
/// Returns true if the tool is in engineering and its current job is for test wafers.
bool has_engineering_job(const Book& book, const BookStation& tool);

}  // namespace cohort::services::dispatch
