/// Resolves the operation label and the scanned names in a command's message, before the message is
/// decoded.
#pragma once

#include "platform/base/result.h"
#include "platform/wire/message.h"
#include "services/plant_book/state/book.h"

namespace cohort::services::scheduling {

/// From feature::kLotRecords on, respells the names of lots and tools as the book has them.
/// Returns the message with the field "step" set to the step that kOperationField names. The label
/// is looked up in the lot's route version, or in the current version for a lot start or a route
/// change. Without feature::kOperations, a label is ignored.
/// Errors: kInvalidArgument.
Result<wire::Message> resolve_names(const dispatch::Book& book, wire::Message change);

}  // namespace cohort::services::scheduling
