/// Builds control charts for the Charts screen.
#pragma once

#include "console/models/charts/control_chart.h"
#include "sensors/api.h"

namespace cohort::console {

/// Reads the list of saved charts and the requested chart. Either can fail alone, so errors are
/// returned in ControlChart::notes. `plant` is null during playback.
task::Task<ControlChart> readControlChart(sensors::Client history, client::Process* plant,
                                          ControlChartQuery query);

}  // namespace cohort::console
