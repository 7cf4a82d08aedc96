#include "console/bridge/history/operate_query.h"

#include "console/bridge/convert/plant_reading.h"
#include "services/catalog/causes.h"
#include "services/clients/scheduling/operate/api.h"
#include "stations/model/step_spec.h"

namespace cohort::console {

namespace {

namespace scheduling = services::scheduling;

StepPosition stepPositionFrom(const auto& row) {
  return {int(row.step), int(row.pass), textFrom(row.operation), textFrom(row.recipe)};
}

QueueEntry queueEntryFrom(const scheduling::QueuedLot& row) {
  QueueEntry entry;
  entry.name = textFrom(row.lot);
  entry.product = textFrom(row.product);
  entry.priority = textFrom(row.priority);
  entry.wafers = int(row.wafers);
  entry.position = stepPositionFrom(row);
  entry.waitMs = row.wait_ms;
  entry.queueTimeLeftMs = row.queue_time_left_ms;
  entry.hold = textFrom(row.hold);
  entry.isUnresolved = row.is_unresolved;
  entry.canTrackIn = row.can_track_in;
  entry.refusal = textFrom(row.refusal);
  entry.isToolBusy = row.cause == services::catalog::cause::kStationBusy;
  entry.warning = textFrom(row.warning);
  entry.needsTravelerCheck = row.needs_traveler_check;
  return entry;
}

JobEntry jobEntryFrom(const scheduling::RunningLot& row) {
  return {textFrom(row.lot), textFrom(row.station), stepPositionFrom(row), textFrom(row.user),
          row.since_ms};
}

OperateStation operateStationFrom(const scheduling::StationQueue& row) {
  OperateStation station;
  station.name = textFrom(row.station);
  station.state = textFrom(row.state);
  station.reason = textFrom(row.state_reason);
  station.isManual = row.is_manual;
  station.needsTrackIn = row.needs_track_in;
  station.loadPorts = int(row.load_ports);
  for (const auto& lot : row.running) station.running.append(jobEntryFrom(lot));
  for (const auto& lot : row.queue) station.queue.append(queueEntryFrom(lot));
  station.queueLength = int(row.total);
  return station;
}

OperateLot operateLotFrom(const scheduling::LotStep& row) {
  OperateLot lot;
  static_cast<QueueEntry&>(lot) = queueEntryFrom(row);
  lot.status = textFrom(row.status);
  lot.box = textFrom(row.box);
  for (const auto& wafer : row.wafer_slots) {
    lot.waferSlots.append({int(wafer.slot), textFrom(wafer.id)});
  }
  const scheduling::NextStepRow& step = row.next_step;
  lot.module = textFrom(step.module);
  lot.instructions = textFrom(step.instructions);
  for (const std::string& name : step.materials) lot.materials += textFrom(name);
  lot.mask = textFrom(step.mask);
  for (const std::string& name : step.stations) lot.allowedTools += textFrom(name);
  lot.maxBatchLots = int(row.max_batch_lots);
  for (const auto& value : step.values) {
    lot.values.append({textFrom(value.name), textFrom(value.unit),
                       value.unit == stations::kPassFailUnit, value.low, value.high, value.target,
                       int(value.wafers), int(value.sites)});
  }
  if (row.job) lot.job = jobEntryFrom(*row.job);
  lot.canTrackOut = step.awaits_track_out;
  lot.canAbort = row.can_abort;
  lot.undoable.step = int(row.undoable_step);
  lot.undoable.operation = textFrom(row.undoable_operation);
  for (const auto& batch : row.last_batches) {
    lot.lastBatches.insert(textFrom(batch.material), textFrom(batch.id));
  }
  for (const std::string& name : row.other_job_lots) lot.otherJobLots += textFrom(name);
  lot.startedMs = row.started_ms;
  lot.endedMs = row.ended_ms;
  for (const auto& value : row.void_values) {
    lot.voidValues.append({textFrom(value.name), int(value.slot), int(value.site), value.value});
  }
  return lot;
}

}  // namespace

task::Task<Result<OperateData>> readOperateData(client::Process& process, OperateQuery query) {
  scheduling::OperateView::Question question;
  question.station = query.station.toStdString();
  question.lots.reserve(std::size_t(query.lots.size()));
  for (const QString& lot : std::as_const(query.lots)) question.lots.push_back(lot.toStdString());
  const auto view = co_await scheduling::ask<scheduling::OperateView>(process, question);
  if (!view) co_return std::unexpected(view.error());
  OperateData data;
  data.station = operateStationFrom(view->station.value_or(scheduling::StationQueue()));
  for (const scheduling::LotStep& lot : view->lots) data.lots.append(operateLotFrom(lot));
  co_return data;
}

task::Task<Result<ScanResult>> readScanResult(client::Process& process, ScanQuery query) {
  const scheduling::ScanMatch::Question question{query.text.toStdString()};
  const auto match = co_await scheduling::ask<scheduling::ScanMatch>(process, question);
  if (!match) co_return std::unexpected(match.error());
  ScanResult result{textFrom(match->station), textFrom(match->lot), match->is_scrapped_wafer,
                    match->is_mask};
  for (const std::string& name : match->materials) result.materials += textFrom(name);
  co_return result;
}

}  // namespace cohort::console
