/// What the broker retains of the plant's state, and what has to be published so that it retains
/// the present one. Pure.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

namespace cohort::services::gateways {

class Retained {
 public:
  using Topics = std::map<std::string, std::string>;  ///< topic -> payload

  /// Marks a topic's content as unknown, so that the next update() publishes or removes it.
  void invalidate(const std::string& topic) { known_[topic] = "unknown"; }
  /// Does the same for all topics, for a new connection.
  void invalidate_all() {
    for (const auto& [topic, payload] : known_) invalidate(topic);
  }
  /// The broker has it.
  void found(const std::string& topic, const std::string& payload) { known_[topic] = payload; }

  using Messages = std::vector<std::pair<std::string, std::string>>;

  /// Returns the messages that replace all topics under `prefix` with `present`, and records them
  /// as published. An empty payload removes a topic.
  Messages update(const std::string& prefix, Topics present) {
    for (auto at = known_.lower_bound(prefix); at != known_.end() && at->first.starts_with(prefix);
         ++at) {
      present.try_emplace(at->first);
    }
    return change(present);
  }
  /// Works like update(), but keeps the topics that are not listed.
  Messages change(const Topics& changed) {
    Messages messages;
    for (const auto& [topic, payload] : changed) {
      const bool differs = payload.empty() ? known_.erase(topic) > 0
                                           : std::exchange(known_[topic], payload) != payload;
      if (differs) messages.emplace_back(topic, payload);
    }
    return messages;
  }

 private:
  Topics known_;
};

}  // namespace cohort::services::gateways
