#include "console/models/incidents/attention_rows.h"

#include "console/models/common/translate.h"
#include "console/models/operations/command_text.h"
#include "console/models/state/host_names.h"

namespace cohort::console {

namespace {

constexpr qint64 kOverdueMs = 10'000;

struct AttentionItem {
  QString id;
  int priority = 2;
  bool isUnacknowledged = false;
  QString where;
  QString what;
  QString since;
};

TableRow rowOf(const AttentionItem& item) {
  Cell mark = cellOf(QString::number(item.priority));
  mark.mark = priorityMark(item.priority);
  mark.frame = item.isUnacknowledged ? CellFrame::kUnacknowledged : CellFrame::kPlain;
  mark.spoken = tr("priority %1").arg(item.priority);
  Cell where = cellOf(item.where);
  where.tip = item.since.isEmpty() ? tr("%1 %2").arg(item.where, item.what)
                                   : tr("%1 %2, since %3").arg(item.where, item.what, item.since);
  Cell what = cellOf(item.what);
  what.tip = where.tip;
  return {item.id, {mark, where, what}};
}

}  // namespace

QList<Column> attentionColumns() {
  return {{tr("P"), QStringLiteral("p"), false, 3},
          {tr("Source"), QStringLiteral("where"), false, 16},
          {tr("Problem"), QStringLiteral("what"), false, 28}};
}

QList<TableRow> attentionRows(const PlantState& state, const QList<Incident>& incidents, Zone zone,
                              qint64 nowMs) {
  QList<TableRow> rows;
  for (const Incident& one : incidents) {
    if (!one.cause.isEmpty() || !isOpen(one) || !isActive(one)) continue;
    const QString more = one.consequences > 0 ? tr(", +%1").arg(one.consequences) : QString();
    rows.append(rowOf({QStringLiteral("incident %1").arg(one.id), one.urgency,
                       one.unacknowledged > 0, one.about, one.what + more,
                       one.sinceMs == 0 ? QString() : timeText(one.sinceMs, zone)}));
  }
  if (!state.lotsUnknown.isEmpty()) {
    rows.append(rowOf({QStringLiteral("lots"), 2, false, tr("scheduling"),
                       withHostNames(state.plant, state.lotsUnknown), QString()}));
  }
  if (!state.plant.fab.error.isEmpty()) {
    rows.append(rowOf({QStringLiteral("model"), 2, false, tr("scheduling"),
                       tr("Routes unavailable: %1").arg(state.plant.fab.error), QString()}));
  }
  for (const CommandRecord& command : state.commands) {
    // Draining a host takes a long time, so measure the timeout from the last progress report.
    const qint64 reportedMs = isHostAction(command.action) ? command.changedMs : command.sentMs;
    if (!isPending(command) || nowMs - reportedMs < kOverdueMs) continue;
    rows.append(
        rowOf({QStringLiteral("command %1").arg(command.id), 2, true, commandTitle(state, command),
               commandPhaseWord(command, nowMs), timeText(command.sentMs, zone)}));
  }
  return rows;
}

}  // namespace cohort::console
