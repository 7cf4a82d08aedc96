/// Decides whether a lot may start a step that opens a queue-time zone (docs/protocol/waits.md).
#pragma once

#include "services/dispatch/book/book.h"
#include "services/dispatch/queues/queues.h"

namespace cohort::services::dispatch {

/// False if the lot's next step would start a limit that could not be kept, with what is ahead of
/// it on the way. True for the only lot on that way, always.
bool may_enter(const Book& book, const Queues& queues, const Lot& lot);
/// The same of a lot that waits for the step.
bool may_enter(const Book& book, const Queues& queues, const WaitingLot& lot);

}  // namespace cohort::services::dispatch
