/// Captures the values that a user command can change, for the audit trail
/// (services/running/operators/audit.md). Changes are found by comparing the values before and
/// after the command. The labels are part of the audit format.
#pragma once

#include "platform/wire/values.h"
#include "services/plant_book/state/book.h"
#include "services/plant_book/types/command.h"

namespace cohort::services::scheduling {

/// Returns the values of the objects that the command refers to. Internal commands have none.
wire::Values values_of(const dispatch::Book& book, const dispatch::Command& command);

/// Returns the values that the command changed. `answer` is its reply, which lists any new lots.
wire::Message::List changes_of(const wire::Values& before, const dispatch::Book& book,
                               const dispatch::Command& command, const wire::Message& answer);

/// Returns every setting of the model, by name.
wire::Values values_of(const stations::PlantModel& model);

}  // namespace cohort::services::scheduling
