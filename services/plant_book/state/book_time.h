/// Formats the times in the book's messages.
#pragma once

#include <string>

#include "platform/base/feature_table.h"
#include "platform/base/time_text.h"
#include "services/plant_book/state/book.h"

namespace cohort::services::dispatch {

/// Returns true if clients convert the plant times in messages to dates. Plant minutes do not start
/// with the minutes of the wall clock, so these times need their seconds.
inline bool shows_dates(const Book& book) {
  return book.rules().has(feature::kCompleteHistory) && book.origin.clock &&
         book.origin.clock->factor() == 1;
}

inline std::string format_book_time(const Book& book, PlantTime at_ms) {
  return format_plant_time(at_ms, /*with_seconds=*/shows_dates(book));
}

}  // namespace cohort::services::dispatch
