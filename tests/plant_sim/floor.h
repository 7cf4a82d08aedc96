/// The simulated fab floor: `Machine` instances and a job log that is unaffected by injected
/// faults.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "stations/simulated/fleet.h"
#include "tests/plant_sim/context.h"
#include "tests/plant_sim/manual_line.h"

namespace cohort::plant_sim {

/// A carrier's contents as recorded by the plant at the time of a start request. Operators load
/// carriers as instructed, so `wafers` matches what a tool's ID reader would report.
struct Carrier {
  std::string lot;
  std::vector<std::string> wafers;
  std::string area;
  stations::Route route;
  /// True for test wafers that are dedicated to the job's tool, which may then be in `engineering`.
  bool is_tool_test = false;
  std::string mask;  ///< The mask that the step calls for, if any.
  /// IDs of the material batches that an operator has used, by the material's name.
  std::map<std::string, std::string> batches;
  std::vector<Reading> readings;  ///< The values that an operator measures after the step.
};

struct PhysicalJob {
  stations::Job job;
  std::uint64_t order = 0;  ///< Order ID, or zero for a stocker job.
  dispatch::Supplies supplies;
  /// Vehicle position recorded in the book, or empty if none is recorded.
  std::string vehicle_area;
  std::vector<Carrier> carriers;
  Duration sent_at{0};
  /// Time of the last unsuccessful start request with this job key, or zero if there was none.
  Duration previously_sent_at{0};
  Duration ended_at{0};
  stations::JobState state = stations::JobState::kRunning;
  /// The job's key at the `Machine`, or empty while the job is in a tool's queue.
  std::string run_key;
  std::map<std::uint8_t, double> values;        ///< Values that a dialect tool measures, by slot.
  std::optional<double> measured;               ///< The lot's mean, once the job is complete.
  std::optional<stations::Measurement> limits;  ///< Unset if the tool measures nothing.

  bool reports_wafers = false;  ///< True if a dialect tool reports each wafer's result.
  std::map<std::string, stations::WaferOutcome> bad_wafers;  ///< Failed and skipped ones, by name.
  /// The bad wafers that have gone on without a waiver. ProcessJudge fills this in.
  mutable std::set<std::string> unwaived_wafers;

  bool is_manual = false;  ///< True at a manual tool, where each lot of a batch has its own job.
  /// Time at which an operator asked to start a manual job. The plant approved it some time later.
  Duration requested_at = Duration::max();
  Duration planned_end{0};    ///< Set only for a manual job.
  bool awaits_entry = false;  ///< True until the track-out that creates the job's run is confirmed.
  std::uint64_t run_id = 0;   ///< ID of the run: that of the order, or one that a track-out chose.

  bool is_move() const { return !job.to.empty(); }
  bool measures() const {
    return limits || std::ranges::any_of(
                         carriers, [](const Carrier& each) { return !each.readings.empty(); });
  }
  /// Returns the carrier that holds a wafer. Requires: the wafer is in the job.
  const Carrier& carrier_with(const std::string& wafer) const;
  /// Returns the IDs of the materials that touch the wafers of one of the job's carriers.
  std::set<std::string> materials_of(const Carrier& carrier) const;
};

/// A tool, vehicle, transfer controller or stocker.
struct Tool {
  stations::StationModel model;
  std::optional<stations::Machine> machine;
  std::optional<stations::Fleet> fleet;  ///< Used instead of `machine` for a transfer controller.
  std::map<std::string, std::string> recipes;
  std::int64_t memory_since_ns = 1;
  /// True for a third-party tool, which uses one persistent link, reports no timestamps and
  /// discards finished jobs.
  bool is_third_party = false;
  bool has_dialect = false;  ///< True for a third-party tool that is reached through SECS/GEM.
  /// True if the tool lost its job records when a model edit was undone, for example by a power
  /// failure. The plant may still expect those records.
  bool is_reinstalled = false;
  /// True if the tool has ever been offline, reconfigured or without its job records.
  bool may_lack_records = false;
  std::vector<Duration> erased_at;  ///< Times at which the tool lost its job records.
  bool was_manual = false;          ///< True if the tool is manual, or ever was.
  bool is_manual = false;
  std::vector<Duration> switched_at;    ///< Times at which the tool was connected or disconnected.
  bool has_run_other_material = false;  ///< True after the fault `operator-run`.
  bool is_reachable = true;
  bool is_failed = false;
  /// If true, the tool stays down until an alarm requests its repair.
  bool awaits_technician = false;
  Duration lossy_until{0};

  std::span<stations::Machine> machines();
  stations::JobStatus query(const std::string& key) const;
};

class Floor {
 public:
  Floor(Context& context, const stations::PlantModel& model);

  /// Installs and reconfigures stations to match the model. Existing stations keep their job
  /// histories.
  void install(const stations::PlantModel& model);
  /// Fetches the masks and supplies for the jobs in `book`. A later edit does not change a mask.
  void fetch_materials(const dispatch::Book& book);
  /// Advances all stations to the current time.
  void poll();
  /// Advances the station to the current time and returns it.
  Tool& tool(const std::string& name);
  /// Returns the current station time, which uses a different epoch than plant time.
  PlantTime clock() const;

  /// Captures a job's details at the time its start request is sent.
  PhysicalJob prepare(const stations::Job& job, const dispatch::Book& book, std::uint64_t order);
  stations::StartReply start(const PhysicalJob& job);
  /// Starts a lot's next step at a manual tool, with or without a track-in.
  PhysicalJob& start_by_hand(const dispatch::Book& book, const dispatch::Lot& lot,
                             const std::string& station, Duration requested_at);
  /// Accepts a job into a dialect tool's queue, even if it is a duplicate. The checkers count this
  /// as the job's start. Returns null if the tool cannot run the job.
  PhysicalJob* enqueue(const PhysicalJob& job);
  /// Runs a queued job. Returns null, and aborts the job, if the machine refuses it.
  const stations::JobRecord* begin(PhysicalJob& job);
  /// Aborts a job if it is still queued.
  void cancel(PhysicalJob& job);
  void cancel(const std::string& key);

  void set_failed(const std::string& name, bool failed);
  void repair(const std::string& name);
  /// Aborts the tool's current job. Returns false if there is none.
  bool abort_job(const std::string& name);
  /// Aborts a queued or running job at the host's request, which somebody must have asked for.
  void abort_for_host(PhysicalJob& job);
  void erase_memory(const std::string& name);
  /// Simulates the manual removal of a lot, which prevents job `key` from starting. If the lot's
  /// job is at a failed station, aborts the job. Returns false while an operational station is
  /// handling the lot.
  bool take_out(const std::string& lot, const std::string& key);

  bool is_busy(const std::string& station) const;
  bool is_in_tool(const std::string& lot) const;
  /// Returns the last job with this key, or null.
  PhysicalJob* find_job(const std::string& key);
  /// Returns all process and transfer jobs, ordered by start time.
  const std::deque<PhysicalJob>& jobs() const { return jobs_; }

  /// The lots for which somebody has requested an abort at a connected tool.
  std::set<std::string> lots_to_abort;
  std::set<std::string> manual_texts;  ///< The texts of people's messages that tools have received.

  /// Called for each start request that reaches a station, even if it is then refused.
  std::function<void(const PhysicalJob&)> on_request;
  std::function<void(const PhysicalJob&)> on_start;
  std::function<void(const PhysicalJob&)> on_end;

 private:
  void rebuild(Tool& tool, bool keep_memory);
  void end(PhysicalJob& job, stations::JobState state, Duration at);

  Context& context_;
  stations::PlantModel model_;
  std::vector<stations::PlantModel> earlier_models_;
  std::map<std::string, Tool> tools_;
  std::deque<PhysicalJob> jobs_;
  std::vector<PhysicalJob*> running_;
  std::map<std::string, Duration> last_sent_;  ///< Time of the last start request, by job key.
  /// The mask of each open job, by order and lot.
  std::map<std::pair<std::uint64_t, std::string>, std::string> ordered_masks_;
  /// The reticle and bottle of each order. A start request can arrive after its order was closed.
  std::map<std::uint64_t, dispatch::Supplies> ordered_supplies_;
  std::set<std::string> keys_without_carrier_;
  std::uint64_t run_count_ = 0;
};

std::vector<std::string> wafer_names(const dispatch::Book& book, const dispatch::Lot& lot);

}  // namespace cohort::plant_sim
