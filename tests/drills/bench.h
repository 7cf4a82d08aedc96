/// What a drill works with: a running plant, and eyes on its lots and stations.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "deploy/driver/child_process.h"
#include "deploy/driver/disturbances.h"
#include "deploy/driver/observer.h"
#include "deploy/driver/options.h"
#include "platform/task/task.h"
#include "services/clients/scheduling/api.h"

namespace cohort::drills {

/// A job that a station has begun.
struct RunningJob {
  std::string station;
  std::vector<std::string> lots;
  std::int64_t order = 0;
};

class Bench {
 public:
  /// Requires: all outlive the bench.
  Bench(deploy::Options& options, deploy::Tools tools, deploy::ChildProcesses& children);

  deploy::Observer observer;
  deploy::Disturbances disturbances;
  deploy::PlantRunner& runner() { return tools_.runner; }
  /// Where a coordinator is killed next.
  void kill_at(std::string phase) { options_.kill_at = std::move(phase); }

  /// Ready to take commands, with all members there.
  task::Task<Result<void>> begin();
  /// All lots are out of the plant, and what became of each is in the record.
  task::Task<Result<void>> end();

  task::Task<Result<void>> pause(Duration duration);
  /// Waits until so many lots are finished, and releases queue-time holds meanwhile.
  task::Task<Result<void>> until_finished(std::int64_t lots);
  /// With what was done to it.
  task::Task<Result<services::scheduling::LotDetail>> ask_lot(std::string name);
  /// The first job that a station (`at`; empty: any) is seen to work on.
  task::Task<Result<RunningJob>> until_a_job_runs(std::string at = "");
  /// The first move that a vehicle remembers to have begun.
  task::Task<Result<RunningJob>> until_a_move_runs();
  /// Returns whether scheduling still lists the order.
  task::Task<Result<bool>> is_order_open(std::int64_t order);
  /// The site whose member coordinates the coat at that station.
  task::Task<Result<SiteId>> coordinator_at(std::string station);
  /// Until others have taken over what a member at that site coordinated.
  task::Task<Result<void>> until_taken_over_from(SiteId site);
  /// Until a message has come from which on a station's link is cut (cut_from()).
  task::Task<Result<void>> until_a_link_is_cut();
  /// Whether the site says itself that it serves.
  task::Task<Result<bool>> serves(SiteId site);
  /// A site that was cut off, and no longer is, begins a new life: until its services run again.
  /// `services`: what PlantRunner::let_services_end() returned.
  task::Task<Result<void>> until_back(SiteId site, pid_t services);
  /// The host fails and comes back with an empty disk, but for what the drill is judged by. Returns
  /// once the plant says that the site has everything again.
  task::Task<Result<void>> replace_disk(SiteId site);
  /// Lots with an order of unknown outcome, once there are any.
  task::Task<Result<std::vector<std::string>>> until_an_outcome_is_unknown();
  /// Until the alarm is in that state; empty: there is none of this name.
  task::Task<Result<void>> until_alarm(std::string alarm, std::string state);
  /// Runs the command `cohort` as an operator does. Errors: its exit code was not 0.
  task::Task<Result<void>> run_command(std::vector<std::string> words);
  /// Gives a station a remote command, as its own host does. It serves one at a time: tries again.
  task::Task<Result<void>> tell_station(std::string station, std::string command);

  /// Another piece of equipment answers at the station's port for a while. Requires: the station
  /// does not run.
  task::Task<Result<void>> put_another_in_place_of(std::string station, Duration duration);

 private:
  /// Releases the holds for an exceeded queue time, and no others. At a drill's clock factor the
  /// limits are about a second of real time, which a busy machine does not always meet.
  task::Task<void> release_queue_time_holds();
  /// Errors: its exit code was not 0. `output`: where it writes to; empty: with all the others.
  task::Task<Result<void>> run_program(std::string program, std::vector<std::string> words,
                                       std::filesystem::path output = {});

  deploy::Options& options_;
  deploy::Tools tools_;
  deploy::ChildProcesses& children_;
};

}  // namespace cohort::drills
