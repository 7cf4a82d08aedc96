#include "console/models/operate/operate_text.h"

#include <QHash>
#include <QRegularExpression>
#include <algorithm>

#include "console/models/common/translate.h"
#include "console/models/common/value_text.h"
#include "console/models/operate/value_sheet.h"
#include "console/models/state/plan_time.h"
#include "console/models/stations/station_text.h"
#include "services/catalog/causes.h"

namespace cohort::console {

namespace {

QString shortDurationText(qint64 ms) {
  return minutesText(int(ms / kMinuteMs));
}

/// Formats slots as ranges, such as "1–4, 6".
QString slotRangesText(const WaferSlots& wafers) {
  QStringList ranges;
  for (std::size_t first = 0; first < wafers.size();) {
    std::size_t last = first;
    while (last + 1 < wafers.size() && wafers.at(last + 1).slot == wafers.at(last).slot + 1) {
      ++last;
    }
    ranges += QString::number(wafers.at(first).slot);
    if (last > first) ranges.last() += QStringLiteral("–%1").arg(wafers.at(last).slot);
    first = last + 1;
  }
  return ranges.join(QStringLiteral(", "));
}

QString jobStartText(const PlantState& state, const scheduling::RunningLot& job, Zone zone) {
  const QString since = tr("since %1").arg(planTimeText(state, job.since_ms, zone));
  return job.user.empty() ? since : tr("%1, by %2").arg(since, toQString(job.user));
}

QString queueTimeText(qint64 leftMs) {
  return leftMs < 0 ? tr("Queue time exceeded by %1").arg(shortDurationText(-leftMs))
                    : tr("Queue time left: %1").arg(shortDurationText(leftMs));
}

}  // namespace

QString stepName(const StepPosition& position) {
  return position.operation.empty() ? tr("step %1").arg(position.step)
                                    : tr("op %1").arg(toQString(position.operation));
}

QString positionText(const StepPosition& position) {
  return tr("%1, %2").arg(stepName(position), toQString(position.recipe));
}

QString allowedToolsText(const scheduling::LotStep& lot) {
  constexpr qsizetype kMaxNamedTools = 4;
  QStringList tools = namesFrom(lot.next_step.stations).mid(0, kMaxNamedTools);
  if (std::ssize(lot.next_step.stations) > kMaxNamedTools) tools.last() = tr("others");
  if (tools.size() < 2) return tools.value(0, tr("no qualified tool"));
  const QString last = tools.takeLast();
  return tr("%1 or %2").arg(tools.join(QStringLiteral(", ")), last);
}

QString lotStatusText(const scheduling::LotStep& lot) {
  if (lot.hold.empty() || lot.job) return toQString(lot.status);
  return tr("lot %1 is on hold: %2").arg(nameOf(lot), toQString(lot.hold));
}

QString withUnbrokenNames(QString text) {
  static const QRegularExpression kInnerDash(QStringLiteral("(?<=\\S)([-–])(?=\\S)"));
  constexpr QChar kWordJoiner(0x2060);
  return text.replace(kInnerDash, QStringLiteral("\\1") + kWordJoiner);
}

QString lotsTitle(const SelectedLots& lots) {
  if (lots.empty()) return {};
  const StepPosition position = positionOf(lots.front());
  QStringList names;
  for (const scheduling::LotStep& lot : lots) names += nameOf(lot);
  if (position.recipe.empty()) return names.first();
  return tr("%1 · %2").arg(names.join(QStringLiteral(" + ")),
                           lots.size() == 1 ? positionText(position) : toQString(position.recipe));
}

QString lotFactsText(const PlantState& state, const scheduling::LotStep& lot, Zone zone) {
  if (lot.recipe.empty()) return withPlanTimes(state, lotStatusText(lot), zone);
  QStringList facts{lot.job
                        ? tr("In process on %1 %2")
                              .arg(toQString(lot.job->station), jobStartText(state, *lot.job, zone))
                        : tr("Tool: %1").arg(allowedToolsText(lot))};
  if (!lot.next_step.module.empty()) facts += tr("Module: %1").arg(toQString(lot.next_step.module));
  facts += tr("Product: %1").arg(toQString(lot.product));
  facts += tr("Box: %1").arg(toQString(lot.box));
  facts += tr("Slots: %1").arg(slotRangesText(lot.wafer_slots));
  if (lot.priority != "normal") facts += tr("Priority: %1").arg(toQString(lot.priority));
  if (lot.queue_time_left_ms) facts += queueTimeText(*lot.queue_time_left_ms);
  for (QString& fact : facts) fact.replace(u' ', QChar::Nbsp);  // Lines break only between facts.
  QString text = withUnbrokenNames(facts.join(QStringLiteral("  ·  ")));
  if (lot.hold.empty()) return text;
  const QString hold = withPlanTimes(state, toQString(lot.hold), zone);
  return text + u'\n' + (lot.job ? tr("Hold after this step: %1") : tr("On hold: %1")).arg(hold);
}

QString instructionsText(const SelectedLots& lots) {
  if (lots.empty()) return {};
  const std::string& first = lots.front().next_step.instructions;
  const auto isSame = [&first](const scheduling::LotStep& lot) {
    return lot.next_step.instructions == first;
  };
  if (std::ranges::all_of(lots, isSame)) return toQString(first);
  QStringList parts;
  for (const scheduling::LotStep& lot : lots) {
    if (!lot.next_step.instructions.empty())
      parts += tr("%1: %2").arg(nameOf(lot), toQString(lot.next_step.instructions));
  }
  return parts.join(u'\n');
}

QString plannedValueText(const scheduling::PlannedValueRow& planned) {
  if (isPassFail(planned)) return toQString(planned.name);
  QString limits = limitsText(planned.low, planned.high, toQString(planned.unit));
  if (limits.isEmpty()) {
    limits =
        planned.unit.empty() ? tr("no limits") : tr("%1, no limits").arg(toQString(planned.unit));
  }
  if (planned.target) limits += tr(", target %1").arg(*planned.target, 0, 'g', 12);
  return tr("%1: %2").arg(toQString(planned.name), limits);
}

QList<OperateRow> queueRows(const PlantState& state, const scheduling::StationQueue& station,
                            Zone zone) {
  QList<OperateRow> rows;
  for (const scheduling::RunningLot& job : station.running) {
    rows.append({.name = toQString(job.lot),
                 .status = tr("IN PROCESS"),
                 .detail = positionText(positionOf(job)),
                 .note = jobStartText(state, job, zone)});
  }
  for (const scheduling::QueuedLot& lot : station.queue) {
    OperateRow row{.name = nameOf(lot),
                   .status = tr("waiting %1").arg(shortDurationText(lot.wait_ms)),
                   .detail = positionText(positionOf(lot))};
    const bool isHeld = !lot.hold.empty();
    if (isHeld) row.status = tr("ON HOLD");
    const bool isHot = lot.priority != "normal";
    if (isHot) row.status = tr("%1, %2").arg(toQString(lot.priority).toUpper(), row.status);
    if (lot.queue_time_left_ms) row.note = queueTimeText(*lot.queue_time_left_ms);
    const bool isToolBusy = lot.cause == services::catalog::cause::kStationBusy;
    row.isBlocked = isHeld || (station.needs_track_in && !lot.can_track_in && !isToolBusy);
    if (row.isBlocked)
      row.note = withPlanTimes(state, toQString(isHeld ? lot.hold : lot.refusal), zone);
    row.isUrgent = !row.isBlocked && (isHot || lot.queue_time_left_ms);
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

QString listNote(const PlantState& state, const QString& stationName,
                 const scheduling::StationQueue& station, qsizetype rows) {
  if (stationName.isEmpty()) {
    if (rows == kMaxToolRows) return tr("To select another tool, scan or type its name.");
    const FabInfo& fab = state.plant.fab;
    if (rows > 0 || fab.stations.isEmpty()) return {};
    const auto isOperated = [&fab](const FabStation& tool) { return needsTrackIn(fab, tool); };
    if (std::ranges::any_of(fab.stations, isOperated))
      return tr("No matching tool needs a track-in.");
    return tr("No tool needs a track-in: jobs are dispatched automatically.");
  }
  if (station.station.empty()) return {};
  QStringList notes;
  if (!station.state_reason.empty())
    notes += tr("Tool state: %1").arg(toQString(station.state_reason));
  if (!station.needs_track_in) notes += tr("This tool gets its jobs from automatic dispatch.");
  if (station.total == 0) notes += tr("No lots are waiting for this tool.");
  const qsizetype omitted = station.total - std::ssize(station.queue);
  if (omitted > 0) notes += tr("%1 more lots are waiting; scan one to select it.").arg(omitted);
  return notes.join(u'\n');
}

}  // namespace cohort::console
