#include "console/bridge/convert/lot_conversion.h"

#include "console/bridge/convert/plant_reading.h"
#include "services/clients/playback/events.h"

namespace cohort::console {

static_assert(int(LotStage::kOther) == int(services::playback::Stage::kOther));

Lot lotFrom(const services::scheduling::LotRow& row) {
  Lot lot;
  lot.name = textFrom(row.lot);
  lot.product = textFrom(row.product);
  lot.step = int(row.step);
  lot.stepsDone = int(row.steps_done);
  lot.stage = LotStage(services::playback::stage_of(row.state));
  lot.station = textFrom(row.station);
  lot.area = textFrom(row.area);
  lot.releasedMs = row.released_ms;
  lot.finishedMs = row.finished_ms.value_or(0);
  lot.holdReason = textFrom(row.hold_reason);
  lot.word = textFrom(row.state);
  lot.priority = textFrom(row.priority);
  lot.dueMs = row.due_ms;
  lot.deadlineMs = row.deadline_ms.value_or(0);
  lot.sinceMs = row.since_ms;
  lot.steps = int(row.steps.value_or(0));
  lot.pass = int(row.pass);
  lot.wafers = int(row.wafers);
  lot.carrier = textFrom(row.carrier);
  lot.parent = textFrom(row.parent);
  lot.into = textFrom(row.into);
  lot.route = textFrom(row.route);
  lot.routeVersion = int(row.route_version);
  lot.isLeaving = row.out;
  lot.outcomeUnknown = row.outcome_unknown || row.hold.recommended.command == "lots resolve";
  lot.waitUntilMs = row.wait_until_ms;
  return lot;
}

LotList lotsFrom(const services::scheduling::Lots& answer) {
  LotList lots;
  for (const services::scheduling::LotRow& row : answer.lots) lots.append(lotFrom(row));
  return lots;
}

}  // namespace cohort::console
