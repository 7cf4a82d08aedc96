#include "services/plant_book/plant_book.h"

#include <algorithm>
#include <iterator>

#include "platform/base/assert.h"
#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "services/plant_book/queues/planned_clock.h"
#include "services/plant_book/rules/admission.h"
#include "services/plant_book/rules/attributes.h"
#include "services/plant_book/rules/chart_checks.h"
#include "services/plant_book/rules/closed_lots.h"
#include "services/plant_book/rules/command_scope.h"
#include "services/plant_book/rules/corrections.h"
#include "services/plant_book/rules/eligibility.h"
#include "services/plant_book/rules/holds.h"
#include "services/plant_book/rules/load_ports.h"
#include "services/plant_book/rules/lost_periods.h"
#include "services/plant_book/rules/lot_flow.h"
#include "services/plant_book/rules/lot_ids.h"
#include "services/plant_book/rules/lot_import.h"
#include "services/plant_book/rules/lots.h"
#include "services/plant_book/rules/manual_transport.h"
#include "services/plant_book/rules/material_rules.h"
#include "services/plant_book/rules/materials.h"
#include "services/plant_book/rules/model_change.h"
#include "services/plant_book/rules/moves.h"
#include "services/plant_book/rules/obstacles.h"
#include "services/plant_book/rules/orders.h"
#include "services/plant_book/rules/permits.h"
#include "services/plant_book/rules/private_routes.h"
#include "services/plant_book/rules/queue_time.h"
#include "services/plant_book/rules/recipe_states.h"
#include "services/plant_book/rules/records.h"
#include "services/plant_book/rules/recovery.h"
#include "services/plant_book/rules/release_plan.h"
#include "services/plant_book/rules/rework.h"
#include "services/plant_book/rules/route_edits.h"
#include "services/plant_book/rules/routes.h"
#include "services/plant_book/rules/stalls.h"
#include "services/plant_book/rules/station_states.h"
#include "services/plant_book/rules/tool_usage.h"
#include "services/plant_book/rules/track_in.h"
#include "services/plant_book/rules/track_out.h"
#include "services/plant_book/rules/wafers.h"
#include "services/plant_book/rules/working_time.h"
#include "services/plant_book/state/book_codec.h"
#include "services/plant_book/types/limits.h"

namespace cohort::services::dispatch {
namespace {

/// Books without archives are read by programs that do not know this warning.
bool has_many_lots(const Book& book) {
  if (book.archive.rules.lots == 0) return false;
  const bool had = book.warnings.contains({Warning::Kind::kManyLots, {}});
  const std::size_t percent = had ? limits::kFewerLotsPercent : limits::kManyLotsPercent;
  return (book.plan.size() + book.active.size()) * 100 >=
         limits::max_active_lots(book.level) * percent;
}

std::set<Warning> warnings_of(const Book& book, const Queues& queues) {
  std::set<Warning> warnings;
  for (const std::size_t place : queues.silent()) {
    const BookStation& station = book.stations[place];
    const bool is_missed = station.log.state == EquipmentState::kUnscheduledDown;
    if (is_missed) warnings.insert({Warning::Kind::kSilentStation, station.name});
  }
  for (const Lot* const lot : queues.warned(book.now_ms)) {
    for (const QueueTimer& timer : lot->timers) {
      if (!is_running_out(*lot, timer, book.now_ms)) continue;
      warnings.insert({Warning::Kind::kQueueTime, lot->id, timer.from_step, timer.to_step});
    }
  }
  if (has_many_lots(book)) warnings.insert({Warning::Kind::kManyLots, {}});
  return warnings;
}

void compare_warnings(Change& change) {
  std::set<Warning> now = warnings_of(change.book, change.queues);
  std::set<Warning>& before = change.book.warnings;
  std::ranges::set_difference(now, before, std::back_inserter(change.applied.warned));
  std::ranges::set_difference(before, now, std::back_inserter(change.applied.calmed));
  before = std::move(now);
}

std::optional<PlantTime> tick_of(const Book& book, const Queues& queues) {
  std::optional<PlantTime> next = queues.next_deadline(book.now_ms);
  const auto consider = [&next](PlantTime at) { next = std::min(at, next.value_or(at)); };
  if (!book.plan.empty()) consider(book.plan.front().at_ms);
  if (const auto warm_ms = next_warm_up(book)) consider(*warm_ms);
  const DispatchCandidates& candidates = queues.candidates();
  for (auto place = candidates.next_paused(0); place; place = candidates.next_paused(*place + 1)) {
    const PlantTime paused_until_ms = book.stations[*place].paused_until_ms;
    if (paused_until_ms > book.now_ms) consider(paused_until_ms);
  }
  return next;
}

/// Lots at a queue-time gate can occupy the stocker places or load ports that the lots ahead of
/// them need. If nothing else can happen in the plant, lets one of them through (see
/// passes_gate()).
void break_gridlock(Change& change) {
  const Book& book = change.book;
  if (!book.orders.empty() || !book.rules().has(feature::kBoundedWaits)) return;
  if (book.model.has_manual_transport) return;
  const std::vector<const Lot*> expired = change.queues.expired_waits(book.now_ms);
  if (expired.empty() || change.queues.has_timed_waits()) return;
  const bool will_retry = std::ranges::any_of(book.stations, [&book](const BookStation& station) {
    return station.paused_until_ms > book.now_ms;
  });
  if (will_retry || COHORT_MUTANT("gridlock_stays")) return;
  StallFinder stalls(book, change.queues);
  for (const Lot* const lot : expired) {
    if (stalls.find(*lot) || find_zone_obstacle(book, change.queues, *lot)) continue;
    change.queues.exempt_from_gate(lot);
    dispatch_jobs(change);
    change.queues.exempt_from_gate(nullptr);
    if (!book.orders.empty()) return;
  }
}

}  // namespace

PlantBook::PlantBook(stations::PlantModel model, Policy policy) {
  COHORT_ASSERT(stations::check_model(model).has_value(), "the plant model must be valid");
  book_.policy = policy;
  book_.stations.assign(stations_for(model, {}));
  take_materials(book_, model);
  book_.model = std::move(model);
}

PlantBook::PlantBook(Book book) : book_(std::move(book)) {
  book_.families_with_ports = families_with_ports(book_);
  add_missing_pasts(book_);
  has_surplus_entries_ = has_surplus_entries(book_);
}

Applied PlantBook::apply(const Command& command, PlantTime at_ms, const Origin& origin) {
  Applied applied;
  queues_.update(book_);
  Change change{book_, applied, queues_};
  book_.origin.clock = origin.clock;
  update_utc_origin(book_);
  note_time_jump(book_, at_ms);
  book_.now_ms = std::max(book_.now_ms, at_ms);
  book_.origin.may_waive = origin.may_waive;
  book_.origin.has_two_person_rule = origin.has_two_person_rule;
  decay_waits(book_);
  archive_excess(change);
  release_due(change);
  expire_timers(change);
  book_.origin.user = origin.user;  // What time alone brings about has no author.
  const auto done =
      std::visit([&change](const auto& part) { return carry_out(change, part); }, command);
  book_.origin.user.clear();
  if (change.has_amended_records) outdate_bases(book_);
  if (!std::holds_alternative<LoadRecords>(command)) book_.records.basis.clear();
  if (!done) applied.refused = done.error();
  const bool may_begin_shift = book_.simulates_operators && std::holds_alternative<Tick>(command) &&
                               stations::has_calendar(book_.model);
  if (may_begin_shift || scope_of(command, book_.level).kind == CommandScope::Kind::kPlant) {
    queues_.candidates().mark_all();
  }
  decay_waits(book_);  // the command may have changed the policy, the level or the families
  release_due(change);
  review_orders(change, command);
  advance_tools(change);
  end_timed_waits(change);
  // Must follow everything that can end an order.
  if (has_surplus_entries_ || std::holds_alternative<ChangeModel>(command)) {
    drop_surplus_entries(book_);
    has_surplus_entries_ = has_surplus_entries(book_);
  }
  release_kept_recipes(change);
  skip_transfers(change);
  free_stocker_places(change);
  divert_carriers(change);
  dispatch_jobs(change);
  break_gridlock(change);
  drop_obstacles(change);
  queues_.update(book_);
  drop_routes_without_lots(book_, queues_);
  compare_warnings(change);
  applied.changed = queues_.take_changed_rows();
  return applied;
}

std::optional<PlantTime> PlantBook::next_tick() const {
  return tick_of(book_, queues());
}

const Queues& PlantBook::queues() const {
  if (!queues_.is_initialized()) queues_.rebuild(book_);
  return queues_;
}

Bytes PlantBook::encode() const {
  return encode_book(book_);
}

Result<PlantBook> PlantBook::decode(ByteView bytes) {
  auto book = decode_book(bytes);
  if (!book) return std::unexpected(book.error());
  repair_stations(*book);
  if (auto sound = check_invariants(*book); !sound) return std::unexpected(sound.error());
  return PlantBook(std::move(*book));
}

std::uint64_t PlantBook::digest() const {
  // FNV-1a, 64 bits.
  std::uint64_t hash = 0xcbf29ce484222325ULL;
  for (const std::uint8_t byte : encode()) hash = (hash ^ byte) * 0x100000001b3ULL;
  return hash;
}

}  // namespace cohort::services::dispatch
