#include "console/models/operations/command_text.h"

#include <algorithm>

#include "console/models/common/time_text.h"
#include "console/models/common/translate.h"
#include "console/models/lots/lot_status.h"
#include "console/models/operations/approval_text.h"
#include "console/models/operations/host_rows.h"
#include "console/models/state/op_text.h"
#include "console/models/stations/station_text.h"

namespace cohort::console {

namespace {

constexpr qint64 kNoReportMs = 10'000;
constexpr qint64 kUnknownMs = 30'000;

QString title(const PlantState& state, CommandAction action, const QString& target, int site,
              int count) {
  if (isHostAction(action)) return hostActionTitle(state, action, target, site, count);
  const QString host = siteName(state, site);
  if (action == CommandAction::kStart) return tr("Start %1 on %2").arg(target, host);
  if (action == CommandAction::kStop) return tr("Stop %1 on %2").arg(target, host);
  if (action == CommandAction::kKill) return tr("Kill %1 on %2").arg(target, host);
  const catalog::Command& command = commandOf(action);
  if (command.title.empty()) return tr("Command %1 %2").arg(int(action)).arg(target).trimmed();
  return commandTitle(command, target);
}

int membersAfter(const PlantState& state, const CommandDraft& draft) {
  const GroupState* group = findGroup(state, draft.target);
  if (group == nullptr) return draft.action == CommandAction::kStart ? 1 : 0;
  const int now = int(group->members.size());
  const bool present = std::any_of(group->members.cbegin(), group->members.cend(),
                                   [&](const Member& one) { return one.site == draft.site; });
  if (draft.action == CommandAction::kStart) return present ? now : now + 1;
  return present ? now - 1 : now;
}

QString memberConsequence(const PlantState& state, const CommandDraft& draft) {
  const ServiceInfo* service = findService(state, draft.target);
  const QString site = siteName(state, draft.site);
  const int deployed = service != nullptr ? int(service->sites.size()) : 0;
  const int minimum = service != nullptr ? service->minimum : 0;
  const QString after = tr("%1 of %2 members (minimum %3)")
                            .arg(membersAfter(state, draft))
                            .arg(deployed)
                            .arg(minimum);
  if (draft.action == CommandAction::kStart) {
    const QString refused = startRefused(state, draft.target, draft.site);
    if (!refused.isEmpty()) return refused;
    return tr("%1 will have %2. The new member receives its state from the others.")
        .arg(draft.target, after);
  }
  const int running =
      int(std::count_if(state.requests.cbegin(), state.requests.cend(), [&](const Request& one) {
        return one.service == draft.target &&
               one.coordinator.section(QLatin1Char('.'), 0, 0).toInt() == draft.site;
      }));
  QString text =
      draft.action == CommandAction::kStop
          ? tr("Stopping this member leaves %1 with %2.").arg(draft.target, after)
          : tr("Killing this member (SIGKILL) leaves %1 with %2.").arg(draft.target, after);
  text += QLatin1Char(' ');
  if (draft.action == CommandAction::kStop) {
    text += tr("The member will remain stopped until it is started again.");
    text += QLatin1Char(' ');
  }
  text += running == 0 ? tr("The member is not coordinating any jobs.")
                       : tr("Jobs that will fail over to another member: %1.").arg(running);
  return text;
}

/// Describes the lot's location, followed by `effect` unless the lot has left the plant.
QString lotConsequence(const PlantState& state, const QString& name, const QString& effect) {
  const Lot* const lot = findLot(state, name);
  if (lot == nullptr) return effect;
  if (isOver(*lot)) return tr("The lot is no longer in WIP (%1).").arg(finalStatusText(*lot));
  if (lot->isLeaving) return tr("The lot has completed its last op. %1").arg(effect);
  const QString op = opText(lot->step, stepOf(state.plant.fab, *lot, lot->step));
  return lot->station.isEmpty() ? tr("The lot is in %2, before %1. %3").arg(op, lot->area, effect)
                                : tr("The lot is at %1 on %2. %3").arg(op, lot->station, effect);
}

bool hasJob(const PlantState& state, const QString& name) {
  const StationState* const station = findStation(state, name);
  return station != nullptr && station->places == 0 && !station->lots.isEmpty();
}

QString unscheduledDownConsequence(const PlantState& state, const QString& name) {
  const StationState* const station = findStation(state, name);
  if (station == nullptr || !hasJob(state, name)) {
    return tr("The tool goes down immediately. It is not running any lots.");
  }
  return tr("The tool goes down immediately, and its lots are put on hold until you resolve "
            "their outcome: %1. The forecast does not include these holds.")
      .arg((station->lots + station->secondLots).join(QStringLiteral(", ")));
}

/// Returns the catalog's explanation of the command, with what the state adds to it.
QString catalogConsequence(const PlantState& state, const CommandDraft& draft) {
  const catalog::Command& command = commandOf(draft.action);
  QString effect = toQString(catalog::fill_in(command.effect, argumentsOf(draft)));
  if (command.target == catalog::Target::kLot) return lotConsequence(state, draft.target, effect);
  if (draft.action == CommandAction::kReleaseLots) {
    return tr("Current WIP: %1. %2").arg(state.figures.wip()).arg(effect);
  }
  if (draft.action == CommandAction::kSetStationDown) {
    if (catalog::text_of(draft.arguments, "state") == "unscheduled-down") {
      return unscheduledDownConsequence(state, draft.target);
    }
    if (hasJob(state, draft.target)) return tr("The current job will finish. %1").arg(effect);
  }
  if (draft.action == CommandAction::kTakeVehicleOut && hasJob(state, draft.target)) {
    return tr("The current transfer will finish. %1").arg(effect);
  }
  const ApprovalRequest* const request =
      draft.action == CommandAction::kApprove ? findApproval(state, draft.target) : nullptr;
  return request == nullptr ? effect : approvalDetails(*request) + QStringLiteral("\n\n") + effect;
}

}  // namespace

bool isMemberAction(CommandAction action) {
  return action == CommandAction::kStart || action == CommandAction::kStop ||
         action == CommandAction::kKill;
}

bool isHostAction(CommandAction action) {
  return action == CommandAction::kTakeHostOut || action == CommandAction::kBringHostBack ||
         action == CommandAction::kMoveService || action == CommandAction::kSpreadService;
}

QString actId(const CommandDraft& draft) {
  QStringList parts{QString::number(int(draft.action)), draft.target, QString::number(draft.site),
                    QString::number(draft.count)};
  for (const auto& [name, value] : draft.arguments) parts += toQString(name + '=' + value);
  return parts.join(QLatin1Char(' '));
}

const Foresight* foresightOf(const PlantState& state, const CommandDraft& draft) {
  return state.foresight.act == actId(draft) ? &state.foresight : nullptr;
}

QString commandTitle(const PlantState& state, const CommandDraft& draft) {
  const bool isHot = catalog::text_of(draft.arguments, "priority").ends_with("hot");
  if (draft.action == CommandAction::kExpediteLot && isHot) {
    return tr("Expedite lot %1").arg(draft.target).trimmed();
  }
  const qint64 count = catalog::integer_of(draft.arguments, "count").value_or(1);
  if (draft.action == CommandAction::kReleaseLots && !draft.target.isEmpty()) {
    return (count == 1 ? tr("Start %1 lot of %2") : tr("Start %1 lots of %2"))
        .arg(QString::number(count), draft.target);
  }
  return title(state, draft.action, draft.target, draft.site, draft.count);
}

QString commandTitle(const PlantState& state, const CommandRecord& record) {
  return title(state, record.action, record.target, record.site, 0);
}

QString commandConsequence(const PlantState& state, const CommandDraft& draft) {
  if (isMemberAction(draft.action)) return memberConsequence(state, draft);
  const QString own =
      isHostAction(draft.action) ? hostConsequence(state, draft) : catalogConsequence(state, draft);
  const Foresight* foresight = foresightOf(state, draft);
  if (foresight == nullptr) return own;
  // The service previews only immediate changes. For downtime, the dialog shows a forecast instead.
  const bool hasPreview =
      !foresight->consequence.isEmpty() && draft.action != CommandAction::kSetStationDown;
  // Without wafers or slots, the service would preview scrapping the whole lot.
  const bool isIncomplete = draft.action == CommandAction::kScrapWafers && draft.arguments.empty();
  if (!foresight->refusal.isEmpty() || !hasPreview || isIncomplete) return own;
  return own + QLatin1Char('\n') + tr("Effect: %1.").arg(foresight->consequence);
}

QString startRefused(const PlantState& state, const QString& service, int host) {
  const ServiceInfo* info = findService(state, service);
  if (info == nullptr || !info->sites.contains(host)) {
    return tr("The service is not configured for this host.");
  }
  const GroupState* group = findGroup(state, service);
  const bool runs =
      group != nullptr && std::any_of(group->members.cbegin(), group->members.cend(),
                                      [host](const Member& one) { return one.site == host; });
  if (runs) return tr("The service is already running.");
  if (hostCondition(state, host) == HostCondition::kOut) {
    return tr("%1 is out for maintenance. Return it to service first.").arg(siteName(state, host));
  }
  return hostDown(state, host, Zone::kUtc);
}

bool endangersService(const PlantState& state, const CommandDraft& draft) {
  if (draft.action != CommandAction::kStop && draft.action != CommandAction::kKill) return false;
  const ServiceInfo* service = findService(state, draft.target);
  return service == nullptr || membersAfter(state, draft) < service->minimum;
}

quint64 viewOf(const PlantState& state, const QString& service) {
  const GroupState* group = findGroup(state, service);
  return group == nullptr || group->members.isEmpty() ? 0 : group->view;
}

QString viewMoved(const PlantState& state, const CommandDraft& draft) {
  if (!isMemberAction(draft.action)) return {};
  const GroupState* group = findGroup(state, draft.target);
  if (group == nullptr || viewOf(state, draft.target) == draft.viewSeen) return {};
  QStringList members;
  for (const Member& member : group->members) members += siteName(state, member.site);
  return tr("The view of %1 changed from %2 to %3 while this dialog was open. Its members are "
            "now: %4.")
      .arg(draft.target)
      .arg(draft.viewSeen)
      .arg(group->view)
      .arg(members.isEmpty() ? tr("none") : members.join(QStringLiteral(", ")));
}

QString commandPhaseWord(const CommandRecord& record, qint64 nowMs) {
  const qint64 age = nowMs - record.sentMs;
  switch (record.phase) {
    case CommandPhase::kSent:
      if (age >= kUnknownMs) return tr("outcome unknown: check the host");
      return age >= kNoReportMs ? tr("no response yet") : tr("sent");
    case CommandPhase::kAccepted:
      if (isHostAction(record.action)) return tr("in progress");
      return age >= kUnknownMs ? tr("accepted, but membership has not changed: check the host")
                               : tr("accepted");
    case CommandPhase::kReported:
      return tr("done, confirmed by the plant");
    case CommandPhase::kRejected:
      return record.needsApproval ? tr("needs approval") : tr("refused");
    case CommandPhase::kOutcomeUnknown:
      return tr("outcome unknown: check the host");
  }
  return {};
}

bool isPending(const CommandRecord& record) {
  return record.phase == CommandPhase::kSent || record.phase == CommandPhase::kAccepted;
}

const CommandRecord* pendingFor(const PlantState& state, const QString& service, int site) {
  for (auto one = state.commands.crbegin(); one != state.commands.crend(); ++one) {
    if (isPending(*one) && one->target == service && one->site == site) return &*one;
  }
  return nullptr;
}

}  // namespace cohort::console
