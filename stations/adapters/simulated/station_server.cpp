#include "stations/adapters/simulated/station_server.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "stations/adapters/simulated/reading_variables.h"
#include "stations/adapters/simulated/station_settings.h"
#include "stations/model/equipment_tables.h"
#include "stations/model/recipe_text.h"
#include "stations/simulated/sensor_model.h"
#include "stations/station_words.h"

namespace cohort::stations {

using secs::Item;

namespace {

gem::Settings settings(const ServerOptions& options) {
  gem::Settings settings = station_settings(options);
  settings.recipe_fault = [family = options.station.family, log = options.log](
                              const std::string& name, const Item& body) {
    std::string fault = recipe_fault(family, name, body.text().value_or(""));
    if (!fault.empty() && log) log(fmt::format("recipe {} rejected: {}", name, fault));
    return fault;
  };
  return settings;
}

}  // namespace

Result<std::unique_ptr<StationServer>> StationServer::open(net::Runtime& runtime,
                                                           ServerOptions options) {
  auto machine = std::make_unique<Machine>(options.station);
  const auto commits = std::make_shared<gem::CommitQueue>(runtime, options.on_failure);
  auto memory = MemoryFile::open(options.memory, *machine, commits);
  if (!memory) return std::unexpected(memory.error());
  std::unique_ptr<StationServer> server(new StationServer(
      runtime, std::move(options), std::move(machine), commits, std::move(*memory)));
  server->start_clock();
  auto ports = open_ports(runtime, server->options_, server->host_side_, server->data_side_,
                          commits, [self = server.get()] { self->advance(); });
  if (!ports) return std::unexpected(ports.error());
  server->ports_ = std::move(*ports);
  server->advance();
  return server;
}

StationServer::StationServer(net::Runtime& runtime, ServerOptions options,
                             std::unique_ptr<Machine> machine,
                             std::shared_ptr<gem::CommitQueue> commits, MemoryFile memory)
    : options_(std::move(options)),
      machine_(std::move(machine)),
      commits_(std::move(commits)),
      memory_(std::move(memory)),
      clock_(WallTime{}, 0, 1),
      completion_(runtime, [this] { advance(); }),
      host_side_(settings(options_)),
      data_side_(settings(options_)),
      gem300_(host_side_),
      desk_(*machine_, host_side_, gem300_, hooks()) {
  add_variables(host_side_);
  add_variables(data_side_);
  add_failure(host_side_);
  add_failure(data_side_);
  if (options_.station.moves()) add_vehicle(host_side_);
  if (!options_.manages_recipes) host_side_.messages.remove_stream(7);
  if (options_.station.stores()) {
    host_side_.variables.add(
        gem::Variable{kCarriers, "Carriers", "", [this] { return carriers(); }});
  }
  host_side_.constants.add({kJobsAwaitControlJob, "JobsAwaitControlJob", "", 0, 1, 0});
  host_side_.before_message = [this] { advance(); };
  follow_outage(machine_->outage());
}

JobController::Hooks StationServer::hooks() {
  JobController::Hooks hooks;
  hooks.keep = [this](const std::string& line) { memory_.append(line); };
  hooks.log = [this](const std::string& text) { log(text); };
  hooks.waits_for_control_jobs = [this] {
    return host_side_.constants.value(kJobsAwaitControlJob) == 1;
  };
  return hooks;
}

void StationServer::add_variables(gem::Equipment& equipment) {
  StationReader reader;
  reader.now = [this] { return now(); };
  reader.memory_since_ns = [this] { return memory_since_.ns; };
  reader.condition = [this] { return condition(); };
  reader.sensors = [this] { return readings(); };
  add_reading_variables(equipment, options_.station, reader);
  const auto add = [&equipment](std::uint64_t id, const char* name, std::function<Item()> read,
                                bool is_listed = true) {
    equipment.variables.add(gem::Variable{id, name, "", std::move(read), true, {}, is_listed});
  };
  add(kRecipesSum, "RecipesSum", [&equipment] { return Item::u8(equipment.recipes.sum()); }, false);
  add(kRecordsVariable, "Records", [this] { return to_item(machine_->export_records()); }, false);
  add(kRecipesChecksum, "RecipesChecksum", [&equipment] {
    const std::uint64_t sum = equipment.recipes.sum();
    return Item::u4(static_cast<std::uint32_t>(sum ^ sum >> 32));
  });
  const auto state = [](ProcessState which) { return Item::u1(static_cast<std::uint8_t>(which)); };
  add(kProcessState, "ProcessState", [this, state] { return state(process_state_); });
  add(kPreviousProcessState, "PreviousProcessState",
      [this, state] { return state(previous_state_); });
  add(kRecipeAtWork, "PPExecName", [this] { return Item::ascii(desk_.recipe()); });
  equipment.variables.add(gem::Event{
      kProcessStateChanged, "ProcessStateChanged", {kProcessState, kPreviousProcessState}});
}

void StationServer::add_failure(gem::Equipment& equipment) {
  const FailureTable& failure = failure_of(options_.station.family.kind);
  equipment.alarms.add({kFailureAlarm, std::string(failure.text), failure.category});
  equipment.commands.add("FAIL", [this](const gem::Parameters&) { return set_down(true); });
  equipment.commands.add("REPAIR", [this](const gem::Parameters&) { return set_down(false); });
  equipment.commands.add("MISLOAD", [this](const gem::Parameters& parameters) {
    const auto kind = parameters.find("KIND");
    const auto text = kind == parameters.end() ? std::nullopt : kind->second.text();
    const auto mishap = parse_mishap(text.value_or(""));
    if (!mishap) return gem::CommandResult{gem::CommandCode::kBadParameter, {"KIND"}};
    desk_.handling().arrange(*mishap);
    return gem::CommandResult{};
  });
  const EquipmentKind kind = options_.station.family.kind;
  if (kind == EquipmentKind::kMetrology || kind == EquipmentKind::kTrack) {
    equipment.commands.add("DRIFT", [this](const gem::Parameters&) { return set_drift(true); });
    equipment.commands.add("CALIBRATE",
                           [this](const gem::Parameters&) { return set_drift(false); });
  }
  if (has_failed()) {
    static_cast<void>(equipment.alarms.change(kFailureAlarm, true));  // no host is connected yet
  }
}

void StationServer::add_vehicle(gem::Equipment& equipment) {
  equipment.variables.add(gem::Variable{kPosition, "Position", "",
                                        [this] { return Item::ascii(machine_->position()); }});
  equipment.variables.add(gem::Variable{kWaySoFar, "WaySoFar", "", [this] {
                                          const JobRecord* const job = machine_->last_started();
                                          if (job == nullptr) return to_item(WaySoFar{});
                                          return to_item(
                                              {job->job.key, machine_->areas_reached(now())});
                                        }});
  equipment.variables.add(gem::Event{kAreaReached, "AreaReached"});
  equipment.commands.add(
      kWithdraw, [this](const gem::Parameters& parameters) { return withdraw(parameters); });
}

Item StationServer::carriers() const {
  std::vector<Item> names;
  for (const std::string& lot : machine_->carriers()) names.push_back(Item::ascii(lot));
  return Item::list(std::move(names));
}

gem::CommandResult StationServer::withdraw(const gem::Parameters& parameters) {
  const auto found = parameters.find(kJobParameter);
  const auto key = found == parameters.end() ? std::nullopt : found->second.text();
  if (!key) return {gem::CommandCode::kBadParameter, {kJobParameter}};
  advance();
  const PlantTime at = now();
  if (!machine_->withdraw(std::string(*key), at)) return {gem::CommandCode::kAlreadySo};
  memory_.append(memory_log::withdrawn_line(*key, at));
  log(fmt::format("job {} withdrawn", *key));
  advance();
  return {};
}

gem::CommandResult StationServer::set_down(bool is_down) {
  advance();
  const PlantTime at = now();
  const bool changed = is_down ? machine_->fail(at) : machine_->repair(at);
  if (!changed) return {gem::CommandCode::kAlreadySo};
  keep_outage(machine_->outage(), at);
  advance();
  return {};
}

bool StationServer::has_failed() const {
  return machine_->outage() && machine_->outage()->why == Downtime::kFailure;
}

/// Down or up again: on the disk before any host gets to know it.
void StationServer::keep_outage(const std::optional<Outage>& outage, PlantTime at) {
  memory_.append(outage ? memory_log::down_line(*outage) : memory_log::repaired_line(at));
  const bool fails = outage && outage->why == Downtime::kFailure;
  log(!outage ? "back up" : fails ? "down" : "in maintenance");
  follow_outage(outage);
  if (fails != std::exchange(is_failure_told_, fails)) tell_failure(fails);
}

void StationServer::follow_outage(const std::optional<Outage>& outage) {
  const MonotonicTime at = net::Runtime::now();
  if (!outage) return desk_.handling().go_on(machine_->running(), at);
  desk_.handling().stand(*outage, failure_of(options_.station.family.kind).text, at);
}

gem::CommandResult StationServer::set_drift(bool drifts) {
  constexpr double kPlateDrift = 2;
  if (options_.station.family.kind == EquipmentKind::kTrack) {
    const PlantTime at = advance();
    const double off = drifts ? kPlateDrift : 0;
    memory_.append(memory_log::plate_line(off, at));
    machine_->set_plate_off(off, at);
    log(fmt::format("bake plate temperature offset: {} degC", off));
    return {};
  }
  machine_->set_drift(drifts);
  log(drifts ? "measurement drift enabled" : "calibrated");
  return {};
}

void StationServer::tell_failure(bool is_down) {
  ports_.host->carry_out(host_side_.change_alarm(kFailureAlarm, is_down));
  ports_.data->carry_out(data_side_.change_alarm(kFailureAlarm, is_down));
}

std::uint8_t StationServer::condition() const {
  if (!machine_->outage()) return kConditionUp;
  return has_failed() ? kConditionFailed : kConditionMaintenance;
}

std::vector<Reading> StationServer::readings() const {
  const PlantTime at = now();
  MachineMoment moment = machine_->moment(at);
  moment.plate_off = machine_->plate_off(at);
  return sense(options_.station, moment, at, options_.seed);
}

/// The clock goes on as if it had run all the time, also after a restart, and never back: a job
/// that was on the machine is finished when it would have been.
void StationServer::start_clock() {
  const MonotonicTime opened = net::Runtime::now();
  clock_started_ = memory_.restored().clock ? opened : options_.clock_origin.value_or(opened);
  const WallTime wall{net::Runtime::wall_now().ns - (opened - clock_started_).count()};
  PlantTime plant = 0;
  if (memory_.restored().clock) plant = memory_.restored().clock->at(wall);
  if (machine_->last_started() != nullptr) {
    plant = std::max(plant, machine_->last_started()->started_ms);
  }
  clock_ = PlantClock(wall, plant, options_.clock_factor);
  memory_since_ = memory_.restored().since.ns == 0 ? wall : memory_.restored().since;
  is_failure_told_ = has_failed();
  machine_->begin_upkeep(plant, options_.seed);
  memory_.append(memory_log::clock_line(clock_));
}

/// Between two jobs: what is under way needs the lines about it.
void StationServer::keep_memory_short(PlantTime at) {
  const bool is_long = memory_.is_longer_than(options_.memory_file_bytes);
  if (!is_long || !machine_->open_jobs().empty() || machine_->outage()) return;
  memory_.start_anew(memory_log::beginning(*machine_, memory_since_, clock_, at));
}

/// Step by step, however late: at each of them a host may have wanted a pause.
PlantTime StationServer::advance() {
  const PlantTime at = now();
  for (auto step = desk_.next_step(looked_); step && *step < at; step = desk_.next_step(looked_)) {
    look(*step);
  }
  look(at);
  if (options_.station.moves()) follow_vehicle(at);
  keep_memory_short(at);
  if (ports_.host) ports_.host->carry_out(host_side_.take_noted());
  set_timer(at);
  return at;
}

void StationServer::look(PlantTime at) {
  looked_ = at;
  for (const EquipmentEvent& event : machine_->advance(at)) {
    if (event.kind == EquipmentEvent::Kind::kCompleted) {
      desk_.finish(event, net::Runtime::now());
    } else {
      keep_outage(event.outage, event.at_ms);
    }
  }
  desk_.follow(at, net::Runtime::now());
  tell_process_state();
}

void StationServer::tell_process_state() {
  const ProcessState state = desk_.state();
  if (state == process_state_) return;
  previous_state_ = std::exchange(process_state_, state);
  host_side_.note(kProcessStateChanged);
}

void StationServer::follow_vehicle(PlantTime at) {
  const std::size_t areas = machine_->areas_reached(at).size();
  if (std::exchange(areas_told_, areas) != areas && areas > 0) host_side_.note(kAreaReached);
}

void StationServer::set_timer(PlantTime at) {
  auto next = machine_->next_event();
  for (const auto& sooner : {desk_.next_step(at), machine_->next_area(at)}) {
    if (sooner) next = std::min(next.value_or(*sooner), *sooner);
  }
  if (!next) return completion_.cancel();
  const Duration left(clock_.when(*next).ns - clock_wall().ns);
  completion_.set_in(std::max(left, Duration(0)));
}

/// The wall clock as it would be if it had not been set since the start: plant time never goes
/// back.
WallTime StationServer::clock_wall() const {
  return WallTime{clock_.wall_start().ns + (net::Runtime::now() - clock_started_).count()};
}

PlantTime StationServer::now() const {
  return clock_.at(clock_wall());
}

void StationServer::log(std::string text) const {
  // The log must not report a job that a crash could still undo.
  if (options_.log) commits_->after_commit([this, line = std::move(text)] { options_.log(line); });
}

}  // namespace cohort::stations
