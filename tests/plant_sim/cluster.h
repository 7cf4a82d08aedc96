/// The hosts of a simulated plant and their processes. This class emulates the operating system and
/// systemd. The real remote execution service starts and restarts the real services.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "platform/client/process.h"
#include "platform/sim/turns.h"
#include "sensors/runs/run.h"
#include "sensors/store/memory_store.h"
#include "services/running/member/service_member.h"
#include "services/running/remote_execution/program_runner.h"
#include "services/running/scheduling/state/state.h"
#include "services/running/scheduling/storage/lot_archive.h"
#include "tests/plant_sim/dialects/dialect_tools.h"
#include "tests/plant_sim/floor.h"
#include "tests/plant_sim/host_files.h"
#include "tests/plant_sim/models.h"

namespace cohort::services::gateways {
class MesGateway;
}

namespace cohort::services::station_service {
class ToolRelay;
struct StationLink;
}  // namespace cohort::services::station_service

namespace cohort::plant_sim {

namespace scheduling = services::scheduling;

/// Name of the client program that sends operator commands. Each host runs one instance.
inline constexpr const char* kTerminal = "terminal";
inline constexpr const char* kMesToken = "token";

/// A simulated process on a host. Destroying this object is equivalent to SIGKILL.
struct Program {
  Program(sim::World& world, SiteId its_site, std::string its_name, std::uint64_t its_pid);
  ~Program();

  /// Keeps an object alive until the process ends.
  template <typename T>
  T& keep(std::shared_ptr<T> part) {
    parts.push_back(part);
    return *part;
  }
  bool is_responsive() const { return is_ready && port->open() && !port->hung(); }

  SiteId site;
  std::string name;
  std::uint64_t pid;
  std::shared_ptr<sim::ClientPort> port;
  task::Scheduler scheduler;
  std::shared_ptr<sim::Turns> turns;
  std::unique_ptr<client::Process> process;
  std::vector<std::shared_ptr<void>> parts;
  /// Equipment links, keyed by station name.
  std::map<std::string, std::shared_ptr<stations::Equipment>> links;
  std::map<std::string, std::shared_ptr<DialectClient>> dialect_clients;
  std::shared_ptr<services::station_service::ToolRelay> relay;
  bool is_ready = false;
  Duration ready_at{0};
  bool must_exit = false;
  const scheduling::SchedulingState* state = nullptr;  ///< Set only for the scheduling service.
  const scheduling::LotArchive* archive = nullptr;     ///< Set only for the scheduling service.
  services::gateways::MesGateway* gateway = nullptr;   ///< Set only for the MES gateway.
};

class Cluster {
 public:
  Cluster(Context& context, Floor& floor, PlantFile file);

  /// Reaps exited processes and starts the processes that systemd would start.
  void poll();
  /// Kills a process.
  /// Requires: the caller is not a task of that process or of its children.
  void kill(std::uint64_t pid);
  /// Powers off a host. Calls can be nested: the host restarts once every power_off() is matched by
  /// a power_on().
  void power_off(SiteId site);
  void power_on(SiteId site);
  /// Records that a host is cut off from the others until the given time.
  void mark_isolated(SiteId site, Duration until) {
    isolated_until_[site] = std::max(isolated_until_[site], until);
  }
  /// Replaces the plant file on all hosts.
  void write_plant_file(stations::PlantModel model);
  /// Lists the tools that were added since `backup` in the plant file, as the manual requires
  /// before a restore.
  void list_added_tools(stations::PlantModel backup);

  /// What the engineer knows about the model changes that a data loss may have erased.
  struct LostEdits {
    stations::PlantModel model;  ///< The engineer's own copy of the plant file.
    Duration since;              ///< Changes before this time are safe.
  };
  /// Updates lost_edits(). Call it just before a data loss.
  void keep_current_model(Duration lost_since);
  const std::optional<LostEdits>& lost_edits() const { return lost_edits_; }

  /// Returns the hosts that run services, which excludes the witness.
  const std::vector<SiteId>& hosts() const { return hosts_; }
  const std::vector<std::string>& services() const { return services_; }
  DialectTools& dialects() { return dialects_; }
  /// Returns the sensor history that the charts service reads. Faults do not affect it.
  sensors::Store& history() { return *history_; }
  /// Returns the runs that scheduling has sent to the sensors group, by name.
  const std::map<std::string, sensors::Run>& runs() const { return runs_; }
  HostFiles& files(SiteId site) { return files_[site]; }
  /// Returns the responsive processes with the given name, oldest first.
  std::vector<Program*> find(std::string_view name) const;
  /// Returns the process with this PID, or null if it has exited.
  Program* find(std::uint64_t pid) const;
  /// Returns true if every service has a responsive member on every host.
  bool is_complete() const;
  /// Returns the last time at which a process ended.
  Duration last_exit() const { return last_exit_; }

  /// Returns the most up-to-date state among the active scheduling members, or null if there is
  /// none. Avoids isolated members, which may have applied commands that will be lost.
  const scheduling::SchedulingState* live_state() const;
  /// Returns the lot's notes that the member with live_state() has archived so far.
  std::vector<dispatch::LotNote> archived_notes(const dispatch::Lot& lot) const;
  /// Returns live_state() if available, otherwise the last known state.
  const scheduling::SchedulingState& state() const;
  const dispatch::Book& book() const { return state().book().book(); }

 private:
  class Runner;

  std::uint64_t launch(SiteId site, const std::string& name);
  void start_service(Program& program);
  void start_remote_execution(Program& program);
  void start_recorder(Program& program);
  void start_scheduling(Program& program);
  void start_station_service(Program& program);
  void start_mes_gateway(Program& program);
  services::MemberOptions member_options(const Program& program);
  NetworkNode network_node(Program& program);
  services::station_service::StationLink connect(Program& program, const std::string& station);

  Context& context_;
  Floor& floor_;
  PlantFile file_;
  Duration file_modified_{};  ///< Virtual time of the last edit to the plant file.
  std::optional<LostEdits> lost_edits_;
  std::vector<SiteId> hosts_;
  std::vector<std::string> services_;
  std::map<SiteId, HostFiles> files_;
  std::map<SiteId, int> power_cuts_;
  std::map<SiteId, Duration> isolated_until_;
  std::map<SiteId, std::vector<services::remote_execution::Ended>> ended_;
  scheduling::SchedulingState last_state_;
  DialectTools dialects_{context_, floor_};
  std::shared_ptr<sensors::MemoryStore> history_ = std::make_shared<sensors::MemoryStore>();
  std::map<std::string, sensors::Run> runs_;
  Duration last_exit_ = Duration::min();
  std::uint64_t last_pid_ = 0;
  /// The members of scheduling, oldest first. live_state() reads them after every event.
  std::vector<const Program*> schedulers_;
  std::map<std::uint64_t, std::unique_ptr<Program>> programs_;  ///< Keyed by PID.
};

}  // namespace cohort::plant_sim
