/// Creates the results that wafers owe after a rework, and keeps lots from evading them
/// (docs/rules/process.md). Private to this library.
#pragma once

#include <cstdint>

#include "services/plant_book/state/book.h"

namespace cohort::services::dispatch {

/// Makes the lot owe the measurements of the steps in [first, end), which it is about to repeat,
/// and the sampled steps among them that it has run before.
void owe_repeated_results(const Book& book, Lot& lot, std::uint16_t first, std::uint16_t end);
/// Makes the lot owe the results of a rework loop, including its inspection.
void owe_loop_results(const Book& book, Lot& lot, std::uint16_t inspection);

/// Holds the lot if it will not reach a step whose result it owes.
void hold_if_result_left_behind(const Book& book, Lot& lot);
/// Ends the obligations that the lot has left behind. Those that it will still reach remain.
void waive_results_left_behind(const Book& book, Lot& lot);

}  // namespace cohort::services::dispatch
