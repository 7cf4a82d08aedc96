/// The users of a plant with the feature `two-person`.
#pragma once

#include "services/clients/operators/api.h"
#include "tests/plant_sim/cluster.h"

namespace cohort::plant_sim {

struct Users {
  static constexpr const char* kEngineerName = "alice";

  services::operators::Person engineer;  ///< Sends all commands. Anonymous until logged in.
  services::operators::Person approver;
};

/// Adds both users to an open plant, and logs them in. The arguments must outlive the task.
task::Task<Result<Users>> add_users(Context* context, client::Process* process);

}  // namespace cohort::plant_sim
