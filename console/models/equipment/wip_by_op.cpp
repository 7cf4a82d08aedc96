#include "console/models/equipment/wip_by_op.h"

#include <QMap>
#include <algorithm>
#include <array>

#include "console/models/common/translate.h"
#include "console/models/state/op_text.h"

namespace cohort::console {

namespace {

/// The lots at one op: in process, queued and on hold.
using LotsAtOp = std::array<QStringList, 3>;
constexpr qsizetype kFirstLotColumn = 3;

Cell lotNamesCell(const QStringList& lots) {
  constexpr qsizetype kMaxNamed = 4;
  Cell cell = cellOf(lots.mid(0, kMaxNamed).join(QStringLiteral(", ")), lots.size());
  if (lots.size() > kMaxNamed) cell.text += tr(" +%1").arg(lots.size() - kMaxNamed);
  cell.tip = lots.join(u'\n');
  return cell;
}

void addOpRows(const PlantState& state, const AreaFilter& area, const FabRoute& route,
               const QMap<int, LotsAtOp>& lots, bool namesRoute, QList<TableRow>& rows) {
  for (int step = 1; step <= route.steps.size(); ++step) {
    const RouteStep& planned = route.steps.at(step - 1);
    if (planned.isReworkOnly && !lots.contains(step)) continue;
    if (area.isActive() && planned.area != area.name()) continue;
    QStringList tools;
    for (const FabStation& station : state.plant.fab.stations) {
      if (station.family == planned.family) tools += station.name;
    }
    const QString op = opText(step, &planned);
    TableRow row{QStringLiteral("%1 %2").arg(route.name).arg(step),
                 {cellOf(namesRoute ? route.name + u' ' + op : op, rows.size()),
                  cellOf(planned.recipe), cellOf(tools.join(QStringLiteral(", ")))}};
    for (const QStringList& names : lots.value(step)) row.cells += lotNamesCell(names);
    rows += row;
  }
}

}  // namespace

QList<Column> wipByOpColumns() {
  return {{tr("Op"), QStringLiteral("op"), false, 8},
          {tr("Recipe"), QStringLiteral("recipe"), false, 16},
          {tr("Tools"), QStringLiteral("tools"), false, 16},
          {tr("In process"), QStringLiteral("running"), false, 14},
          {tr("Queued"), QStringLiteral("queued"), false, 20},
          {tr("On hold"), QStringLiteral("held"), false, 14}};
}

QList<TableRow> wipByOpRows(const PlantState& state, const AreaFilter& area) {
  const FabInfo& fab = state.plant.fab;
  QHash<const FabRoute*, QMap<int, LotsAtOp>> wip;
  for (const Lot& lot : state.lots) {
    if (isOver(lot)) continue;
    const FabRoute* route = routeOf(fab, lot);
    const bool isListed = route != nullptr && lot.step >= 1 && lot.step <= route->steps.size();
    const std::size_t column = lot.stage == LotStage::kProcessing ? 0
                               : lot.stage == LotStage::kHeld     ? 2
                                                                  : 1;
    wip[isListed ? route : nullptr][isListed ? lot.step : 1].at(column) += lot.name;
  }
  QList<TableRow> rows;
  const bool namesRoutes = (wip.isEmpty() ? fab.routes.size() : wip.size()) > 1;
  for (const FabRoute& route : fab.routes) {
    if (wip.isEmpty() || wip.contains(&route))
      addOpRows(state, area, route, wip.value(&route), namesRoutes, rows);
  }
  for (const EarlierFabRoute& earlier : fab.earlierRoutes) {
    if (!wip.contains(&earlier.route)) continue;
    const FabRoute named{tr("%1 v%2").arg(earlier.route.name).arg(earlier.version),
                         earlier.route.steps};
    addOpRows(state, area, named, wip.value(&earlier.route), true, rows);
  }
  if (wip.contains(nullptr)) {
    rows += TableRow{QStringLiteral("other"), {cellOf(tr("other"), rows.size()), Cell(), Cell()}};
    for (const QStringList& names : wip.value(nullptr).value(1))
      rows.last().cells += lotNamesCell(names);
  }
  return rows;
}

QString firstLotOf(const TableRow& row) {
  for (const Cell& cell : row.cells.mid(kFirstLotColumn)) {
    if (!cell.tip.isEmpty()) return cell.tip.section(u'\n', 0, 0);
  }
  return {};
}

}  // namespace cohort::console
