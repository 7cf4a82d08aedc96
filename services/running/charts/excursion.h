/// Determines which lots a violation puts in doubt.
#pragma once

#include <optional>
#include <string>

#include "services/clients/charts/api.h"
#include "services/clients/scheduling/charts/api.h"

namespace cohort::services::charts {

/// Lists the lots that passed the chart's step after `last_good_run`, up to and including those of
/// the violating `run`. `log` is unset if scheduling did not answer.
Excursion find_excursion(const std::string& last_good_run, const spc::RunSample& run,
                         const std::optional<scheduling::ChartPassages>& log);

/// Formats as many of the lots as fit in about `max_bytes`, such as "A, B and 7 more".
std::string format_lots(const Excursion& excursion, std::size_t max_bytes);

}  // namespace cohort::services::charts
