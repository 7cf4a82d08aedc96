/// Queue-time limits: a lot has to begin with a step in time after it has completed an earlier one
/// (resist ages, bare silicon oxidises).
#pragma once

#include <optional>
#include <string>

#include "services/plant_book/queues/queues.h"
#include "services/plant_book/state/book.h"

namespace cohort::services::dispatch {

/// True if a limit runs out while the lot is not at the step that would end it.
bool is_exceeded(const Lot& lot, const QueueTimer& timer, PlantTime now);

/// True once little of the limit is left, until a station has begun with the step that ends it. A
/// lot on hold has its reason already.
bool is_running_out(const Lot& lot, const QueueTimer& timer, PlantTime now);

// ---- private to this library

struct Change;

/// Holds the lot, or counts a violation, for each limit that ends at its step and had expired when
/// the step started.
void check_arrival(Book& book, Lot& lot, PlantTime started_ms);
/// Releases the holds for the limits that end at the lot's step, if a late entry shows that the
/// step started in time, and its author may release them.
void withdraw_violations(Change& change, Lot& lot, PlantTime started_ms, const std::string& reason);
/// Warns if a new lot begins inside a zone. With strict::kStrictQueueTimes, starts its limit.
void start_open_zones(Change& change, Lot& lot);
/// Adds a hold for each of the lot's limits that has expired.
void hold_for_violations(Book& book, Lot& lot);
/// Lots that have waited too long for a step come to a hold.
void expire_timers(Change& change);

}  // namespace cohort::services::dispatch
