/// The plot and raw data of one sensor in an incident report. Private to the report code.
#pragma once

#include "console/models/incidents/evidence.h"

namespace cohort::console {

/// Renders an SVG plot with a marker at `atMs`. Requires: at least one usable sample in `span`.
QString evidencePicture(const EvidencePlot& plot, const TimeSpan& span, qint64 atMs, Zone zone);
/// Formats the time, value and error of each reading as CSV. See auditCsv() for `guardedCells`.
QByteArray evidenceReadings(const EvidencePlot& plot, std::int64_t* guardedCells);

}  // namespace cohort::console
