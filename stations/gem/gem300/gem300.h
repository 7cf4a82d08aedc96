/// What equipment for 300 mm wafers does beyond GEM: load ports and carriers (SEMI E87), process
/// jobs (SEMI E40), control jobs (SEMI E94), wafers (SEMI E90) and its own performance (SEMI E116).
/// Their messages, objects and events are the equipment's. The equipment's program says what
/// happens; each duty is a class of its own.
///
/// Every transition of their state tables is an event, numbered as in the standard from a first one
/// on (stations/gem/README.md).
#pragma once

#include <cstdint>
#include <string>

#include "stations/gem/equipment.h"
#include "stations/gem/gem300/carriers.h"
#include "stations/gem/gem300/control_jobs.h"
#include "stations/gem/gem300/load_ports.h"
#include "stations/gem/gem300/performance.h"
#include "stations/gem/gem300/process_jobs.h"
#include "stations/gem/gem300/substrates.h"

namespace cohort::gem {

/// The event of transition n is the first one plus n. Its data variables begin 50 above.
inline constexpr std::uint64_t kJobEvents = 4000;
inline constexpr std::uint64_t kPortEvents = 8700;
inline constexpr std::uint64_t kCarrierEvents = 8800;
inline constexpr std::uint64_t kSubstrateEvents = 9000;
inline constexpr std::uint64_t kControlJobEvents = 9400;
inline constexpr std::uint64_t kPerformanceEvents = 11600;
inline constexpr std::uint64_t kFirstVariable = 50;

class Gem300 {
 public:
  /// Requires: `equipment` outlives this, and has no variables, events or objects of these numbers
  /// and names. The hooks on_change of all parts are taken.
  explicit Gem300(Equipment& equipment);
  Gem300(const Gem300&) = delete;
  Gem300& operator=(const Gem300&) = delete;

  LoadPorts ports;
  Carriers carriers;
  ProcessJobs jobs;
  ControlJobs control_jobs;
  Substrates substrates;
  Performance performance;

  /// Reports to the host that a process job has come that far (S16F7): that it is complete, for all
  /// before is reported with its transitions. `outcome`: not done if it was stopped or aborted. The
  /// effects are noted, as by Equipment::note().
  void alert(const std::string& job, Milestone milestone, const Outcome& outcome = {});
  /// Reports the job's state to it (S16F9).
  void report(const ProcessJob& job);

 private:
  void add_messages();
  void add_objects();
  void add_port_events();
  void add_carrier_events();
  void add_job_events();
  void add_control_job_events();
  void add_substrate_events();
  void add_performance_events();

  Equipment& equipment_;
};

}  // namespace cohort::gem
