/// One process's connection to one station. Requests and replies can be late or lost. A request
/// that was sent still arrives if the process dies.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "platform/task/scheduler.h"
#include "stations/equipment.h"
#include "tests/plant_sim/floor.h"

namespace cohort::plant_sim {

/// Describes a job from the plant's present state; see Floor::prepare().
using PrepareJob = std::function<PhysicalJob(const stations::Job&)>;

/// Requires: the context, the floor and the scheduler outlive the link.
std::shared_ptr<stations::Equipment> connect_to_tool(Context& context, Floor& floor,
                                                     task::Scheduler& scheduler,
                                                     const std::string& name, PrepareJob prepare);

}  // namespace cohort::plant_sim
