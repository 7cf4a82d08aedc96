/// Answers the query for whole lot records, from the book and the archive.
#pragma once

#include "services/clients/scheduling/records/api.h"
#include "services/plant_book/state/book.h"
#include "services/running/scheduling/storage/lot_archive.h"
#include "stations/model/plant_clock.h"

namespace cohort::services::scheduling {

/// Bounds the size of a page, and the time for which it blocks scheduling.
inline constexpr std::size_t kRecordPageBytes = 1024 * 1024;

/// `archive` may be null. Errors: kInvalidArgument, and those of the archive.
Result<RecordPage> read_record_page(const dispatch::Book& book, const LotArchive* archive,
                                    const stations::PlantClock& clock,
                                    const RecordPage::Question& question,
                                    std::size_t page_bytes = kRecordPageBytes);

}  // namespace cohort::services::scheduling
