/// Resolves the operation label in a command's message, before the message is decoded.
#pragma once

#include "platform/base/result.h"
#include "platform/wire/message.h"
#include "services/plant_book/state/book.h"

namespace cohort::services::scheduling {

/// Returns the message with the field "step" set to the step that kOperationField names. The label
/// is looked up in the lot's route version, or in the current version for a lot start or a route
/// change. Without a label, or without feature::kOperations, the message is returned unchanged.
/// Errors: kInvalidArgument.
Result<wire::Message> resolve_operation(const dispatch::Book& book, wire::Message change);

}  // namespace cohort::services::scheduling
