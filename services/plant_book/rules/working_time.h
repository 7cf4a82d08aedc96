/// Applies the model's calendar to lots and tools (docs/formats/calendar.md). The calendar never
/// keeps a real job from starting, and queue times and waits ignore it.
#pragma once

#include <string>

#include "services/plant_book/queues/queues.h"
#include "services/plant_book/state/book.h"
#include "stations/model/staffing.h"

namespace cohort::services::dispatch {

/// Places working hours on the book's time axis.
stations::WorkCalendar calendar_of(const Book& book, stations::WorkingHours hours);
/// Returns the hours in which people operate the tool. Tools with automatic dispatch have none.
stations::WorkingHours hours_of(const Book& book, const BookStation& tool);
inline stations::WorkCalendar calendar_of(const Book& book, const BookStation& tool) {
  return calendar_of(book, hours_of(book, tool));
}

/// Returns the due time of a lot that is started without one.
PlantTime default_due_ms(const Book& book, const stations::Product& product, PlantTime start_ms);

/// Explains why working hours would make the lot exceed a queue-time limit if its next step started
/// now, or returns an empty string. Requires: the lot has a step left.
std::string shift_warning(const Book& book, const Lot& lot);

/// Returns true if an operator who keeps the calendar would start the lot now: the attended part of
/// the job fits the shift, and no later shift would avoid a shift_warning().
bool fits_shift(const Book& book, const BookStation& tool, const WaitingLot& lot);

// ---- private to this library

/// Updates Book::utc_origin_ms from the command's origin.
void update_utc_origin(Book& book);
/// Call after a model change. Clears the state that only a plant with a calendar has.
void adapt_to_calendar(Book& book);

/// Returns the part of [from_ms, to_ms) that is outside the tool's working hours.
PlantTime off_shift_time(const Book& book, const BookStation& tool, PlantTime from_ms,
                         PlantTime to_ms);
/// Adds a job's time to the tool's counters.
void add_busy_time(const Book& book, BookStation& tool, PlantTime from_ms, PlantTime length_ms);

}  // namespace cohort::services::dispatch
