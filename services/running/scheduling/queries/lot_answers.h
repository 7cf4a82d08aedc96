/// Answers lot queries from the book and the archive combined. Reading the archive blocks on disk
/// I/O.
#pragma once

#include <optional>
#include <string>

#include "platform/base/result.h"
#include "services/clients/scheduling/api.h"
#include "services/running/scheduling/state/state.h"
#include "services/running/scheduling/storage/lot_archive.h"

namespace cohort::services::scheduling {

/// A member's lot data. If `archive` is null, only the book is searched.
struct LotSources {
  const SchedulingState& state;
  const LotArchive* archive = nullptr;
};

/// Errors: kInvalidArgument (unknown lot or state), and those of the archive.
Result<Lots> list_lots(const LotSources& sources, const Lots::Question& question);
Result<Why> why_lot(const LotSources& sources, const std::string& name);
Result<LotDetail> show_lot(const LotSources& sources, const std::string& name,
                           const HistoryPage& page = {});

/// Describes the step that a lot is running or must run next. Returns no value if it has none, or
/// without feature::kManualJobs.
std::optional<NextStepRow> describe_next_step(const dispatch::Book& book, const dispatch::Lot& lot);

/// Returns true if answering the query requires the archive.
bool needs_archive(const SchedulingState& state, const wire::Message& question);

}  // namespace cohort::services::scheduling
