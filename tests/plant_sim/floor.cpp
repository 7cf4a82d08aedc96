#include "tests/plant_sim/floor.h"

#include "services/plant_book/rules/wafers.h"

namespace cohort::plant_sim {

using stations::JobState;
using stations::Machine;

/// Maximum delay between the last status query to a station and the job start. Allows for a delayed
/// reply and for obtaining the start permit.
constexpr Duration kMaxStartDelay = seconds(8);
/// Prefix of a manual job's key, until the plant has given the job one of its own.
constexpr std::string_view kManualKey = "manual-";

std::vector<std::string> wafer_names(const dispatch::Book& book, const dispatch::Lot& lot) {
  std::vector<std::string> names;
  names.reserve(lot.wafers.size());
  for (const dispatch::Wafer& wafer : lot.wafers) names.push_back(wafer_name(book, wafer));
  return names;
}

std::set<std::string> PhysicalJob::materials_of(const Carrier& carrier) const {
  std::set<std::string> ids = {supplies.reticle, supplies.bottle, carrier.mask};
  for (const auto& [material, id] : carrier.batches) ids.insert(id);
  ids.erase("");
  return ids;
}

const Carrier& PhysicalJob::carrier_with(const std::string& wafer) const {
  return *std::ranges::find_if(carriers,
                               [&](const Carrier& each) { return contains(each.wafers, wafer); });
}

std::span<Machine> Tool::machines() {
  if (fleet) return fleet->vehicles();
  return machine ? std::span(&*machine, 1) : std::span<Machine>();
}

stations::JobStatus Tool::query(const std::string& key) const {
  return fleet ? fleet->query(key) : machine.value().query(key);
}

Floor::Floor(Context& context, const stations::PlantModel& model) : context_(context) {
  install(model);
}

PlantTime Floor::clock() const {
  return stations::kPlantWeek + context_.now().count() * kClockFactor / 1'000'000;
}

void Floor::install(const stations::PlantModel& model) {
  if (model == model_) return;
  poll();
  const bool is_undo = contains(earlier_models_, model);
  earlier_models_.push_back(std::exchange(model_, model));
  for (auto& [name, tool] : tools_) {
    const stations::Station* const station = model.station(name);
    tool.may_lack_records |= !station || model.family_of(*station).name != tool.model.family.name;
  }
  for (const stations::Station& station : model.stations) {
    const auto [entry, is_new] = tools_.try_emplace(station.name);
    Tool& tool = entry->second;
    stations::StationModel next = station_model(model, station);
    // Vehicles that the plant no longer uses stay in the fleet and keep their job histories.
    if (tool.fleet)
      next.family.vehicles = std::max(next.family.vehicles, tool.model.family.vehicles);
    const bool same_kind = next.family.kind == tool.model.family.kind;
    const bool processes = !next.moves() && !next.stores();
    const bool processed = !tool.model.moves() && !tool.model.stores();
    tool.is_third_party = processes && context_.scenario.has("third-party-tools") &&
                          Random(context_.scenario.seed, station.name).chance(0.5);
    tool.has_dialect = processes && context_.scenario.has("dialects");
    tool.is_third_party |= tool.has_dialect;
    tool.model = std::move(next);
    if (std::exchange(tool.is_manual, station.is_manual) != station.is_manual && !is_new)
      tool.switched_at.push_back(context_.now());
    tool.was_manual |= station.is_manual;
    tool.may_lack_records |= station.is_manual;
    tool.may_lack_records |= is_new && earlier_models_.size() > 1;
    const bool keep_memory = !is_new && (same_kind || (processes && processed));
    if (is_undo && !keep_memory) {
      context_.trace("floor: {} is reinstalled without its job records", station.name);
      tool.is_reinstalled = true;
    }
    rebuild(tool, keep_memory);
  }
}

void Floor::rebuild(Tool& tool, bool keep_memory) {
  const std::vector<Machine> before(tool.machines().begin(), tool.machines().end());
  tool.fleet.reset();
  tool.machine.reset();
  if (tool.model.family.kind == stations::EquipmentKind::kTransferController) {
    tool.fleet.emplace(tool.model);
  } else {
    tool.machine.emplace(tool.model);
  }
  if (!keep_memory) tool.memory_since_ns = context_.wall_now().ns;
  for (std::size_t i = 0; keep_memory && i < before.size(); ++i) {
    Machine& machine = tool.machines()[i];
    for (const stations::JobRecord& record : before[i].records()) {
      const Result<void> restored = machine.restore(record);
      if (!restored)
        context_.fail("storage", "cannot restore a station's memory: {}", restored.error().text);
    }
    machine.restore_summary(before[i].summary());
    if (const auto& outage = before[i].outage()) machine.fail(*outage);
  }
  set_failed(tool.model.name, tool.is_failed);
}

Tool& Floor::tool(const std::string& name) {
  Tool& tool = tools_.at(name);
  for (Machine& machine : tool.machines()) machine.advance(clock());
  return tool;
}

void Floor::poll() {
  for (PhysicalJob* const job : std::vector(running_)) {
    if (job->is_manual && tool(job->job.station).is_failed) {
      end(*job, JobState::kAborted, context_.now());
    } else if (job->is_manual && context_.now() >= job->planned_end) {
      end(*job, JobState::kCompleted, job->planned_end);
    }
    if (job->is_manual || job->run_key.empty()) continue;
    const stations::JobStatus status = tool(job->job.station).query(job->run_key);
    if (status.state == JobState::kUnknown) {
      end(*job, JobState::kAborted, context_.now());
    } else if (status.state != JobState::kRunning) {
      job->measured = status.measured;
      end(*job, status.state, context_.now() - true_duration(clock() - status.completed_ms));
    }
  }
}

void Floor::end(PhysicalJob& job, JobState state, Duration at) {
  std::erase(running_, &job);
  job.state = state;
  job.ended_at = at;
  context_.trace("floor: {} {} {}", job.job.station, to_string(state), job.job.key);
  on_end(job);
}

void Floor::fetch_materials(const dispatch::Book& book) {
  std::erase_if(ordered_masks_,
                [&book](const auto& entry) { return !book.orders.contains(entry.first.first); });
  for (const auto& [id, order] : book.orders) {
    ordered_supplies_[id] = order.supplies;
    if (order.kind != dispatch::OrderKind::kStep) continue;
    for (const std::string& name : order.lots) {
      const dispatch::Lot& lot = book.active.at(name);
      ordered_masks_.try_emplace({id, name}, book.route_of(lot).spec_at(lot.step).mask);
    }
  }
}

PhysicalJob Floor::prepare(const stations::Job& job, const dispatch::Book& book,
                           std::uint64_t order) {
  install(book.model);
  PhysicalJob physical;
  physical.job = job;
  physical.order = physical.run_id = order;
  physical.is_manual = job.key.starts_with(kManualKey);
  physical.sent_at = context_.now();
  physical.previously_sent_at = std::exchange(last_sent_[job.key], physical.sent_at);
  if (book.orders.contains(order)) {
    physical.supplies = book.orders.at(order).supplies;
    physical.vehicle_area = book.orders.at(order).move.at;
  } else if (!physical.is_manual && ordered_supplies_.contains(order)) {
    physical.supplies = ordered_supplies_.at(order);
  }
  for (const std::string& name : job.lots) {
    Carrier& carrier = physical.carriers.emplace_back();
    carrier.lot = name;
    const dispatch::Lot* const lot = book.lot(name);
    if (lot == nullptr) continue;
    carrier.wafers = wafer_names(book, *lot);
    carrier.area = lot->area;
    if (is_over(lot->state)) continue;
    carrier.route = book.route_of(*lot);
    const auto tool = lot->flow.dedications.find(job.step);
    carrier.is_tool_test = book.product_of(*lot).is_test_wafers &&
                           tool != lot->flow.dedications.end() && tool->second == job.station;
    if (physical.is_move() || lot->step != job.step || book.is_done(*lot)) continue;
    const stations::StepSpec& spec = carrier.route.spec_at(job.step);
    const auto ordered = ordered_masks_.find({order, name});
    carrier.mask = ordered == ordered_masks_.end() ? spec.mask : ordered->second;
    // Nobody attends a job that was dispatched before the plant changed to manual transport.
    const bool is_attended = book.orders.contains(order)
                                 ? book.orders.at(order).track_in.is_tracked_in
                                 : book.model.has_manual_transport;
    if (!physical.is_manual && !is_attended) continue;
    carrier.batches = batches_for(book, *lot);
    carrier.readings = measure(
        context_.scenario.seed, *lot,
        physical.is_manual ? measurement_plan(book.model, carrier.route, job.step) : spec.measures);
    physical.awaits_entry |= physical.is_manual || !carrier.readings.empty();
  }
  return physical;
}

PhysicalJob& Floor::start_by_hand(const dispatch::Book& book, const dispatch::Lot& lot,
                                  const std::string& station, Duration requested_at) {
  const stations::Recipe& recipe = book.recipe_of(lot);
  stations::Job job;
  job.key = fmt::format("{}{}", kManualKey, jobs_.size());
  job.station = station;
  job.step = lot.step;
  job.lots = {lot.id};
  job.passes = {lot.pass};
  job.recipe = recipe.name;
  PhysicalJob prepared = prepare(job, book, lot.order);
  prepared.run_key = job.key;
  prepared.requested_at = requested_at;
  prepared.planned_end = context_.now() + millis(200) + true_duration(recipe.process_ms);
  context_.trace("floor: {} started {}: {} step {} {}{}", station, job.key, lot.id, job.step,
                 job.recipe, lot.order == 0 ? " on paper" : "");
  on_request(prepared);
  running_.push_back(&jobs_.emplace_back(std::move(prepared)));
  on_start(jobs_.back());
  return jobs_.back();
}

bool Floor::is_busy(const std::string& station) const {
  return std::ranges::any_of(running_,
                             [&](const auto* job) { return job->job.station == station; });
}

bool Floor::is_in_tool(const std::string& lot) const {
  return std::ranges::any_of(
      running_, [&](const auto* job) { return job->is_manual && contains(job->job.lots, lot); });
}

PhysicalJob* Floor::find_job(const std::string& key) {
  for (PhysicalJob& job : std::views::reverse(jobs_)) {
    if (job.job.key == key) return &job;
  }
  return nullptr;
}

stations::StartReply Floor::start(const PhysicalJob& physical) {
  poll();
  on_request(physical);
  const stations::Job& job = physical.job;
  Tool& station = tool(job.station);
  if (keys_without_carrier_.contains(job.key)) {
    return {stations::StartOutcome::kRefusedInvalid, "no carrier", station.query(job.key)};
  }
  // If a manual job's track-in was lost, the plant may order a move while the job is running.
  const auto keeps_carrier = [&](const PhysicalJob* other) {
    return other->is_manual && other->sent_at >= context_.data_lost_since &&
           other->sent_at < context_.data_lost_at &&
           std::ranges::find_first_of(job.lots, other->job.lots) != job.lots.end();
  };
  if (physical.is_move() && std::ranges::any_of(running_, keeps_carrier)) {
    context_.exempt("location", "a vehicle came for a lot whose manual job was lost", job.key);
    return {stations::StartOutcome::kRefusedBusy, "the carrier is in a tool",
            station.query(job.key)};
  }
  Machine& first = station.machines().front();
  const std::string position = first.position();
  auto reply = station.fleet ? station.fleet->start(job, clock()) : first.start(job, clock());
  context_.trace("floor: {} {} {}: {} step {} {} {}", job.station, to_string(reply.outcome),
                 job.key, fmt::join(job.lots, ","), job.step, job.recipe, reply.reason);
  if (reply.outcome != stations::StartOutcome::kStarted || station.model.stores()) return reply;
  // Detect a recent reset. A reset moves the vehicle to its home area, so the position that the
  // plant last queried may be stale.
  const bool was_just_reset =
      Duration(context_.wall_now().ns - station.memory_since_ns) < kMaxStartDelay;
  if (!was_just_reset && model_.layout.has(physical.vehicle_area) &&
      physical.vehicle_area != position) {
    context_.fail("location", "{} departs from {}, but the book has it in {}", job.station,
                  position, physical.vehicle_area);
  }
  running_.push_back(&jobs_.emplace_back(physical));
  jobs_.back().run_key = job.key;
  if (const auto* recipe = station.model.recipe(job.recipe)) jobs_.back().limits = recipe->measures;
  on_start(jobs_.back());
  return reply;
}

PhysicalJob* Floor::enqueue(const PhysicalJob& physical) {
  poll();
  on_request(physical);
  const stations::Job& job = physical.job;
  if (keys_without_carrier_.contains(job.key) || !plan_job(tool(job.station).model, {}, job))
    return nullptr;
  context_.trace("floor: {} accepted {}: {} step {} {}", job.station, job.key,
                 fmt::join(job.lots, ","), job.step, job.recipe);
  running_.push_back(&jobs_.emplace_back(physical));
  on_start(jobs_.back());
  return &jobs_.back();
}

const stations::JobRecord* Floor::begin(PhysicalJob& physical) {
  // A new key and no step number disable the machine's duplicate detection.
  stations::Job run = physical.job;
  run.key = fmt::format("run-{}", ++run_count_);
  run.step = 0;
  Tool& station = tool(run.station);
  Machine& machine = station.machines().front();
  if (machine.start(run, clock()).outcome != stations::StartOutcome::kStarted) {
    cancel(physical);
    return nullptr;
  }
  context_.trace("floor: {} started {}", run.station, physical.job.key);
  physical.run_key = run.key;
  physical.limits = station.model.recipe(run.recipe)->measures;
  return machine.last_started();
}

void Floor::cancel(PhysicalJob& job) {
  if (job.state == JobState::kRunning && job.run_key.empty())
    end(job, JobState::kAborted, context_.now());
}

void Floor::cancel(const std::string& key) {
  for (PhysicalJob& job : jobs_) {
    if (job.job.key == key) cancel(job);
  }
}

void Floor::set_failed(const std::string& name, bool failed) {
  Tool& station = tool(name);
  station.is_failed = failed;
  for (Machine& machine : station.machines()) {
    if (failed) machine.fail(clock());
    if (!failed) machine.repair(clock());
  }
}

void Floor::repair(const std::string& name) {
  context_.trace("floor: {} is repaired", name);
  set_failed(name, false);
  tool(name).is_reachable = true;
  tool(name).awaits_technician = false;
}

bool Floor::abort_job(const std::string& name) {
  std::vector<PhysicalJob*> batch = running_;
  std::erase_if(batch,
                [&](const auto* job) { return !job->is_manual || job->job.station != name; });
  for (PhysicalJob* const job : batch) end(*job, JobState::kAborted, context_.now());
  if (!batch.empty()) return true;
  Tool& station = tool(name);
  Machine& machine = station.machines().front();
  if (station.model.moves() || station.model.stores() || machine.running() == nullptr) return false;
  machine.end_early(machine.running()->job.key, JobState::kAborted, 0, clock());
  return true;
}

void Floor::abort_for_host(PhysicalJob& job) {
  if (!lots_to_abort.contains(job.job.lots.front()))
    context_.fail("secs", "the host aborts job {}, although nobody has asked for it", job.job.key);
  Machine& machine = tool(job.job.station).machines().front();
  if (job.state != JobState::kRunning) return;
  context_.count("jobs aborted by the host");
  if (job.run_key.empty()) return cancel(job);
  if (machine.open_job(job.run_key) != nullptr)
    machine.end_early(job.run_key, JobState::kAborted, 0, clock());
}

void Floor::erase_memory(const std::string& name) {
  poll();
  tool(name).may_lack_records = true;
  tool(name).erased_at.push_back(context_.now());
  rebuild(tool(name), false);
  poll();
}

bool Floor::take_out(const std::string& lot, const std::string& key) {
  poll();
  for (PhysicalJob* const job : std::vector(running_)) {
    if (!contains(job->job.lots, lot)) continue;
    cancel(*job);
    if (job->state != JobState::kRunning) continue;
    if (!tool(job->job.station).is_failed) return false;
    Machine& machine = tool(job->job.station).machines().front();
    if (!job->is_move() && machine.open_job(job->run_key) != nullptr)
      machine.end_early(job->run_key, JobState::kAborted, 0, clock());
    end(*job, JobState::kAborted, context_.now());
  }
  keys_without_carrier_.insert(key);
  return true;
}

}  // namespace cohort::plant_sim
