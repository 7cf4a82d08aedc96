/// Writes the details and notes of a lot's history (docs/rules/lots.md). Without
/// feature::kCompleteHistory, these functions record nothing. Private to this library.
#pragma once

#include <string>

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

/// Converts a plant time to Unix time, or returns zero if the book has no calendar. Also handles
/// times before the clock's start, such as the track-in of a job that outlasted a restart.
std::int64_t to_utc_ms(const Book& book, PlantTime at_ms);

/// Returns the operation and recipe of the lot's next step, with the current user and time.
StepDetails describe_step(const Book& book, const Lot& lot);

/// Stores in Lot::job what a newly dispatched order will do to the lot.
void begin_job_record(const Book& book, Queues& queues, Lot& lot, const Order& order);
/// Sets Lot::job for each job that is open when the plant starts to keep records. The recipe
/// version is left empty, because the recipe may have changed since the job was dispatched.
void begin_records_of_open_jobs(Book& book);
/// Moves Lot::job to the lot's last history record, and adds the record's UTC times.
/// Requires: that record is for the lot's current step.
void complete_job_record(const Book& book, Lot& lot);
/// Adds completed steps to BookStation::moves.
void count_moves(const Book& book, BookStation& station, std::size_t lots);
/// Counts one move for a station that is known only by name, and may have been removed.
void count_move(Book& book, const std::string& station);
/// Takes back a move whose track-out was undone.
void uncount_move(Book& book, const std::string& station);
/// Turns Lot::job into a note, for a job that may have touched the wafers but did not complete.
void record_unfinished_job(const Book& book, Lot& lot, const std::string& station,
                           std::string reason);

/// The parts of a LotNote that its author supplies.
struct NoteContent {
  std::string text;
  std::string reason = {};
  std::uint32_t hold = 0;
  std::string station = {};
};
/// Appends a note to the lot's history, with the current user and time.
void add_note(const Book& book, Lot& lot, NoteKind kind, NoteContent content);

/// Checks that the history has room for a note that a person adds. Errors: kLimit.
Result<void> check_room_for_note(const Lot& lot);

Result<void> carry_out(Change& change, const CommentLot& comment);

}  // namespace cohort::services::dispatch
