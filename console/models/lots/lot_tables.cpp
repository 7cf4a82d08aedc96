#include "console/models/lots/lot_tables.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <tuple>

#include "console/models/common/translate.h"
#include "console/models/lots/late_lots.h"
#include "console/models/state/plan_time.h"

namespace cohort::console {

namespace {

QString noValueText() {
  return QStringLiteral("–");
}

/// Returns a tooltip with the wafer count, carrier, product and start time.
QString lotTip(const PlantState& state, const Lot& lot, Zone zone) {
  QStringList parts;
  if (lot.wafers > 0) parts += tr("%1 wafers").arg(lot.wafers);
  if (!lot.carrier.isEmpty()) parts += tr("box %1").arg(lot.carrier);
  parts += tr("product %1").arg(lot.product);
  parts += tr("started %1").arg(fullPlanTimeText(state, lot.releasedMs, zone));
  return parts.join(QStringLiteral(", "));
}

Cell nameCell(const PlantState& state, const Lot& lot, Zone zone) {
  Cell cell = cellOf(lot.name);
  cell.tip = lotTip(state, lot, zone);
  return cell;
}

Cell priorityCell(const Lot& lot) {
  const int place = lot.priority == QStringLiteral("super-hot") ? 0
                    : lot.priority == QStringLiteral("hot")     ? 1
                                                                : 2;
  return cellOf(priorityText(lot), place);
}

Cell timeCell(const PlantState& state, qint64 plantMs, Zone zone) {
  if (plantMs == 0) return cellOf(noValueText(), std::numeric_limits<qint64>::max());
  Cell cell = cellOf(planTimeText(state, plantMs, zone), plantMs);
  cell.atMs = utcOfPlant(state, plantMs);
  cell.tip = fullPlanTimeText(state, plantMs, zone);
  return cell;
}

/// Returns null for a held lot, even if the forecast was made before the hold.
const LotEta* currentEta(const PlantState& state, const Lot& lot) {
  return lot.stage == LotStage::kHeld ? nullptr : findEta(state.outlook, lot.name);
}

Cell etaCell(const PlantState& state, const Lot& lot, Zone zone) {
  const LotEta* const ready = currentEta(state, lot);
  Cell cell = cellOf(ready == nullptr ? noValueText() : etaText(state, lot, zone),
                     ready == nullptr ? std::numeric_limits<qint64>::max() : ready->meanMs);
  cell.tip = etaTooltip(state, lot, zone);
  return cell;
}

/// Sorts lots that are at risk without an ETA between the late lots and those that are on time.
qint64 slackSortKey(const PlantState& state, const Lot& lot) {
  if (const std::optional<qint64> slack = slackOf(state, lot)) return *slack;
  return isLate(state, lot) ? -1 : std::numeric_limits<qint64>::max();
}

/// Builds the slack cell. All lot tables show the late marker in this cell.
Cell slackCell(const PlantState& state, const Lot& lot) {
  const std::optional<qint64> slack = slackOf(state, lot);
  const bool late = isLate(state, lot);
  Cell cell = cellOf(slack  ? slackText(*slack)
                     : late ? tr("no ETA")
                            : noValueText(),
                     slackSortKey(state, lot));
  if (late) cell.mark = CellMark::kLate;
  return cell;
}

/// Builds the cell with the time left until the lot's queue-time limit.
Cell queueTimeCell(const PlantState& state, const Lot& lot, Zone zone) {
  // The deadline of a lot in process may be the one that the running step has already met.
  if (lot.deadlineMs == 0 || lot.stage == LotStage::kProcessing) {
    return cellOf(noValueText(), std::numeric_limits<qint64>::max());
  }
  const qint64 leftMs = lot.deadlineMs - plantNowMs(state);
  Cell cell = cellOf(leftMs < 0 ? tr("%1 over").arg(delayText(-leftMs)) : delayText(leftMs),
                     lot.deadlineMs);
  cell.tip = tr("Queue-time limit: %1").arg(fullPlanTimeText(state, lot.deadlineMs, zone));
  if (leftMs <= kQueueTimeSoonMs) cell.mark = CellMark::kLate;
  return cell;
}

enum class WipColumn { kLot, kCarrier, kPriority, kStep, kPlace, kQueueTime, kReady, kDue, kSlack };

Cell wipCell(const PlantState& state, const LotStatusFormatter& places, const Lot& lot, int column,
             Zone zone) {
  switch (WipColumn(column)) {
    case WipColumn::kLot:
      return nameCell(state, lot, zone);
    case WipColumn::kCarrier:
      return cellOf(lot.carrier.isEmpty() ? noValueText() : lot.carrier);
    case WipColumn::kPriority:
      return priorityCell(lot);
    case WipColumn::kStep:
      return cellOf(stepText(state, lot), lot.step);
    case WipColumn::kPlace:
      return cellOf(places.textOf(lot));
    case WipColumn::kQueueTime:
      return queueTimeCell(state, lot, zone);
    case WipColumn::kReady:
      return etaCell(state, lot, zone);
    case WipColumn::kDue:
      return timeCell(state, lot.dueMs, zone);
    case WipColumn::kSlack:
      return slackCell(state, lot);
  }
  return {};
}

QList<const Lot*> wipBySlack(const PlantState& state) {
  // Each tuple holds the slack, the start order and the lot.
  QList<std::tuple<qint64, qsizetype, const Lot*>> lines;
  lines.reserve(state.lots.size());
  for (const Lot& lot : state.lots) {
    if (isOver(lot)) continue;
    lines.append({slackSortKey(state, lot), lines.size(), &lot});
  }
  std::sort(lines.begin(), lines.end());
  QList<const Lot*> lots;
  lots.reserve(lines.size());
  for (const auto& [slack, place, lot] : std::as_const(lines)) lots.append(lot);
  return lots;
}

}  // namespace

QString priorityText(const Lot& lot) {
  const bool usual = lot.priority.isEmpty() || lot.priority == QStringLiteral("normal");
  return usual ? noValueText() : lot.priority;
}

QString slackText(qint64 slackMs) {
  return slackMs < 0 ? tr("%1 late").arg(delayText(-slackMs)) : plantHoursText(slackMs);
}

QString etaText(const PlantState& state, const Lot& lot, Zone zone) {
  const LotEta* const ready = currentEta(state, lot);
  if (ready == nullptr) return {};
  return QStringLiteral("~") +
         planTimeText(state, std::max(ready->meanMs, plantNowMs(state)), zone);
}

QString etaTooltip(const PlantState& state, const Lot& lot, Zone zone) {
  const Forecast& outlook = state.outlook;
  if (outlook.plantMs == 0) {
    if (state.figures.totalsUnknown) return tr("Forecasts are not recorded.");
    return outlook.missing.isEmpty() ? tr("No forecast yet.") : outlook.missing;
  }
  if (lot.stage == LotStage::kHeld) return tr("No ETA: the lot is on hold.");
  const QString from = planTimeText(state, outlook.plantMs, zone);
  const LotEta* const ready = findEta(outlook, lot.name);
  QString tip = ready == nullptr
                    ? tr("No ETA: the lot does not complete in the forecast made at %1.").arg(from)
                    : tr("Earliest %1, latest %2 (%3 simulation runs, as of %4).")
                          .arg(planTimeText(state, ready->firstMs, zone),
                               planTimeText(state, ready->lastMs, zone))
                          .arg(outlook.runs)
                          .arg(from);
  if (ready != nullptr && outlook.backTestLots > 0) {
    tip += tr(" Back-test: %1 % of %2 earlier forecasts were within their range.")
               .arg(std::lround(100 * outlook.backTestHitRate))
               .arg(outlook.backTestLots);
  }
  if (!outlook.missing.isEmpty()) tip += QLatin1Char(' ') + outlook.missing;
  return tip + omissionsSuffix(outlook.omissions);
}

QList<Column> lotColumns() {
  return {{tr("Lot"), QStringLiteral("lot"), false, 10},
          {tr("Box"), QStringLiteral("carrier"), false, 8},
          {tr("Priority"), QStringLiteral("priority"), false, 9},
          {tr("Op"), QStringLiteral("step"), false, 22},
          {tr("Location and status"), QStringLiteral("where"), false, 50},
          {tr("Q-time left"), QStringLiteral("qtime"), true, 10},
          {tr("ETA"), QStringLiteral("ready"), true, 12},
          {tr("Due"), QStringLiteral("due"), true, 12},
          {tr("Slack"), QStringLiteral("slack"), true, 16}};
}

QList<TableRow> lotRows(const PlantState& state, const QStringList& names, Zone zone) {
  const LotStatusFormatter places(state, zone);
  const int columns = int(lotColumns().size());
  QList<TableRow> rows;
  for (const Lot* lot : wipBySlack(state)) {
    if (!names.contains(lot->name)) continue;
    TableRow& row = rows.emplace_back(TableRow{lot->name, {}});
    for (int column = 0; column < columns; ++column) {
      row.cells.append(wipCell(state, places, *lot, column, zone));
    }
  }
  return rows;
}

void LotTableModel::show(const PlantStatePtr& state, Zone zone, const QList<const Lot*>& lots,
                         bool isTimeIndependent) {
  QStringList ids;
  ids.reserve(lots.size());
  for (const Lot* lot : lots) ids.append(lot->name);
  // Keep the previous state alive while its lots are still referenced.
  const PlantStatePtr earlier = state_;
  const QList<const Lot*> before = lots_;
  const auto swap = [&] {
    state_ = state;
    zone_ = zone;
    lots_ = lots;
    stateChanged();
  };
  replaceRows({ids, swap, [&](int old, int now) {
                 return isTimeIndependent && before.at(old) == lots.at(now);
               }});
}

void LotTableModel::refreshCurrentLots(const PlantStatePtr& state, Zone zone) {
  state_ = state;
  zone_ = zone;
  stateChanged();
}

void WipTable::setState(const PlantStatePtr& state, Zone zone,
                        const std::function<bool(const Lot&)>& includes) {
  QList<const Lot*> lots = wipBySlack(*state);
  if (includes) lots.removeIf([&includes](const Lot* lot) { return !includes(*lot); });
  show(state, zone, lots, false);
}

Cell WipTable::cellOf(const Lot& lot, int column) const {
  return places_ ? wipCell(state(), *places_, lot, column, zone()) : Cell();
}

namespace {

enum CompletedLotColumn { kLot, kProduct, kEnd, kEnded, kCycleTime, kDue, kSlack };

}  // namespace

CompletedLotTable::CompletedLotTable()
    : LotTableModel({{tr("Lot"), QStringLiteral("lot"), false, 10},
                     {tr("Product"), QStringLiteral("product"), false, 10},
                     {tr("Final status"), QStringLiteral("end"), false, 40},
                     {tr("Ended"), QStringLiteral("ended"), true, 12},
                     {tr("Cycle time"), QStringLiteral("time"), true, 13},
                     {tr("Due"), QStringLiteral("due"), true, 12},
                     {tr("Slack"), QStringLiteral("slack"), true, 16}}) {}

void CompletedLotTable::setState(const PlantStatePtr& state, Zone zone) {
  if (state->lots.isSharedWith(this->state().lots)) return refreshCurrentLots(state, zone);
  QList<const Lot*> over;
  for (const Lot& lot : state->lots) {
    if (isOver(lot)) over.append(&lot);
  }
  std::sort(over.begin(), over.end(), [](const Lot* a, const Lot* b) {
    return std::tie(b->finishedMs, b->name) < std::tie(a->finishedMs, a->name);
  });
  show(state, zone, over, true);
}

Cell CompletedLotTable::cellOf(const Lot& lot, int column) const {
  switch (column) {
    case kLot:
      return nameCell(state(), lot, zone());
    case kProduct:
      return console::cellOf(lot.product);
    case kEnd: {
      const bool says = lot.stage == LotStage::kCancelled && !lot.holdReason.isEmpty();
      return console::cellOf(says ? tr("%1: %2").arg(finalStatusText(lot), lot.holdReason)
                                  : finalStatusText(lot));
    }
    case kEnded:
      return timeCell(state(), lot.finishedMs, zone());
    case kCycleTime:
      return console::cellOf(plantHoursText(lot.finishedMs - lot.releasedMs),
                             lot.finishedMs - lot.releasedMs);
    case kDue:
      return timeCell(state(), lot.dueMs, zone());
    case kSlack:
      return slackCell(state(), lot);
    default:
      return {};
  }
}

}  // namespace cohort::console
