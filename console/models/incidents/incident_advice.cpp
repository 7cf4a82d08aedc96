#include "console/models/incidents/incident_advice.h"

#include <algorithm>

#include "console/models/common/translate.h"
#include "console/models/incidents/alarm_summary.h"
#include "console/models/state/failure_text.h"
#include "services/catalog/causes.h"
#include "services/catalog/hold_kind.h"

namespace cohort::console {

namespace {

AdvisedAction show(const char* screen, const QString& what, const QString& id) {
  AdvisedAction act;
  act.text = tr("Show %1").arg(what);
  act.screen = QString::fromLatin1(screen);
  act.id = id;
  return act;
}

AdvisedAction command(const PlantState& state, const CommandDraft& draft) {
  AdvisedAction act;
  act.draft = draft;
  act.text = tr("%1…").arg(commandTitle(state, draft));
  return act;
}

AdvisedAction command(const PlantState& state, CommandAction action, const QString& target) {
  return command(state, draftOf(action, target));
}

/// Returns a draft of `form` that sends `arguments`, or nullopt if the form cannot send them.
std::optional<CommandDraft> fitToForm(const catalog::Command& form, catalog::Arguments arguments) {
  for (const auto& [name, value] : form.presets) {
    if (catalog::text_of(arguments, name) != value) return std::nullopt;
    arguments.erase(std::string(name));
  }
  for (const auto& [name, value] : arguments) {
    const catalog::Field* const field = form.field(name);
    if (field == nullptr || !catalog::check_value(*field, value)) return std::nullopt;
  }
  return draftOf(form, std::move(arguments));
}

/// Finds the form for a recommended command. The console can have several forms for one message,
/// such as "Log down" and "Return to production" for `stations set`.
std::optional<CommandDraft> recommendedDraft(const catalog::Recommendation& recommended) {
  const catalog::Command* const wanted = catalog::find_command(recommended.command);
  if (wanted == nullptr) return std::nullopt;
  for (const catalog::Command* const form : formCommands()) {
    if (form->service != wanted->service || form->message != wanted->message) continue;
    catalog::Arguments arguments = recommended.arguments;
    for (const auto& [name, value] : wanted->presets) arguments.emplace(name, value);
    if (auto draft = fitToForm(*form, std::move(arguments))) return draft;
  }
  return std::nullopt;
}

/// Puts the alarm's recommended command first, in place of a general action for the same command.
void addRecommendation(const PlantState& state, const Incident& incident, Advice& advice) {
  const std::optional<CommandDraft> draft = recommendedDraft(incident.facts.recommended);
  if (!draft) return;
  advice.acts.removeIf([&draft](const AdvisedAction& act) {
    return act.draft && act.draft->action == draft->action;
  });
  advice.acts.prepend(command(state, *draft));
}

bool runsAt(const PlantState& state, const QString& service, int host) {
  const GroupState* group = findGroup(state, service);
  return group != nullptr && std::any_of(group->members.cbegin(), group->members.cend(),
                                         [host](const Member& one) { return one.site == host; });
}

AdvisedAction start(const PlantState& state, const QString& service, int host) {
  AdvisedAction act = command(state, CommandAction::kStart, service);
  act.draft->site = host;
  act.draft->viewSeen = viewOf(state, service);
  act.text = tr("%1…").arg(commandTitle(state, *act.draft));
  act.refused = startRefused(state, service, host);
  return act;
}

/// Selects a host that is not running the service. Prefers a host on which the service can be
/// started immediately.
std::optional<int> chooseHost(const PlantState& state, const QString& service) {
  const ServiceInfo* info = findService(state, service);
  std::optional<int> down;
  for (const int host : info == nullptr ? QList<int>() : info->sites) {
    if (runsAt(state, service, host)) continue;
    if (startRefused(state, service, host).isEmpty()) return host;
    if (!down) down = host;
  }
  if (down || info == nullptr || info->sites.isEmpty()) return down;
  // The service is already running on every host. Return an arbitrary host, so that the button can
  // show why it is disabled.
  return info->sites.first();
}

QString lostHostAdvice(const PlantState& state, const Incident& incident) {
  const QString host = siteName(state, incident.subject.host);
  const Failure* const failure = findFailure(state, incident.failure);
  const std::string cause = failure == nullptr ? std::string() : departureCauseOf(*failure);
  if (cause == catalog::cause::kSiteExited) {
    return tr("The daemon on %1 has exited, or a firewall is rejecting connections. Check the log "
              "of cohortd, and restart it if it has stopped.")
        .arg(host);
  }
  if (cause == catalog::cause::kSiteLeft)
    return tr("The daemon on %1 was shut down. Start cohortd again when the host is ready.")
        .arg(host);
  if (cause == catalog::cause::kSiteRestarted)
    return tr("The daemon on %1 has restarted and should rejoin shortly. Check its log.").arg(host);
  return tr("Check the power and network connection of %1, and that cohortd is running.").arg(host);
}

Advice hostAdvice(const PlantState& state, const Incident& incident) {
  const AlarmSubject& subject = incident.subject;
  const QString host = siteName(state, subject.host);
  Advice advice;
  advice.acts = {show("hosts", host, host)};
  switch (subject.kind) {
    case AlarmKind::kHostLost:
      advice.sentences = {lostHostAdvice(state, incident),
                          tr("The host's services will restart with it and receive their state "
                             "from the other members.")};
      break;
    case AlarmKind::kHostDisk:
    case AlarmKind::kHostDiskLow:
      advice.sentences = {
          tr("Free up disk space on %1 by removing files that the plant does not use.").arg(host),
          tr("If the disk fills up, %1 cannot store any more data.").arg(host)};
      break;
    case AlarmKind::kHostReadings:
      advice.sentences = {tr("Repair the disk on %1 or free up space.").arg(host),
                          tr("The other hosts continue to store all readings.")};
      break;
    case AlarmKind::kHostRecordRetention:
    case AlarmKind::kHostRetention:
      advice.sentences = {tr("Raise the budget named in the alarm in the plant file, and restart "
                             "the service on %1.")
                              .arg(host),
                          tr("Export or back up any old data that you need, because expired data "
                             "is gone for good.")};
      break;
    case AlarmKind::kHostAudit:
      advice.sentences = {tr("Repair the disk on %1 or free up space.").arg(host),
                          tr("Commands still work, and the other hosts keep all records.")};
      break;
    case AlarmKind::kHostCertificate:
      advice.sentences = {
          tr("Ask the plant's administrator to renew the certificate on %1.").arg(host),
          tr("Without a valid certificate, existing connections cannot be restored after an "
             "interruption.")};
      break;
    case AlarmKind::kHostClock:
      advice.sentences = {tr("Check that %1 can reach its time server.").arg(host),
                          tr("Until then, the host's timestamps will gradually lose accuracy.")};
      break;
    default:
      break;
  }
  return advice;
}

Advice networkAdvice(const PlantState& state, const AlarmSubject& subject) {
  const QString host = siteName(state, subject.host);
  const QString peer = siteName(state, subject.peer);
  return {true,
          {tr("Check the cables and switches on this path between %1 and %2.").arg(host, peer),
           tr("Traffic is using the other path.")},
          {show("hosts", host, host), show("hosts", peer, peer)}};
}

Advice suspectClockAdvice(const PlantState& state, const Incident& incident) {
  const QString host = siteName(state, incident.subject.host);
  return {true,
          {tr("Correct the clock on %1, or check its time server.").arg(incident.about),
           tr("The other hosts are ignoring this clock.")},
          {show("hosts", host, host)}};
}

Advice serviceAdvice(const PlantState& state, const AlarmSubject& subject) {
  const QString& service = subject.name;
  Advice advice;
  if (subject.kind == AlarmKind::kServiceRestart) {
    advice.sentences = {tr("The service exited after every restart. Check its log."),
                        tr("Fix the cause, then start the service again.")};
    advice.acts = {start(state, service, subject.host)};
  } else {
    const std::optional<int> host = chooseHost(state, service);
    const bool isWhole = host && runsAt(state, service, *host);
    advice.sentences =
        isWhole
            ? QStringList{tr("All members are running again. The alarm will clear automatically.")}
            : QStringList{tr("Start the service on another host."),
                          tr("Do not stop any other member until the new one has joined.")};
    if (host) advice.acts = {start(state, service, *host)};
  }
  advice.acts += show("groups", service, service);
  return advice;
}

Advice memberAdvice(const PlantState& state, const AlarmSubject& subject) {
  return {true,
          {tr("The member should restart automatically within a few seconds."),
           tr("If the member does not restart, start it manually.")},
          {start(state, subject.name, subject.host), show("groups", subject.name, subject.name)}};
}

QString stateOfStation(const PlantState& state, const QString& name) {
  const QList<StationState>& all = state.figures.stations;
  const auto found = std::find_if(all.cbegin(), all.cend(),
                                  [&](const StationState& one) { return one.name == name; });
  return found == all.cend() ? QString() : found->state;
}

Advice stationAdvice(const PlantState& state, const AlarmSubject& subject) {
  const QString& station = subject.name;
  Advice advice;
  if (subject.kind == AlarmKind::kStationSilent) {
    advice.sentences = {tr("Check that %1 is switched on and connected.").arg(station),
                        tr("No lots will be dispatched to the tool until it responds.")};
  } else if (subject.kind == AlarmKind::kStationObstacle) {
    advice.sentences = {
        tr("Clear the problem that is blocking %1, or log it down to reroute its lots.")
            .arg(station)};
  } else {
    advice.sentences = {
        tr("Check the display on %1 for details.").arg(station),
        tr("If the tool needs repair, log it down so that it receives no more lots.")};
  }
  AdvisedAction down = command(state, CommandAction::kSetStationDown, station);
  AdvisedAction back = command(state, CommandAction::kSetStationStandby, station);
  const QString now = stateOfStation(state, station);
  if (now == QStringLiteral("scheduled-down"))
    down.refused = tr("The tool is already logged down.");
  if (now == QStringLiteral("standby") || now == QStringLiteral("productive")) {
    back.refused = tr("The tool is not down.");
  }
  advice.acts = {down, back, show("equipment", station, station)};
  return advice;
}

Advice sensorAdvice(const PlantState& state, const AlarmSubject& subject) {
  Advice advice{true,
                {tr("Check when the drift began and what the tool was running at the time.")},
                {show("history", subject.name, subject.name)}};
  const SensorInfo* sensor = findSensor(state, subject.name);
  if (sensor != nullptr && !sensor->station.isEmpty()) {
    advice.acts += command(state, CommandAction::kSetStationDown, sensor->station);
  }
  return advice;
}

Advice lotAdvice(const PlantState& state, const Incident& incident) {
  const QString& lot = incident.subject.name;
  if (incident.subject.kind == AlarmKind::kLotQueueTime) {
    return {true,
            {tr("Expedite the lot, or free up a tool for its next op."),
             tr("The lot will be put on hold if it exceeds its queue-time limit.")},
            {show("lots", lot, lot)}};
  }
  if (incident.facts.recommended.command == "lots resolve") {
    return {true,
            {tr("The outcome of the lot's last job is unknown. Inspect the wafers, then resolve "
                "the lot.")},
            {command(state, CommandAction::kCancelLot, lot), show("lots", lot, lot)}};
  }
  const auto needsMeasurement = [](const catalog::HoldEntry& hold) {
    return hold.kind == name_of(catalog::HoldKind::kMissingValues) ||
           hold.kind == name_of(catalog::HoldKind::kResultOwed);
  };
  if (std::ranges::any_of(incident.facts.holds, needsMeasurement)) {
    return {true,
            {tr("To measure the wafers, use Rework… in the lot's details."),
             tr("Releasing the hold waives the missing result.")},
            {command(state, CommandAction::kResumeLot, lot), show("lots", lot, lot)}};
  }
  return {true,
          {tr("Fix the cause, then release the hold."),
           tr("Cancel the lot if it is no longer usable.")},
          {command(state, CommandAction::kResumeLot, lot),
           command(state, CommandAction::kCancelLot, lot), show("lots", lot, lot)}};
}

/// Advises on an alarm about lots that cannot proceed.
Advice blockedLotsAdvice(const Incident& incident) {
  const QString station = QString::fromStdString(incident.facts.station);
  Advice advice{true, {tr("Read the cause under Evidence.")}, {}};
  if (recommendedDraft(incident.facts.recommended)) {
    advice.sentences += tr("Once it is safe to continue, use the action below.");
  }
  if (!incident.facts.lots.empty()) {
    const QString lot = QString::fromStdString(incident.facts.lots.front());
    advice.acts = {show("lots", lot, lot)};
  } else if (!station.isEmpty()) {
    advice.acts = {show("equipment", station, station)};
  }
  return advice;
}

Advice otherAdvice(const AlarmSubject& subject) {
  switch (subject.kind) {
    case AlarmKind::kDeviceSilent:
      return {true,
              {tr("Check that device %1 is switched on and connected.").arg(subject.name),
               tr("No readings can be collected until the device responds.")},
              {}};
    case AlarmKind::kPmSignOff:
    case AlarmKind::kBlockedByPm:
      return {true,
              {tr("%1 cannot run lots until its PM is signed off.").arg(subject.name),
               tr("Sign off the PM when the work is complete.")},
              {show("equipment", subject.name, subject.name)}};
    case AlarmKind::kChartViolation:
    case AlarmKind::kChartHoldFailed:
    case AlarmKind::kChartStalled:
      return {true,
              {tr("Open the chart to see the affected runs and lots."),
               tr("Have a process engineer review the lots before you release their holds.")},
              {show("charts", tr("chart %1").arg(subject.name), subject.name)}};
    case AlarmKind::kForwardingRejected:
    case AlarmKind::kMqttRejected:
      return {true, {tr("Check the receiving system's log for the reason.")}, {}};
    case AlarmKind::kForwardingDegraded:
    case AlarmKind::kMqttBroker:
      return {true, {tr("Have an administrator check the receiving system.")}, {}};
    case AlarmKind::kForwarding:
      return {true,
              {tr("Check the receiving system and the network connection to it."),
               tr("Readings are buffered and will be sent later.")},
              {}};
    case AlarmKind::kNotification:
      return {true,
              {tr("Check that the address in rule %1 is correct and reachable.").arg(subject.name),
               tr("Alarm notifications are not being delivered, so monitor this screen.")},
              {}};
    case AlarmKind::kPlantLots:
      return {true, {tr("Reduce lot starts until WIP falls.")}, {show("lots", tr("lots"), {})}};
    case AlarmKind::kPlantFile:
      return {true,
              {tr("Correct the plant file. The alarm text describes the error."),
               tr("The previous plant file remains in effect.")},
              {}};
    case AlarmKind::kHostNews:
    case AlarmKind::kAlarmsNews:
      return {true,
              {tr("An alarm may have been missed. Review the state of the plant."),
               tr("Then acknowledge this alarm; it has already cleared.")},
              {show("overview", tr("overview"), {})}};
    case AlarmKind::kAlarmsFull:
      return {true,
              {tr("Handle the most urgent alarms first. The rest will appear when the alarm table "
                  "has room.")},
              {}};
    case AlarmKind::kNoQuorum:
      return {
          true,
          {tr("Check the power and network connections of the unreachable hosts."),
           tr("This host will resume service as soon as it can reach a majority of the hosts.")},
          {}};
    case AlarmKind::kUnknown:
      return {
          false, {tr("This console does not know this kind of alarm. See the alarm text.")}, {}};
    default:
      return {true, {tr("See the alarm text for the cause and the command to run.")}, {}};
  }
}

Advice adviceForKind(const PlantState& state, const Incident& incident) {
  switch (incident.subject.kind) {
    case AlarmKind::kHostLost:
    case AlarmKind::kHostDisk:
    case AlarmKind::kHostDiskLow:
    case AlarmKind::kHostReadings:
    case AlarmKind::kHostRecordRetention:
    case AlarmKind::kHostRetention:
    case AlarmKind::kHostAudit:
    case AlarmKind::kHostCertificate:
    case AlarmKind::kHostClock:
      return hostAdvice(state, incident);
    case AlarmKind::kNetworkPath:
      return networkAdvice(state, incident.subject);
    case AlarmKind::kClockSuspected:
      return suspectClockAdvice(state, incident);
    case AlarmKind::kServiceMembers:
    case AlarmKind::kServiceRestart:
      return serviceAdvice(state, incident.subject);
    case AlarmKind::kMemberFailed:
      return memberAdvice(state, incident.subject);
    case AlarmKind::kStationAlarm:
    case AlarmKind::kStationSilent:
    case AlarmKind::kStationObstacle:
    case AlarmKind::kStationMessages:
    case AlarmKind::kStationProfile:
    case AlarmKind::kStationReadings:
      return stationAdvice(state, incident.subject);
    case AlarmKind::kSensorLimit:
      return sensorAdvice(state, incident.subject);
    case AlarmKind::kLotHeld:
    case AlarmKind::kLotQueueTime:
      return lotAdvice(state, incident);
    case AlarmKind::kBlockedByStation:
    case AlarmKind::kBlockedByVehicle:
    case AlarmKind::kBlockedByStocker:
    case AlarmKind::kBlockedByPorts:
    case AlarmKind::kBlockedByDedication:
    case AlarmKind::kBlockedByQualification:
    case AlarmKind::kBlockedByRecipe:
    case AlarmKind::kBlockedByReticle:
    case AlarmKind::kBlockedByResist:
    case AlarmKind::kBlockedByChart:
    case AlarmKind::kJobStalled:
    case AlarmKind::kJobsUnverified:
    case AlarmKind::kLongWait:
      return blockedLotsAdvice(incident);
    case AlarmKind::kPlantLostPeriod:
      return {true,
              {tr("Compare each lot with its traveler, and enter the missing lots and ops."),
               tr("An engineer then closes the period with the command in the alarm.")},
              {show("lots", tr("lots"), {})}};
    case AlarmKind::kPlantRestored:
      return {true,
              {tr("Repeat the commands that were given after the backup."),
               tr("Inspect the wafers of each held lot, then use Resolve… on the Lots screen.")},
              {show("lots", tr("lots"), {})}};
    default:
      return otherAdvice(incident.subject);
  }
}

}  // namespace

Advice adviceFor(const PlantState& state, const Incident& incident) {
  Advice advice = adviceForKind(state, incident);
  if (isActive(incident)) addRecommendation(state, incident, advice);
  // Alarms for lost postings clear as soon as they are raised, but the recommended action still
  // applies.
  const AlarmKind kind = incident.subject.kind;
  const bool isPastEvent = kind == AlarmKind::kHostNews || kind == AlarmKind::kAlarmsNews;
  if (incident.state != IncidentState::kOver) {
    if (isActive(incident) || isPastEvent) return advice;
    advice.sentences = {tr("Cleared. Review and acknowledge the alarm.")};
    return advice;
  }
  advice.sentences = {tr("Closed. No action is required.")};
  advice.acts.removeIf([](const AdvisedAction& act) { return act.draft.has_value(); });
  return advice;
}

QString bannerActionText(const PlantState& state, const Incident& incident) {
  if (!isActive(incident) || alarmSummary(incident.facts).isEmpty()) return {};
  const std::optional<CommandDraft> draft = recommendedDraft(incident.facts.recommended);
  // Releasing a hold can waive a result, so the banner must not suggest it without the advice.
  if (!draft || draft->action == CommandAction::kResumeLot) return {};
  return commandTitle(state, *draft);
}

AdvisedAction findAdvisedAction(const Advice& advice, std::optional<CommandAction> command) {
  for (const AdvisedAction& act : advice.acts) {
    if (act.draft.has_value() != command.has_value()) continue;
    if (!command || act.draft->action == *command) return act;
  }
  return {};
}

AdvisedAction findOtherAction(const Advice& advice) {
  for (const AdvisedAction& act : advice.acts) {
    if (act.draft && std::ranges::count(kAdvisedCommands, act.draft->action) == 0) return act;
  }
  return {};
}

}  // namespace cohort::console
