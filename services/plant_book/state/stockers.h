/// Areas where carriers wait in a stocker: only so many have a place. Pure functions of the book.
///
/// A place is taken from the order of the move that leads to it until the lot's step has begun.
/// What is done waits at its station for a vehicle and takes no place: so what is inside a full
/// stocker can always go on, and no circle of full ones can stand still.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>

#include "services/plant_book/state/book.h"

namespace cohort::services::dispatch {

/// The stocker of an area; null: it has none, and room for all.
const BookStation* stocker_at(const Book& book, std::string_view area);

/// Returns true if the lot occupies a place in the stocker of its area, if there is one.
bool waits_inside(const Lot& lot);

/// Returns true if a user has taken the stocker out of use, so that it must get no commands.
bool is_out_of_use(const Book& book, const BookStation& stocker);
/// Returns true if lots can neither enter nor leave the stocker. That is not the case if a user has
/// set it to unscheduled-down, because operators then handle its carriers manually.
bool is_stocker_down(const Book& book, const BookStation& stocker);
/// Describes a stocker that is down, such as "stocker STK1 is scheduled-down".
std::string stocker_outage_text(const BookStation& stocker);

/// Returns true if the lot's timed wait lasts for more than limits::kTransferLead. Such a lot takes
/// no load port, and gives up its place in a full stocker.
bool is_in_long_wait(const Book& book, const Lot& lot);

struct Places {
  std::size_t all = 0;
  std::size_t taken = 0;   ///< by lots that are there
  std::size_t coming = 0;  ///< by lots on their way
  bool is_down = false;    ///< Result of is_stocker_down().
  std::size_t free() const { return all - std::min(all, taken + coming); }
  /// Returns true if no lot can arrive until one of the stored lots starts its step.
  bool is_closed() const { return free() == 0 && coming == 0; }
};

}  // namespace cohort::services::dispatch
