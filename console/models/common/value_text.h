/// Values of sensors as people read them.
#pragma once

#include <QString>
#include <optional>

namespace cohort::console {

/// As many digits as make two readings of this size differ.
QString valueText(double value);
/// "98.2 %"; 100 % only if it is all.
QString percentText(double share);
/// Formats specification limits: "9 to 11 nm", "at most 5 nm" or "at least 2". Returns an empty
/// string if there are none.
QString limitsText(std::optional<double> low, std::optional<double> high, const QString& unit);

}  // namespace cohort::console
