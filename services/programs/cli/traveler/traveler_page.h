/// A lot's printable traveler (docs/guide/travelers.md).
#pragma once

#include <string>

#include "platform/base/result.h"
#include "services/catalog/calendar.h"
#include "services/clients/scheduling/api.h"

namespace cohort::cli {

/// Returns an HTML page with the lot's IDs, its history, and its remaining steps as a form.
/// Errors: kRefused if `models` lacks the route that the lot is on; those of barcode_figure().
Result<std::string> traveler_page(const services::scheduling::LotDetail& lot,
                                  const services::scheduling::ModelVersions& models,
                                  const services::catalog::Calendar& calendar);

}  // namespace cohort::cli
