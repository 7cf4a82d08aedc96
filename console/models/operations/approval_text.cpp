#include "console/models/operations/approval_text.h"

#include <algorithm>

#include "console/models/common/translate.h"

namespace cohort::console {

namespace {

constexpr int kApprovalPriority = 3;

bool isRequestOf(const ApprovalRequest& request, const CommandRecord& record) {
  return record.needsApproval && request.user == record.user && request.action == record.action &&
         request.target == record.target;
}

}  // namespace

const ApprovalRequest* findApproval(const PlantState& state, const QString& number) {
  const QList<ApprovalRequest>& requests = state.person.approvals;
  const auto found = std::ranges::find(requests, number.toLongLong(), &ApprovalRequest::number);
  return found == requests.end() ? nullptr : &*found;
}

bool canApprove(const PlantState& state, const ApprovalRequest& request) {
  return request.approver.isEmpty() && request.user != state.person.user;
}

QString approvalDetails(const ApprovalRequest& request) {
  QStringList lines{tr("Requested by: %1").arg(request.user),
                    tr("Command: %1").arg(request.command)};
  if (!request.reason.isEmpty()) lines += tr("Reason: %1").arg(request.reason);
  if (!request.preview.isEmpty()) lines += tr("Effect: %1").arg(request.preview);
  return lines.join(QLatin1Char('\n'));
}

QList<TableRow> approvalRows(const PlantState& state) {
  QList<TableRow> rows;
  for (const ApprovalRequest& request : state.person.approvals) {
    const bool isApproved = !request.approver.isEmpty();
    if (isApproved && request.user != state.person.user) continue;
    Cell priority = cellOf(QString::number(kApprovalPriority));
    priority.mark = priorityMark(kApprovalPriority);
    priority.spoken = tr("priority %1").arg(kApprovalPriority);
    Cell user = cellOf(request.user);
    Cell what = cellOf(
        (isApproved ? tr("Approved, repeat: %1") : tr("Needs approval: %1")).arg(request.command));
    user.tip = what.tip = approvalDetails(request);
    rows.append({QStringLiteral("approval %1").arg(request.number), {priority, user, what}});
  }
  return rows;
}

std::optional<CommandDraft> nextStepFor(const PlantState& state, const ApprovalRequest& request) {
  if (canApprove(state, request)) {
    return draftOf(CommandAction::kApprove, QString::number(request.number));
  }
  for (auto record = state.commands.crbegin(); record != state.commands.crend(); ++record) {
    if (isRequestOf(request, *record)) return repeatDraft(*record);
  }
  return std::nullopt;
}

QString approvalAdvice(const PlantState& state, const CommandRecord& record) {
  for (const ApprovalRequest& request : state.person.approvals) {
    if (!isRequestOf(request, record) || request.approver.isEmpty()) continue;
    return tr("approved by %1. Click Repeat to send it again.").arg(request.approver);
  }
  return tr("needs approval. Ask another user to approve it on the Overview, then click Repeat.");
}

CommandDraft repeatDraft(const CommandRecord& record) {
  CommandDraft draft = draftOf(record.action, record.target);
  for (const auto& [name, value] : record.arguments) {
    draft.arguments[name.toStdString()] = value.toStdString();
  }
  draft.arguments["reason"] = record.reason.toStdString();
  return draft;
}

}  // namespace cohort::console
