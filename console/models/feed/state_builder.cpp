#include "console/models/feed/state_builder.h"

#include <QHash>
#include <algorithm>
#include <cstdlib>

#include "console/models/common/keep_last.h"
#include "console/models/common/time_text.h"
#include "console/models/feed/alarm_fold.h"
#include "console/models/feed/earlier_fold.h"
#include "console/models/feed/failure_fold.h"
#include "console/models/feed/requested_stops.h"
#include "console/models/operations/command_text.h"

namespace cohort::console {

namespace {

/// A clock that has gone back further was set.
constexpr qint64 kSetBackMs = 10'000;

GroupState& groupOf(PlantState& state, const GroupChange& change) {
  for (GroupState& group : state.groups) {
    if (group.name == change.group) return group;
  }
  GroupState fresh;
  fresh.name = change.group;
  state.groups.append(fresh);
  return state.groups.last();
}

SiteState& siteOf(PlantState& state, int number) {
  for (SiteState& site : state.sites) {
    if (site.site == number) return site;
  }
  SiteState fresh;
  fresh.site = number;
  state.sites.append(fresh);
  std::sort(state.sites.begin(), state.sites.end(),
            [](const SiteState& a, const SiteState& b) { return a.site < b.site; });
  return siteOf(state, number);
}

/// The members of the new view, with what was known of those that stay.
QList<Member> nextMembers(const GroupState& old, const GroupChange& change, qint64 atMs) {
  // The members of a view that is older than this console joined at an unknown time.
  const bool first = old.view == 0 && change.view > 1;
  QList<Member> members;
  for (const QString& process : change.members) {
    const auto known = std::find_if(old.members.cbegin(), old.members.cend(),
                                    [&](const Member& one) { return one.process == process; });
    members.append(known != old.members.cend() ? *known
                                               : Member{process, siteOfProcess(process),
                                                        first ? 0 : atMs, first ? 0 : change.view});
  }
  return members;
}

Departure reasonFor(const GroupChange& change, const QString& process) {
  for (const auto& [name, why] : change.departed) {
    if (name == process) return why;
  }
  return Departure::kLeft;
}

/// A command is reported once the plant's own view shows what it asked for, never before.
void reportCommands(PlantState& state, const GroupState& group, qint64 atMs) {
  for (CommandRecord& command : state.commands) {
    if (!isPending(command) || command.target != group.name || command.site == 0) continue;
    const bool present = std::any_of(group.members.cbegin(), group.members.cend(),
                                     [&](const Member& one) { return one.site == command.site; });
    if (present != (command.action == CommandAction::kStart)) continue;
    command.phase = CommandPhase::kReported;
    command.changedMs = atMs;
  }
}

/// Whether the row comes once more. That it is older than others does not tell: clocks are set
/// back.
bool isKnown(const QList<NewsRow>& news, const NewsRow& row) {
  return std::any_of(news.cbegin(), news.cend(), [&row](const NewsRow& known) {
    return known.number == row.number && known.atMs == row.atMs && known.gapTo == 0;
  });
}

/// Answers take a little longer now and then: the plant's beginning does not move by that.
constexpr qint64 kAnswerJitterMs = 2'000;

/// UTC of the plant time 0, as the newest figures say.
qint64 plantBegin(const PlantState& state, qint64 atMs) {
  if (state.figures.originMs != 0) return state.figures.originMs;
  if (state.figures.plantMs == 0 || state.plant.clockFactor <= 0) return state.plantBeganMs;
  const qint64 began = atMs - qint64(double(state.figures.plantMs) / state.plant.clockFactor);
  const bool same = std::abs(began - state.plantBeganMs) <= kAnswerJitterMs;
  return same ? state.plantBeganMs : began;
}

/// By time, unless the other one is dated ahead of the present: then its clock was wrong.
bool isNewer(const Sample& sample, const Sample& other, qint64 atMs) {
  const bool isDatedAhead = other.atNs / 1'000'000 - atMs > kSetBackMs;
  return isDatedAhead || sample.atNs > other.atNs;
}

}  // namespace

void StateBuilder::apply(const PlantEvent& event) {
  ++state_.sequence;
  std::visit([&](const auto& body) { on(body, event.atMs); }, event.body);
}

void StateBuilder::on(const Heard&, qint64 atMs) {
  if (state_.startedMs == 0) state_.startedMs = atMs;
  // A little earlier is an event that was on its way; more, and the clock was set back.
  if (atMs > state_.heardMs || state_.heardMs - atMs > kSetBackMs) state_.heardMs = atMs;
}

void StateBuilder::on(const PlantInfo& info, qint64 atMs) {
  state_.plant = info;
  for (const SiteInfo& site : info.sites) siteOf(state_, site.number);
  on(Heard{}, atMs);
}

void StateBuilder::on(const LinkChange& change, qint64 atMs) {
  // Failed retries say why, but the loss was when it was.
  if (state_.linked != change.linked || state_.linkChangedMs == 0) state_.linkChangedMs = atMs;
  state_.linked = change.linked;
  state_.suspects.clear();  // another daemon may hear them
  if (!change.reason.isEmpty()) state_.linkReason = change.reason;
  if (change.atSite != 0) state_.atSite = change.atSite;
  if (change.firstSite != 0) state_.firstSite = change.firstSite;
  if (change.linked) on(Heard{}, atMs);
}

void StateBuilder::on(const ServingChange& change, qint64 atMs) {
  if (state_.serving != change.serving) state_.servingChangedMs = atMs;
  state_.serving = change.serving;
  state_.suspects = change.suspects;
  foldServing(state_, atMs);
  on(Heard{}, atMs);
}

void StateBuilder::on(const SitesChange& change, qint64 atMs) {
  state_.siteView = change.view;
  for (const auto& [number, incarnation] : change.members) {
    SiteState& site = siteOf(state_, number);
    if (site.inView && site.incarnation == incarnation) continue;
    site = SiteState{number, incarnation, true, atMs, {}};
  }
  for (SiteState& site : state_.sites) {
    const bool present = std::any_of(change.members.cbegin(), change.members.cend(),
                                     [&](const auto& one) { return one.first == site.site; });
    if (present || !site.inView) continue;
    site.inView = false;
    site.sinceMs = atMs;
  }
  for (const auto& [number, why] : change.departed) siteOf(state_, number).reason = why;
  foldSites(state_, change, atMs);
  on(Heard{}, atMs);
}

void StateBuilder::on(const PastDepartures& past, qint64 atMs) {
  foldPast(state_, past);
  on(Heard{}, atMs);
}

void StateBuilder::on(const GroupChange& change, qint64 atMs) {
  GroupState& group = groupOf(state_, change);
  const bool another = !group.id.isEmpty() && group.id != change.id;
  // A group that failed totally comes back under another address and counts its views anew.
  if (!another && change.view <= group.view) return;
  ViewRecord record{change.view, atMs, state_.sequence, change.members, {}, {}};
  for (const Member& old : std::as_const(group.members)) {
    if (change.members.contains(old.process)) continue;
    Departed gone{old.process, old.site, reasonFor(change, old.process), atMs, change.view};
    const bool isEnded = gone.why == Departure::kProcessFailed;
    if (isEnded && isRequestedStop(state_, group.name, old, atMs)) gone.why = Departure::kLeft;
    record.departed.append(gone);
    if (gone.why != Departure::kLeft) group.missing.append(gone);
  }
  const QList<Member> members = nextMembers(group, change, atMs);
  for (const Member& member : members) {
    if (member.sinceView != change.view) continue;
    record.joined.append(member.process);
    group.missing.removeIf([&](const Departed& gone) { return gone.site == member.site; });
  }
  group.id = change.id;
  group.view = change.view;
  group.members = members;
  group.history.append(record);
  keepLast(group.history, kViewsKept);
  reportCommands(state_, group, atMs);
  foldView(state_, group, record, atMs);
  keepLast(state_.failures, kFailuresKept);
  on(Heard{}, atMs);
}

void StateBuilder::on(const NewsItem& item, qint64 atMs) {
  const quint64 last = state_.news.isEmpty()           ? 0
                       : state_.news.last().gapTo != 0 ? state_.news.last().gapTo
                                                       : state_.news.last().number;
  // A restarted news service numbers its postings from 1. In a busy plant, the first ones are gone
  // before the console has reconnected, so only a posting's time reveals the restart.
  const bool isLater = last > 0 && item.row.atMs > state_.news.last().atMs + kSetBackMs;
  const bool anew = item.row.number < last && (item.row.number == 1 || isLater) &&
                    !isKnown(state_.news, item.row);
  if (item.row.number <= last && !anew) return;
  if (!anew && last != 0 && item.row.number > last + 1) {
    NewsRow gap;
    gap.number = last + 1;
    gap.gapTo = item.row.number - 1;
    gap.atMs = atMs;
    state_.news.append(gap);
  }
  state_.news.append(item.row);
  foldRequestedStop(state_, item.row);
  // A posting of another day has a wrong date, or is a back issue.
  state_.activity.add(std::abs(atMs - item.row.atMs) < kDayMs ? item.row.atMs : atMs);
  keepLast(state_.news, kNewsKept);
  foldAcknowledgement(state_, item.row);
  on(Heard{}, atMs);
}

void StateBuilder::on(const LotTable& table, qint64 atMs) {
  state_.lotsUnknown = table.unknown;
  if (table.unknown.isEmpty() && state_.lots != table.lots) state_.lots = table.lots;
  on(Heard{}, atMs);
}

void StateBuilder::on(const ClockAccuracy& clock, qint64 atMs) {
  state_.clock = clock;
  on(Heard{}, atMs);
}

void StateBuilder::on(const Figures& figures, qint64 atMs) {
  state_.figures = figures;
  state_.plantBeganMs = plantBegin(state_, atMs);
  state_.trend.append(
      {atMs, figures.wip(), figures.finished, figures.meanCycleMs, figures.takeovers});
  keepLast(state_.trend, kTrendKept);
  on(Heard{}, atMs);
}

void StateBuilder::on(const Forecast& outlook, qint64 atMs) {
  const bool isNew = outlook.plantMs != 0 || state_.outlook.plantMs == 0;
  if (isNew) state_.outlook = outlook;
  state_.outlook.missing = outlook.missing;  // what was expected last stays, with the reason
  on(Heard{}, atMs);
}

void StateBuilder::on(const RequestTable& table, qint64 atMs) {
  if (state_.requests != table.requests) state_.requests = table.requests;
  on(Heard{}, atMs);
}

void StateBuilder::on(const SensorCatalogue& catalogue, qint64 atMs) {
  QHash<QString, const Sample*> newest;  // there may be thousands
  newest.reserve(state_.sensors.size());
  for (const SensorInfo& known : std::as_const(state_.sensors)) {
    newest.insert(known.name, &known.newest);
  }
  QList<SensorInfo> sensors = catalogue.sensors;
  for (SensorInfo& sensor : sensors) {
    const Sample* const known = newest.value(sensor.name);
    if (known != nullptr && !isNewer(sensor.newest, *known, atMs)) sensor.newest = *known;
  }
  if (state_.sensors != sensors) state_.sensors = sensors;
  on(Heard{}, atMs);
}

/// Of readings the state has the newest alone; the history screen asks for all others.
void StateBuilder::on(const SampleBlock& block, qint64 atMs) {
  const SensorInfo* const known = findSensor(state_, block.sensor);
  const bool isNews = known != nullptr && !block.samples.isEmpty() &&
                      isNewer(block.samples.last(), known->newest, atMs);
  if (isNews) {
    const qsizetype place = known - state_.sensors.constData();
    state_.sensors[place].newest = block.samples.last();
  }
  on(Heard{}, atMs);
}

void StateBuilder::on(const CommandChange& change, qint64 atMs) {
  const auto known =
      std::find_if(state_.commands.begin(), state_.commands.end(),
                   [&](const CommandRecord& one) { return one.id == change.record.id; });
  if (known == state_.commands.end()) {
    state_.commands.append(change.record);
    state_.commands.last().changedMs = atMs;
    keepLast(state_.commands, kCommandsKept);
    return;
  }
  if (known->phase == CommandPhase::kReported) {
    known->answer = change.record.answer;  // The plant's word on the outcome is the last one.
    return;
  }
  known->phase = change.record.phase;
  known->answer = change.record.answer;
  known->needsApproval = change.record.needsApproval;
  known->arguments = change.record.arguments;
  known->changedMs = atMs;
  // If the plant shows the wanted state already, no new view will confirm it.
  const GroupState* group = findGroup(state_, change.record.target);
  if (group != nullptr && known->phase == CommandPhase::kAccepted) {
    reportCommands(state_, *group, atMs);
  }
}

void StateBuilder::on(const Acknowledgement&, qint64) {}

void StateBuilder::on(const PersonInfo& person, qint64 atMs) {
  state_.person = person;
  on(Heard{}, atMs);
}

void StateBuilder::on(const LogInAnswer& answer, qint64) {
  ++state_.logInsAnswered;
  state_.logInFault = answer.fault;
}

void StateBuilder::on(const Foresight& foresight, qint64) {
  state_.foresight = foresight;
}

void StateBuilder::on(const AlarmTable& table, qint64 atMs) {
  foldAlarms(state_, table, atMs);
  on(Heard{}, atMs);
}

void StateBuilder::on(const EarlierRead& read, qint64 atMs) {
  foldEarlier(state_, read);
  keepLast(state_.failures, kFailuresKept);
  keepLast(state_.othersCommands, kCommandsKept);
  keepLast(state_.news, kNewsKept);
  on(Heard{}, atMs);
}

void StateBuilder::on(const HostTable& table, qint64 atMs) {
  if (state_.hosts != table) state_.hosts = table;
  on(Heard{}, atMs);
}

void StateBuilder::on(const EventGap& gap, qint64) {
  state_.eventsLost += gap.count;
  state_.sequence += gap.count;
}

void StateBuilder::on(const Mark&, qint64) {}

}  // namespace cohort::console
