/// Describes the queues for people: which tools may run a lot, and in which order they would take
/// the queued lots (docs/guide/figures.md). No dispatch decision depends on these functions.
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "services/plant_book/queues/queues.h"
#include "services/plant_book/state/book.h"

namespace cohort::services::dispatch {

/// Maximum number of tools that an explanation describes one by one. More tools are counted.
inline constexpr std::size_t kMaxDescribedTools = 3;

/// Returns the lot's entry in its family's queue, or null unless it waits only for a tool.
const WaitingLot* find_queued(const Book& book, const Queues& queues, const Lot& lot);

/// Returns the start of the lot's wait. After an import or a late entry, it precedes `since_ms`.
PlantTime wait_start_ms(const Book& book, const Lot& lot);

/// Returns the tools that may run the lot, whatever their state.
std::vector<const BookStation*> eligible_tools(const Book& book, const WaitingLot& lot);

/// Sets, for each tool of the family, its element of `lengths` to the size of its dispatch_list().
/// Costs: linear in the tools and the lots, unless qualifications or test wafers restrict the
/// tools.
void count_tool_queues(const Book& book, const Queues& queues, std::size_t family,
                       std::vector<std::size_t>& lengths);

/// Returns the queued lots that the tool may run. First come the lots that the tool would start if
/// it were free now, then the others by rank. Lots that no tool may start yet come last.
std::vector<const WaitingLot*> dispatch_list(const Book& book, const Queues& queues,
                                             const BookStation& tool);

using DispatchListVisitor =
    std::function<void(const BookStation& tool, const std::vector<const WaitingLot*>& list)>;

/// Returns each lot's best place, from 1, in the dispatch lists of the family's tools, in the order
/// of Queues::waiting(). Tools that are out of service count only if no other tool may run the lot.
/// Zero means that no tool may run the lot. Passes each tool's list to `visit`, if it is set.
/// Costs: proportional to the number of tools times the number of lots.
std::vector<std::size_t> queue_positions(const Book& book, const Queues& queues, std::size_t family,
                                         const DispatchListVisitor& visit = {});
/// Returns one element of queue_positions(). Requires: `lot` is an element of Queues::waiting().
std::size_t queue_position(const Book& book, const Queues& queues, const WaitingLot& lot);

/// Explains a lot's wait in one line, such as "8 qualified tools, all busy". The text contains no
/// times and no text that a user has entered.
std::string queue_status(const Book& book, const Queues& queues, const WaitingLot& lot);
/// Like queue_status(), but names up to 20 tools after each count.
std::string queue_status_with_names(const Book& book, const Queues& queues, const WaitingLot& lot);

}  // namespace cohort::services::dispatch
