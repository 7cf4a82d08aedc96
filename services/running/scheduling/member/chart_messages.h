/// Translates between the charts service's messages (chart_api.h) and the plant book. Pure.
#pragma once

#include <optional>

#include "services/clients/scheduling/charts/api.h"
#include "services/running/scheduling/state/state.h"

namespace cohort::services::scheduling {

/// Returns true for a ChartList or RunResults, if the book's level supports them.
bool is_chart_update(const dispatch::Book& book, const wire::Message& change);
/// Requires: is_chart_update(). Errors: kMalformed, kInvalidArgument.
Result<dispatch::Command> parse_chart_update(const SchedulingState& state,
                                             const wire::Message& change);

/// Converts a chart's hold, so that it follows the wafers. Returns nothing for any other hold, and
/// for a run that is not a job of this book.
std::optional<dispatch::HoldForChart> to_chart_hold(const SchedulingState& state,
                                                    const dispatch::HoldLot& hold,
                                                    const wire::Message& change);

/// Answers a ChartChecks or ChartPassages query. Returns nothing for any other query.
std::optional<wire::Message> answer_chart_query(const SchedulingState& state,
                                                const wire::Message& question);

}  // namespace cohort::services::scheduling
