/// Reconciles the lots with the tools' job records. After any full restart, the book may have been
/// restored from a backup, so the tools may have run jobs that are not recorded in it
/// (docs/rules/jobs.md).
#pragma once

#include <functional>
#include <string>

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

/// Explanation and remedy for a plant that is paused after a data loss.
inline constexpr const char* kPausedText =
    "the plant is paused because its data was restored or may be incomplete. Apply the current "
    "plant file, then run: cohort plant resume --reason TEXT";

/// Finds the jobs that are in a tool's records but missing from the book. `key_of` returns an
/// order's key.
ReconcileTool compare_records(const Book& book, const std::string& tool,
                              const stations::StationRecords& records,
                              const std::function<std::string(std::uint64_t)>& key_of);

/// Returns a tool whose records must be read before the order starts, or an empty string. If
/// `any_family` is false, considers only tools that could have run the order's step.
std::string find_awaited_tool(const Book& book, const Order& order, bool any_family);

/// Returns true if the tools have recorded steps for this lot that are missing from the book.
bool has_lost_steps(const Book& book, const std::string& lot);

/// Returns true if the lot is held for a step that a restore may have lost. Such a lot is resolved
/// only after its tools' job records have been read, because they name the tool that ran the step.
bool needs_records_to_resolve(const Book& book, const Lot& lot);

// ---- private to this library

Result<void> carry_out(Change& change, const BeginRecovery& begin);
Result<void> carry_out(Change& change, const ReconcileTool& reconcile);
Result<void> carry_out(Change& change, const NoteDataLoss& loss);
Result<void> carry_out(Change& change, const ResumePlant& resume);

/// Fails while the plant is paused after a data loss.
Result<void> check_not_paused(const Book& book);
/// Updates Recovery::switched_tools before the book takes `model`. While the plant is paused, adds
/// the tools that `model` connects or makes manual.
void update_switched_tools(Book& book, const stations::PlantModel& model);

/// Returns true if the lot's next step may already have been performed.
bool is_in_doubt(const Book& book, const Lot& lot);
/// If is_in_doubt() is true, holds the lot until an operator runs `lots resolve`.
/// Requires: the lot is waiting or held.
void hold_if_in_doubt(Change& change, Lot& lot);
/// Accepts the lot's position in the book as correct.
void mark_verified(Book& book, const std::string& lot);
/// Returns true if the start time of a tool's job records is unknown and no check is pending. For
/// such a tool, ReconcileTool only stores that time.
bool needs_baseline(const Book& book, const std::string& tool);
/// Records that a start permit was granted for the order's step.
void note_permit(Book& book, const Order& order);
/// Updates the recovery state after a split, a merge or a model change.
void update_recovery(Change& change, const Command& command);

/// Returns the name of the tool that has a job record for the lot's next step, or "unknown".
std::string recorded_tool(const Book& book, const Lot& lot);

/// Returns true if recovery has questioned the lot's next step, but no tool has a record of it.
bool is_unrecorded_step_in_doubt(const Book& book, const Lot& lot);

/// Checks that the lot can be closed, split, merged or rerouted. Fails if unread tool records might
/// contain additional steps for the lot.
Result<void> check_verified(const Book& book, const Lot& lot);

}  // namespace cohort::services::dispatch
