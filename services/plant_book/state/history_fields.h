/// Field lists for the complete history and the wafers' past, which level 5 appends to lots and to
/// archive entries. Private to this library.
#pragma once

#include "services/plant_book/state/book_fields.h"

namespace cohort::services::dispatch {

void fields(auto& io, Of<SiteValue> auto& x) {
  io(x.site, x.value);
}
void fields(auto& io, Of<WaferValues> auto& x) {
  io(x.wafer, at_most(stations::limits::kMaxValuesPerJob, x.sites));
}
void fields(auto& io, Of<QuantityValues> auto& x) {
  io(x.name, x.unit, x.low, x.high, at_most(stations::limits::kMaxValuesPerJob, x.wafers));
  io(x.missing, x.mean_low, x.mean_high, x.max_range);
}
void fields(auto& io, Of<WaferRecord> auto& x) {
  io(x.wafer, x.outcome);
}
void fields(auto& io, Of<UnresolvedWafers> auto& x) {
  io(at_most(limits::kWafersPerLot, x.wafers));
  if (!x.wafers.empty()) io(step(x.step), x.pass, x.station, x.hold);
}
void fields(auto& io, Of<Material> auto& x) {
  io(x.kind, x.name);
  if (x.kind == MaterialKind::kBatch) io(x.substance);
}
void fields(auto& io, Of<StepDetails> auto& x) {
  // Both versions share a field, so that the records of level 5 keep their layout.
  std::string versions = x.recipe_version;
  if (!x.content_version.empty()) versions += "/" + x.content_version;
  io(x.operation, x.recipe, versions, x.user, x.started_utc_ms, x.completed_utc_ms);
  if constexpr (!std::is_const_v<std::remove_reference_t<decltype(x)>>) {
    const std::size_t slash = std::min(versions.find('/'), versions.size());
    x.recipe_version = versions.substr(0, slash);
    x.content_version = versions.substr(std::min(slash + 1, versions.size()));
  }
  io(at_most(limits::kMaxMaterials, x.materials), x.started_by);
}
/// Lists a whole step record, including what later levels have added.
void whole_record_fields(auto& io, Of<StepRecord> auto& x) {
  io(x, x.values, x.details, at_most(limits::kMaxQuantities, x.quantities));
  io(at_most(limits::kWafersPerLot, x.outcomes));
}
void fields(auto& io, Of<LotNote> auto& x) {
  io(x.kind, x.history_size, step(x.step), x.at_ms, x.hold, x.station, x.text, reason(x.reason));
  io(x.details);
  if (x.kind == NoteKind::kVoid) io(x.void_records);
  if (x.kind != NoteKind::kAmendment) return;
  io(x.amended_position, wire::elements(1, x.amended, [](auto& each, auto& record) {
       whole_record_fields(each, record);
     }));
}
void fields(auto& io, Of<WaferId> auto& x) {
  io(x.lot, x.number, x.id);
}

void fields(auto& io, Of<Visit> auto& x) {
  io(step(x.step), x.completed_ms, x.station);
}
void fields(auto& io, Of<HeldViolation> auto& x) {
  io(step(x.from_step), step(x.to_step), x.until_ms);
}
void fields(auto& io, Of<PendingCheck> auto& x) {
  io(x.order, x.station, x.since_ms, x.chart, x.lot, x.has_run, x.is_waived);
}
void fields(auto& io, Of<WaferPast> auto& x) {
  constexpr std::size_t kSteps = stations::limits::kStepsPerRoute;
  io(x.sample_key, at_most(kSteps, x.completed.bytes), at_most(kSteps, x.visits));
  io(x.idle_since_ms, at_most(kSteps, x.passed), at_most(kSteps, x.reworks));
  io(at_most(kSteps, x.owed), at_most(2 * stations::limits::kQueueLimitsPerRoute, x.violations));
  io(at_most(limits::kStepsDone * limits::kMaxCharts, x.pending_checks));
}
void fields(auto& io, Of<WaferGroup> auto& x) {
  io(x.slot_mask, x.past, at_most(stations::limits::kStepsPerRoute, x.overrides.dedications));
}

/// Lists what is appended to step records that have been read already.
void history_fields(auto& io, auto& steps, auto& notes) {
  for (auto& record : steps) {
    io(record.details, at_most(limits::kMaxQuantities, record.quantities));
    io(at_most(limits::kWafersPerLot, record.outcomes));
  }
  io(at_most(limits::kMaxNotes, notes));
}

void history_fields(auto& io, Of<Lot> auto& lot) {
  history_fields(io, lot.history, lot.notes);
  io(lot.last_hold, lot.job, at_most(limits::kWafersPerLot, lot.groups));
  io(lot.ids.box, at_most(limits::kMaxTrackedWafers, lot.ids.wafers), lot.unresolved);
}

void history_fields(auto& io, Of<Book> auto& book) {
  for (auto* const lots : {&book.active, &book.past}) {
    for (auto& [id, lot] : *lots) {
      history_fields(io, lot);
      io(lot.earlier.notes, lot.earlier.last_started_ms, lot.earlier.last_completed_ms);
    }
  }
  if constexpr (std::is_const_v<std::remove_reference_t<decltype(book)>>) {
    for (const BookStation& station : book.stations) io(station.moves);
  } else {
    for (BookStation& station : book.stations.edit_all()) io(station.moves);
  }
}

}  // namespace cohort::services::dispatch
