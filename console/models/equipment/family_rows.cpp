#include "console/models/equipment/family_rows.h"

#include <algorithm>

#include "console/models/common/translate.h"
#include "console/models/common/value_text.h"
#include "console/models/state/plant_plan.h"
#include "console/models/stations/station_text.h"

namespace cohort::console {

namespace {

/// What the rows of a family's stations show, for the family's row.
struct FamilyMembers {
  QString name;
  QString area = {};
  int tools = 0;
  QStringList pmDue = {};
  const PlantAlarm* alarm = nullptr;  ///< The most urgent active alarm.
};

QList<FamilyMembers> groupByFamily(const PlantState& state, const AreaFilter& area) {
  const QHash<QString, const PlantAlarm*> alarms = stationAlarms(state);
  const QHash<QString, QString> familyOf = stationFamilies(state);
  QList<FamilyMembers> families;
  QHash<QString, qsizetype> indices;
  // Follow the plant file's order, because the record lists the stations by name.
  for (const FabStation& station : state.plant.fab.stations) {
    if (indices.contains(station.family)) continue;
    indices.insert(station.family, families.size());
    families.append({station.family});
  }
  for (const StationState& station : state.figures.stations) {
    if (!area.hasStation(station.name)) continue;
    const QString name = familyOf.value(station.name);
    if (!indices.contains(name)) {
      indices.insert(name, families.size());
      families.append({name});
    }
    FamilyMembers& family = families[indices.value(name)];
    family.area = isVehicle(station.kind) ? QStringLiteral("–") : station.area;
    ++family.tools;
    if (!station.pmDue.isEmpty()) family.pmDue += station.name;
    const PlantAlarm* const alarm = alarms.value(station.name);
    if (alarm == nullptr || alarm->state == PlantAlarmState::kReturned) continue;
    if (family.alarm == nullptr || alarm->priority < family.alarm->priority) family.alarm = alarm;
  }
  families.removeIf([](const FamilyMembers& family) { return family.tools == 0; });
  return families;
}

/// Returns the cells from "Tools up" to "Longest wait".
QList<Cell> familyFigureCells(const FamilyMembers& members, const FamilyFigures* figures) {
  const Cell none = cellOf(QStringLiteral("–"), -1);
  if (figures == nullptr) {
    return {cellOf(tr("– of %1").arg(members.tools), -1), none, none, none, none, none, none};
  }
  const Cell up = cellOf(tr("%1 of %2").arg(figures->toolsUp).arg(figures->tools),
                         double(figures->toolsUp) / std::max(figures->tools, 1));
  const Cell utilization = cellOf(percentText(figures->utilization), figures->utilization);
  Cell wip = numberCell(figures->wip);
  wip.tip = tr("%1 in process, %2 queued, %3 on hold")
                .arg(figures->inProcess)
                .arg(figures->queued)
                .arg(figures->held);
  Cell wait = none;
  if (!figures->longestWaitLot.isEmpty()) {
    wait = cellOf(minutesText(int(figures->longestWaitMs / kMinuteMs)), figures->longestWaitMs);
    wait.tip = tr("%1 has waited %2").arg(figures->longestWaitLot, wait.text);
  }
  return {up,
          wip,
          numberCell(figures->queued),
          numberCell(figures->held),
          figures->hasMoves ? numberCell(figures->moves) : none,
          utilization,
          wait};
}

}  // namespace

QList<Column> familyColumns() {
  return {{tr("Family"), QStringLiteral("family"), false, 14},
          {tr("Area"), QStringLiteral("area"), false, 10},
          {tr("Tools up"), QStringLiteral("up"), true, 9},
          {tr("WIP"), QStringLiteral("wip"), true, 5},
          {tr("Queued"), QStringLiteral("queued"), true, 6},
          {tr("On hold"), QStringLiteral("held"), true, 6},
          {tr("Moves"), QStringLiteral("moves"), true, 7},
          {tr("Utilization"), QStringLiteral("used"), true, 8},
          {tr("Longest wait"), QStringLiteral("wait"), true, 8},
          {tr("PM due"), QStringLiteral("pm"), false, 20}};
}

QList<TableRow> familyRows(const PlantState& state, const AreaFilter& area) {
  QHash<QString, const FamilyFigures*> figures;
  for (const FamilyFigures& family : state.figures.families) figures.insert(family.name, &family);
  const QList<FamilyMembers> families = groupByFamily(state, area);
  QList<TableRow> rows;
  rows.reserve(families.size());
  for (const FamilyMembers& family : families) {
    Cell name = cellOf(family.name);
    if (family.alarm != nullptr) {
      name.mark = priorityMark(family.alarm->priority);
      name.tip = tr("%1: %2").arg(family.alarm->source, family.alarm->text);
    }
    QList<Cell> cells = {name, cellOf(family.area)};
    cells += familyFigureCells(family, figures.value(family.name));
    cells += cellOf(family.pmDue.join(QStringLiteral(", ")), family.pmDue.size());
    rows.append({family.name, cells});
  }
  return rows;
}

}  // namespace cohort::console
