#include "console/models/groups/group_rows.h"

#include <algorithm>
#include <tuple>

#include "console/models/common/time_cell.h"
#include "console/models/common/translate.h"
#include "console/models/groups/service_matrix.h"
#include "console/models/operations/command_text.h"
#include "console/models/state/failure_text.h"
#include "console/models/state/host_names.h"
#include "console/models/state/op_text.h"

namespace cohort::console {

namespace {

constexpr int kHostsNamed = 6;

Cell sinceCell(const QString& text, qlonglong sinceMs) {
  Cell cell;
  cell.text = text.isEmpty() ? QStringLiteral("–") : text;
  cell.sort = sinceMs;
  cell.atMs = sinceMs;
  if (text.isEmpty()) cell.tip = tr("before this console started");
  return cell;
}

Cell groupHealth(int members, int deployed, int minimum, CellMark mark) {
  Cell cell;
  cell.mark = mark;
  if (members < minimum) {
    cell.text = tr("below minimum");
    cell.sort = 0;
  } else if (members < deployed) {
    cell.text = mark == CellMark::kNone ? tr("reduced") : tr("degraded");
    cell.sort = 1;
  } else {
    cell.text = tr("healthy");
    cell.sort = 2;
  }
  return cell;
}

/// The hosts of the members, oldest first.
QString hostsText(const PlantState& state, const GroupState* group) {
  if (group == nullptr || group->members.isEmpty()) return QStringLiteral("–");
  QStringList hosts;
  for (const Member& member : group->members.mid(0, kHostsNamed)) {
    hosts += siteName(state, member.site);
  }
  const qsizetype more = group->members.size() - hosts.size();
  const QString names = hosts.join(QStringLiteral(", "));
  return more > 0 ? tr("%1 and %2 more").arg(names).arg(more) : names;
}

TableRow groupRow(const PlantState& state, const QString& name, const GroupState* group,
                  const ServiceInfo* service, Zone zone) {
  const int members = group != nullptr ? int(group->members.size()) : 0;
  const int deployed = service != nullptr ? int(service->sites.size()) : members;
  const int minimum = service != nullptr ? service->minimum : 0;
  Cell count = cellOf(tr("%1 of %2").arg(members).arg(deployed));
  count.sort = members;
  count.spoken = tr("%1 of %2 members").arg(members).arg(deployed);
  Cell when = sinceCell({}, 0);
  Cell change = cellOf(QString());
  if (group != nullptr && !group->history.isEmpty()) {
    const ViewRecord& view = group->history.last();
    when = timeCell(view.atMs, zone);
    change = cellOf(viewChangeText(state, view));
    change.tip = tr("%1, view %2").arg(group->id).arg(group->view);
  }
  const CellMark mark = service != nullptr ? serviceMark(state, *service) : CellMark::kNone;
  return {name,
          {cellOf(name), groupHealth(members, deployed, minimum, mark), count, numberCell(minimum),
           cellOf(hostsText(state, group)), when, change}};
}

/// The state of a member, with what was commanded beside it until both are equal.
Cell memberState(const PlantState& state, const QString& group, int site, CellMark mark,
                 qint64 nowMs) {
  Cell cell;
  cell.mark = mark;
  cell.text = markWord(mark);
  if (const CommandRecord* command = pendingFor(state, group, site)) {
    const QString wanted = command->action == CommandAction::kStart ? tr("running") : tr("stopped");
    cell.pending = true;
    cell.text = tr("%1 > %2, %3 (%4)")
                    .arg(wanted, cell.text, commandPhaseWord(*command, nowMs),
                         ageText(nowMs - command->sentMs));
  }
  return cell;
}

/// Of a host where the service has a place and no member.
TableRow absentRow(const PlantState& state, const QString& name, int site, qint64 nowMs) {
  const GroupState* group = findGroup(state, name);
  const CellMark mark = memberMark(state, name, site);
  const Cell none = cellOf(QStringLiteral("–"));
  Cell rank = none;
  rank.sort = 1'000;
  Cell host = cellOf(siteName(state, site));
  Cell told = memberState(state, name, site, mark, nowMs);
  const QList<Departed> missing = group != nullptr ? group->missing : QList<Departed>{};
  for (const Departed& gone : missing) {
    if (gone.site != site) continue;
    host.tip = tr("process %1, left in view %2").arg(gone.process).arg(gone.view);
    if (!told.pending) told.text = departureWord(gone.why);
  }
  return {memberId(name, host.text), {rank, host, told, none, none}};
}

}  // namespace

QList<Column> groupColumns() {
  return {{tr("Group"), QStringLiteral("group"), false, 18},
          {tr("State"), QStringLiteral("state"), false, 14},
          {tr("Members"), QStringLiteral("members"), true, 8},
          {tr("Minimum"), QStringLiteral("min"), true, 5},
          {tr("Hosts (oldest first)"), QStringLiteral("hosts"), false, 22},
          {tr("Changed"), QStringLiteral("changed"), true, 12},
          {tr("Last change"), QStringLiteral("change"), false, 30}};
}

QList<TableRow> groupRows(const PlantState& state, Zone zone) {
  QList<TableRow> rows;
  for (const ServiceInfo& service : state.plant.services) {
    rows.append(groupRow(state, service.name, findGroup(state, service.name), &service, zone));
  }
  for (const GroupState& group : state.groups) {
    if (findService(state, group.name) == nullptr) {
      rows.append(groupRow(state, group.name, &group, nullptr, zone));
    }
  }
  return rows;
}

QList<Column> memberColumns() {
  return {{tr("Rank"), QStringLiteral("rank"), true, 5},
          {tr("Host"), QStringLiteral("host"), false, 10},
          {tr("State"), QStringLiteral("state"), false, 30},
          {tr("Member since"), QStringLiteral("since"), true, 13},
          {tr("Jobs"), QStringLiteral("coordinates"), true, 11}};
}

QString memberId(const QString& group, const QString& host) {
  return group + QLatin1Char(' ') + host;
}

int siteOfMember(const PlantState& state, const QString& group, const QString& id) {
  for (const SiteInfo& site : state.plant.sites) {
    if (id == memberId(group, siteName(state, site.number))) return site.number;
  }
  return 0;
}

QList<TableRow> memberRows(const PlantState& state, const QString& name, Zone zone, qint64 nowMs) {
  QList<TableRow> rows;
  const GroupState* group = findGroup(state, name);
  const ServiceInfo* service = findService(state, name);
  QList<int> seen;
  for (int rank = 0; group != nullptr && rank < group->members.size(); ++rank) {
    const Member& member = group->members.at(rank);
    const auto coordinates =
        std::count_if(state.requests.cbegin(), state.requests.cend(),
                      [&](const Request& one) { return one.coordinator == member.process; });
    Cell host = cellOf(siteName(state, member.site));
    host.tip = tr("process %1, since view %2").arg(member.process).arg(member.sinceView);
    // A host has one member of a service, unless the next one comes before the last is seen to go.
    QString id = memberId(name, host.text);
    if (seen.contains(member.site)) id += QLatin1Char(' ') + member.process;
    seen.append(member.site);
    rows.append(
        {id,
         {numberCell(rank), host,
          memberState(state, name, member.site, memberMark(state, name, member.site), nowMs),
          sinceCell(member.sinceMs == 0 ? QString() : timeText(member.sinceMs, zone),
                    member.sinceMs),
          numberCell(coordinates)}});
  }
  const QList<int> deployed = service != nullptr ? service->sites : QList<int>{};
  for (const int site : deployed) {
    if (!seen.contains(site)) rows.append(absentRow(state, name, site, nowMs));
  }
  return rows;
}

Cell viewChangeCell(const PlantState& state, const ViewRecord& view) {
  Cell change = cellOf(viewChangeText(state, view));
  const bool failed =
      std::any_of(view.departed.cbegin(), view.departed.cend(),
                  [](const Departed& gone) { return gone.why != Departure::kLeft; });
  change.mark = failed ? CellMark::kFailed : CellMark::kEvent;
  return change;
}

QList<Column> viewColumns() {
  return {{tr("View"), QStringLiteral("view"), true, 5},
          {tr("Received"), QStringLiteral("heard"), true, 17},
          {tr("Change"), QStringLiteral("change"), false, 34},
          {tr("Members"), QStringLiteral("members"), true, 8}};
}

QString viewChangeText(const PlantState& state, const ViewRecord& record) {
  QStringList parts;
  for (const QString& process : record.joined) {
    parts += tr("%1 joined").arg(siteName(state, siteOfProcess(process)));
  }
  for (const Departed& gone : record.departed) {
    parts += tr("%1: %2").arg(siteName(state, gone.site), departureWord(gone.why));
  }
  if (parts.isEmpty()) return tr("initial view");
  return parts.join(QStringLiteral(", "));
}

QList<TableRow> viewRows(const PlantState& state, const QString& name, Zone zone) {
  QList<TableRow> rows;
  const GroupState* group = findGroup(state, name);
  if (group == nullptr) return rows;
  for (auto view = group->history.crbegin(); view != group->history.crend(); ++view) {
    Cell heard = timeCell(view->atMs, zone, true);
    heard.sort = view->atMs;
    rows.append({QString::number(view->number),
                 {numberCell(qlonglong(view->number)), heard, viewChangeCell(state, *view),
                  numberCell(view->members.size())}});
  }
  return rows;
}

QList<Column> requestColumns() {
  return {{tr("Type"), QStringLiteral("kind"), false, 6},
          {tr("Tool"), QStringLiteral("station"), false, 12},
          {tr("Op"), QStringLiteral("step"), true, 5},
          {tr("Lots"), QStringLiteral("lots"), false, 22},
          {tr("Coordinator"), QStringLiteral("coordinator"), false, 18},
          {tr("Backups, in order"), QStringLiteral("cohorts"), false, 20},
          {tr("Failovers"), QStringLiteral("takeovers"), true, 9}};
}

QList<TableRow> requestRows(const PlantState& state, const QString& name) {
  QList<TableRow> rows;
  const GroupState* group = findGroup(state, name);
  const QList<Member> members = group != nullptr ? group->members : QList<Member>{};
  for (const Request& request : state.requests) {
    if (request.service != name) continue;
    const auto at = std::find_if(members.cbegin(), members.cend(), [&](const Member& one) {
      return one.process == request.coordinator;
    });
    QStringList cohorts;
    const qsizetype from = at == members.cend() ? 0 : std::distance(members.cbegin(), at) + 1;
    for (qsizetype step = 0; step + 1 < members.size(); ++step) {
      cohorts += siteName(state, members.at((from + step) % members.size()).site);
    }
    Cell coordinator = cellOf(siteName(state, siteOfProcess(request.coordinator)));
    coordinator.tip = tr("process %1").arg(request.coordinator);
    Cell kind = cellOf(request.kind);
    kind.tip = tr("job %1").arg(request.order);
    rows.append({request.service + QLatin1Char(' ') + request.order,
                 {kind, cellOf(request.station),
                  request.step > 0 ? cellOf(opText(state.plant.fab, request.step), request.step)
                                   : cellOf(QStringLiteral("–")),
                  cellOf(request.lots.join(QStringLiteral(", "))), coordinator,
                  cellOf(cohorts.join(QStringLiteral(", "))), numberCell(request.takeovers)}});
  }
  return rows;
}

QList<Column> runningColumns() {
  return {{tr("Tool"), QStringLiteral("station"), false, 8},
          {tr("Op"), QStringLiteral("step"), true, 4},
          {tr("Lots"), QStringLiteral("lots"), false, 20},
          {tr("Coordinator"), QStringLiteral("coordinator"), false, 10},
          {tr("Backups"), QStringLiteral("cohorts"), false, 14},
          {tr("Group"), QStringLiteral("group"), false, 10}};
}

QList<TableRow> runningRows(const PlantState& state) {
  QList<TableRow> rows;
  for (const ServiceInfo& service : state.plant.services) {
    for (const TableRow& row : requestRows(state, service.name)) {
      const QList<Cell>& cells = row.cells;
      rows.append({row.id,
                   {cells.at(1), cells.at(2), cells.at(3), cells.at(4), cells.at(5),
                    cellOf(service.name)}});
    }
  }
  std::sort(rows.begin(), rows.end(), [](const TableRow& a, const TableRow& b) {
    return std::tie(a.cells.first().text, a.id) < std::tie(b.cells.first().text, b.id);
  });
  return rows;
}

QList<Column> commandColumns() {
  return {{tr("Sent"), QStringLiteral("sent"), true, 13},
          {tr("Command"), QStringLiteral("command"), false, 28},
          {tr("State"), QStringLiteral("state"), false, 24},
          {tr("Age"), QStringLiteral("age"), true, 10},
          {tr("Response"), QStringLiteral("answer"), false, 30},
          {tr("User"), QStringLiteral("by"), false, 10},
          {tr("Reason"), QStringLiteral("reason"), false, 20}};
}

QList<TableRow> commandRows(const PlantState& state, const QString& group, Zone zone,
                            qint64 nowMs) {
  QList<TableRow> rows;
  for (auto one = state.commands.crbegin(); one != state.commands.crend(); ++one) {
    if (!group.isEmpty() && one->target != group) continue;
    Cell sent = timeCell(one->sentMs, zone);
    sent.sort = one->sentMs;
    const qint64 until = isPending(*one) ? nowMs : one->changedMs;
    Cell phase = cellOf(commandPhaseWord(*one, until));
    phase.pending = isPending(*one);
    if (one->phase == CommandPhase::kRejected) phase.mark = CellMark::kFailed;
    Cell age = cellOf(ageText(until - one->sentMs));
    age.sort = until - one->sentMs;
    rows.append({one->id,
                 {sent, cellOf(commandTitle(state, *one)), phase, age,
                  cellOf(withHostNames(state.plant, one->answer)), cellOf(one->user),
                  cellOf(one->reason)}});
  }
  return rows;
}

}  // namespace cohort::console
