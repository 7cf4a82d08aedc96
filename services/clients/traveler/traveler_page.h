/// A lot's printable traveler (docs/guide/travelers.md).
#pragma once

#include <string>

#include "platform/base/result.h"
#include "services/catalog/calendar.h"
#include "services/clients/scheduling/api.h"

namespace cohort::services::traveler {

/// Returns a sheet for printed_page() with the lot's IDs, its history, and its remaining steps as a
/// form. Errors: kRefused if `models` lacks the route that the lot is on; those of
/// barcode_figure().
Result<std::string> traveler_sheet(const services::scheduling::LotDetail& lot,
                                   const services::scheduling::ModelVersions& models,
                                   const services::catalog::Calendar& calendar);

/// Returns the text of a note in a lot's history, with dates instead of plant times.
std::string note_text(const scheduling::NoteRow& note, const catalog::Calendar& calendar);

/// Returns the version of its route that an active lot is on, or null if `models` does not have it.
const stations::Route* find_lot_route(const scheduling::LotRow& lot,
                                      const scheduling::ModelVersions& models);

}  // namespace cohort::services::traveler
