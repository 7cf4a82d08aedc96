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

bool isPmDue(const PlantState& state, const scheduling::StationDetail::Pm& pm) {
  return pm.wafers_left ? *pm.wafers_left <= 0 : pm.due_ms && *pm.due_ms <= plantNowMs(state);
}

QString pmStatusText(const PlantState& state, const scheduling::StationDetail::Pm& pm, Zone zone) {
  if (pm.started_ms) {
    return (pm.needs_sign_off ? tr("awaiting sign-off since %1") : tr("in progress since %1"))
        .arg(planTimeText(state, *pm.started_ms, zone));
  }
  const bool isDue = isPmDue(state, pm);
  if (pm.wafers_left)
    return isDue ? tr("due now") : tr("in %1").arg(waferCountText(*pm.wafers_left));
  if (!pm.due_ms) return QStringLiteral("–");
  const QString time = planTimeText(state, *pm.due_ms, zone);
  if (isDue) return tr("due since %1").arg(time);
  return tr("in %1, at %2").arg(minutesText(minutesUntil(state, *pm.due_ms)), time);
}

QString reticleStatusText(const scheduling::Materials::Reticle& reticle) {
  QString status = tr("ready");
  if (reticle.state == "inspection-due") {
    status = tr("inspection due");
  } else if (reticle.state != "stored" && reticle.state != "on-station") {
    status = toQString(reticle.state);
  }
  return reticle.reason.empty() ? status : tr("%1: %2").arg(status, toQString(reticle.reason));
}

QString bottleStatusText(const PlantState& state, const scheduling::Materials::Bottle& bottle,
                         Zone zone) {
  if (bottle.expires_ms && *bottle.expires_ms <= plantNowMs(state)) return tr("expired");
  if (bottle.left_ml <= 0) return tr("empty");
  if (bottle.warm_ms)
    return tr("warming up until %1").arg(planTimeText(state, *bottle.warm_ms, zone));
  if (!bottle.expires_ms) return tr("ready");
  return tr("ready, expires %1").arg(planTimeText(state, *bottle.expires_ms, zone));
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
  for (const scheduling::StationDetail::Pm& pm : tool.station.pm) {
    Cell status = cellOf(pmStatusText(state, pm, zone), qint64{pm.due_ms.value_or(0)});
    const bool isDue = isPmDue(state, pm);
    if (isDue || pm.started_ms) status.mark = CellMark::kLate;
    const qint64 periodMs = pm.period_ms.value_or(0);
    const QString period = pm.period_wafers ? waferCountText(*pm.period_wafers)
                                            : minutesText(int(periodMs / kMinuteMs));
    const std::size_t group = pm.started_ms ? 0 : isDue ? 1 : 2;
    rows.groups.at(group).append({toQString(pm.plan),
                                  {cellOf(toQString(pm.plan)), status, cellOf(period, periodMs),
                                   cellOf(pm.needs_sign_off ? tr("required") : tr("automatic"))}});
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
  for (const scheduling::StationDetail::Qualification& one : tool.station.qualifications) {
    const QString since =
        one.since_ms ? planTimeText(state, *one.since_ms, zone) : QStringLiteral("–");
    rows.groups.at(one.qualified ? 1 : 0)
        .append({toQString(one.recipe),
                 {cellOf(toQString(one.recipe)), cellOf(one.qualified ? tr("yes") : tr("no")),
                  cellOf(since, qint64{one.since_ms.value_or(0)}),
                  cellOf(one.since_ms ? toQString(one.reason) : tr("plant file"))}});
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
  for (const scheduling::Materials::Reticle& reticle : tool.materials.reticles) {
    Cell lots = cellOf(reticle.lots == 1 ? tr("1 lot") : tr("%1 lots").arg(reticle.lots),
                       qint64{reticle.lots});
    lots.tip = tr("%1 exposed since the last inspection").arg(lots.text);
    add(toQString(reticle.reticle), toQString(reticle.reticle), toQString(reticle.station), lots,
        reticleStatusText(reticle));
  }
  for (const scheduling::Materials::Bottle& bottle : tool.materials.bottles) {
    add(toQString(bottle.bottle),
        tr("%1 (%2)").arg(toQString(bottle.bottle), toQString(bottle.resist)),
        toQString(bottle.station),
        cellOf(tr("%1 ml").arg(bottle.left_ml, 0, 'f', 0), bottle.left_ml),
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
