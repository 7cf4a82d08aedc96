/// Prints the history in `cohort lots show`.
#pragma once

#include "services/programs/cli/lots/scheduling_calls.h"

namespace cohort::cli {

/// Adds --job and --note-offset.
void add_history_options(CLI::App& command, services::scheduling::HistoryPage& page);

/// Prints the lot's steps with the notes between them, its measurements, and the same for each
/// group of merged wafers.
void print_lot_history(const Context& context, const services::scheduling::LotDetail& lot);

}  // namespace cohort::cli
