#include "stations/gem/gem300/gem300.h"

#include <initializer_list>
#include <utility>

#include "stations/gem/gem300/event_names.h"

namespace cohort::gem {

using secs::Item;

namespace {

template <typename Value>
Item u1(Value value) {
  return Item::u1(static_cast<std::uint8_t>(value));
}

/// Of data variables, in their order from `first` on.
EventValues values_from(std::uint64_t first, std::initializer_list<Item> items) {
  EventValues values;
  for (const Item& each : items) values[first++] = each;
  return values;
}

/// One event for each transition, all with the same variables.
template <typename Names>
void add_events(Equipment& equipment, std::uint64_t first, const Names& names,
                const std::vector<std::uint64_t>& variables) {
  for (const EventName& each : names) {
    equipment.variables.add(Event{first + each.transition, each.name, variables});
  }
}

/// SEMI E40 has a milestone for some transitions. That a job is complete, the program says itself:
/// only it knows when all is back in the carriers.
std::optional<Milestone> milestone_of(std::uint8_t transition) {
  switch (transition) {
    case 2:
      return Milestone::kSetUp;
    case 3:
      return Milestone::kWaitingForStart;
    case 4:
    case 5:
      return Milestone::kProcessing;
    case 6:
      return Milestone::kProcessed;
    default:
      return std::nullopt;
  }
}

std::vector<std::uint64_t> add_variables(Equipment& equipment, std::uint64_t first,
                                         std::initializer_list<const char*> names) {
  std::vector<std::uint64_t> ids;
  for (const char* const name : names) {
    ids.push_back(first + kFirstVariable + ids.size());
    equipment.variables.add(Variable{ids.back(), name, "", nullptr, false});
  }
  return ids;
}

}  // namespace

Gem300::Gem300(Equipment& equipment) : carriers(ports), control_jobs(jobs), equipment_(equipment) {
  add_messages();
  add_objects();
  add_port_events();
  add_carrier_events();
  add_job_events();
  add_control_job_events();
  add_substrate_events();
  add_performance_events();
  control_jobs.has_carrier = [this](const std::string& id) {
    const Carrier* const carrier = carriers.find(id);
    return carrier != nullptr && carrier->is_verified();
  };
}

void Gem300::add_messages() {
  const auto on = [this](std::uint8_t stream, std::uint8_t function, auto answer) {
    equipment_.messages.add(stream, function,
                            [answer](const Item* item, MonotonicTime) { return answer(item); });
  };
  on(3, 15, grant_of);
  on(3, 17, [this](const Item* item) { return carriers.s3f17(item); });
  on(3, 25, [this](const Item* item) { return ports.s3f25(item); });
  on(3, 27, [this](const Item* item) { return ports.s3f27(item); });
  on(16, 1, grant_of);
  on(16, 5, [this](const Item* item) { return jobs.s16f5(item); });
  on(16, 11, [this](const Item* item) { return jobs.s16f11(item); });
  on(16, 15, [this](const Item* item) { return jobs.s16f15(item); });
  on(16, 17, [this](const Item* item) { return jobs.s16f17(item); });
  on(16, 19, [this](const Item*) { return jobs.s16f19(); });
  on(16, 21, [this](const Item*) { return jobs.s16f21(); });
  on(16, 25, [this](const Item* item) { return jobs.s16f25(item); });
  on(16, 27, [this](const Item* item) { return control_jobs.s16f27(item); });
}

void Gem300::add_objects() {
  const auto kind_of = [](const auto& all) {
    ObjectKind kind;
    kind.list = [&all] { return all.ids(); };
    kind.look_up = [&all](const std::string& id) {
      const auto* const found = all.find(id);
      return found == nullptr ? std::nullopt : std::optional(attributes_of(*found));
    };
    return kind;
  };
  equipment_.objects.add(kCarrierType, kind_of(std::as_const(carriers)));
  equipment_.objects.add(kPortType, kind_of(std::as_const(ports)));
  equipment_.objects.add(kSubstrateType, kind_of(substrates));
  ObjectKind control_job = kind_of(std::as_const(control_jobs));
  control_job.set = [this](const std::string& id, const NamedValues& values, bool is_trial) {
    return control_jobs.set(id, values, is_trial);
  };
  control_job.create = [this](const NamedValues& values, std::string& id) {
    return control_jobs.create(values, id);
  };
  equipment_.objects.add(kControlJobType, std::move(control_job));
  ObjectKind job = kind_of(jobs);
  job.look_up = [this](const std::string& id) {
    auto remembered = jobs.look_up ? jobs.look_up(id) : std::nullopt;
    const ProcessJob* const found = jobs.find(id);
    if (remembered || found == nullptr) return remembered;
    return std::optional(attributes_of(*found));
  };
  equipment_.objects.add(kProcessJobType, std::move(job));
}

void Gem300::add_port_events() {
  const auto port = add_variables(equipment_, kPortEvents, {"PortID", "PortTransferState"});
  gem::add_events(equipment_, kPortEvents, kPortEventNames, port);
  ports.on_change = [this, first = port.front()](PortNumber number, PortState state,
                                                 std::uint8_t transition) {
    equipment_.note(kPortEvents + transition, values_from(first, {u1(number), u1(state)}));
  };
}

void Gem300::add_carrier_events() {
  const auto carrier = add_variables(equipment_, kCarrierEvents,
                                     {"CarrierID", "CarrierPortID", "CarrierIDStatus",
                                      "SlotMapStatus", "AccessingStatus", "SlotMap"});
  gem::add_events(equipment_, kCarrierEvents, kCarrierEventNames, carrier);
  carriers.on_change = [this, first = carrier.front()](const Carrier& now,
                                                       std::uint8_t transition) {
    const std::uint64_t event = kCarrierEvents + transition;
    if (!equipment_.reports().is_enabled(event)) return equipment_.note(event);
    equipment_.note(
        event, values_from(first, {Item::ascii(now.id), u1(now.port), u1(now.id_status),
                                   u1(now.slot_status), u1(now.access), to_item(now.slot_map)}));
  };
}

void Gem300::add_job_events() {
  const auto job = add_variables(equipment_, kJobEvents, {"PRJobID", "PRJobState"});
  gem::add_events(equipment_, kJobEvents, kJobEventNames, job);
  jobs.on_change = [this, first = job.front()](const ProcessJob& now, std::uint8_t transition) {
    equipment_.note(kJobEvents + transition,
                    values_from(first, {Item::ascii(now.request.id), u1(now.state)}));
    if (const auto milestone = milestone_of(transition)) alert(now.request.id, *milestone);
  };
}

void Gem300::add_control_job_events() {
  const auto control = add_variables(equipment_, kControlJobEvents, {"CtrlJobID", "CtrlJobState"});
  gem::add_events(equipment_, kControlJobEvents, kControlJobEventNames, control);
  control_jobs.on_change = [this, first = control.front()](const ControlJob& now,
                                                           std::uint8_t transition) {
    equipment_.note(kControlJobEvents + transition,
                    values_from(first, {Item::ascii(now.id), u1(now.state)}));
  };
}

void Gem300::add_substrate_events() {
  const auto wafer = add_variables(equipment_, kSubstrateEvents,
                                   {"SubstID", "SubstLotID", "SubstState", "SubstProcState"});
  gem::add_events(equipment_, kSubstrateEvents, kSubstrateEventNames, wafer);
  substrates.on_change = [this, first = wafer.front()](const Substrate& now,
                                                       std::uint8_t transition) {
    const std::uint64_t event = kSubstrateEvents + transition;
    // A lot raises 175 of these events, so avoid building values that no report needs.
    if (!equipment_.reports().is_enabled(event)) return equipment_.note(event);
    equipment_.note(event, values_from(first, {Item::ascii(now.id), Item::ascii(now.lot),
                                               u1(now.place), u1(now.state)}));
  };
}

void Gem300::add_performance_events() {
  const auto time =
      add_variables(equipment_, kPerformanceEvents,
                    {"EPTState", "PreviousEPTState", "EPTStateTime", "TaskName", "TaskType",
                     "PreviousTaskName", "PreviousTaskType", "BlockedReason", "BlockedReasonText"});
  gem::add_events(equipment_, kPerformanceEvents, kPerformanceEventNames, time);
  performance.on_change = [this, first = time.front()](const PerformanceMoment& before,
                                                       const PerformanceMoment& now,
                                                       Duration lasted, std::uint8_t transition) {
    const double lasted_s = std::chrono::duration<double>(lasted).count();
    equipment_.note(
        kPerformanceEvents + transition,
        values_from(first,
                    {u1(now.state), u1(before.state), Item::reals(secs::Format::kF8, {lasted_s}),
                     Item::ascii(now.task_name), u1(now.task), Item::ascii(before.task_name),
                     u1(before.task), u1(now.reason), Item::ascii(now.reason_text)}));
  };
}

void Gem300::alert(const std::string& job, Milestone milestone, const Outcome& outcome) {
  equipment_.note_message(16, 7,
                          ProcessJobs::alert(job, milestone, equipment_.secs_time(), outcome));
}

void Gem300::report(const ProcessJob& job) {
  equipment_.note_message(16, 9, ProcessJobs::event(job, equipment_.secs_time()));
}

}  // namespace cohort::gem
