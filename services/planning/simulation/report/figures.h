/// Formats simulation results for people. Unknown values are shown as a dash.
#pragma once

#include <optional>
#include <string>

#include "services/planning/simulation/summary.h"

namespace cohort::services::simulation {

/// Formats a number with a precision that suits its size: "0.0087", "51.20", "420.0", "10200".
std::string format_amount(std::optional<double> value);

/// Formats a non-negative quantity as "51.20 ± 0.40", or as "3.00 (0.00 to 9.10)" if the interval
/// would include impossible values.
std::string format_amount(const Estimate& estimate);

/// Formats a ratio as "112.0 %".
std::string format_percent(std::optional<double> ratio);

/// Formats a fraction as "88.5 ± 1.2 %", or as "88.5 % (41.0 to 100.0)" if the interval would
/// extend beyond 0 to 100 %.
std::string format_percent(const Estimate& fraction);

/// Formats a relative change, which cannot be below -100 %, as "+4.0 ± 1.2 %".
std::string format_change(const Estimate& change);

}  // namespace cohort::services::simulation
