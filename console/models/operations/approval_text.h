/// Requests under the two-person rule, as their users and approvers see them.
#pragma once

#include <optional>

#include "console/models/common/row_table.h"
#include "console/models/operations/command_draft.h"

namespace cohort::console {

/// Returns the open request with this number, or null.
const ApprovalRequest* findApproval(const PlantState& state, const QString& number);
/// Returns true if the request is another user's and has not been approved yet.
bool canApprove(const PlantState& state, const ApprovalRequest& request);
/// Lists the request's user, command, reason and effect, one per line.
QString approvalDetails(const ApprovalRequest& request);

/// Returns a row of the attention list for each open request. Its ID is "approval NUMBER".
QList<TableRow> approvalRows(const PlantState& state);
/// Returns the user's next step for a request: approving it, or repeating the user's own command.
std::optional<CommandDraft> nextStepFor(const PlantState& state, const ApprovalRequest& request);

/// Tells the user what to do about a command that needs approval.
QString approvalAdvice(const PlantState& state, const CommandRecord& record);
/// Returns a draft that repeats the command exactly, as the approval requires.
CommandDraft repeatDraft(const CommandRecord& record);

}  // namespace cohort::console
