/// The member of remote execution at one site: starts, stops, signals and lists registered
/// programs.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "platform/base/result.h"
#include "platform/client/process.h"
#include "platform/wire/values.h"
#include "services/clients/authorization/gate.h"
#include "services/clients/remote_execution/api.h"
#include "services/running/member/service_member.h"
#include "services/running/remote_execution/backup_watch.h"
#include "services/running/remote_execution/certificate_watch.h"
#include "services/running/remote_execution/computing.h"
#include "services/running/remote_execution/disk_watch.h"
#include "services/running/remote_execution/path_watch.h"
#include "services/running/remote_execution/program_runner.h"
#include "services/running/remote_execution/watchdog.h"
#include "services/running/restart/restart_plan.h"

namespace cohort::services::remote_execution {

class RemoteExecution {
 public:
  /// Requires: before process.connect(); process and runner outlive it.
  RemoteExecution(client::Process& process, MemberOptions options, std::vector<Registered> programs,
                  ProgramRunner& runner);

  /// Joins the group, then starts every registered program that is not on demand. Errors: those of
  /// ServiceMember::join.
  task::Task<Result<void>> start();

 private:
  struct Program {
    Registered registered;
    std::uint64_t unix_pid = 0;  ///< 0: does not run
    std::uint32_t starts = 0;
    bool stopped = false;  ///< on purpose: only a person starts it again
    WallTime started;
    Ended last_end;
    std::optional<RestartPlan> orphan = {};  ///< of a service
  };

  /// What a request is answered with; an error goes to its caller.
  using Answer = Result<client::Message> (RemoteExecution::*)(const client::Message& request);
  task::Task<void> serve(client::Delivery request, Answer answer);
  /// What operators passes on.
  Result<client::Message> pass(const client::Message& request);
  Result<client::Message> start_for(const client::Message& request);
  Result<client::Message> stop_for(const client::Message& request);
  Result<client::Message> signal_for(const client::Message& request);
  Result<client::Message> list(const client::Message& request);
  Result<client::Message> output_of(const client::Message& request);
  /// A person's request that did not come through operators. Errors: kRefused where it has to.
  Result<client::Message> directly(client::Message request, const char* command);
  /// Does it, and posts the news of it.
  Result<client::Message> carry_out(client::Message command);
  Result<Started> do_command(const Command& command);

  task::Task<void> watch();
  task::Task<void> watch_paths();
  /// Polls the disk space and the certificates.
  task::Task<void> watch_host();
  std::optional<std::vector<news::Standing>> standing() const;
  /// A service's oldest member has the others restarted (services/running/restart). If all are
  /// gone, only remote execution is left: each site starts its own again.
  task::Task<void> watch_orphans();
  void restart_orphan(Program& program, bool has_members);

  Result<Started> start_program(Program& program);
  Result<Started> signal_program(const std::string& service, const std::string& name);
  Result<Program*> find(const std::string& service);
  void collect();
  /// Starts the backup program if a backup is due.
  void schedule_backup();
  /// Returns the last line that a program has printed, or else its exit status.
  std::string describe_failure(const Program& program);
  ProgramRow describe(const Program& program) const;
  /// What a person's command can change of a program, for the audit trail.
  wire::Values values_of(const std::string& service) const;

  ServiceMember member_;
  operators::Gate gate_;  ///< of this process alone, as its programs are
  std::map<std::string, Program> programs_;
  std::vector<std::string> order_;  ///< of the first start
  ProgramRunner& runner_;
  Computing computing_;
  Watchdog watchdog_{member_, runner_};
  PathWatch paths_;
  CertificateWatch certificates_;
  DiskWatch disk_;
  std::optional<news::PlantAlarm> backup_alarm_;
  std::optional<BackupWatch> backups_;  ///< Unset if the site has no scheduled backups.
  bool has_seen_disk_ = false;
};

}  // namespace cohort::services::remote_execution
