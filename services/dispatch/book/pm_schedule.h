/// The state machine of one tool's preventive maintenance (docs/protocol/process-rules.md).
#pragma once

#include <optional>

#include "services/dispatch/book/book.h"

namespace cohort::services::dispatch {

/// Returns the plan of the PM that is in progress at the tool, or null.
const stations::PmPlan* running_pm(const Book& book, const BookStation& tool);

/// Returns the time at which advance_pm() will next change the tool, which may be in the past.
std::optional<PlantTime> next_pm_event(const Book& book, const BookStation& tool);

/// Adopts changed plans, and ends, marks as due and starts PMs as of the book's time.
void advance_pm(const Book& book, BookStation& tool);

/// Records that a PM was done, and schedules the next one a full period later.
/// Requires: the plan belongs to the tool's family.
void restart_pm_period(const Book& book, BookStation& tool, const stations::PmPlan& plan);

}  // namespace cohort::services::dispatch
