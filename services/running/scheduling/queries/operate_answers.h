/// Answers the queries of services/clients/scheduling/replies/operate.h.
#pragma once

#include <optional>
#include <string>

#include "services/clients/scheduling/api.h"
#include "services/plant_book/plant_book.h"
#include "services/running/scheduling/storage/lot_archive.h"

namespace cohort::services::scheduling {

/// Describes a station and some lots. Waiting times count up to `now_ms`.
/// Errors: kInvalidArgument if the station is unknown, or the query names too many lots.
Result<OperateView> describe_operation(const dispatch::PlantBook& plant,
                                       const OperateView::Question& question,
                                       dispatch::PlantTime now_ms,
                                       const LotArchive* archive = nullptr);

/// Looks up a scanned text. `archive` may be null. Errors: those of the archive.
Result<ScanMatch> match_scan(const dispatch::Book& book, const LotArchive* archive,
                             const std::string& text);

/// Returns the reply to either query, or no value if `question` is another query.
std::optional<wire::Message> answer_operate_query(const dispatch::PlantBook& plant,
                                                  const LotArchive* archive,
                                                  const wire::Message& question,
                                                  dispatch::PlantTime now_ms);

}  // namespace cohort::services::scheduling
