/// A moment as a person types it.
#pragma once

#include <QString>
#include <optional>

#include "console/models/common/time_text.h"
#include "services/catalog/calendar.h"

namespace cohort::console {

using services::catalog::BareDate;

/// Parses a date with an optional time and UTC offset; see Calendar::parse(). Returns nanoseconds
/// since 1970. Errors: kInvalidArgument.
Result<qint64> parseDate(const QString& typed, qint64 nowNs, Zone zone, BareDate bareDate);

/// Parses a time in the past: "13:42" or "23.11. 13:42" for its last occurrence, an age such as
/// "90m" (see parse_duration()), or any input of parseDate().
std::optional<qint64> momentFrom(const QString& typed, qint64 nowNs, Zone zone,
                                 BareDate bareDate = BareDate::kStartOfDay);

}  // namespace cohort::console
