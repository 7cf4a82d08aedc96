#include "console/models/stations/station_text.h"

#include <algorithm>

#include "console/models/common/translate.h"
#include "console/models/common/value_text.h"
#include "console/models/lots/lot_status.h"
#include "console/models/state/op_text.h"
#include "console/models/state/plan_time.h"
#include "console/models/state/plant_plan.h"
#include "console/models/stations/station_plan.h"

namespace cohort::console {

namespace {

QString orDash(const QString& text) {
  return text.isEmpty() ? QStringLiteral("–") : text;
}

QString secondJobSuffix(const StationState& station) {
  if (station.secondLots.isEmpty()) return {};
  return tr("; second job: %1").arg(station.secondLots.join(QStringLiteral(", ")));
}

/// Describes the lots at a station, in a stocker or on a vehicle.
QString loadText(const StationState& station) {
  const QString lots = station.lots.join(QStringLiteral(", "));
  if (station.places > 0) {
    QString text = tr("%1 of %2 slots").arg(station.lots.size()).arg(station.places);
    if (station.coming > 0) text += tr(", %1 inbound").arg(station.coming);
    return lots.isEmpty() ? text : tr("%1: %2").arg(text, lots);
  }
  if (station.to.isEmpty() || station.lots.isEmpty()) return lots + secondJobSuffix(station);
  const QString text = tr("%1: %2 > %3").arg(lots, station.from, station.to);
  return station.late ? tr("%1, overdue").arg(text) : text;
}

QString strandedText(const StationState& station) {
  if (station.stranded.isEmpty()) return {};
  return tr("Stranded, location unknown: %1. The transfer was aborted. Locate these lots, then "
            "enter their area with Resolve… on the Lots screen.")
      .arg(station.stranded.join(QStringLiteral(", ")));
}

Cell loadCell(const StationState& station) {
  Cell cell = cellOf(orDash(loadText(station)));
  if (station.stranded.isEmpty()) return cell;
  cell.mark = CellMark::kPriority2;
  const QString load = loadText(station);
  cell.text = tr("stranded, location unknown: %1").arg(station.stranded.join(QStringLiteral(", ")));
  if (!load.isEmpty()) cell.text += QStringLiteral("; ") + load;
  cell.tip = strandedText(station);
  return cell;
}

QString doneText(const PlantState& state, const StationState& station, Zone zone) {
  const qint64 end = StationJobEnds(state).of(station);
  if (end == 0) return {};
  if (end < plantNowMs(state)) return tr("overdue");
  return tr("at %1, in %2")
      .arg(planTimeText(state, end, zone), minutesText(minutesUntil(state, end)));
}

QString sinceText(const PlantState& state, const StationState& station, Zone zone) {
  const QString word = stationStateName(station);
  if (station.stateSinceMs == 0) return word;
  const qint64 since = std::max<qint64>(plantNowMs(state) - station.stateSinceMs, 0);
  return tr("%1 since %2, %3")
      .arg(word, planTimeText(state, station.stateSinceMs, zone),
           minutesText(int(since / kMinuteMs)));
}

QString jobText(const PlantState& state, const StationState& station) {
  const RouteStep* const step = jobStep(state, station);
  if (station.lots.isEmpty() || step == nullptr) return loadText(station);
  const QString lots =
      station.secondLots.isEmpty() ? loadText(station) : station.lots.join(QStringLiteral(", "));
  return tr("%1: %2, %3").arg(lots, opText(station.step, step), step->recipe) +
         secondJobSuffix(station);
}

/// Describes the station's last job, if it ended within a day and its news is loaded.
QString lastJobText(const PlantState& state, const StationState& station, Zone zone) {
  const qint64 now = plantNowMs(state);
  QString text;
  for (const StationTrack& track : stationPlan(state, {now - kDayMs, now + 1}, station.name)) {
    const auto last =
        std::find_if(track.bars.crbegin(), track.bars.crend(),
                     [](const PlanBar& bar) { return bar.kind == PlanBar::Kind::kDone; });
    if (last == track.bars.crend()) continue;
    text = tr("%1: %2, %3 %4")
               .arg(last->lots.join(QStringLiteral(", ")), opText(state.plant.fab, last->step),
                    last->why.isEmpty() ? tr("ended") : last->why,
                    planTimeText(state, last->span.toMs, zone));
  }
  return text;
}

QString recordText(const StationState& station) {
  const QString text =
      tr("jobs %1, utilization %2, availability %3")
          .arg(station.jobs)
          .arg(percentText(station.utilisation), percentText(1 - station.downShare));
  return station.failures == 0 ? text : tr("%1, failures %2").arg(text).arg(station.failures);
}

/// Describes the PM that is due, or else the next ones by time and by wafers. Sorts by urgency.
Cell nextPmCell(const PlantState& state, const StationState& station) {
  constexpr qint64 kAfterTimedPms = qint64{1} << 50;
  if (!station.pmDue.isEmpty()) {
    const QString status = station.awaitsSignOff                ? tr("%1: sign off")
                           : station.state == u"scheduled-down" ? tr("%1 in progress")
                                                                : tr("%1 due");
    Cell cell = cellOf(status.arg(station.pmDue), qint64{station.awaitsSignOff ? -2 : -1});
    cell.mark = CellMark::kLate;
    return cell;
  }
  QStringList parts;
  qint64 order = 2 * kAfterTimedPms;
  if (!station.nextWaferPm.isEmpty()) {
    parts += station.nextPmWafers > 0
                 ? tr("%1 in %2").arg(station.nextWaferPm, waferCountText(station.nextPmWafers))
                 : tr("%1 due").arg(station.nextWaferPm);
    order = kAfterTimedPms + station.nextPmWafers;
  }
  if (!station.nextPm.isEmpty()) {
    const int minutes = minutesUntil(state, station.nextPmMs);
    parts.prepend(minutes > 0 ? tr("%1 in %2").arg(station.nextPm, minutesText(minutes))
                              : tr("%1 due").arg(station.nextPm));
    order = station.nextPmMs;
  }
  return cellOf(orDash(parts.join(QStringLiteral(", "))), order);
}

}  // namespace

const StationState* findStation(const PlantState& state, const QString& name) {
  const auto found =
      std::find_if(state.figures.stations.cbegin(), state.figures.stations.cend(),
                   [&name](const StationState& station) { return station.name == name; });
  return found == state.figures.stations.cend() ? nullptr : &*found;
}

QHash<QString, const PlantAlarm*> stationAlarms(const PlantState& state) {
  const auto rank = [](const PlantAlarm& alarm) {
    return std::pair(alarm.state == PlantAlarmState::kReturned, alarm.priority);
  };
  QHash<QString, const PlantAlarm*> alarms;
  for (const PlantAlarm& alarm : state.alarms.alarms) {
    if (alarm.state == PlantAlarmState::kShelved) continue;
    const PlantAlarm*& worst = alarms[alarm.source];
    if (worst == nullptr || rank(alarm) < rank(*worst)) worst = &alarm;
  }
  return alarms;
}

QHash<QString, QString> stationFamilies(const PlantState& state) {
  QHash<QString, QString> families;
  for (const FabStation& station : state.plant.fab.stations) {
    families.insert(station.name, station.family);
  }
  for (const StationState& station : state.figures.stations) {
    QString& family = families[station.name];
    if (!station.family.isEmpty()) family = station.family;
    if (family.isEmpty()) family = station.kind;
  }
  return families;
}

const RouteStep* jobStep(const PlantState& state, const StationState& station) {
  // A mixed batch has no product, but all its lots use the same recipe.
  const bool isMixed = station.product.isEmpty() && station.step > 0 && station.lots.size() > 1;
  const bool hasVersions = !station.lots.isEmpty() && !state.plant.fab.earlierRoutes.isEmpty();
  const Lot* const lot = isMixed || hasVersions ? findLot(state, station.lots.first()) : nullptr;
  if (lot != nullptr) return stepOf(state.plant.fab, *lot, isMixed ? lot->step : station.step);
  return stepOf(state.plant.fab, station.product, station.step);
}

StationJobEnds::StationJobEnds(const PlantState& state) : state_(state), jobs_(state.outlook) {
  for (const Lot& lot : state.lots) {
    if (lot.stage == LotStage::kProcessing && lot.sinceMs != 0)
      lotsInProcess_.insert(lot.name, &lot);
  }
}

qint64 StationJobEnds::of(const StationState& station) const {
  if (station.lots.isEmpty() || station.places > 0 || isVehicle(station.kind)) return 0;
  if (const Lot* const lot = lotsInProcess_.value(station.lots.first()))
    return jobEndMs(state_, *lot, jobs_);
  // Until the track-in, the duration counts from the time at which the job was created.
  if (station.sinceMs == 0) return 0;
  if (const PlannedJob* const job = jobs_.find(station.lots.first(), station.step)) {
    return station.sinceMs + job->endMs - job->beginMs;
  }
  const RouteStep* const step = jobStep(state_, station);
  return step == nullptr ? 0 : station.sinceMs + step->workMs;
}

QString stationStateName(const StationState& station) {
  const bool out = !station.level.isEmpty() && station.level != QStringLiteral("utilized");
  if (out) return tr("out of service");
  if (isVehicle(station.kind) && !station.lots.isEmpty()) return tr("in transit");
  if (station.state == QStringLiteral("productive")) return tr("productive");
  if (station.state == QStringLiteral("unscheduled-down")) return tr("down");
  if (station.state == QStringLiteral("scheduled-down")) return tr("PM");
  if (station.state == QStringLiteral("non-scheduled")) return tr("not scheduled");
  return station.state;  // Standby, engineering, or a state from a later version.
}

QString minutesText(int minutes) {
  if (minutes < 60) return tr("%1 min").arg(minutes);
  if (minutes < 48 * 60) return tr("%1 h").arg(minutes / 60.0, 0, 'f', 1);
  return tr("%1 d").arg(minutes / (24 * 60));
}

int minutesUntil(const PlantState& state, qint64 plantMs) {
  return int(std::max<qint64>(plantMs - plantNowMs(state) + kMinuteMs - 1, 0) / kMinuteMs);
}

QString waferCountText(qint64 count) {
  return count == 1 ? tr("1 wafer") : tr("%1 wafers").arg(count);
}

QString stationSentence(const PlantState& state, const StationState& station) {
  QStringList parts = {
      tr("%1, %2 in %3: %4")
          .arg(station.name, station.kind, station.area, stationStateName(station))};
  const QString load = loadText(station);
  if (!load.isEmpty()) parts += load;
  const qint64 end = StationJobEnds(state).of(station);
  if (end > plantNowMs(state)) parts += tr("%1 left").arg(minutesText(minutesUntil(state, end)));
  if (!station.reason.isEmpty()) parts += station.reason;
  if (!station.remark.isEmpty()) parts += station.remark;
  if (station.waiting > 0 && station.places == 0) {
    parts += tr("%1 queued").arg(station.waiting);
  }
  const PlantAlarm* const alarm = stationAlarms(state).value(station.name);
  if (alarm != nullptr) {
    parts += tr("priority %1 alarm: %2").arg(alarm->priority).arg(alarm->text);
    if (alarm->state == PlantAlarmState::kReturned) parts.last() += tr(" (cleared)");
  }
  if (!station.stranded.isEmpty()) parts += strandedText(station);
  return parts.join(QStringLiteral(", "));
}

QList<StationFact> stationFacts(const PlantState& state, const StationState& station, Zone zone) {
  const QString why = station.remark.isEmpty() ? station.reason : station.remark;
  const QString stranded = strandedText(station);
  return {{tr("State"), sinceText(state, station, zone)},
          {tr("Reason"), orDash(stranded.isEmpty() ? why : stranded)},
          {tr("Lots"), orDash(jobText(state, station))},
          {tr("Job end"), orDash(doneText(state, station, zone))},
          {tr("Queue"), station.places > 0 || state.figures.totalsUnknown
                            ? QStringLiteral("–")
                            : QString::number(station.waiting)},
          {tr("Totals"), state.figures.totalsUnknown ? tr("not recorded") : recordText(station)},
          {tr("Next PM"), nextPmCell(state, station).text},
          {tr("Last job"), orDash(lastJobText(state, station, zone))}};
}

QList<Column> stationColumns() {
  return {{tr("Tool"), QStringLiteral("station"), false, 12},
          {tr("Area"), QStringLiteral("area"), false, 10},
          {tr("Family"), QStringLiteral("family"), false, 12},
          {tr("State"), QStringLiteral("state"), false, 14},
          {tr("Lots"), QStringLiteral("lots"), false, 26},
          {tr("Op"), QStringLiteral("step"), true, 5},
          {tr("Time left"), QStringLiteral("left"), true, 8},
          {tr("Queue"), QStringLiteral("waiting"), true, 7},
          {tr("Jobs"), QStringLiteral("jobs"), true, 6},
          {tr("Utilization"), QStringLiteral("used"), true, 7},
          {tr("Availability"), QStringLiteral("available"), true, 9},
          {tr("Next PM"), QStringLiteral("pm"), false, 20},
          {tr("Reason"), QStringLiteral("why"), false, 28}};
}

QList<TableRow> stationRows(const PlantState& state, const StationFilter& filter) {
  const QHash<QString, QString> families = stationFamilies(state);
  const QHash<QString, const PlantAlarm*> alarms = stationAlarms(state);
  const StationJobEnds jobEnds(state);
  const QString none = QStringLiteral("–");
  const auto total = [&](const Cell& cell) {
    return state.figures.totalsUnknown ? cellOf(none) : cell;
  };
  const auto shareCell = [&](double share) { return total(cellOf(percentText(share), share)); };
  QList<TableRow> rows;
  for (const StationState& station : state.figures.stations) {
    const QString family = families.value(station.name);
    if (filter && !filter(station.name, family)) continue;
    Cell word = cellOf(stationStateName(station));
    if (const PlantAlarm* const alarm = alarms.value(station.name)) {
      word.mark = priorityMark(alarm->priority);
      if (alarm->state == PlantAlarmState::kReturned) word.frame = CellFrame::kReturned;
      word.tip = alarm->text;
    }
    const qint64 end = jobEnds.of(station);
    const int left = minutesUntil(state, end);
    rows.append(
        {station.name,
         {cellOf(station.name), cellOf(station.area), cellOf(family), word, loadCell(station),
          cellOf(station.step > 0 ? opText(station.step, jobStep(state, station)) : none,
                 station.step),
          cellOf(left == 0 ? none : minutesText(left), left), total(numberCell(station.waiting)),
          total(numberCell(station.jobs)), shareCell(station.utilisation),
          shareCell(1 - station.downShare), nextPmCell(state, station),
          cellOf(station.remark.isEmpty() ? station.reason : station.remark)}});
  }
  return rows;
}

}  // namespace cohort::console
