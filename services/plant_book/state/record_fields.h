/// Field lists for corrections, shipments and material rules. Private to this library.
#pragma once

#include "services/plant_book/state/history_fields.h"

namespace cohort::services::dispatch {

void fields(auto& io, Of<Shipment> auto& x) {
  io(x.at_ms, x.utc_ms, x.recipient, x.reference, x.user);
}
void fields(auto& io, Of<LotFacts> auto& x) {
  io(at_most(limits::kMaxAttributes, x.attributes), x.started_utc_ms, x.closed_utc_ms,
     x.tracked_out_ms);
  io(x.started_wafers, x.closed_wafers, x.is_imported, x.awaits_shipment, x.has_amendments,
     x.shipment);
}

/// Lists the parts of a lot that feature::kLotRecords added. Requires: its genealogy came earlier.
void lot_record_fields(auto& io, Of<Lot> auto& x) {
  io(x.facts);
  for (auto& scrap : x.genealogy.scraps) io(scrap.station);
}

auto holds_with_causes(auto& holds) {
  return wire::elements(limits::kHoldsPerLot, holds,
                        [](auto& each, auto& hold) { each(hold, hold.cause); });
}

/// Lists what a command can read or change of an archived lot.
void closed_lot_fields(auto& io, Of<Lot> auto& x) {
  io(x.id, x.serial, x.product, x.state, step(x.step), x.finished_ms, x.released_ms);
  io(at_most(limits::kWafersPerLot, x.wafers), x.genealogy, holds_with_causes(x.holds));
  io(x.last_hold);
  lot_record_fields(io, x);
  io(x.earlier.steps, x.earlier.notes, at_most(limits::kMaxNotes, x.notes));
}
void fields(auto& io, Of<AmendedLot> auto& x) {
  closed_lot_fields(io, x.lot);
}

void fields(auto& io, Of<StepTimes> auto& x) {
  io(x.position, step(x.step), x.operation, x.station, x.started_ms, x.completed_ms);
}
void fields(auto& io, Of<RecordBasis::Relative> auto& x) {
  io(x.lot, x.has_record, at_most(limits::kStepsDone, x.steps));
}
void fields(auto& io, Of<RecordBasis> auto& x) {
  io(x.revision, wire::elements(limits::kMaxRelatedLots, x.closed_lots,
                                [](auto& each, auto& lot) { closed_lot_fields(each, lot); }));
  io(at_most(limits::kMaxRelatedLots, x.relatives), x.position, x.original_lot);
  whole_record_fields(io, x.record);
}

void fields(auto& io, Of<MaterialRule> auto& x) {
  io(x.id, reason(x.reason), x.is_recall, x.blocked_ms, x.expires_ms);
}

void record_fields(auto& io, Of<Book> auto& book) {
  for (auto* const lots : {&book.active, &book.past}) {
    for (auto& [id, lot] : *lots) lot_record_fields(io, lot);
  }
  auto& records = book.records;
  io(records.revision, at_most(cohort::limits::kPayloadBytes, records.basis));
  io(wire::elements(
      limits::kMaxHeldFinishedLots, records.finished_holds,
      [](auto& each, auto& entry) { each(entry.first, holds_with_causes(entry.second)); }));
  io(at_most(limits::kMaxMaterialRules, records.materials));
}

}  // namespace cohort::services::dispatch
