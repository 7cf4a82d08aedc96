/// Tracks each wafer through the jobs that the tools actually ran, using the simulator's reference
/// clock. Implements the checkers `route`, `history`, `location`, `dedication`, `rework` and
/// `timed-wait` (tests/plant_sim/README.md), and passes each wafer to ProcessJudge and
/// QueueTimeJudge.
#pragma once

#include <deque>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "services/clients/scheduling/api.h"
#include "services/plant_book/types/command.h"
#include "tests/plant_sim/process_judge.h"
#include "tests/plant_sim/queue_time_judge.h"

namespace cohort::plant_sim {

class WaferJudge {
 public:
  WaferJudge(Context& context, Floor& floor) : context_(context), floor_(floor) {}

  void on_start(const PhysicalJob& job, const dispatch::Book& book);
  void on_end(const PhysicalJob& job);
  /// Records a command before it is sent.
  void on_command(std::uint64_t id, const dispatch::Command& command, const dispatch::Book& book);
  /// Gives the wafers a waiver whose step numbers refer to `route`.
  void waive(const std::vector<std::string>& names, const stations::PlantModel& model,
             const stations::Route& route, const Waiver& waiver);
  void on_refusal(std::uint64_t id);
  /// Records any outcome of a command, including a timeout.
  void on_answer(std::uint64_t id, bool is_confirmed);
  void on_confirmation(std::uint64_t id);
  /// Records the steps that a confirmed import names, so that their queue-time limits are checked.
  void on_import(const dispatch::ImportLots& command, const dispatch::Book& book);
  /// Records new wafers, route edits and automatic holds.
  void observe(const dispatch::Book& book);
  /// Calls observe() if the model has changed. An edit must be seen at once, because a lot may
  /// finish under the new rules before the next periodic check.
  void observe_model(const dispatch::Book& book);
  /// Records the holds for rework limits, and the holds that a pending release may end.
  void observe_holds(const dispatch::Book& book);
  /// Stops tracking the wafers of which neither the plant nor a tool may know what happened after
  /// `since`.
  void on_data_loss(Duration since);
  /// Exempts a wafer from all checkers.
  void stop_following(const std::string& name, const char* reason) {
    stop_following(wafer(name), reason);
  }
  /// Records that an undo has moved a job to the pass that it now names.
  void on_new_pass(const PhysicalJob& job);
  /// Returns true if one of the lot's wafers was in the plant at the last data loss.
  bool predates_data_loss(const dispatch::Book& book, const dispatch::Lot& lot);
  /// Ends the queue-time limits and dedications from the steps that wafers have completed so far.
  void forget_runs();

  /// Compares the final lot histories reported by the plant with the tools' job records.
  void check_histories(const std::vector<services::scheduling::LotDetail>& lots);
  QueueTimeJudge& queue_times() { return queue_times_; }

  /// Returns the wafer with this name, or null if it has never been seen.
  const TrackedWafer* find(const std::string& name) const {
    return wafers_.contains(name) ? &wafers_.at(name) : nullptr;
  }
  /// Returns the lot's actual area, or an empty string if no vehicle has moved the lot.
  std::string area_of(const dispatch::Book& book, const dispatch::Lot& lot);

 private:
  struct PendingRelease {
    dispatch::ReleaseHold command;
    Duration until{0};  ///< The command has no effect after this time.
  };
  using History = std::span<const services::scheduling::LotDetail::Step>;

  TrackedWafer& wafer(const std::string& name);
  void stop_following(TrackedWafer& each, const char* reason);
  void observe_route(TrackedWafer& each, const stations::Route& route, const dispatch::Book& book);
  /// Finds the route of a wafer that shipped before it was ever seen. Without vehicles, a lot
  /// finishes at once if sampling skips all its steps.
  void assume_route(TrackedWafer& each, const std::string& product);
  /// Switches a shipped wafer to its new route if a route change sent it straight to the exit.
  /// Without vehicles, the lot finishes before the judge can observe the new route.
  void follow_change_to_exit(TrackedWafer& each);
  void renumber_steps(TrackedWafer& each, const stations::Route& route,
                      const stations::PlantModel& model);
  void observe_resist_limit(const dispatch::Book& book, const dispatch::Lot& lot);
  void record_lot_command(std::uint64_t id, const dispatch::Command& command,
                          const dispatch::Book& book, const std::string& lot);
  void record_merge(std::uint64_t id, const dispatch::MergeLot& merge, const dispatch::Book& book);
  /// Checks that the rules and commands lead the wafer to `step`. Returns the ways that do.
  std::vector<RoutePath> go_to(TrackedWafer& each, std::uint16_t step, const std::string& place);
  void start_step(TrackedWafer& each, const PhysicalJob& job);
  void check_wait(const TrackedWafer& each, const PhysicalJob& job,
                  const std::vector<RoutePath>& paths);
  void check_dedication(const TrackedWafer& each, const PhysicalJob& job);
  void check_rework_limit(const TrackedWafer& each, std::uint16_t step);
  void complete_step(TrackedWafer& each, const PhysicalJob& job, std::size_t index);
  void check_port(const PhysicalJob& move, const dispatch::Book& book);
  /// Checks that a history has no gaps, and gives a reason for each skipped step.
  void check_skips(const TrackedWafer& each, History history);
  /// Checks a wafer's step history. `step_count` is the number of the lot's own steps that included
  /// the wafer.
  void check_steps(TrackedWafer& each, const services::scheduling::LotDetail& lot,
                   std::int64_t step_count, bool is_shipped);

  Context& context_;
  Floor& floor_;
  ProcessJudge process_{context_};
  QueueTimeJudge queue_times_{context_};
  std::map<std::string, TrackedWafer> wafers_;
  std::map<std::string, std::string> ports_;  ///< Current load port of each lot that is on a port.
  stations::PlantModel observed_model_;
  std::uint64_t observed_life_ = 0;
  std::map<std::string, stations::Route> observed_routes_;      ///< Keyed by lot.
  std::multimap<std::string, stations::Route> product_routes_;  ///< All versions, by product.
  /// Requested start steps, keyed by command ID.
  std::multimap<std::uint64_t, LotStep> start_steps_;
  /// The old and new route of each route change whose next step is the exit, keyed by command ID.
  std::map<std::uint64_t, std::pair<stations::Route, stations::Route>> changes_to_exit_;
  std::deque<PhysicalJob> imported_runs_;  ///< Steps that ran before their lots were imported.
  std::map<std::uint64_t, PendingRelease> releases_;  ///< Keyed by command ID.
};

}  // namespace cohort::plant_sim
