/// `cohort-console FILE...`: Runs, History and Charts on log files, without a plant.
#pragma once

#include <QString>

#include "console/app/options.h"
#include "console/pages/shell/preferences.h"

namespace cohort::console {

/// Reads the files and runs the window until it is closed, or with --tour until the screenshots are
/// saved. Returns an error message, which is empty on success.
/// With `asksForRuns`, asks for the run column of a log that has no runs.
QString runLogs(Options options, Preferences& preferences, bool asksForRuns = false);

}  // namespace cohort::console
