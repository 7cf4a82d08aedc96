/// The state machine of one tool's preventive maintenance (docs/rules/process.md).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "services/plant_book/state/book.h"

namespace cohort::services::dispatch {

/// Returns the current value of the quantity that a plan counts: wafers or plant time.
std::int64_t pm_meter(const Book& book, const BookStation& tool, bool by_wafers);
/// Returns the interval until the tool's first PM, which is staggered within its family.
std::int64_t first_pm_interval(const Book& book, const BookStation& tool,
                               const stations::PmPlan& plan);
/// Returns the tool's counter for the plan, or null if the tool has not adopted the plan yet.
const PmCounter* find_pm_counter(const BookStation& tool, const stations::PmPlan& plan);

/// Returns the plan of the PM that is in progress at the tool, or null.
const stations::PmPlan* running_pm(const Book& book, const BookStation& tool);

/// Returns the time at which advance_pm() will next change the tool, which may be in the past.
std::optional<PlantTime> next_pm_event(const Book& book, const BookStation& tool);

/// Adopts changed plans, and ends, marks as due and starts PMs as of the book's time.
void advance_pm(const Book& book, BookStation& tool);

/// Records that a PM was done, and schedules the next one a full period later.
/// Requires: the plan belongs to the tool's family.
void restart_pm_period(const Book& book, BookStation& tool, const stations::PmPlan& plan);

/// Describes each due or open PM that `model` would discard, or would let end without its sign-off,
/// such as "the open PM clean of TRK1". A renamed plan and a removed tool are not listed.
/// Returns nothing without feature::kLastPm.
std::vector<std::string> lifted_pm_restrictions(const Book& book,
                                                const stations::PlantModel& model);

}  // namespace cohort::services::dispatch
