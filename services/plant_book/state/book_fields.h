/// Field lists for encoding and decoding the book (platform/wire/byte_fields.h), in the order given
/// by services/plant_book/format.md. Private to this library.
#pragma once

#include "platform/wire/byte_fields.h"
#include "services/plant_book/state/book_codec.h"
#include "services/plant_book/types/command.h"
#include "services/plant_book/types/limits.h"
#include "stations/model/limits.h"

namespace cohort::services::catalog {

void fields(auto& io, wire::Of<HoldCause> auto& x) {
  io(x.kind, x.station);
}

}  // namespace cohort::services::catalog

namespace cohort::stations {

using wire::at_most;
using wire::Of;

constexpr EquipmentKind last_of(EquipmentKind) {
  return static_cast<EquipmentKind>(kEquipmentKinds - 1);
}

constexpr BodyFormat last_of(BodyFormat) {
  return BodyFormat::kFormatted;
}

void fields(auto& io, Of<Path> auto& x) {
  io(x.from, x.to, x.travel_ms, x.one_way, x.block);
}
void fields(auto& io, Of<Layout> auto& x) {
  io(at_most(limits::kAreas, x.areas), at_most(limits::kPaths, x.paths));
}
void fields(auto& io, Of<Maintenance> auto& x) {
  io(x.name, x.every_ms, x.length_ms);
}
void fields(auto& io, Of<Family> auto& x) {
  io(x.name, x.kind, x.area, x.lots_most, x.places, x.vehicles, x.load_ms, x.unload_ms);
  io(x.setup.product_ms, x.setup.recipe_ms, x.setup.both_ms);
  io(at_most(limits::kMaintenancePerFamily, x.maintenance));
  io(x.breakdowns.between_ms, x.breakdowns.repair_ms);
}
void fields(auto& io, Of<Station> auto& x) {
  io(x.name, x.family);
}
void fields(auto& io, Of<RecipeParameter> auto& x) {
  io(x.name, x.value);
}
void fields(auto& io, Of<Measurement> auto& x) {
  io(x.name, x.unit, x.low, x.high);
}
void fields(auto& io, Of<Recipe> auto& x) {
  io(x.name, x.family, x.process_ms, x.mixes_products);
  io(at_most(limits::kRecipeParameters, x.parameters), x.measures);
}
void fields(auto& io, Of<QueueLimit> auto& x) {
  io(x.from_step, x.to_step, x.limit_ms);
}
void fields(auto& io, Of<Route> auto& x) {
  io(x.name, at_most(limits::kStepsPerRoute, x.steps));
  io(at_most(limits::kQueueLimitsPerRoute, x.queue_limits));
}
void fields(auto& io, Of<Product> auto& x) {
  io(x.name, x.route, x.weekly_lots, x.cycle_ms, x.is_test_wafers);
}
void fields(auto& io, Of<Reticle> auto& x) {
  io(x.name, at_most(limits::kRecipes, x.recipes), x.lots_between_inspections);
}
void fields(auto& io, Of<Bottle> auto& x) {
  io(x.name, x.station, x.microlitres);
}
void fields(auto& io, Of<Resist> auto& x) {
  io(x.name, at_most(limits::kRecipes, x.recipes), x.microlitres_per_wafer, x.warm_up_ms);
  io(at_most(limits::kBottles, x.bottles));
}
void fields(auto& io, Of<PlantModel> auto& x) {
  io(x.layout, at_most(limits::kFamilies, x.families), at_most(limits::kStations, x.stations));
  io(at_most(limits::kRecipes, x.recipes), at_most(limits::kRoutes, x.routes));
  io(at_most(limits::kProducts, x.products), at_most(limits::kReticles, x.reticles));
  io(at_most(limits::kResists, x.resists));
}
void fields(auto& io, Of<Stretch> auto& x) {
  io(x.area, x.block);
}

}  // namespace cohort::stations

namespace cohort::services::dispatch {

using wire::at_most;
using wire::Of;

/// Maximum length of a transfer name of the form "move-FROM-TO".
constexpr std::size_t kMoveNameBytes = 2 * limits::kNameBytes + 8;
/// Upper limit for both station entries and orders. A station has one entry per concurrent job.
constexpr std::size_t kEntries =
    stations::limits::kStations * stations::limits::kVehiclesPerController;

auto step(auto& value) {
  return at_most(stations::limits::kStepsPerRoute + 1, value);
}
auto reason(auto& text) {
  return at_most(limits::kMaxEncodedReasonBytes, text);
}
auto lot_names(auto& names) {
  return at_most(stations::limits::kLotsPerJob, names);
}

constexpr Warning::Kind last_of(Warning::Kind) {
  return Warning::Kind::kManyLots;
}

void fields(auto& io, Of<Wafer> auto& x) {
  io(x.lot, x.number, x.slot);
}
void fields(auto& io, Of<Hold> auto& x) {
  io(x.number, reason(x.reason), step(x.at_step));
}
void fields(auto& io, Of<StepRecord> auto& x) {
  io(step(x.step), x.order, x.station, x.started_ms, x.completed_ms, x.short_batch);
  io(at_most(limits::kPassesPerLot, x.pass), x.measured);
  if (x.is_skipped()) io(reason(x.skip_reason));
}
void fields(auto& io, Of<MeasuredWafer> auto& x) {
  io(x.wafer, x.value);
}
void fields(auto& io, Of<StepValues> auto& x) {
  io(at_most(2 * LotValues::kMaxValues, x.wafers), x.missing, x.omitted);
}
void fields(auto& io, Of<SlotValue> auto& x) {
  io(x.slot, x.value);
}
void fields(auto& io, Of<LotValues> auto& x) {
  io(x.lot, x.received, x.missing, x.mean, at_most(LotValues::kMaxValues, x.values));
}
void fields(auto& io, Of<QueueTimer> auto& x) {
  io(step(x.from_step), step(x.to_step), x.until_ms, x.warn_ms);
}
void fields(auto& io, Of<OpenQuestion> auto& x) {
  io(x.order, x.station, x.to, x.hold);
}
void fields(auto& io, Of<Lot> auto& x) {
  io(x.id, x.serial, x.product, x.carrier, at_most(limits::kWafersPerLot, x.wafers));
  io(x.parent, x.into, x.state, x.held_in, at_most(limits::kHoldsPerLot, x.holds));
  io(reason(x.end_reason), step(x.step), at_most(limits::kPassesPerLot, x.pass), x.priority);
  io(x.due_ms, x.area, x.order, x.since_ms, x.released_ms, x.finished_ms);
  io(at_most(limits::kStepsDone, x.history));
  io(at_most(stations::limits::kQueueLimitsPerRoute, x.timers));
  io(x.question, at_most(limits::kUndonePerLot, x.undone));
}

void fields(auto& io, Of<Supplies> auto& x) {
  io(x.reticle, x.bottle, x.microlitres);
}
void fields(auto& io, Of<MoveTerms> auto& x) {
  io(x.at, at_most(limits::kStretchesPerMove, x.way), wire::Padded{x.deadline_ms});
  io(reason(x.withdrawal), x.withdrawn_ms, lot_names(x.stranded));
}
void fields(auto& io, Of<Order> auto& x) {
  io(x.id, x.kind, x.station, lot_names(x.lots), step(x.step), x.product);
  io(at_most(kMoveNameBytes, x.recipe), x.from, x.to, x.short_batch, x.started, x.created_ms);
  if (x.kind == OrderKind::kMove) io(x.move);
  io(x.supplies);
}
void fields(auto& io, Of<ShortBatch> auto& x) {
  io(x.order, x.station, step(x.step), lot_names(x.lots));
}

void fields(auto& io, Of<StateLog> auto& x) {
  io(x.state, x.since_ms, x.spent_ms, x.failures, reason(x.reason));
}
void fields(auto& io, Of<BookStation> auto& x) {
  io(x.name, x.family, x.order, x.paused_until_ms);
  io(x.tooling.recipe, x.tooling.product, x.tooling.position, x.jobs, x.busy_ms, x.level, x.log);
  io(x.bottle, x.condition, x.reported_ms, x.decided, reason(x.decided_reason));
}

void fields(auto& io, Of<BookReticle> auto& x) {
  io(x.name, x.state, x.station, x.lots, reason(x.reason));
}
void fields(auto& io, Of<BookBottle> auto& x) {
  io(x.name, x.resist, x.station, x.warm_ms, x.expires_ms, x.left_microlitres);
}
void fields(auto& io, Of<RecipeDecision> auto& x) {
  io(x.state, x.since_ms, reason(x.reason));
}
void fields(auto& io, Of<BodyFacts> auto& x) {
  io(x.format, at_most(limits::kBodyBytes, x.size), at_most(limits::kDigestDigits, x.sha256));
}
void fields(auto& io, Of<ApprovedBody> auto& x) {
  io(x.tool, x.body, x.who, x.since_ms, reason(x.reason));
}
void fields(auto& io, Of<PlannedLot> auto& x) {
  io(x.at_ms, x.lot, x.product);
}
void fields(auto& io, Of<Warning> auto& x) {
  io(x.kind, x.about, step(x.from_step), step(x.to_step));
}
void fields(auto& io, Of<Counters> auto& x) {
  io(x.orders_created, x.orders_done, x.orders_failed, x.results_repeated, x.duplicates_refused);
  io(x.short_batches, x.lots_released, x.queue_limits_exceeded, x.carriers);
  io(at_most(limits::kBottlesSeen, x.bottles_seen));
  io(wire::elements(10 * stations::limits::kProducts, x.last_number,
                    [](auto& each, auto& entry) { each(entry.first, wire::Fixed{entry.second}); }));
}

void fields(auto& io, Of<StationTable> auto& x) {
  if constexpr (std::is_const_v<std::remove_reference_t<decltype(x)>>) {
    io(at_most(kEntries, x.all()));
  } else {
    StationTable::Entries entries;
    io(at_most(kEntries, entries));
    x.assign(std::move(entries));
  }
}

void fields(auto& io, Of<Book> auto& x) {
  io(x.model, x.now_ms, x.policy);
  fields(io, x.stations);
  io(at_most(limits::kLotsActive, x.plan),
     wire::by_key(limits::kLotsInBook, x.active.all(), &Lot::id));
  io(wire::by_key(limits::kLotsInBook, x.past.all(), &Lot::id),
     wire::by_key(kEntries, x.orders, &Order::id));
  io(at_most(limits::kShortBatchesListed, x.short_batches));
  io(at_most(limits::kLotsInBook, x.empty_carriers));
  io(at_most(stations::limits::kReticles, x.reticles));
  io(wire::by_key(limits::kBottlesSeen, x.bottles, &BookBottle::name), x.counters);
  io(at_most(stations::limits::kRecipes, x.recipes));
  io(wire::elements(stations::limits::kStations, x.remarks,
                    [](auto& each, auto& entry) { each(entry.first, reason(entry.second)); }));
  io(at_most(limits::kWarnings, x.warnings));
}

void fields(auto& io, Of<Obstacle> auto& x) {
  io(reason(x.reason), lot_names(x.lots));
}
void fields(auto& io, Of<EarlierRoute> auto& x) {
  io(x.route, x.until_ms);
}

void fields(auto& io, Of<WaferMerge> auto& x) {
  io(x.wafer, x.source, x.source_serial, x.history_size);
}
void fields(auto& io, Of<WaferScrap> auto& x) {
  io(x.wafer, step(x.step), x.history_size, x.at_ms, reason(x.reason));
}
void fields(auto& io, Of<Genealogy> auto& x) {
  io(at_most(limits::kMaxTrackedWafers, x.merges), at_most(limits::kMaxTrackedWafers, x.scraps));
}
void fields(auto& io, Of<GenealogyCounters> auto& x) {
  io(x.lots_split, x.lots_merged, x.lots_scrapped, x.wafers_scrapped);
}

// ---- archive data

void fields(auto& io, Of<EarlierSteps> auto& x) {
  io(at_most(limits::kStepsDone, x.steps), step(x.last_step));
  io(at_most(limits::kPassesPerLot, x.last_pass), at_most(limits::kStepsDone, x.stations));
}
void fields(auto& io, Of<ArchiveRules> auto& x) {
  io(x.lots, x.steps, x.kept_ms);
}
void fields(auto& io, Of<ArchiveStats> auto& x) {
  io(x.finished, x.cancelled, x.cycles_ms, x.longest_cycle_ms, x.first_released_ms);
  io(x.last_closed_ms);
}
void fields(auto& io, Of<ArchiveState> auto& x) {
  io(x.rules, x.entries, x.digest, x.purged_ms, x.past);
  io(wire::elements(limits::kNamesRemembered, x.names, [](auto& each, auto& mark) {
    auto low = static_cast<std::uint32_t>(mark);
    auto high = static_cast<std::uint32_t>(mark >> 32U);
    each(wire::Fixed{low}, wire::Fixed{high});
    using Mark = std::remove_reference_t<decltype(mark)>;
    if constexpr (!std::is_const_v<Mark>) mark = Mark{high} << 32U | low;
  }));
  io(at_most(limits::kLotsInBook * limits::kWafersPerLot, x.origins));
}

void fields(auto& io, Of<ArchivedLot> auto& x) {
  io(x.lot);
}
void fields(auto& io, Of<ArchivedSteps> auto& x) {
  io(x.lot, at_most(limits::kStepsDone, x.steps));
}
void fields(auto& io, Of<InheritedSteps> auto& x) {
  io(x.lot, x.parent);
}
void fields(auto& io, Of<Purge> auto& x) {
  io(x.before_ms);
}

}  // namespace cohort::services::dispatch
