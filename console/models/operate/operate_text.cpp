#include "console/models/operate/operate_text.h"

#include <QHash>
#include <QRegularExpression>
#include <algorithm>

#include "console/models/common/translate.h"
#include "console/models/common/value_text.h"
#include "console/models/state/plan_time.h"
#include "console/models/stations/station_text.h"

namespace cohort::console {

namespace {

QString shortDurationText(qint64 ms) {
  return minutesText(int(ms / kMinuteMs));
}

/// Formats slots as ranges, such as "1–4, 6".
QString slotRangesText(const WaferSlots& wafers) {
  QStringList ranges;
  for (qsizetype first = 0; first < wafers.size();) {
    qsizetype last = first;
    while (last + 1 < wafers.size() && wafers.at(last + 1).first == wafers.at(last).first + 1) {
      ++last;
    }
    ranges += QString::number(wafers.at(first).first);
    if (last > first) ranges.last() += QStringLiteral("–%1").arg(wafers.at(last).first);
    first = last + 1;
  }
  return ranges.join(QStringLiteral(", "));
}

QString jobStartText(const PlantState& state, const JobEntry& job, Zone zone) {
  const QString since = tr("since %1").arg(planTimeText(state, job.sinceMs, zone));
  return job.user.isEmpty() ? since : tr("%1, by %2").arg(since, job.user);
}

QString queueTimeText(qint64 leftMs) {
  return leftMs < 0 ? tr("Queue time exceeded by %1").arg(shortDurationText(-leftMs))
                    : tr("Queue time left: %1").arg(shortDurationText(leftMs));
}

}  // namespace

QString stepName(const StepPosition& position) {
  return position.operation.isEmpty() ? tr("step %1").arg(position.step)
                                      : tr("op %1").arg(position.operation);
}

QString positionText(const StepPosition& position) {
  return tr("%1, %2").arg(stepName(position), position.recipe);
}

QString allowedToolsText(const OperateLot& lot) {
  constexpr qsizetype kMaxNamedTools = 4;
  QStringList tools = lot.allowedTools.mid(0, kMaxNamedTools);
  if (lot.allowedTools.size() > kMaxNamedTools) tools.last() = tr("others");
  if (tools.size() < 2) return tools.value(0, tr("no qualified tool"));
  const QString last = tools.takeLast();
  return tr("%1 or %2").arg(tools.join(QStringLiteral(", ")), last);
}

QString lotStatusText(const OperateLot& lot) {
  if (lot.hold.isEmpty() || lot.job) return lot.status;
  return tr("lot %1 is on hold: %2").arg(lot.name, lot.hold);
}

QString withUnbrokenNames(QString text) {
  static const QRegularExpression kInnerDash(QStringLiteral("(?<=\\S)([-–])(?=\\S)"));
  constexpr QChar kWordJoiner(0x2060);
  return text.replace(kInnerDash, QStringLiteral("\\1") + kWordJoiner);
}

QString lotsTitle(const QList<OperateLot>& lots) {
  if (lots.isEmpty()) return {};
  const StepPosition& position = lots.first().position;
  QStringList names;
  for (const OperateLot& lot : lots) names += lot.name;
  if (position.recipe.isEmpty()) return names.first();
  return tr("%1 · %2").arg(names.join(QStringLiteral(" + ")),
                           lots.size() == 1 ? positionText(position) : position.recipe);
}

QString lotFactsText(const PlantState& state, const OperateLot& lot, Zone zone) {
  if (lot.position.recipe.isEmpty()) return withPlanTimes(state, lotStatusText(lot), zone);
  QStringList facts{
      lot.job ? tr("In process on %1 %2").arg(lot.job->station, jobStartText(state, *lot.job, zone))
              : tr("Tool: %1").arg(allowedToolsText(lot))};
  if (!lot.module.isEmpty()) facts += tr("Module: %1").arg(lot.module);
  facts += tr("Product: %1").arg(lot.product);
  facts += tr("Box: %1").arg(lot.box);
  facts += tr("Slots: %1").arg(slotRangesText(lot.waferSlots));
  if (lot.priority != u"normal") facts += tr("Priority: %1").arg(lot.priority);
  if (lot.queueTimeLeftMs) facts += queueTimeText(*lot.queueTimeLeftMs);
  for (QString& fact : facts) fact.replace(u' ', QChar::Nbsp);  // Lines break only between facts.
  QString text = withUnbrokenNames(facts.join(QStringLiteral("  ·  ")));
  if (lot.hold.isEmpty()) return text;
  const QString hold = withPlanTimes(state, lot.hold, zone);
  return text + u'\n' + (lot.job ? tr("Hold after this step: %1") : tr("On hold: %1")).arg(hold);
}

QString instructionsText(const QList<OperateLot>& lots) {
  if (lots.isEmpty()) return {};
  const QString first = lots.first().instructions;
  const auto isSame = [&first](const OperateLot& lot) { return lot.instructions == first; };
  if (std::ranges::all_of(lots, isSame)) return first;
  QStringList parts;
  for (const OperateLot& lot : lots) {
    if (!lot.instructions.isEmpty()) parts += tr("%1: %2").arg(lot.name, lot.instructions);
  }
  return parts.join(u'\n');
}

QString plannedValueText(const PlannedValue& planned) {
  if (planned.isPassFail) return planned.name;
  QString limits = limitsText(planned.low, planned.high, planned.unit);
  if (limits.isEmpty()) {
    limits = planned.unit.isEmpty() ? tr("no limits") : tr("%1, no limits").arg(planned.unit);
  }
  if (planned.target) limits += tr(", target %1").arg(*planned.target, 0, 'g', 12);
  return tr("%1: %2").arg(planned.name, limits);
}

QList<OperateRow> queueRows(const PlantState& state, const OperateStation& station, Zone zone) {
  QList<OperateRow> rows;
  for (const JobEntry& job : station.running) {
    rows.append({.name = job.lot,
                 .status = tr("IN PROCESS"),
                 .detail = positionText(job.position),
                 .note = jobStartText(state, job, zone)});
  }
  for (const QueueEntry& lot : station.queue) {
    OperateRow row{.name = lot.name,
                   .status = tr("waiting %1").arg(shortDurationText(lot.waitMs)),
                   .detail = positionText(lot.position)};
    const bool isHeld = !lot.hold.isEmpty();
    if (isHeld) row.status = tr("ON HOLD");
    const bool isHot = lot.priority != u"normal";
    if (isHot) row.status = tr("%1, %2").arg(lot.priority.toUpper(), row.status);
    if (lot.queueTimeLeftMs) row.note = queueTimeText(*lot.queueTimeLeftMs);
    row.isBlocked = isHeld || (station.needsTrackIn && !lot.canTrackIn && !lot.isToolBusy);
    if (row.isBlocked) row.note = withPlanTimes(state, isHeld ? lot.hold : lot.refusal, zone);
    row.isUrgent = !row.isBlocked && (isHot || lot.queueTimeLeftMs);
    rows.append(row);
  }
  return rows;
}

QList<OperateRow> toolRows(const PlantState& state, const QStringList& only,
                           const AreaFilter& area) {
  QHash<QString, const StationState*> states;
  for (const StationState& station : state.figures.stations) states.insert(station.name, &station);
  QList<OperateRow> withLots;
  QList<OperateRow> empty;
  for (const FabStation& tool : state.plant.fab.stations) {
    if (!needsTrackIn(state.plant.fab, tool)) continue;
    if (only.isEmpty() ? !area.hasStation(tool.name) : !only.contains(tool.name)) continue;
    OperateRow row{.name = tool.name, .isStation = true, .status = {}, .detail = {}};
    QStringList lots;
    if (const StationState* const station = states.value(tool.name)) {
      row.status = stationStateName(*station);
      lots = station->lots;
      if (station->waiting > 0) lots += tr("%1 queued").arg(station->waiting);
    }
    row.detail = lots.isEmpty() ? tool.area : lots.join(QStringLiteral(", "));
    (lots.isEmpty() ? empty : withLots).append(row);
  }
  return (withLots + empty).mid(0, kMaxToolRows);
}

QString listNote(const PlantState& state, const QString& stationName, const OperateStation& station,
                 qsizetype rows) {
  if (stationName.isEmpty()) {
    if (rows == kMaxToolRows) return tr("To select another tool, scan or type its name.");
    const FabInfo& fab = state.plant.fab;
    if (rows > 0 || fab.stations.isEmpty()) return {};
    const auto isOperated = [&fab](const FabStation& tool) { return needsTrackIn(fab, tool); };
    if (std::ranges::any_of(fab.stations, isOperated))
      return tr("No matching tool needs a track-in.");
    return tr("No tool needs a track-in: jobs are dispatched automatically.");
  }
  if (station.name.isEmpty()) return {};
  QStringList notes;
  if (!station.reason.isEmpty()) notes += tr("Tool state: %1").arg(station.reason);
  if (!station.needsTrackIn) notes += tr("This tool gets its jobs from automatic dispatch.");
  if (station.queueLength == 0) notes += tr("No lots are waiting for this tool.");
  const qsizetype omitted = station.queueLength - station.queue.size();
  if (omitted > 0) notes += tr("%1 more lots are waiting; scan one to select it.").arg(omitted);
  return notes.join(u'\n');
}

}  // namespace cohort::console
