#include "console/models/operations/command_text.h"

#include <algorithm>

#include "console/models/common/time_text.h"
#include "console/models/common/translate.h"
#include "console/models/lots/lot_status.h"
#include "console/models/operations/host_rows.h"
#include "console/models/stations/station_text.h"

namespace cohort::console {

namespace {

constexpr qint64 kNoReportMs = 10'000;
constexpr qint64 kUnknownMs = 30'000;

bool isMemberAction(CommandAction action) {
  return action == CommandAction::kStart || action == CommandAction::kStop ||
         action == CommandAction::kKill;
}

QString title(const PlantState& state, CommandAction action, const QString& target, int site,
              int count) {
  switch (action) {
    case CommandAction::kStart:
      return tr("Start %1 on %2").arg(target, siteName(state, site));
    case CommandAction::kStop:
      return tr("Stop %1 on %2").arg(target, siteName(state, site));
    case CommandAction::kKill:
      return tr("Kill %1 on %2").arg(target, siteName(state, site));
    case CommandAction::kReleaseLots:
      return count == 0 ? tr("Start lots of %1").arg(target)
                        : tr("Start lots of %1: %2").arg(target).arg(count);
    case CommandAction::kHoldLot:
      return tr("Hold lot %1").arg(target);
    case CommandAction::kResumeLot:
      return tr("Release hold on lot %1").arg(target);
    case CommandAction::kCancelLot:
      return tr("Cancel lot %1").arg(target);
    case CommandAction::kAcknowledgeAlarm:
      return tr("Acknowledge alarm %1").arg(target);
    case CommandAction::kShelveAlarm:
      return tr("Shelve alarm %1").arg(target);
    case CommandAction::kSignShiftNote:
      return tr("Sign handover note");
    case CommandAction::kUnshelveAlarm:
      return tr("Unshelve alarm %1").arg(target);
    case CommandAction::kSetStationDown:
      return tr("Log %1 down").arg(target);
    case CommandAction::kSetStationStandby:
      return tr("Return %1 to production").arg(target);
    case CommandAction::kTakeVehicleOut:
      return tr("Take %1 out of service").arg(target);
    case CommandAction::kBringVehicleBack:
      return tr("Return %1 to service").arg(target);
    case CommandAction::kExpediteLot:
      return tr("Change priority of lot %1").arg(target);
    case CommandAction::kSendLotBack:
      return tr("Rework lot %1").arg(target);
    case CommandAction::kResolveLot:
      return tr("Resolve lot %1").arg(target);
    case CommandAction::kSplitLot:
      return tr("Split lot %1").arg(target);
    case CommandAction::kMergeLots:
      return tr("Merge lot %1").arg(target);
    case CommandAction::kScrapWafers:
      return tr("Scrap wafers of lot %1").arg(target);
    case CommandAction::kSkipStep:
      return tr("Skip a step of lot %1").arg(target);
    case CommandAction::kDedicateLot:
      return tr("Change the dedication of lot %1").arg(target);
    case CommandAction::kQualifyTool:
      return tr("Change a qualification of %1").arg(target);
    case CommandAction::kCompletePm:
      return tr("Sign off PM on %1").arg(target);
    case CommandAction::kTakeHostOut:
    case CommandAction::kBringHostBack:
    case CommandAction::kMoveService:
    case CommandAction::kSpreadService:
      return hostActionTitle(state, action, target, site, count);
  }
  return {};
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

/// Of what a person decides about a lot and its wafers.
QString decisionConsequence(CommandAction action) {
  switch (action) {
    case CommandAction::kExpediteLot:
      return tr("Hot lots are dispatched before normal lots at every step.");
    case CommandAction::kSendLotBack:
      return tr("The lot will repeat its route from the selected step.");
    case CommandAction::kResolveLot:
      return tr("The outcome of the last job is unknown. Inspect the wafers first.");
    case CommandAction::kSplitLot:
      return tr("The wafers will form a new lot that inherits this lot's history.");
    case CommandAction::kMergeLots:
      return tr("All wafers will be moved to the selected lot.");
    case CommandAction::kScrapWafers:
      return tr("Scrapping cannot be undone.");
    default:
      return {};
  }
}

/// Describes the lot's location, followed by `effect` unless the lot has left the plant.
QString lotConsequence(const PlantState& state, const QString& name, const QString& effect) {
  const Lot* const lot = findLot(state, name);
  if (lot == nullptr) return effect;
  if (isOver(*lot)) return tr("The lot is no longer in WIP (%1).").arg(finalStatusText(*lot));
  if (lot->isLeaving) return tr("The lot has completed its last step. %1").arg(effect);
  return lot->station.isEmpty()
             ? tr("The lot is in %2, before step %1. %3").arg(lot->step).arg(lot->area, effect)
             : tr("The lot is at step %1 on %2. %3").arg(lot->step).arg(lot->station, effect);
}

bool hasJob(const PlantState& state, const QString& name) {
  const StationState* const station = findStation(state, name);
  return station != nullptr && station->places == 0 && !station->lots.isEmpty();
}

QString floorConsequence(const PlantState& state, const CommandDraft& draft) {
  switch (draft.action) {
    case CommandAction::kReleaseLots:
      return tr("Current WIP: %1. New lots are queued for their first step.")
          .arg(state.figures.released - state.figures.finished - state.figures.cancelled);
    case CommandAction::kHoldLot:
      return lotConsequence(
          state, draft.target,
          tr("Any running step will finish. The next step will not start until the hold is "
             "released."));
    case CommandAction::kResumeLot:
      return lotConsequence(state, draft.target,
                            tr("The lot can be dispatched again immediately."));
    case CommandAction::kCancelLot:
      return lotConsequence(state, draft.target, tr("Cancelling cannot be undone."));
    case CommandAction::kShelveAlarm:
      return tr("The alarm will be hidden for this period, even if it is raised again.");
    case CommandAction::kUnshelveAlarm:
      return tr("The alarm will be visible to all users again.");
    case CommandAction::kSetStationDown:
      if (draft.isUnscheduled) {
        return tr(
            "The station goes down immediately. The lots of a running job are put on hold until "
            "you resolve its outcome. The forecast does not include these holds.");
      }
      return (hasJob(state, draft.target) ? tr("The current job will finish. ") : QString()) +
             tr("No lots will be dispatched to the station until it is returned to production.");
    case CommandAction::kSetStationStandby:
      return tr("The station can accept lots immediately.");
    case CommandAction::kTakeVehicleOut:
      return (hasJob(state, draft.target) ? tr("The current transfer will finish. ") : QString()) +
             tr("The vehicle gets no new transfers until it is returned to service, and still "
                "blocks the paths it occupies.");
    case CommandAction::kBringVehicleBack:
      return tr("The vehicle can accept transfers immediately.");
    case CommandAction::kExpediteLot:
    case CommandAction::kSendLotBack:
    case CommandAction::kResolveLot:
    case CommandAction::kSplitLot:
    case CommandAction::kMergeLots:
    case CommandAction::kScrapWafers:
      return lotConsequence(state, draft.target, decisionConsequence(draft.action));
    case CommandAction::kTakeHostOut:
    case CommandAction::kBringHostBack:
    case CommandAction::kMoveService:
    case CommandAction::kSpreadService:
      return hostConsequence(state, draft);
    case CommandAction::kSkipStep:
    case CommandAction::kDedicateLot:
    case CommandAction::kQualifyTool:
    case CommandAction::kCompletePm:
    case CommandAction::kSignShiftNote:
    case CommandAction::kAcknowledgeAlarm:
    case CommandAction::kStart:
    case CommandAction::kStop:
    case CommandAction::kKill:
      break;
  }
  return {};
}

/// Two drafts with other terms are other acts.
QString termsText(const LotParameters& terms) {
  if (terms == LotParameters{}) return {};
  return QStringLiteral(" %1 %2 %3 %4 %5 %6 %7 %8")
      .arg(terms.step)
      .arg(terms.hold)
      .arg(terms.priority)
      .arg(terms.dueInHours)
      .arg(terms.wafers)
      .arg(terms.into)
      .arg(int(terms.wasDone))
      .arg(terms.foundAt);
}

}  // namespace

bool isHostAction(CommandAction action) {
  return action == CommandAction::kTakeHostOut || action == CommandAction::kBringHostBack ||
         action == CommandAction::kMoveService || action == CommandAction::kSpreadService;
}

QString actId(const CommandDraft& draft) {
  return QStringLiteral("%1 %2 %3 %4")
             .arg(int(draft.action))
             .arg(draft.target)
             .arg(draft.site)
             .arg(draft.count) +
         termsText(draft.terms);
}

const Foresight* foresightOf(const PlantState& state, const CommandDraft& draft) {
  return state.foresight.act == actId(draft) ? &state.foresight : nullptr;
}

QString commandTitle(const PlantState& state, const CommandDraft& draft) {
  const bool isHot = draft.terms.priority.contains(QStringLiteral("hot"));
  if (draft.action == CommandAction::kExpediteLot && isHot) {
    return tr("Expedite lot %1").arg(draft.target);
  }
  return title(state, draft.action, draft.target, draft.site, draft.count);
}

QString commandTitle(const PlantState& state, const CommandRecord& record) {
  return title(state, record.action, record.target, record.site, 0);
}

QString commandConsequence(const PlantState& state, const CommandDraft& draft) {
  if (isMemberAction(draft.action)) return memberConsequence(state, draft);
  const QString own = floorConsequence(state, draft);
  const Foresight* foresight = foresightOf(state, draft);
  if (foresight == nullptr) return own;
  // The service previews only immediate changes. For downtime, the dialog shows a forecast instead.
  const bool hasPreview =
      !foresight->consequence.isEmpty() && draft.action != CommandAction::kSetStationDown;
  if (!foresight->refusal.isEmpty() || !hasPreview) return own;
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
      return tr("refused");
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
