/// Chooses a free station's next job by applying the dispatching core (dispatch_rules/choice.h) to
/// the book. Pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <tuple>
#include <vector>

#include "services/plant_book/queues/queues.h"
#include "services/plant_book/rules/eligibility.h"
#include "services/plant_book/state/book.h"

namespace cohort::services::dispatch {

/// The best job for the station by the book's policy; empty: it has no job (yet). The order has its
/// lots and supplies, and neither a number nor the terms of a move. `queues`: of this book.
/// Ensures: full batches, smaller ones only if no partner can come any more, a lot has waited too
/// long or its queue time runs out; one product in a batch if the recipe does not mix them, a test
/// wafer lot may ride along; never two test wafer lots; a test wafer lot never visits a station
/// twice unless it has visited all of its family; no lot begins a queue time that could not be
/// kept.
std::optional<Order> choose_job(const Book& book, const Queues& queues, const BookStation& station);

/// Returns false if the lot must wait because it could not keep the queue time that its step
/// starts.
bool passes_gate(const Book& book, const Queues& queues, const WaitingLot& lot);

/// Returns true if a minimum run keeps the tool from changing its setup for the lot.
/// Requires: the lot is waiting for the tool's family.
bool is_held_by_min_run(const Book& book, const BookStation& tool, const Lot& lot);

/// The place of a lot among those that wait for the station. Smaller is sooner. Hot lots first;
/// then those whose queue time runs, by its end; then by the book's policy; then the longest
/// waiting. The serial makes it unique.
using Rank = std::tuple<int, PlantTime, std::int64_t, PlantTime, std::uint64_t>;
Rank rank_of(const Book& book, const BookStation& station, const WaitingLot& lot);

/// Ranks lots for the dispatching core. The book's queues are not sorted.
struct LotRanking {
  const Book& book;
  const BookStation& station;

  Rank rank(const WaitingLot& lot) const { return rank_of(book, station, lot); }
  static bool outranks_rest(const WaitingLot& /*best*/, const Rank& /*rank*/,
                            const WaitingLot& /*next*/) {
    return false;
  }
};

/// Default time from a lot's start to its due date, as a multiple of its work.
inline constexpr PlantTime kDueFactor = 3;
/// Returns the product's cycle time, or else kDueFactor times its work. Ignores working hours.
PlantTime planned_cycle(const stations::PlantModel& model, const stations::Product& product);

// ---- batches (batch.cpp), for stations that take several lots

/// Returns the number of lots in a full batch, and the number from which a batch starts at once.
std::size_t max_batch_size(const Book& book, const stations::Recipe& recipe);
std::size_t min_batch_size(const Book& book, const stations::Recipe& recipe);

/// The best batch for the station; full ones before short ones.
std::optional<Order> choose_batch(const Book& book, const Queues& queues,
                                  const BookStation& station);

/// What a step's queue holds for one kind of batch at one station.
struct BatchOutlook {
  std::size_t waiting = 0;   ///< lots that could run now, at most one test wafer lot among them
  std::size_t expected = 0;  ///< lots on their way that could join
};
/// Of batches that the lot could be in. Requires: its next step is one of the station's family.
BatchOutlook batch_outlook(const Book& book, const Queues& queues, const BookStation& station,
                           const Lot& lot);

}  // namespace cohort::services::dispatch
