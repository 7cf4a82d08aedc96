/// What people and programs read of scheduling (api.h), from one copy. Pure.
#pragma once

#include <optional>
#include <span>
#include <string>

#include "platform/wire/message.h"
#include "services/clients/scheduling/api.h"
#include "services/plant_book/plant_book.h"
#include "services/plant_book/types/hold_facts.h"
#include "services/running/scheduling/state/state.h"
#include "services/running/scheduling/storage/lot_archive.h"

namespace cohort::services::scheduling {

/// {error} for a question, or a lot, that does not exist: what is wrong and what is allowed.
/// `archive`: of the lots that have left the book; null: there is none.
wire::Message answer_from(const SchedulingState& state, const wire::Message& question,
                          const LotArchive* archive = nullptr);

/// What decides about the lots in the plant, and those that will come.
Cut cut_of(const dispatch::Book& book);

/// To the question "consequence".
wire::Message foresee(const dispatch::PlantBook& book, const wire::Message& question,
                      dispatch::PlantTime at_ms, const LotArchive* archive = nullptr);
/// The reason that a command for a lot is out of date: the lot is no longer as its `seen` says.
/// Empty: it has none, or that still holds.
std::optional<std::string> changed_since(const dispatch::Book& book, const wire::Message& change);

/// Describes the first of `holds`, which must be the result of dispatch::holds_in_effect().
LeadingHold leading_hold(const dispatch::Lot& lot, std::span<const dispatch::HoldInEffect> holds);

LotRow row_of(const dispatch::Book& book, const dispatch::Lot& lot);
/// Without the number of lots that wait for it.
StationRow row_of(const dispatch::Book& book, const dispatch::BookStation& station);

/// The answer to a command that was carried out.
wire::Message accepted(const dispatch::Applied& applied);

}  // namespace cohort::services::scheduling
