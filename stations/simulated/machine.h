/// A simulated station: load, set-up, processing, unload on plant time (a machine), or empty
/// travel, pick-up, travel and drop (the transporter).
///
/// It remembers the keys and the steps of lots that it has started, at least of the last 40,000
/// jobs, and refuses to start any of them again, also after the death of the caller. A job can
/// stand aside, its wafers in their carriers, until its host lets it go on: meanwhile the machine
/// is free for others. Pure: the plant time is handed in; never goes back. Invariants: one job at a
/// time, or two in a cascade; a key is in the memory before "started" is reported.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "stations/equipment.h"
#include "stations/job_plan.h"
#include "stations/simulated/bake_plate.h"
#include "stations/simulated/measurement_model.h"
#include "stations/simulated/upkeep.h"

namespace cohort::stations {

/// What must be on disk before a start is answered; restore() takes it back.
struct JobRecord {
  Job job;
  PlantTime started_ms = 0;
  JobPlan plan;
  std::optional<double> measured = std::nullopt;
  PlantTime stood_ms = 0;               ///< while the station was down, or the job stood aside
  JobState end = JobState::kCompleted;  ///< what it comes to
  /// It stands aside once it has been worked on for so long.
  std::optional<PlantTime> aside_ms = std::nullopt;
  bool awaits_start = false;  ///< after its set-up it stands aside until its host starts it
  bool is_follower = false;   ///< True if the job entered while another one was inside.
  MeasurementPlan measurement = {};

  PlantTime before_process() const { return plan.load + plan.setup; }
  /// When the machine is free of it.
  PlantTime off_machine() const { return started_ms + stood_ms + aside_ms.value_or(plan.total()); }
  bool operator==(const JobRecord&) const = default;
};

/// What a machine has to know of jobs that it remembers no more.
struct EarlierJobs {
  std::uint64_t started = 0;
  std::uint64_t duplicates_refused = 0;
  Tooling tooling;
};

enum class MachinePhase : std::uint8_t { kIdle, kLoad, kSetup, kProcess, kUnload };
/// "idle", "load", "setup", "process", "unload".
std::string_view to_string(MachinePhase phase);

/// Where in its job a machine is.
struct MachineMoment {
  MachinePhase phase = MachinePhase::kIdle;
  double progress = 0;   ///< of the phase, 0 to 1
  std::string recipe;    ///< of the job; empty: none
  double plate_off = 0;  ///< a track's, in degC
};

class Machine {
 public:
  explicit Machine(StationModel station) : station_(std::move(station)) {}
  /// One that has worked before: its last job left this behind.
  Machine(StationModel station, Tooling tooling)
      : station_(std::move(station)), tooling_(std::move(tooling)) {}

  /// Takes back one record of an earlier life, oldest first, before the first start.
  /// What it could do then it need not be able to do now: the plant file may have changed.
  /// Errors: kCorrupt (a key twice, a step of a lot twice, jobs that overlap).
  Result<void> restore(const JobRecord& record);
  /// Takes back one refusal of an earlier life.
  void restore_refusal(const std::string& key);
  /// All that it has done up to now, for a memory that begins here.
  EarlierJobs summary() const { return {jobs_started(), duplicates_refused_, tooling_}; }
  /// Takes back a summary, between the records of the jobs before and after it, if these are
  /// still known.
  void restore_summary(const EarlierJobs& earlier);

  /// Returns true if the machine is up and is either empty or lets the job follow a cascading one.
  /// The host is responsible for the cascade interval. Requires: advance() is up to date.
  bool can_accept(const Job& job) const;
  /// Never fails: refusals are outcomes.
  StartReply start(const Job& job, PlantTime now);
  JobStatus query(const std::string& key) const;
  /// Returns the answer to Equipment::read_records(). The caller sets `memory_since_ns`.
  StationRecords export_records() const;

  /// From now on it fails and is maintained as its family is.
  void begin_upkeep(PlantTime now, std::uint64_t seed);

  /// The station is down until it is repaired: it takes no job, and what is on it goes on then.
  /// Requires: advance(now) has been called. False: it was so already.
  bool fail(const Outage& outage);
  bool fail(PlantTime now) { return fail(Outage{Downtime::kFailure, now}); }
  bool repair(PlantTime now);
  const std::optional<Outage>& outage() const { return outage_; }

  /// Its measurements are off from now on, until it is calibrated; a restart calibrates.
  void set_drift(bool drifts) { drifts_ = drifts; }

  /// A track's: see BakePlate::set_off().
  void set_plate_off(double degrees, PlantTime now) { plate_.set_off(degrees, now); }
  double plate_off(PlantTime now) const { return plate_.off_at(now); }

  // ---- a host's commands. Requires: advance(now) has been called.

  /// Suspends a job after `worked_ms` of work. Returns false if the job is not in the tool.
  bool set_aside(const std::string& key, PlantTime worked_ms);
  /// After its set-up the job stands aside until take_up() starts it. False: as set_aside().
  bool await_start(const std::string& key);
  /// A job that stands aside, or is to, goes on. False: it does neither, or the machine is not
  /// free.
  bool take_up(const std::string& key, bool starts, PlantTime now);
  /// The job is over as soon as it has been processed for so long and is unloaded; `end`: kStopped
  /// or kAborted. One that stands aside is over at once: its completion is returned. Requires: it
  /// is not over.
  std::optional<EquipmentEvent> end_early(const std::string& key, JobState end,
                                          PlantTime process_ms, PlantTime now);
  /// Those that are not over, on the machine or aside, oldest first.
  std::vector<std::string> open_jobs() const;
  /// Null: it is over, or never was.
  const JobRecord* open_job(const std::string& key) const;
  /// Also of one that is over. Null: it never was, or is forgotten.
  const JobRecord* record(const std::string& key) const;
  /// For how long the job has been worked on.
  PlantTime worked(const JobRecord& record, PlantTime now) const;

  /// A vehicle's job is to end early, as Equipment::withdraw() says. Requires: advance(now) has
  /// been called. False without a change: it is over or has its carriers.
  bool withdraw(const std::string& key, PlantTime now);
  /// The vehicle's place once it is free.
  const std::string& position() const;
  /// The areas that a vehicle has come to with its last job, in their order.
  std::vector<std::string> areas_reached(PlantTime now) const;
  /// When there is one more; none: it stands, or has no further to go.
  std::optional<PlantTime> next_area(PlantTime now) const;
  /// In a stocker.
  const std::vector<std::string>& carriers() const { return tooling_.carriers; }

  /// What has happened up to `now` and was not reported before, oldest first: jobs that completed,
  /// outages that began and ended.
  std::vector<EquipmentEvent> advance(PlantTime now);
  /// When advance() has something to say; empty: never.
  std::optional<PlantTime> next_event() const;

  MachineMoment moment(PlantTime now) const;
  /// Returns the oldest job inside the machine, or null if it is idle.
  const JobRecord* running() const;
  /// Returns the jobs inside the machine, oldest first.
  std::vector<const JobRecord*> jobs_inside() const;
  bool is_inside(const JobRecord& record) const;
  /// The record of the last job started; null: none yet.
  const JobRecord* last_started() const;
  /// Of the jobs that it remembers, oldest first.
  std::span<const JobRecord> records() const { return records_; }
  const StationModel& station() const { return station_; }
  std::uint64_t duplicates_refused() const { return duplicates_refused_; }
  std::uint64_t jobs_started() const { return forgotten_ + records_.size(); }

 private:
  /// A lot, its step, and how often it had been sent back.
  using LotStep = std::tuple<std::string, std::uint16_t, std::uint16_t>;

  /// Its jobs change where carriers are, not what is in them.
  bool carries() const { return station_.moves() || station_.stores(); }
  StartReply refuse(const Job& job, StartOutcome outcome, std::string reason);
  std::optional<std::string> duplicate_reason(const Job& job) const;
  void remember(JobRecord record);
  void forget_older_half();
  bool is_open(std::size_t record) const;
  JobRecord* changeable(const std::string& key);
  /// Returns the index of the job that leaves the machine first. Requires: a job is inside.
  std::size_t next_to_leave() const;
  /// Removes the jobs that have ended or been suspended by `now`, and appends their completions.
  void unload_until(PlantTime now, std::vector<EquipmentEvent>& completions);
  EquipmentEvent close(std::size_t record);
  BakeTrace baked(const JobRecord& record) const;
  std::optional<PlantTime> running_until() const;
  /// The next step of its upkeep, if no job runs before; a time that has passed counts as now.
  std::optional<Outage> next_outage() const;

  StationModel station_;
  std::uint64_t forgotten_ = 0;                ///< jobs started before those in records_
  std::vector<JobRecord> records_;             ///< at most limits::kJobsRemembered
  std::map<std::string, std::size_t> by_key_;  ///< into records_
  std::set<LotStep> lot_steps_;
  std::map<std::string, std::uint32_t> refusals_;  ///< duplicates refused, by key
  std::uint64_t duplicates_refused_ = 0;
  std::vector<std::size_t> open_;     ///< records_ that are not over
  std::vector<std::size_t> inside_;   ///< The open jobs inside the machine, at most two.
  std::vector<EquipmentEvent> late_;  ///< over before advance() was called for them
  Tooling tooling_;
  std::vector<Waypoint> waypoints_;  ///< of a vehicle's last job
  std::optional<Outage> outage_;
  std::optional<Upkeep> upkeep_;
  PlantTime idle_since_ = 0;
  bool drifts_ = false;
  BakePlate plate_;
};

}  // namespace cohort::stations
