/// Makes wafers wait for the result of a control chart that holds lots, and records which lots have
/// passed each chart's step (services/running/charts/README.md). Below level 5 the book has no
/// charts.
#pragma once

#include <string>

#include "services/plant_book/rules/change.h"

namespace cohort::services::dispatch {

/// Returns true if any chart covers the jobs of this recipe at this station.
bool is_charted(const Book& book, const std::string& station, const std::string& recipe);

/// Records the lot's last history record with the charts that cover it, and makes the wafers owe
/// the results of those that hold lots. `has_run` is false if no tool reported the job's result.
/// Requires: the record is for the lot's current step, and the step was not skipped.
void record_charted_run(Book& book, Lot& lot, bool has_run);
/// Records that the lot skips its current step, with the charts of that step's recipe.
void record_charted_skip(Book& book, const Lot& lot);

/// Explains which result the lot waits for, or returns an empty string.
std::string describe_awaited_check(const Book& book, const Lot& lot);

Result<void> carry_out(Change& change, const SetCharts& set);
Result<void> carry_out(Change& change, const ReportChartResults& report);
/// Errors: cause::kLotBusy while the job is still open; those of HoldLot.
Result<void> carry_out(Change& change, const HoldForChart& hold);
Result<void> carry_out(Change& change, const WaiveChartCheck& waive);

}  // namespace cohort::services::dispatch
