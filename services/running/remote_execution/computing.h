/// Runs one-shot, host-independent computations at idle priority.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "platform/client/process.h"
#include "services/running/remote_execution/program_runner.h"

namespace cohort::services::remote_execution {

class Computing {
 public:
  /// Binds kComputeEntry.
  /// Requires: called before process.connect(); both arguments outlive this object.
  Computing(client::Process& process, ProgramRunner& runner);

  void add(Registered program) { programs_.emplace(program.service, std::move(program)); }
  /// Handles a process exit. Returns false if the process was not a computation.
  bool has_ended(const Ended& ended);

  bool is_running() const { return !running_.empty(); }

 private:
  task::Task<void> serve(client::Delivery request);
  task::Task<Result<client::Message>> answer_to(const client::Message& message);

  client::Process& process_;
  ProgramRunner& runner_;
  std::map<std::string, Registered> programs_;
  /// Computations and their exit status, keyed by Unix PID.
  std::map<std::uint64_t, std::optional<Ended>> running_;
};

}  // namespace cohort::services::remote_execution
