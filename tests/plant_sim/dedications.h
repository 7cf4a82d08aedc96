/// A reference model of the tools to which one wafer is dedicated.
#pragma once

#include <map>
#include <string>

#include "services/dispatch/types/command.h"

namespace cohort::plant_sim {

class Dedications {
 public:
  /// Records a command before it is sent. `may_be_replaced` is true if the lot has yet to complete
  /// the step that sets this dedication.
  void on_command(std::uint64_t id, const services::dispatch::DedicateLot& command,
                  bool may_be_replaced) {
    requests_[id] = {command.step, command.station, may_be_replaced};
  }
  void on_refusal(std::uint64_t id) { requests_.erase(id); }
  void on_confirmation(std::uint64_t id) {
    const auto found = requests_.find(id);
    if (found == requests_.end() || found->second.may_be_replaced) return;
    tools_[found->second.step] = found->second.tool;
    requests_.erase(found);
  }

  /// Records the tool that ran a step. `tool` is empty if the step may have been skipped.
  void on_step(const stations::Route& route, std::uint16_t step, const std::string& tool) {
    for (const auto& [later, rule] : route.step_rules) {
      if (rule.same_tool_as == step) tools_[later] = tool;
    }
  }
  void forget_before(std::uint16_t step) { tools_.erase(tools_.begin(), tools_.lower_bound(step)); }
  void forget_all() { tools_.clear(); }

  /// Returns the required tool, or an empty string if there is none.
  std::string tool_for(std::uint16_t step) const {
    return tools_.contains(step) ? tools_.at(step) : "";
  }
  /// Returns true if a command that may be in effect lets the tool run the step.
  bool is_requested(std::uint16_t step, const std::string& tool) const {
    for (const auto& [id, request] : requests_) {
      if (request.step == step && (request.tool.empty() || request.tool == tool)) return true;
    }
    return false;
  }

 private:
  struct Request {
    std::uint16_t step = 0;
    std::string tool;
    bool may_be_replaced = false;
  };

  std::map<std::uint16_t, std::string> tools_;  ///< Keyed by step.
  std::map<std::uint64_t, Request> requests_;   ///< Keyed by command ID.
};

}  // namespace cohort::plant_sim
