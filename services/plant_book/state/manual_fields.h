/// Field lists for the jobs that people track in and out. Private to this library.
#pragma once

#include "services/plant_book/state/history_fields.h"

namespace cohort::stations {

void fields(auto& io, Of<SiteResult> auto& x) {
  io(x.site, x.value);
}
void fields(auto& io, Of<WaferResult> auto& x) {
  io(x.slot, at_most(limits::kMaxValuesPerJob, x.sites));
}
void fields(auto& io, Of<QuantityResult> auto& x) {
  io(x.quantity, x.lot, at_most(limits::kMaxValuesPerJob, x.wafers), x.missing);
}
void fields(auto& io, Of<SlotOutcome> auto& x) {
  io(x.slot, x.outcome);
}
void fields(auto& io, Of<LotOutcomes> auto& x) {
  io(x.lot, at_most(limits::kMaxSampledWafers, x.wafers));
  io(x.unidentified_failed, x.unidentified_skipped);
}

}  // namespace cohort::stations

namespace cohort::services::dispatch {

void fields(auto& io, Of<OpenStep> auto& x) {
  io(x.station, x.started_ms, x.ended_ms, x.tool_results.is_truncated);
  io(at_most(stations::JobResults::kMaxEntries, x.tool_results.entries), x.latest_end_ms);
  io(at_most(stations::limits::kLotsPerJob, x.tool_results.outcomes));
}
void fields(auto& io, Of<UndoPoint> auto& x) {
  io(x.open_step, step(x.step), x.job, at_most(limits::kWafersPerLot, x.groups), x.record, x.run);
  io(x.first_hold, x.end_hold, x.history_size, x.pass);
}
void fields(auto& io, Of<ManualRun> auto& x) {
  io(x.id, x.is_void, x.station, x.recipe, x.lot, step(x.step));
  io(at_most(limits::kWafersPerLot, x.wafer_slots), x.started_ms, x.completed_ms);
  io(at_most(limits::kMaxQuantities, x.quantities), x.operation);
  io(x.started_utc_ms, x.completed_utc_ms, x.entered_utc_ms);
}

/// Requires: the book's orders have been read.
void manual_fields(auto& io, Of<Book> auto& book) {
  for (auto& [id, order] : book.orders) {
    io(order.track_in.is_tracked_in, order.abort_requests);
    if (!order.track_in.is_tracked_in) continue;
    io(order.track_in.awaits_track_out, order.track_in.has_used_supplies);
    io(at_most(stations::limits::kLotsPerJob, order.track_in.ports));
  }
  io(at_most(limits::kLotsActive, book.manual.open_steps));
  io(at_most(limits::kLotsActive, book.manual.undo_points));
  io(at_most(limits::kMaxUnsentRuns, book.manual.unsent_runs), book.manual.next_entry_utc_ms);
  io(book.recovery.restore_id, book.recovery.is_paused);
  io(at_most(stations::limits::kStations, book.recovery.switched_tools));
}

}  // namespace cohort::services::dispatch
