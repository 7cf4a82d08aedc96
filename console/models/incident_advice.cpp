#include "console/models/incident_advice.h"

#include <QCoreApplication>
#include <algorithm>

namespace cohort::console {

namespace {

QString inAdvice(const char* text) {
  return QCoreApplication::translate("Advice", text);
}

AdvisedAct show(const char* screen, const QString& what, const QString& id) {
  AdvisedAct act;
  act.text = inAdvice("Show %1").arg(what);
  act.screen = QString::fromLatin1(screen);
  act.id = id;
  return act;
}

AdvisedAct command(const PlantState& state, CommandAction action, const QString& target) {
  AdvisedAct act;
  act.draft.emplace();
  act.draft->action = action;
  act.draft->target = target;
  if (action == CommandAction::kExpediteLot) act.draft->terms.priority = QStringLiteral("hot");
  act.text = inAdvice("%1…").arg(commandTitle(state, *act.draft));
  return act;
}

bool runsAt(const PlantState& state, const QString& service, int host) {
  const GroupState* group = findGroup(state, service);
  return group != nullptr && std::any_of(group->members.cbegin(), group->members.cend(),
                                         [host](const Member& one) { return one.site == host; });
}

AdvisedAct start(const PlantState& state, const QString& service, int host) {
  AdvisedAct act = command(state, CommandAction::kStart, service);
  act.draft->site = host;
  act.draft->viewSeen = viewOf(state, service);
  act.text = inAdvice("%1…").arg(commandTitle(state, *act.draft));
  act.refused = startRefused(state, service, host);
  return act;
}

/// Where a member is missing: best at a host where one can start.
std::optional<int> placeFor(const PlantState& state, const QString& service) {
  const ServiceInfo* info = findService(state, service);
  std::optional<int> down;
  for (const int host : info == nullptr ? QList<int>() : info->sites) {
    if (runsAt(state, service, host)) continue;
    if (startRefused(state, service, host).isEmpty()) return host;
    if (!down) down = host;
  }
  if (down || info == nullptr || info->sites.isEmpty()) return down;
  return info->sites.first();  // it runs everywhere: the button stays, and says so
}

Advice aboutHost(const PlantState& state, const AlarmSubject& subject) {
  const QString host = siteName(state, subject.host);
  Advice advice;
  advice.acts = {show("hosts", host, host)};
  switch (subject.kind) {
    case AlarmKind::kHostLost:
      advice.sentences = {inAdvice("Check the power and the network of %1.").arg(host),
                          inAdvice("Its services come back with it, and get their state from the "
                                   "others.")};
      break;
    case AlarmKind::kHostDisk:
    case AlarmKind::kHostDiskShort:
      advice.sentences = {
          inAdvice("Make room on the disk of %1: remove what does not belong to the plant.")
              .arg(host),
          inAdvice("If it gets full, %1 cannot store anything further.").arg(host)};
      break;
    case AlarmKind::kHostReadings:
      advice.sentences = {inAdvice("Repair or clear the disk of %1.").arg(host),
                          inAdvice("The other hosts keep all readings meanwhile.")};
      break;
    case AlarmKind::kHostAudit:
      advice.sentences = {inAdvice("Repair or clear the disk of %1.").arg(host),
                          inAdvice("Commands still work, and the other hosts keep all records.")};
      break;
    case AlarmKind::kHostClock:
      advice.sentences = {
          inAdvice("Check that %1 reaches its time server.").arg(host),
          inAdvice("Until then the times of its readings get less exact, bit by bit.")};
      break;
    default:
      break;
  }
  return advice;
}

Advice aboutNetwork(const PlantState& state, const AlarmSubject& subject) {
  const QString host = siteName(state, subject.host);
  const QString peer = siteName(state, subject.peer);
  return {
      true,
      {inAdvice("Check the cable and the switch of this path between %1 and %2.").arg(host, peer),
       inAdvice("Meanwhile everything goes over the other path.")},
      {show("hosts", host, host), show("hosts", peer, peer)}};
}

Advice aboutSuspectedClock(const PlantState& state, const Incident& incident) {
  const QString host = siteName(state, incident.subject.host);
  return {true,
          {inAdvice("Set the clock of %1 right, or check its time server.").arg(incident.about),
           inAdvice("The other clocks do not follow it meanwhile.")},
          {show("hosts", host, host)}};
}

Advice aboutService(const PlantState& state, const AlarmSubject& subject) {
  const QString& service = subject.name;
  Advice advice;
  if (subject.kind == AlarmKind::kServiceRestart) {
    advice.sentences = {inAdvice("It ended each time that it was started: its output says why."),
                        inAdvice("Remove the reason, then start it again.")};
    advice.acts = {start(state, service, subject.host)};
  } else {
    const std::optional<int> host = placeFor(state, service);
    const bool isWhole = host && runsAt(state, service, *host);
    advice.sentences = isWhole
                           ? QStringList{inAdvice("It runs on all its hosts again: this ends by "
                                                  "itself.")}
                           : QStringList{inAdvice("Start a member on a host that has none."),
                                         inAdvice("Do not stop another one before that.")};
    if (host) advice.acts = {start(state, service, *host)};
  }
  advice.acts += show("groups", service, service);
  return advice;
}

Advice aboutMember(const PlantState& state, const AlarmSubject& subject) {
  return {true,
          {inAdvice("Wait some seconds: the other members start it again."),
           inAdvice("If they do not, start it here.")},
          {start(state, subject.name, subject.host), show("groups", subject.name, subject.name)}};
}

QString stateOfStation(const PlantState& state, const QString& name) {
  const QList<StationState>& all = state.figures.stations;
  const auto found = std::find_if(all.cbegin(), all.cend(),
                                  [&](const StationState& one) { return one.name == name; });
  return found == all.cend() ? QString() : found->state;
}

Advice aboutStation(const PlantState& state, const AlarmSubject& subject) {
  const QString& station = subject.name;
  Advice advice;
  if (subject.kind == AlarmKind::kStationSilent) {
    advice.sentences = {inAdvice("Check that %1 is switched on and connected.").arg(station),
                        inAdvice("It gets no lots until it answers.")};
  } else if (subject.kind == AlarmKind::kStationObstacle) {
    advice.sentences = {
        inAdvice("Remove what keeps %1 from going on, or set it down: then its lots go elsewhere.")
            .arg(station)};
  } else {
    advice.sentences = {
        inAdvice("Look at the display of %1: it says more about this alarm.").arg(station),
        inAdvice("If it has to be repaired, set it down: then it gets no lots.")};
  }
  AdvisedAct down = command(state, CommandAction::kSetStationDown, station);
  AdvisedAct back = command(state, CommandAction::kSetStationStandby, station);
  const QString now = stateOfStation(state, station);
  if (now == QStringLiteral("scheduled-down")) down.refused = inAdvice("It is set down already.");
  if (now == QStringLiteral("standby") || now == QStringLiteral("productive")) {
    back.refused = inAdvice("It is not down.");
  }
  advice.acts = {down, back, show("overview", station, station)};
  return advice;
}

Advice aboutSensor(const PlantState& state, const AlarmSubject& subject) {
  Advice advice{true,
                {inAdvice("See since when it drifts, and what the station did then.")},
                {show("history", subject.name, subject.name)}};
  const SensorInfo* sensor = findSensor(state, subject.name);
  if (sensor != nullptr && !sensor->station.isEmpty()) {
    advice.acts += command(state, CommandAction::kSetStationDown, sensor->station);
  }
  return advice;
}

Advice aboutLot(const PlantState& state, const AlarmSubject& subject) {
  const QString& lot = subject.name;
  if (subject.kind == AlarmKind::kLotQueueTime) {
    return {true,
            {inAdvice("Let it go first, or free a station that can do its next step."),
             inAdvice("It is held if its time runs out.")},
            {command(state, CommandAction::kExpediteLot, lot), show("lots", lot, lot)}};
  }
  return {true,
          {inAdvice("Remove the reason, then resume the lot."),
           inAdvice("A lot that cannot be used any more is cancelled.")},
          {command(state, CommandAction::kResumeLot, lot),
           command(state, CommandAction::kCancelLot, lot), show("lots", lot, lot)}};
}

Advice aboutOthers(const AlarmSubject& subject) {
  switch (subject.kind) {
    case AlarmKind::kDeviceSilent:
      return {true,
              {inAdvice("Check that the device %1 is switched on and connected.").arg(subject.name),
               inAdvice("Its sensors have no readings until it answers.")},
              {}};
    case AlarmKind::kForwarding:
      return {true,
              {inAdvice("Check the system that takes the readings, and the way there."),
               inAdvice("They are kept and sent later.")},
              {}};
    case AlarmKind::kNotification:
      return {true,
              {inAdvice("Check the address of the rule %1 and the way there.").arg(subject.name),
               inAdvice("Until then look here: people outside get no notices of alarms.")},
              {}};
    case AlarmKind::kPlantLots:
      return {true,
              {inAdvice("Release fewer lots until some are finished.")},
              {show("lots", inAdvice("the lots"), {})}};
    case AlarmKind::kPlantFile:
      return {true,
              {inAdvice("Correct the plant file: the alarm says what is wrong in it."),
               inAdvice("The plant goes on with the file from before.")},
              {}};
    case AlarmKind::kHostNews:
    case AlarmKind::kAlarmsNews:
      return {true,
              {inAdvice("Look at the plant's state once: an alarm may be missing."),
               inAdvice("Then acknowledge this one; it is over already.")},
              {show("overview", inAdvice("the plant"), {})}};
    case AlarmKind::kWithAdvice:
      return {true,
              {inAdvice("Follow the alarm's text: it names the cause and the command to run.")},
              {}};
    case AlarmKind::kAlarmsFull:
      return {true,
              {inAdvice("Begin with the most urgent ones: the others appear as there is room.")},
              {}};
    case AlarmKind::kNoQuorum:
      return {true,
              {inAdvice("Find out which hosts cannot be reached: check their power and network."),
               inAdvice("This one serves again as soon as it hears a majority.")},
              {}};
    default:
      return {
          false, {inAdvice("No advice is known for this alarm: its text is all there is.")}, {}};
  }
}

Advice adviceOfKind(const PlantState& state, const Incident& incident) {
  switch (incident.subject.kind) {
    case AlarmKind::kHostLost:
    case AlarmKind::kHostDisk:
    case AlarmKind::kHostDiskShort:
    case AlarmKind::kHostReadings:
    case AlarmKind::kHostAudit:
    case AlarmKind::kHostClock:
      return aboutHost(state, incident.subject);
    case AlarmKind::kNetworkPath:
      return aboutNetwork(state, incident.subject);
    case AlarmKind::kClockSuspected:
      return aboutSuspectedClock(state, incident);
    case AlarmKind::kServiceMembers:
    case AlarmKind::kServiceRestart:
      return aboutService(state, incident.subject);
    case AlarmKind::kMemberFailed:
      return aboutMember(state, incident.subject);
    case AlarmKind::kStationAlarm:
    case AlarmKind::kStationSilent:
    case AlarmKind::kStationObstacle:
      return aboutStation(state, incident.subject);
    case AlarmKind::kSensorLimit:
      return aboutSensor(state, incident.subject);
    case AlarmKind::kLotHeld:
    case AlarmKind::kLotQueueTime:
      return aboutLot(state, incident.subject);
    default:
      return aboutOthers(incident.subject);
  }
}

}  // namespace

Advice adviceFor(const PlantState& state, const Incident& incident) {
  Advice advice = adviceOfKind(state, incident);
  // Postings that were lost are over when their alarm comes: it is about what may be missing.
  const AlarmKind kind = incident.subject.kind;
  const bool isOfThePast = kind == AlarmKind::kHostNews || kind == AlarmKind::kAlarmsNews;
  if (incident.state != IncidentState::kOver) {
    if (stands(incident) || isOfThePast) return advice;
    advice.sentences = {inAdvice("It is over: acknowledge it once you have seen it.")};
    return advice;
  }
  advice.sentences = {inAdvice("It is over: there is no more to do.")};
  advice.acts.removeIf([](const AdvisedAct& act) { return act.draft.has_value(); });
  return advice;
}

AdvisedAct advisedAct(const Advice& advice, std::optional<CommandAction> command) {
  for (const AdvisedAct& act : advice.acts) {
    if (act.draft.has_value() != command.has_value()) continue;
    if (!command || act.draft->action == *command) return act;
  }
  return {};
}

QString notAdvised(std::optional<CommandAction> command) {
  if (!command) return inAdvice("It is at no place that a screen shows.");
  switch (*command) {
    case CommandAction::kStart:
      return inAdvice("No service lacks a member because of it.");
    case CommandAction::kSetStationDown:
    case CommandAction::kSetStationStandby:
      return inAdvice("It is not at a station.");
    case CommandAction::kExpediteLot:
      return inAdvice("No lot's queue time runs out.");
    default:
      return inAdvice("No lot is held.");
  }
}

}  // namespace cohort::console
