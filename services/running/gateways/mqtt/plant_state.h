/// The plant's present state as topics, read from the services that have it.
#pragma once

#include <string>

#include "platform/client/process.h"
#include "services/clients/scheduling/api.h"
#include "services/running/gateways/mqtt/retained.h"

namespace cohort::services::gateways {

class PlantState {
 public:
  /// Requires: the process outlives the reader. `prefix`: of all topics.
  PlantState(client::Process& process, std::string prefix)
      : process_(process), prefix_(std::move(prefix)) {}

  /// The topics of the WIP and the stations.
  struct Rows {
    /// False if only the changed topics are listed. An empty payload then removes a topic.
    bool is_complete = false;
    Retained::Topics lots;
    Retained::Topics stations;
  };
  /// Reads the changes since the previous call, or all topics if `wants_all` is set.
  /// Errors: those of the services; the broker then keeps its topics.
  task::Task<Result<Rows>> rows(bool wants_all);
  task::Task<Result<Retained::Topics>> alarms();

 private:
  client::Process& process_;
  std::string prefix_;
  scheduling::RowFollower follower_;
};

/// Without what has a meaning in topics.
std::string topic_word(std::string text);
/// A lot's name as one word of a topic: a slash is "%2F", as in addresses, so that no two lots
/// share a topic.
std::string topic_of_lot(std::string_view name);

}  // namespace cohort::services::gateways
