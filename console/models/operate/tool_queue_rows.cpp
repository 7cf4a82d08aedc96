#include "console/models/operate/tool_queue_rows.h"

#include "console/models/common/time_cell.h"
#include "console/models/common/translate.h"
#include "console/models/lots/lot_status.h"
#include "console/models/state/plan_time.h"
#include "console/models/stations/station_text.h"

namespace cohort::console {

QList<Column> toolQueueColumns() {
  return {{tr("Rank"), QStringLiteral("rank"), true, 4},
          {tr("Lot"), QStringLiteral("lot"), false, 10},
          {tr("Wait"), QStringLiteral("wait"), true, 8},
          {tr("Status"), QStringLiteral("where"), false, 30}};
}

QList<TableRow> toolQueueRows(const PlantState& state, const OperateStation& tool, Zone zone) {
  const StationState* const station = findStation(state, tool.name);
  const qsizetype rankedCount = station == nullptr ? 0 : station->waiting;
  const LotStatusFormatter statuses(state, zone);
  QList<TableRow> rows;
  rows.reserve(tool.queue.size());
  for (const QueueEntry& entry : tool.queue) {
    Cell rank = numberCell(rows.size() + 1);
    if (rows.size() >= rankedCount || !entry.hold.isEmpty()) rank.text = QStringLiteral("–");
    const Lot* const lot = findLot(state, entry.name);
    QString status = lot == nullptr ? entry.hold : statuses.textOf(*lot);
    // The area is the tool's, and the rank has its own column.
    const QueuePlace* const place = lot == nullptr ? nullptr : findQueuePlace(state, *lot);
    if (place != nullptr && place->position > 0) status = place->status;
    rows.append(
        {entry.name,
         {rank, cellOf(entry.name),
          cellOf(minutesText(int(entry.waitMs / kMinuteMs)), entry.waitMs), cellOf(status)}});
  }
  return rows;
}

}  // namespace cohort::console
