/// The dedications that people have set or cleared for one wafer.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>

#include "services/plant_book/types/command.h"

namespace cohort::plant_sim {

class Dedications {
 public:
  /// Records a command before it is sent.
  void on_command(std::uint64_t id, const services::dispatch::DedicateLot& command) {
    requests_[id] = {command.step, command.station};
  }
  void on_refusal(std::uint64_t id) { requests_.erase(id); }
  void on_confirmation(std::uint64_t id) {
    const auto node = requests_.extract(id);
    if (!node.empty()) decisions_[node.mapped().step] = {id, node.mapped().tool};
  }

  /// Ends the cleared dedications whose source step has just run again.
  void on_step(const stations::Route& route, std::uint16_t step) {
    std::erase_if(decisions_, [&](const auto& entry) {
      return entry.second.tool.empty() && route.rule_at(entry.first).same_tool_as == step;
    });
  }
  /// Accepts the tools that people chose for another wafer, which may join this wafer's lot.
  void share(const Dedications& other) {
    are_known_ = are_known_ && other.are_known_;
    requests_.insert(other.requests_.begin(), other.requests_.end());
    for (const auto& [step, decision] : other.decisions_) {
      if (!decision.tool.empty()) requests_[decision.command] = {step, decision.tool};
    }
  }
  /// Renumbers the steps for another route version.
  void renumber(const std::map<std::uint16_t, std::uint16_t>& matches) {
    for (auto& [step, decision] : std::exchange(decisions_, {})) {
      are_known_ = are_known_ && matches.contains(step);
      if (matches.contains(step)) decisions_[matches.at(step)] = std::move(decision);
    }
    for (auto& [id, request] : requests_) {
      are_known_ = are_known_ && matches.contains(request.step);
      if (matches.contains(request.step)) request.step = matches.at(request.step);
    }
  }

  /// Returns the tool of a confirmed command, which is empty if any tool will do.
  std::optional<std::string> decided_tool(std::uint16_t step) const {
    return decisions_.contains(step) ? std::optional(decisions_.at(step).tool) : std::nullopt;
  }
  /// Returns true if a command that may be in effect lets the tool run the step.
  bool is_requested(std::uint16_t step, const std::string& tool) const {
    for (const auto& [id, request] : requests_) {
      if (request.step == step && (request.tool.empty() || request.tool == tool)) return true;
    }
    return false;
  }

  /// Returns false once a dedicated step has had no counterpart in a new route version.
  bool are_known() const { return are_known_; }

 private:
  struct Request {
    std::uint16_t step = 0;
    std::string tool;
  };
  struct Decision {
    std::uint64_t command = 0;
    std::string tool;
  };

  std::map<std::uint16_t, Decision> decisions_;  ///< Keyed by step.
  std::map<std::uint64_t, Request> requests_;    ///< Keyed by command ID.
  bool are_known_ = true;
};

}  // namespace cohort::plant_sim
