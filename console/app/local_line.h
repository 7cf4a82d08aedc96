/// Starts and stops a line on this machine with `cohort plant run`.
#pragma once

#include <QString>

#include "platform/config/plant_file.h"

class QWidget;

namespace cohort::console {

/// Returns true for a real-time plant on one machine whose plant file this user owns.
bool isOwnLine(const config::PlantFile& plant);
/// Returns true if the daemon of the plant's first site accepts connections on this machine.
bool isLineRunning(const config::PlantFile& plant);
/// Starts the line as a process that outlives the console, and shows a dialog until it is ready.
/// Returns false, after showing the line's messages, if it has failed to start.
bool startLine(const QString& plantFile, QWidget* window);
/// Asks the `cohort plant run` of the line to stop. Returns false if the line has none.
bool stopLine(const config::PlantFile& plant);
/// Returns the sentence that tells what closing the console does to a line.
QString keepsRunningText();

}  // namespace cohort::console
