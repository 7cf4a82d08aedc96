/// The planned-clock dispatch rule. Each lot has a schedule based on process times and current
/// queue times, and the lot that is furthest behind schedule is dispatched first. The queue-time
/// estimates are stored in the book, so they are identical on all members.
#pragma once

#include <vector>

#include "services/plant_book/state/book.h"

namespace cohort::services::dispatch {

/// Returns true if the dispatch rule is planned-clock and the plant level supports queue-time
/// estimates.
bool learns_waits(const Book& book);

/// Returns the current mean queue time of each family.
std::vector<PlantTime> mean_waits(const Book& book);

/// Returns the expected time from lot start to arrival at each step, indexed from 1.
std::vector<PlantTime> timetable_of(const Book& book, const stations::Route& route);

/// Returns the lot's scheduled arrival time at its current step. Requires: the lot is active.
PlantTime planned_arrival(const Book& book, const Lot& lot);

// ---- private to this library

/// Decays the weight of older samples once per plant day. Called before each command.
void decay_waits(Book& book);
/// Records the queue time of a lot that is being dispatched.
void learn_wait(Book& book, const Lot& lot);

}  // namespace cohort::services::dispatch
