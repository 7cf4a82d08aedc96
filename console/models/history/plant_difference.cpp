#include "console/models/history/plant_difference.h"

#include <QMap>

#include "console/models/common/translate.h"
#include "console/models/lots/lot_status.h"
#include "console/models/state/op_text.h"

namespace cohort::console {

namespace {

/// Status texts for one kind of item at the two times being compared, keyed by item name.
struct StatusMaps {
  const char* screen;
  QMap<QString, QString> then;
  QMap<QString, QString> later;
};

QMap<QString, QString> hostStatuses(const PlantState& state) {
  QMap<QString, QString> words;
  for (const SiteState& site : state.sites) {
    words.insert(siteName(state, site.site), site.inView ? tr("up") : tr("down"));
  }
  return words;
}

QMap<QString, QString> serviceStatuses(const PlantState& state) {
  QMap<QString, QString> words;
  for (const GroupState& group : state.groups) {
    QStringList sites;
    for (const Member& member : group.members) sites += siteName(state, member.site);
    sites.sort();  // Sort by name so that a change in member order is not reported as a difference.
    words.insert(group.name, sites.isEmpty() ? tr("no members")
                                             : tr("on %1").arg(sites.join(QStringLiteral(", "))));
  }
  return words;
}

QMap<QString, QString> stationStatuses(const PlantState& state) {
  QMap<QString, QString> words;
  for (const StationState& station : state.figures.stations) {
    QString text = station.state;
    if (!station.lots.isEmpty()) {
      text = tr("%1, %2").arg(text, station.lots.join(QStringLiteral(", ")));
    }
    words.insert(station.name, text);
  }
  return words;
}

QMap<QString, QString> alarmStatuses(const PlantState& state) {
  QMap<QString, QString> words;
  for (const PlantAlarm& alarm : state.alarms.alarms) {
    const bool isOver = alarm.state == PlantAlarmState::kReturned;
    words.insert(alarm.name, isOver ? tr("cleared: %1").arg(alarm.text) : alarm.text);
  }
  return words;
}

QString lotStatus(const FabInfo& fab, const Lot& lot) {
  const QString op = opText(lot.step, stepOf(fab, lot, lot.step));
  const QString place = lot.station.isEmpty() ? lot.area : lot.station;
  switch (lot.stage) {
    case LotStage::kWaiting:
      return tr("queued for %1 in %2").arg(op).arg(place);
    case LotStage::kMoving:
      return tr("in transit, %1").arg(op);
    case LotStage::kProcessing:
      return tr("in process, %1 at %2").arg(op).arg(place);
    case LotStage::kHeld:
      return tr("on hold: %1").arg(lot.holdReason);
    case LotStage::kFinished:
      return tr("completed");
    case LotStage::kCancelled:
      return finalStatusText(lot);
    case LotStage::kOther:
      return tr("%1, %2 at %3").arg(lot.word).arg(op).arg(place);
  }
  return {};
}

/// Returns the status text of each lot. Completed lots that have expired from `state` are taken
/// from `other`, so that they are not reported as differences.
QMap<QString, QString> lotStatuses(const PlantState& state, const PlantState& other) {
  QMap<QString, QString> words;
  for (const Lot& lot : state.lots) words.insert(lot.name, lotStatus(state.plant.fab, lot));
  for (const Lot& lot : other.lots) {
    if (isOver(lot) && !words.contains(lot.name) && lot.finishedMs < state.figures.plantMs) {
      words.insert(lot.name, lotStatus(state.plant.fab, lot));
    }
  }
  return words;
}

void compareStatuses(const StatusMaps& statuses, QList<Difference>& into) {
  QStringList names = statuses.then.keys() + statuses.later.keys();
  names.sort();
  names.removeDuplicates();
  const QString none = tr("-");
  for (const QString& name : std::as_const(names)) {
    const QString then = statuses.then.value(name, none);
    const QString later = statuses.later.value(name, none);
    if (then != later) {
      into.append({QString::fromLatin1(statuses.screen), name, name, then, later});
    }
  }
}

}  // namespace

QList<Difference> differences(const PlantState& then, const PlantState& later) {
  QList<Difference> list;
  compareStatuses({"hosts", hostStatuses(then), hostStatuses(later)}, list);
  compareStatuses({"groups", serviceStatuses(then), serviceStatuses(later)}, list);
  compareStatuses({"overview", stationStatuses(then), stationStatuses(later)}, list);
  compareStatuses({"incidents", alarmStatuses(then), alarmStatuses(later)}, list);
  compareStatuses({"lots", lotStatuses(then, later), lotStatuses(later, then)}, list);
  return list;
}

QList<Column> differenceColumns(const QString& then, const QString& later) {
  return {{tr("Item"), QStringLiteral("what"), false, 22},
          {then, QStringLiteral("then"), false, 34},
          {later, QStringLiteral("later"), false, 34}};
}

QList<TableRow> differenceRows(const QList<Difference>& list) {
  QList<TableRow> rows;
  for (qsizetype at = 0; at < list.size(); ++at) {
    const Difference& one = list.at(at);
    rows.append({QString::number(at), {cellOf(one.what), cellOf(one.then), cellOf(one.later)}});
  }
  return rows;
}

}  // namespace cohort::console
