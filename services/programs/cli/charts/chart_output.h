/// Prints control charts as text or JSON.
#pragma once

#include <vector>

#include "services/clients/charts/api.h"
#include "services/programs/cli/context.h"

namespace cohort::cli {

/// Prints the title, the limits and the notes.
void print_chart_summary(const Context& context, const sensors::spc::Chart& chart);
/// Prints the summary, the excursions and the last `rows` runs, or one JSON object with all runs.
void print_control_chart(const Context& context, const sensors::spc::Chart& chart, std::size_t rows,
                         const std::vector<services::charts::Excursion>& excursions = {});

}  // namespace cohort::cli
