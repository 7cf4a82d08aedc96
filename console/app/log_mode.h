/// `cohort-console FILE...`: History and Charts on log files, without a plant.
#pragma once

#include <QString>

#include "console/app/options.h"
#include "console/pages/shell/preferences.h"

namespace cohort::console {

/// Reads the files and runs the window until it is closed, or with --tour until the screenshots are
/// saved. Returns an error message, which is empty on success.
QString runLogs(const Options& options, Preferences& preferences);

}  // namespace cohort::console
