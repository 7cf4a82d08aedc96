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

QList<TableRow> toolQueueRows(const PlantState& state, const scheduling::StationQueue& tool,
                              Zone zone) {
  const StationState* const station = findStation(state, toQString(tool.station));
  const qsizetype rankedCount = station == nullptr ? 0 : station->waiting;
  const LotStatusFormatter statuses(state, zone);
  QList<TableRow> rows;
  rows.reserve(std::ssize(tool.queue));
  for (const scheduling::QueuedLot& entry : tool.queue) {
    const QString name = toQString(entry.lot);
    Cell rank = numberCell(rows.size() + 1);
    if (rows.size() >= rankedCount || !entry.hold.empty()) rank.text = QStringLiteral("–");
    const Lot* const lot = findLot(state, name);
    QString status = lot == nullptr ? toQString(entry.hold) : statuses.textOf(*lot);
    // The area is the tool's, and the rank has its own column.
    const QueuePlace* const place = lot == nullptr ? nullptr : findQueuePlace(state, *lot);
    if (place != nullptr && place->position > 0) status = place->status;
    rows.append({name,
                 {rank, cellOf(name),
                  cellOf(minutesText(int(entry.wait_ms / kMinuteMs)), qint64{entry.wait_ms}),
                  cellOf(status)}});
  }
  return rows;
}

}  // namespace cohort::console
