#include "console/models/equipment/tool_rows.h"

#include <array>

#include "console/models/common/time_cell.h"
#include "console/models/common/translate.h"
#include "console/models/state/plan_time.h"
#include "console/models/stations/station_text.h"

namespace cohort::console {

namespace {

/// Rows in three groups, each in its original order.
struct RankedRows {
  std::array<QList<TableRow>, 3> groups;

  QList<TableRow> joined() const { return groups[0] + groups[1] + groups[2]; }
};

bool isPmDue(const PlantState& state, const ToolPm& pm) {
  return pm.wafersLeft ? *pm.wafersLeft <= 0 : pm.dueMs && *pm.dueMs <= plantNowMs(state);
}

QString pmStatusText(const PlantState& state, const ToolPm& pm, Zone zone) {
  if (pm.startedMs) {
    return (pm.needsSignOff ? tr("awaiting sign-off since %1") : tr("in progress since %1"))
        .arg(planTimeText(state, *pm.startedMs, zone));
  }
  const bool isDue = isPmDue(state, pm);
  if (pm.wafersLeft) return isDue ? tr("due now") : tr("in %1").arg(waferCountText(*pm.wafersLeft));
  if (!pm.dueMs) return QStringLiteral("–");
  const QString time = planTimeText(state, *pm.dueMs, zone);
  if (isDue) return tr("due since %1").arg(time);
  return tr("in %1, at %2").arg(minutesText(minutesUntil(state, *pm.dueMs)), time);
}

QString reticleStatusText(const ToolReticle& reticle) {
  QString status = tr("ready");
  if (reticle.state == u"inspection-due") {
    status = tr("inspection due");
  } else if (reticle.state != u"stored" && reticle.state != u"on-station") {
    status = reticle.state;
  }
  return reticle.reason.isEmpty() ? status : tr("%1: %2").arg(status, reticle.reason);
}

QString bottleStatusText(const PlantState& state, const ToolBottle& bottle, Zone zone) {
  if (bottle.expiresMs && *bottle.expiresMs <= plantNowMs(state)) return tr("expired");
  if (bottle.leftMl <= 0) return tr("empty");
  if (bottle.readyMs)
    return tr("warming up until %1").arg(planTimeText(state, *bottle.readyMs, zone));
  if (!bottle.expiresMs) return tr("ready");
  return tr("ready, expires %1").arg(planTimeText(state, *bottle.expiresMs, zone));
}

QString messageDirectionText(ToolMessage::Direction direction) {
  if (direction == ToolMessage::Direction::kNote) return tr("note");
  return direction == ToolMessage::Direction::kSent ? tr("sent") : tr("received");
}

}  // namespace

QList<Column> pmColumns() {
  return {{tr("Plan"), QStringLiteral("plan"), false, 12},
          {tr("Due"), QStringLiteral("due"), false, 30},
          {tr("Every"), QStringLiteral("every"), true, 10},
          {tr("Sign-off"), QStringLiteral("signoff"), false, 9}};
}

QList<TableRow> pmRows(const PlantState& state, const ToolDetails& tool, Zone zone) {
  RankedRows rows;
  for (const ToolPm& pm : tool.pmPlans) {
    Cell status = cellOf(pmStatusText(state, pm, zone), pm.dueMs.value_or(0));
    const bool isDue = isPmDue(state, pm);
    if (isDue || pm.startedMs) status.mark = CellMark::kLate;
    const QString period = pm.periodWafers > 0 ? waferCountText(pm.periodWafers)
                                               : minutesText(int(pm.periodMs / kMinuteMs));
    const std::size_t group = pm.startedMs ? 0 : isDue ? 1 : 2;
    rows.groups.at(group).append({pm.plan,
                                  {cellOf(pm.plan), status, cellOf(period, pm.periodMs),
                                   cellOf(pm.needsSignOff ? tr("required") : tr("automatic"))}});
  }
  return rows.joined();
}

QList<Column> qualificationColumns() {
  return {{tr("Recipe"), QStringLiteral("recipe"), false, 16},
          {tr("Qualified"), QStringLiteral("qualified"), false, 8},
          {tr("Since"), QStringLiteral("since"), true, 10},
          {tr("Reason"), QStringLiteral("reason"), false, 24}};
}

QList<TableRow> qualificationRows(const PlantState& state, const ToolDetails& tool, Zone zone) {
  RankedRows rows;
  for (const ToolQualification& one : tool.qualifications) {
    const QString since =
        one.changedMs ? planTimeText(state, *one.changedMs, zone) : QStringLiteral("–");
    rows.groups.at(one.isQualified ? 1 : 0)
        .append({one.recipe,
                 {cellOf(one.recipe), cellOf(one.isQualified ? tr("yes") : tr("no")),
                  cellOf(since, one.changedMs.value_or(0)),
                  cellOf(one.changedMs ? one.reason : tr("plant file"))}});
  }
  return rows.joined();
}

QList<Column> materialColumns() {
  return {{tr("Material"), QStringLiteral("material"), false, 18},
          {tr("Location"), QStringLiteral("location"), false, 8},
          {tr("Amount"), QStringLiteral("amount"), true, 8},
          {tr("Status"), QStringLiteral("status"), false, 24}};
}

QList<TableRow> materialRows(const PlantState& state, const QString& station,
                             const ToolDetails& tool, Zone zone) {
  RankedRows rows;
  const auto add = [&](const QString& id, const QString& name, const QString& location,
                       const Cell& amount, const QString& status) {
    const std::size_t group = location == station ? 0 : location.isEmpty() ? 1 : 2;
    rows.groups.at(group).append(
        {id,
         {cellOf(name), cellOf(location.isEmpty() ? tr("storage") : location), amount,
          cellOf(status)}});
  };
  for (const ToolReticle& reticle : tool.reticles) {
    Cell lots =
        cellOf(reticle.lots == 1 ? tr("1 lot") : tr("%1 lots").arg(reticle.lots), reticle.lots);
    lots.tip = tr("%1 exposed since the last inspection").arg(lots.text);
    add(reticle.name, reticle.name, reticle.station, lots, reticleStatusText(reticle));
  }
  for (const ToolBottle& bottle : tool.bottles) {
    add(bottle.name, tr("%1 (%2)").arg(bottle.name, bottle.resist), bottle.station,
        cellOf(tr("%1 ml").arg(bottle.leftMl, 0, 'f', 0), bottle.leftMl),
        bottleStatusText(state, bottle, zone));
  }
  return rows.joined();
}

QList<Column> messageColumns() {
  return {{tr("Time"), QStringLiteral("time"), true, 16},
          {tr("Direction"), QStringLiteral("direction"), false, 8},
          {tr("Message"), QStringLiteral("message"), false, 40}};
}

QList<TableRow> messageRows(const PlantState& state, const ToolMessages& log, Zone zone) {
  QList<TableRow> rows;
  rows.reserve(log.messages.size());
  for (const ToolMessage& message : log.messages) {
    Cell time = timeCell(message.atMs, zone, true);
    time.tip =
        tr("%1, logged on %2").arg(dateTimeText(message.atMs, zone), siteName(state, message.site));
    rows.append({message.id,
                 {time, cellOf(messageDirectionText(message.direction)), cellOf(message.summary)}});
  }
  return rows;
}

QString messageCoverageText(const PlantState& state, const ToolMessages& log, Zone zone) {
  QStringList notes;
  const bool isFull = log.messages.size() >= ToolMessagesQuery::kMaxMessages;
  if (isFull) notes += tr("Showing the newest %1 messages.").arg(log.messages.size());
  if (log.completeFromMs > (isFull ? log.messages.last().atMs : 0)) {
    notes += tr("Messages before %1 may be missing.").arg(dateTimeText(log.completeFromMs, zone));
  }
  for (const int site : log.silentSites) {
    notes += tr("No answer from %1: its messages are missing.").arg(siteName(state, site));
  }
  return notes.join(u' ');
}

}  // namespace cohort::console
