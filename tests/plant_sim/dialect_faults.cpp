// Faults for plants with dialects. Each one waits until a tool is busy with one of the plant's
// jobs.
#include "services/clients/station_service/api.h"
#include "tests/plant_sim/faults.h"

namespace cohort::plant_sim {

bool Faults::at_busy_tool(Random& random, bool is_in_setup, const ToolAction& action,
                          int attempts) {
  if (!context_.scenario.has("dialects") || attempts == 0) return false;
  const Duration delay = random.duration_ms(1, 600);
  later(delay, [=, this]() mutable {
    std::vector<std::string> busy;
    for (const auto& [id, order] : cluster_.book().orders) {
      const auto setup = cluster_.dialects().setups().find(cluster_.state().key_of(id));
      if (setup == cluster_.dialects().setups().end()) continue;
      const bool is_running = cluster_.dialects().tool(order.station).is_running_plant_job();
      // Setups are brief, so a job that is waiting in the tool's queue is only the second choice.
      const bool is_waiting = !is_running && (!setup->second.is_complete || random.chance(0.2));
      if (is_in_setup ? is_waiting : is_running) busy.push_back(order.station);
    }
    if (busy.empty())
      return static_cast<void>(at_busy_tool(random, is_in_setup, action, attempts - 1));
    const std::string name = random.pick(busy);
    context_.trace("fault strikes {}", name);
    action(name, random);
  });
  return true;
}

void Faults::disconnect(const std::string& name, Duration length) {
  Tool& tool = floor_.tool(name);
  tool.is_reachable = false;
  tool.may_lack_records = true;
  later(length, [&tool] { tool.is_reachable = !tool.awaits_technician; });
}

bool Faults::drop_link(Random& random) {
  return at_busy_tool(random, random.chance(0.3), [this](const std::string& name, Random& choice) {
    disconnect(name, choice.duration_ms(200, 4'000));
  });
}

/// Aborts a job while the link is down, and lets an operator run other material.
bool Faults::abort_unseen(Random& random) {
  return at_busy_tool(random, false, [this](const std::string& name, Random& choice) {
    disconnect(name, choice.duration_ms(500, 3'000));
    floor_.abort_job(name);
    cluster_.dialects().tool(name).request_operator_run(choice.duration_ms(1'000, 12'000));
  });
}

bool Faults::run_other_material(Random& random) {
  return at_busy_tool(random, random.chance(0.7), [this](const std::string& name, Random& choice) {
    floor_.tool(name).has_run_other_material = true;
    cluster_.dialects().tool(name).request_operator_run(choice.duration_ms(500, 4'000));
  });
}

bool Faults::restart_tool(Random& random) {
  return at_busy_tool(random, random.chance(0.3), [this](const std::string& name, Random& choice) {
    floor_.erase_memory(name);
    disconnect(name, choice.duration_ms(200, 3'000));
  });
}

bool Faults::kill_link_owner(Random& random) {
  return at_busy_tool(random, random.chance(0.4), [this](const std::string& name, Random&) {
    const auto kind = floor_.tool(name).model.family.kind;
    for (const Program* const member : cluster_.find(services::station_service::owner_of(kind))) {
      const auto client = member->dialect_clients.find(name);
      if (has_data_fault_ || client == member->dialect_clients.end() ||
          !client->second->owns_link())
        continue;
      context_.trace("  at {}@{}", member->name, member->site.value);
      cluster_.kill(member->pid);
      end_host_fault({}, [] {});
    }
  });
}

}  // namespace cohort::plant_sim
