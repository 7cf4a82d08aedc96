#include "services/plant_book/queues/queues.h"

#include <algorithm>

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "services/plant_book/queues/planned_clock.h"
#include "services/plant_book/state/pm_schedule.h"
#include "services/plant_book/types/limits.h"
#include "stations/model/passage.h"
#include "stations/model/recipe_text.h"

namespace cohort::services::dispatch {
namespace {

bool waits(LotState state) {
  return state == LotState::kAwaitingMove || state == LotState::kWaiting;
}

/// Returns false for closed and held lots. Held lots are not counted because dispatch rules must
/// not assume that an operator will release the hold.
bool is_counted(LotState state) {
  return state != LotState::kHeld && !is_over(state);
}

PlantTime ranking_deadline(const Book& book, const Lot& lot) {
  PlantTime deadline_ms = deadline_of(lot).value_or(WaitingLot::kNoDeadline);
  for (const QueueTimer& timer : lot.flow.counted_timers) {
    if (!book.operator_limits.contains({timer.from_step, timer.to_step})) continue;
    deadline_ms = std::min(deadline_ms, timer.until_ms);
  }
  return deadline_ms;
}

bool has_pending_checks(const Lot& lot) {
  return std::ranges::any_of(
      lot.groups, [](const WaferGroup& group) { return !group.past.pending_checks.empty(); });
}

/// Returns true if the rule is planned-clock and a route has a queue-time limit.
bool has_gate(const Book& book) {
  return book.policy == Policy::kPlannedClock && book.rules().has(feature::kFullPlannedClock) &&
         std::ranges::any_of(book.model.routes, [](const stations::Route& route) {
           return !route.queue_limits.empty();
         });
}

std::size_t product_index(const Book& book, const std::string& product) {
  const auto& products = book.model.products;
  return static_cast<std::size_t>(std::ranges::find(products, product, &stations::Product::name) -
                                  products.begin());
}

void sort_unique(auto& values) {
  std::ranges::sort(values);
  values.erase(std::ranges::unique(values).begin(), values.end());
}

}  // namespace

Queues::Queues() = default;
Queues::Queues(const Book& book) {
  rebuild(book);
}
Queues::Queues(const Queues& /*other*/) {}
Queues::~Queues() = default;

Queues& Queues::operator=(const Queues& other) {
  if (this != &other) indexes_ = Indexes();
  return *this;
}

void Queues::update(Book& book) {
  LotTable::Changes changes = book.active.take_changes();
  const StationTable::Changes edits = book.stations.take_changes();
  const bool same_settings = indexes_.level == book.level && indexes_.policy == book.policy &&
                             indexes_.steps_kept == book.archive.rules.steps;
  if (!is_initialized() || changes.all || edits.all || !same_settings) return rebuild(book);
  index_closed_lots(book);
  const bool is_current = changes.names.empty() && edits.indices.empty() &&
                          indexes_.updated_ms == book.now_ms &&
                          indexes_.lots_released == book.counters.lots_released;
  if (is_current) return update_timetables(book);
  const LotTable& lots = book.active;
  for (std::string& name : changes.names) {
    remove(book, name);
    const auto lot = lots.find(name);
    if (lot != lots.end()) {
      add(book, lot->second);
    } else if (const auto gone = indexes_.lots.extract(name)) {
      indexes_.start_times.erase(gone.mapped().start_time);
    }
    indexes_.obstacles.on_lot_changed(name);
    indexes_.changed.lots.push_back(std::move(name));
  }
  for (const std::size_t index : edits.indices) {
    update_tool(book, index);
    if (indexes_.places.update_stocker(book, index)) indexes_.candidates.mark_all();
    update_timer(book, index);
    indexes_.candidates.on_station_edited(index, book.stations[index], book.now_ms);
    indexes_.changed.stations.push_back(index);
    const std::string& name = book.stations[index].name;
    if (book.obstacles.contains(name)) indexes_.obstacles.mark(name);
  }
  const auto limit = indexes_.wait_limits.lower_bound({indexes_.updated_ms + 1, 0});
  if (limit != indexes_.wait_limits.end() && limit->first.first <= book.now_ms) {
    indexes_.candidates.on_partners_changed();
  }
  if (indexes_.has_long_waits) end_long_waits(book);
  indexes_.updated_ms = book.now_ms;
  if (std::exchange(indexes_.lots_released, book.counters.lots_released) !=
      book.counters.lots_released) {
    indexes_.candidates.on_partners_changed();
  }
  update_timetables(book);
}

ChangedRows Queues::take_changed_rows() {
  sort_unique(indexes_.changed.lots);
  sort_unique(indexes_.changed.stations);
  return std::exchange(indexes_.changed, {.all = false, .lots = {}, .stations = {}});
}

void Queues::rebuild(const Book& book) {
  indexes_ = Indexes();
  indexes_.level = book.level;
  indexes_.policy = book.policy;
  indexes_.steps_kept = book.archive.rules.steps;
  indexes_.candidates = DispatchCandidates(book);
  indexes_.places = PlaceIndex(book);
  indexes_.zone_loads = ZoneLoads(book);
  indexes_.has_long_waits = book.rules().has(feature::kUsefulWaits) && indexes_.places.has_places();
  if (has_gate(book)) indexes_.gate = std::make_unique<AdmissionGate>(book);
  index_model(book);
  for (std::size_t index = 0; index < book.stations.size(); ++index) {
    on_state_changed(book, index);
    update_timer(book, index);
  }
  for (const auto& [name, lot] : book.active) add(book, lot);
  for (const auto& [name, lot] : book.past) index_history(book, lot);
  for (const auto& [station, obstacle] : book.obstacles) indexes_.obstacles.mark(station);
  indexes_.planned.resize(book.model.products.size());
  for (const PlannedLot& lot : book.plan) ++indexes_.planned[product_index(book, lot.product)];
  update_timetables(book);
}

void Queues::on_state_changed(const Book& book, std::size_t index) {
  indexes_.silent.erase(index);
  if (book.stations[index].condition == Condition::kSilent) indexes_.silent.insert(index);
  update_station(book, index);
  indexes_.candidates.mark_family_of(index);
}

void Queues::update_timer(const Book& book, std::size_t index) {
  const BookStation& tool = book.stations[index];
  std::optional<PlantTime> next = next_pm_event(book, tool);
  if (tool.can_cascade() && tool.cascade_from_ms > book.now_ms) {
    next = std::min(tool.cascade_from_ms, next.value_or(tool.cascade_from_ms));
  }
  indexes_.timers.set(index, next);
}

void Queues::update_station(const Book& book, std::size_t index) {
  if (indexes_.gate && indexes_.gate->update_station(book, index)) indexes_.candidates.mark_all();
}

void Queues::update_tool(const Book& book, std::size_t index) {
  if (indexes_.places.update_tool(book, index)) indexes_.candidates.on_ports_changed(index);
}

const std::string& Queues::recipe_version(const Book& book, std::size_t recipe) {
  std::string& version = indexes_.recipe_versions[recipe];
  if (version.empty()) {
    const stations::Recipe& known = book.model.recipes[recipe];
    version = stations::recipe_version(recipe_text(book.model.families[known.family], known));
  }
  return version;
}

void Queues::index_model(const Book& book) {
  const stations::PlantModel& model = book.model;
  indexes_.recipe_versions.resize(model.recipes.size());
  indexes_.waiting.resize((2 * model.families.size()) + 1);
  indexes_.kinds.resize(model.families.size());
  for (const stations::Recipe& recipe : model.recipes) {
    const stations::Family& family = model.families[recipe.family];
    const std::size_t share =
        std::max<std::size_t>(1, book.stations_of(recipe.family) * family.lots_most);
    indexes_.work_shares.push_back((family.load_ms + recipe.process_ms + family.unload_ms) /
                                   static_cast<PlantTime>(share));
  }
  for (const stations::Product& product : model.products) {
    const stations::Route& route = model.route_of(product);
    std::uint16_t step = 0;
    for (const std::size_t recipe : route.steps) {
      ++step;
      const std::size_t family = model.recipes[recipe].family;
      const bool mixes = model.recipes[recipe].mixes_products;
      if (model.families[family].lots_most < 2 || (!mixes && product.is_test_wafers)) continue;
      indexes_.kinds[family].insert({step, recipe, mixes ? std::string_view() : product.name});
    }
  }
}

void Queues::on_plan_changed(const Book& book, const std::string& product, bool is_added) {
  std::size_t& count = indexes_.planned[product_index(book, product)];
  count = is_added ? count + 1 : count - 1;
  indexes_.candidates.on_partners_changed();
}

void Queues::update_timetables(const Book& book) {
  if (book.policy != Policy::kPlannedClock) return;
  std::vector<PlantTime> waits = mean_waits(book);
  const bool is_known = indexes_.waits == waits;
  if (!is_known) indexes_.waits = std::move(waits);
  for (auto& [key, stream] : indexes_.streams) {
    if (is_known && !stream.timetable.empty()) continue;
    stream.timetable = timetable_of(book, *stream.route);
  }
}

// ---- lots

void Queues::add(const Book& book, const Lot& lot) {
  const auto [known, is_new] = indexes_.lots.try_emplace(lot.id);
  Entry& entry = known->second;
  const auto start_time = std::exchange(entry, Entry()).start_time;
  const bool keeps_start_time = !is_new && *start_time == lot.released_ms;
  if (!is_new && !keeps_start_time) indexes_.start_times.erase(start_time);
  entry.lot = &lot;
  entry.stream.first = lot.route;
  entry.step = lot.step;
  entry.state = lot.state;
  entry.serial = lot.serial;
  entry.start_time = keeps_start_time ? start_time : indexes_.start_times.insert(lot.released_ms);
  if (lot.state == LotState::kHeld) indexes_.held.insert(lot.id);
  entry.wait_until_ms = lot.flow.wait_until_ms;
  if (entry.wait_until_ms != 0) {
    indexes_.timed_waits.emplace(std::pair(entry.wait_until_ms, lot.serial), &lot);
    if (lot.state == LotState::kWaiting) entry.state = LotState::kMoving;
  }
  if (has_pending_checks(lot)) {
    indexes_.pending_checks.insert(lot.id);
    // The lot counts as in transit. It may travel to its next step, but not to the exit.
    const bool is_ready = lot.state == LotState::kWaiting ||
                          (lot.state == LotState::kAwaitingMove && book.is_done(lot));
    if (is_ready && awaited_check(lot) != nullptr) entry.state = LotState::kMoving;
  }
  entry.timers = lot.timers;
  for (const QueueTimer& timer : lot.timers) {
    indexes_.warnings.emplace(std::pair(timer.warn_ms, lot.serial), &lot);
    indexes_.ends.emplace(std::pair(timer.until_ms, lot.serial), &lot);
  }
  index_history(book, lot);
  if (lot.route != 0) ++indexes_.route_lots[lot.route];
  add_places(book, lot, entry);
  if (!is_counted(lot.state)) return;
  entry.stream.second = product_index(book, lot.product);
  Stream& stream = stream_of(book, lot, entry);
  stream.add(book, lot, entry.state);
  entry.zone_load = indexes_.zone_loads.add(book, lot);
  if (indexes_.gate && lot.route == 0) {
    entry.position = indexes_.gate->position_of(entry.stream.second, lot.step, entry.state);
    if (indexes_.gate->add(entry.position)) indexes_.candidates.on_gate_changed();
  }
  if (waits(entry.state)) add_waiting(book, lot, stream, entry);
}

void Queues::index_history(const Book& book, const Lot& lot) {
  if (has_excess_history(book, lot)) {
    indexes_.excess_histories.insert(lot.id);
  } else {
    indexes_.excess_histories.erase(lot.id);
  }
}

void Queues::index_closed_lots(Book& book) {
  const LotTable::Changes changes = book.past.take_changes();
  const LotTable& lots = book.past;
  if (changes.all) {
    for (const auto& [name, lot] : lots) index_history(book, lot);
  }
  for (const std::string& name : changes.names) {
    if (lots.contains(name)) index_history(book, lots.at(name));
  }
}

void Queues::add_places(const Book& book, const Lot& lot, Entry& entry) {
  entry.place = indexes_.places.add(book, lot);
  if (indexes_.places.is_closed(entry.place)) indexes_.candidates.on_partners_changed();
  update_ports_of(book, lot);
}

void Queues::update_ports_of(const Book& book, const Lot& lot) {
  for (const std::string* const tool : {&lot.ports.at, &lot.ports.ahead}) {
    if (tool->empty()) continue;
    for (const std::size_t index : book.stations.named(*tool)) update_tool(book, index);
  }
}

/// A lot that is still on a load port when its long wait ends may stay there.
void Queues::end_long_waits(const Book& book) {
  const Deadlines& ends = indexes_.timed_waits;
  for (auto end = ends.lower_bound({indexes_.updated_ms + limits::kTransferLead + 1, 0});
       end != ends.end() && end->first.first <= book.now_ms + limits::kTransferLead; ++end) {
    update_ports_of(book, *end->second);
  }
}

Stream& Queues::stream_of(const Book& book, const Lot& lot, const Entry& entry) {
  const auto found = indexes_.streams.find(entry.stream);
  if (found != indexes_.streams.end()) return found->second;
  const stations::Route& route = book.route_of(lot);
  for (const stations::QueueLimit& limit : route.queue_limits) {
    if (indexes_.passages.contains(&limit)) continue;
    indexes_.passages.emplace(&limit, stations::passage_time(book.model, route, limit));
  }
  Stream stream(book, book.model.products[entry.stream.second], route);
  return indexes_.streams.emplace(entry.stream, std::move(stream)).first->second;
}

void Queues::add_waiting(const Book& book, const Lot& lot, const Stream& stream, Entry& entry) {
  WaitingLot waiting{.lot = &lot,
                     .stream = &stream,
                     .deadline_ms = ranking_deadline(book, lot),
                     .due_ms = lot.due_ms,
                     .since_ms = lot.since_ms,
                     .released_ms = lot.released_ms,
                     .serial = lot.serial,
                     .step = lot.step,
                     .priority = lot.priority};
  const std::size_t vehicle_queue = book.model.families.size();
  if (lot.state == LotState::kAwaitingMove) {
    const std::size_t family = entry.awaited_family = indexes_.places.awaited_family(book, lot);
    entry.queue = vehicle_queue + (family == PlaceIndex::kNone ? 0 : family + 1);
    indexes_.awaiting_move.try_emplace(family, &indexes_.waiting[entry.queue].lots);
  } else {
    waiting.recipe = stream.route->steps[lot.step - 1u];
    entry.queue = book.model.recipes[waiting.recipe].family;
    waiting.starts_queue_timer =
        std::ranges::find(stream.route->queue_limits, lot.step, &stations::QueueLimit::from_step) !=
        stream.route->queue_limits.end();
    const stations::Family& family = book.model.families[entry.queue];
    const bool may_be_delayed =
        waiting.starts_queue_timer || family.lots_most > 1 || family.setup_table.min_run_lots > 0;
    if (may_be_delayed && book.rules().has(feature::kBoundedWaits)) {
      const bool is_hot = lot.priority != Priority::kNormal;
      // A lot at the gate may be blocking other lots, so a hold must not restart its wait.
      const bool includes_holds =
          waiting.starts_queue_timer && !COHORT_MUTANT("hold_restarts_gate_wait");
      const PlantTime from_ms =
          includes_holds ? std::min(lot.since_ms, last_completed_ms(lot)) : lot.since_ms;
      waiting.wait_limit_ms = from_ms + (is_hot ? limits::kMaxHotLotWait : limits::kMaxWait);
      indexes_.wait_limits.emplace(std::pair(waiting.wait_limit_ms, lot.serial), &lot);
    }
  }
  Queue& queue = indexes_.waiting[entry.queue];
  entry.index = queue.lots.size();
  queue.lots.push_back(waiting);
  queue.entries.push_back(&entry);
  indexes_.candidates.on_queue_changed(std::min(entry.queue, vehicle_queue));
}

/// Uses only the index entry, because the lot may already have been destroyed. Keeps the entry and
/// its start time, which add() reuses; update() erases them if the lot is gone.
void Queues::remove(const Book& book, const std::string& name) {
  const auto found = indexes_.lots.find(name);
  if (found == indexes_.lots.end()) return;
  const Entry& entry = found->second;
  for (const QueueTimer& timer : entry.timers) {
    indexes_.warnings.erase(std::pair(timer.warn_ms, entry.serial));
    indexes_.ends.erase(std::pair(timer.until_ms, entry.serial));
  }
  indexes_.timed_waits.erase(std::pair(entry.wait_until_ms, entry.serial));
  indexes_.held.erase(name);
  indexes_.pending_checks.erase(name);
  const std::uint32_t route = entry.stream.first;
  if (route != 0 && --indexes_.route_lots.at(route) == 0) indexes_.route_lots.erase(route);
  indexes_.places.remove(name, entry.place);
  if (indexes_.places.is_closed(entry.place)) indexes_.candidates.on_partners_changed();
  if (is_counted(entry.state)) {
    if (waits(entry.state)) leave_queue(book, entry);
    if (indexes_.gate && indexes_.gate->remove(entry.position))
      indexes_.candidates.on_gate_changed();
    const auto stream = indexes_.streams.find(entry.stream);
    stream->second.remove(entry.lot, entry.serial, entry.step);
    indexes_.zone_loads.remove(book, entry.zone_load);
    on_step_left(book, stream->second, entry.step);
    // Erase the empty stream to avoid a dangling pointer: its route version is deleted once no lot
    // uses it.
    if (stream->second.lots > 0) return;
    if (route != 0) {  // A later private route may reuse the addresses of these limits.
      for (const auto& limit : stream->second.route->queue_limits) indexes_.passages.erase(&limit);
    }
    indexes_.streams.erase(stream);
  }
}

void Queues::leave_queue(const Book& book, const Entry& entry) {
  Queue& queue = indexes_.waiting[entry.queue];
  indexes_.wait_limits.erase(std::pair(queue.lots[entry.index].wait_limit_ms, entry.serial));
  queue.lots[entry.index] = queue.lots.back();
  queue.entries[entry.index] = queue.entries.back();
  queue.entries[entry.index]->index = entry.index;
  queue.lots.pop_back();
  queue.entries.pop_back();
  const bool is_for_vehicles = entry.state == LotState::kAwaitingMove;
  if (is_for_vehicles && queue.lots.empty()) indexes_.awaiting_move.erase(entry.awaited_family);
  const std::size_t served = is_for_vehicles ? book.model.families.size() : entry.queue;
  if (is_for_vehicles ? indexes_.awaiting_move.empty() : queue.lots.empty()) {
    indexes_.candidates.on_queue_empty(served);
  } else {
    indexes_.candidates.on_queue_changed(served);
  }
}

void Queues::on_step_left(const Book& book, const Stream& stream, std::uint16_t step) {
  if (!stream.has_partner_before(step)) indexes_.candidates.on_partners_changed();
  for (const auto& [batch_step, family] : stream.optional_batches) {
    if (batch_step >= step) indexes_.candidates.on_queue_changed(family);
  }
  for (const stations::QueueLimit& limit : stream.route->queue_limits) {
    if (step < limit.from_step || step > limit.to_step) continue;
    const std::size_t recipe = stream.route->steps[limit.from_step - 1u];
    indexes_.candidates.on_queue_changed(book.model.recipes[recipe].family);
  }
}

// ---- queue times

std::vector<const Lot*> Queues::until(const Deadlines& deadlines, PlantTime last) {
  std::vector<const Lot*> lots;
  for (const auto& [deadline, lot] : deadlines) {
    if (deadline.first > last) break;
    lots.push_back(lot);
  }
  return lots;
}

std::optional<PlantTime> Queues::next_deadline(PlantTime now) const {
  std::optional<PlantTime> next = indexes_.timers.next_after(now);
  const auto consider = [&next](PlantTime at) { next = std::min(at, next.value_or(at)); };
  for (const Deadlines* const times :
       {&indexes_.warnings, &indexes_.wait_limits, &indexes_.timed_waits}) {
    const auto first = times->lower_bound({now + 1, 0});
    if (first != times->end()) consider(first->first.first);
  }
  if (indexes_.has_long_waits) {
    const auto first = indexes_.timed_waits.lower_bound({now + limits::kTransferLead + 1, 0});
    if (first != indexes_.timed_waits.end()) consider(first->first.first - limits::kTransferLead);
  }
  const auto end = indexes_.ends.lower_bound({now, 0});
  if (end != indexes_.ends.end()) consider(end->first.first + 1);
  return next;
}

void Queues::exempt_from_gate(const Lot* lot) {
  indexes_.gate_exemption = lot;
  indexes_.candidates.mark_all();
}

bool Queues::is_gate_open(const Book& book, const Lot& lot) const {
  return !indexes_.gate || lot.route != 0 ||
         indexes_.gate->is_open(product_index(book, lot.product), lot.step);
}

PlantTime Queues::passage_ms(const Book& book, const stations::Route& route,
                             const stations::QueueLimit& limit) const {
  const auto known = indexes_.passages.find(&limit);
  return known != indexes_.passages.end() ? known->second
                                          : stations::passage_time(book.model, route, limit);
}

}  // namespace cohort::services::dispatch
