#include "stations/simulated/transfer_words.h"

#include <fmt/format.h>

#include <algorithm>
#include <span>
#include <utility>

#include "stations/model/equipment_tables.h"
#include "stations/station_words.h"

namespace cohort::stations {

using gem::CommandCode;
using gem::CommandResult;
using secs::Format;
using secs::Item;

namespace {

/// Of each vehicle.
constexpr std::size_t kTransfersTold = 10;
constexpr std::size_t kVehicleFields = 4;

Item signed_item(std::int64_t value) {
  return Item::integers(Format::kI8, {value});
}

Item two_bytes(std::uint16_t value) {
  return Item::integers(Format::kU2, {value});
}

TransferState state_of(const JobStatus& status) {
  if (status.state == JobState::kWithdrawn) return TransferState::kCanceled;
  return status.state == JobState::kCompleted ? TransferState::kCompleted : TransferState::kActive;
}

/// The text of a parameter inside one like COMMANDINFO; empty: it is not there.
std::string inner_text(const gem::Parameters& parameters, const char* outer, const char* name) {
  const auto found = parameters.find(outer);
  if (found == parameters.end() || !found->second.is_list()) return {};
  for (const Item& row : found->second.items()) {
    const Item* const key = row.at(0);
    const Item* const value = row.at(1);
    if (key == nullptr || value == nullptr || key->text() != name) continue;
    return std::string(value->text().value_or(""));
  }
  return {};
}

/// A vehicle's load: empty until it has picked it up.
std::string carrier_on(const Machine& vehicle, PlantTime now) {
  const MachinePhase phase = vehicle.moment(now).phase;
  const bool is_loaded = phase == MachinePhase::kProcess || phase == MachinePhase::kUnload;
  return is_loaded ? vehicle.running()->job.lots.front() : std::string();
}

std::string plain_text(const gem::Parameters& parameters, const char* name) {
  const auto found = parameters.find(name);
  return found == parameters.end() ? std::string() : std::string(found->second.text().value_or(""));
}

}  // namespace

// ---- the host's side

std::optional<std::vector<VehicleRow>> vehicles_of(const Item& value) {
  if (!value.is_list()) return std::nullopt;
  std::vector<VehicleRow> rows;
  for (const Item& each : value.items()) {
    if (!each.is_list() || each.items().size() != kVehicleFields) return std::nullopt;
    const Item::List& fields = each.items();
    const auto condition = fields[1].integer();
    const auto command = fields[2].text();
    const auto carrier = fields[3].text();
    if (!condition || !command || !carrier) return std::nullopt;
    rows.push_back({*condition != 0, std::string(*command), std::string(*carrier)});
  }
  return rows;
}

// ---- the controller's side

TransferDesk::TransferDesk(gem::Equipment& equipment, Fleet& fleet, Hooks hooks)
    : equipment_(equipment), fleet_(fleet), hooks_(std::move(hooks)) {
  const auto is_event_value = false;
  gem::Variables& variables = equipment.variables;
  variables.add(gem::Variable{kTransfers, "Transfers", "", [this] { return transfers(); }});
  variables.add(
      gem::Variable{kControllerState, "TSCState", "", [this] { return Item::u1(state()); }});
  variables.add(gem::Variable{kCommandId, "CommandID", "", [this] { return Item::ascii(command_); },
                              is_event_value});
  variables.add(gem::Variable{kCarrierId, "CarrierID", "", [this] { return Item::ascii(carrier_); },
                              is_event_value});
  variables.add(gem::Variable{kResultCode, "ResultCode", "", [this] { return Item::u1(result_); },
                              is_event_value});
  variables.add(gem::Variable{kActiveTransfers, "ActiveTransfers", "",
                              [this] { return active_transfers(); }});
  variables.add(gem::Event{kCarrierStranded, "CarrierStranded", {kCommandId, kCarrierId}});
  variables.add(gem::Event{kTransferInitiated, "TransferInitiated", {kCommandId, kCarrierId}});
  variables.add(
      gem::Event{kTransferCompleted, "TransferCompleted", {kCommandId, kCarrierId, kResultCode}});
  variables.add(gem::Event{kTransferCancelCompleted, "TransferCancelCompleted", {kCommandId}});
  variables.add(gem::Event{kTransferCancelFailed, "TransferCancelFailed", {kCommandId}});
  variables.add(gem::Event{kTransferAbortFailed, "TransferAbortFailed", {kCommandId}});
  variables.add(gem::Event{kControllerPausing, "TSCPauseInitiated"});
  variables.add(gem::Event{kControllerPaused, "TSCPauseCompleted"});
  variables.add(gem::Event{kControllerAuto, "TSCAutoCompleted"});
  gem::ObjectKind objects;
  objects.look_up = [this](const std::string& key) -> std::optional<gem::NamedValues> {
    const JobStatus status = fleet_.query(key);
    if (status.state == JobState::kUnknown) return std::nullopt;
    return to_attributes(status);
  };
  equipment.objects.add(kTransferType, std::move(objects));
  const auto add = [&equipment](const char* name, auto command) {
    equipment.commands.add(name, std::move(command));
  };
  add("TRANSFER", [this](const gem::Parameters& given) { return transfer(given); });
  add("CANCEL",
      [this](const gem::Parameters& given) { return end_early(given, kTransferCancelFailed); });
  add("ABORT",
      [this](const gem::Parameters& given) { return end_early(given, kTransferAbortFailed); });
  add("PAUSE", [this](const gem::Parameters&) { return pause(true); });
  add("RESUME", [this](const gem::Parameters&) { return pause(false); });
}

/// Its vehicles remember carriers in place of lots.
CommandResult TransferDesk::transfer(const gem::Parameters& parameters) {
  Job job;
  job.key = inner_text(parameters, "COMMANDINFO", "COMMANDID");
  job.station = fleet_.vehicles().front().station().name;
  job.step = 1;
  job.lots = {inner_text(parameters, "TRANSFERINFO", "CARRIERID")};
  job.recipe = "transfer";
  job.from = inner_text(parameters, "TRANSFERINFO", "SOURCEPORT");
  job.to = inner_text(parameters, "TRANSFERINFO", "DESTPORT");
  const PlantTime now = hooks_.now();
  switch (fleet_.start(job, now).outcome) {
    case StartOutcome::kStarted:
      break;
    case StartOutcome::kRefusedBusy:
      return {CommandCode::kNotNow};
    case StartOutcome::kRefusedDuplicate:
      return {CommandCode::kAlreadySo};
    case StartOutcome::kRefusedInvalid:
      return {CommandCode::kBadParameter, {"TRANSFERINFO"}};
  }
  hooks_.keep(job.key, std::nullopt);
  tell(kTransferInitiated, job.key, job.lots.front());
  return {CommandCode::kWillFinishLater};
}

/// A carrier that is on board is not put down just anywhere: then the transfer goes on.
CommandResult TransferDesk::end_early(const gem::Parameters& parameters, std::uint64_t failed) {
  const std::string key = plain_text(parameters, "COMMANDID");
  const PlantTime now = hooks_.now();
  if (fleet_.query(key).state == JobState::kUnknown) return {CommandCode::kNoSuchObject};
  if (!fleet_.withdraw(key, now)) {
    tell(failed, key);
    return {CommandCode::kNotNow};
  }
  hooks_.keep(key, now);
  return {CommandCode::kWillFinishLater};
}

CommandResult TransferDesk::pause(bool is_paused) {
  if (fleet_.is_paused() == is_paused) return {CommandCode::kAlreadySo};
  fleet_.pause(is_paused);
  tell(is_paused ? kControllerPausing : kControllerAuto, {});
  if (is_paused && fleet_.active() == 0) tell(kControllerPaused, {});
  return {CommandCode::kWillFinishLater};
}

void TransferDesk::add_vehicles(gem::Equipment& side) {
  side.variables.add(gem::Variable{kVehicles, "Vehicles", "", [this] { return vehicles(); }});
  const FailureTable& failure = failure_of(EquipmentKind::kTransferController);
  side.alarms.add({kFailureAlarm, std::string(failure.text), failure.category});
  for (std::size_t number = 1; number <= fleet_.vehicles().size(); ++number) {
    side.alarms.add(
        {kVehicleAlarm + number, fmt::format("vehicle {} stalled", number), failure.category});
  }
  side.commands.add("FAIL", [this](const gem::Parameters& given) { return set_down(given, true); });
  side.commands.add("REPAIR",
                    [this](const gem::Parameters& given) { return set_down(given, false); });
}

bool TransferDesk::has_failed() const {
  return std::ranges::all_of(fleet_.vehicles(),
                             [](const Machine& vehicle) { return vehicle.outage().has_value(); });
}

CommandResult TransferDesk::set_down(const gem::Parameters& parameters, bool is_down) {
  std::vector<Machine>& vehicles = fleet_.vehicles();
  std::size_t first = 0;
  std::size_t end = vehicles.size();
  if (const auto found = parameters.find(kVehicleParameter); found != parameters.end()) {
    const auto number = found->second.unsigned_integer().value_or(0);
    if (number == 0 || number > vehicles.size()) {
      return {CommandCode::kBadParameter, {kVehicleParameter}};
    }
    end = number;
    first = end - 1;
  }
  const PlantTime now = hooks_.now();
  bool has_changed = false;
  for (std::size_t vehicle = first; vehicle < end; ++vehicle) {
    if (!(is_down ? vehicles[vehicle].fail(now) : vehicles[vehicle].repair(now))) continue;
    hooks_.keep_outage(vehicle);
    has_changed = true;
    tell_outage(vehicle);
  }
  return {has_changed ? CommandCode::kDone : CommandCode::kAlreadySo};
}

void TransferDesk::tell_outage(std::size_t vehicle) {
  const Machine& machine = fleet_.vehicles()[vehicle];
  hooks_.change_alarm(kVehicleAlarm + 1 + vehicle, machine.outage().has_value());
  hooks_.change_alarm(kFailureAlarm, has_failed());
  if (!machine.outage()) return;
  const std::string carrier = carrier_on(machine, machine.outage()->since_ms);
  if (!carrier.empty()) tell(kCarrierStranded, machine.running()->job.key, carrier);
}

void TransferDesk::ended(const EquipmentEvent& event) {
  const bool is_canceled = event.status.state == JobState::kWithdrawn;
  tell(is_canceled ? kTransferCancelCompleted : kTransferCompleted, event.job.key,
       event.job.lots.front());
  if (fleet_.is_paused() && fleet_.active() == 0) tell(kControllerPaused, {});
}

void TransferDesk::tell(std::uint64_t event, const std::string& command,
                        const std::string& carrier) {
  command_ = command;
  carrier_ = carrier;
  result_ = event == kTransferCancelFailed || event == kTransferAbortFailed ? 1 : 0;
  hooks_.carry_out(equipment_.raise(event));
}

std::uint8_t TransferDesk::state() const {
  ControllerState state = ControllerState::kAuto;
  if (fleet_.is_paused()) {
    state = fleet_.active() > 0 ? ControllerState::kPausing : ControllerState::kPaused;
  }
  return static_cast<std::uint8_t>(state);
}

/// Each: L2 L3 COMMANDID, PRIORITY, REPLACE; L3 CARRIERID, SOURCEPORT, DESTPORT.
Item TransferDesk::active_transfers() const {
  Item::List rows;
  for (const Machine& vehicle : fleet_.vehicles()) {
    if (vehicle.running() == nullptr) continue;
    const Job& job = vehicle.running()->job;
    rows.push_back(Item::list(
        {Item::list({Item::ascii(job.key), two_bytes(1), two_bytes(0)}),
         Item::list({Item::ascii(job.lots.front()), Item::ascii(job.from), Item::ascii(job.to)})}));
  }
  return Item::list(std::move(rows));
}

/// Each: VEHICLEID, its condition as kCondition has it, COMMANDID, CARRIERID.
Item TransferDesk::vehicles() const {
  const PlantTime now = hooks_.now();
  Item::List rows;
  for (const Machine& vehicle : fleet_.vehicles()) {
    const JobRecord* const running = vehicle.running();
    rows.push_back(Item::list({Item::u1(static_cast<std::uint8_t>(rows.size() + 1)),
                               Item::u1(vehicle.outage() ? 1 : 0),
                               Item::ascii(running == nullptr ? std::string() : running->job.key),
                               Item::ascii(carrier_on(vehicle, now))}));
  }
  return Item::list(std::move(rows));
}

/// Each: COMMANDID, TRANSFERSTATE, SOURCEPORT, DESTPORT, when it began and ended or will, in ms.
Item TransferDesk::transfers() const {
  Item::List rows;
  for (const Machine& vehicle : fleet_.vehicles()) {
    const std::span<const JobRecord> all = vehicle.records();
    for (const JobRecord& record : all.last(std::min(all.size(), kTransfersTold))) {
      const JobStatus status = vehicle.query(record.job.key);
      rows.push_back(Item::list(
          {Item::ascii(record.job.key), Item::u1(static_cast<std::uint8_t>(state_of(status))),
           Item::ascii(record.job.from), Item::ascii(record.job.to), signed_item(status.started_ms),
           signed_item(status.completed_ms)}));
    }
  }
  return Item::list(std::move(rows));
}

}  // namespace cohort::stations
