/// Handles operator requests from local clients: changing hosts and timers, and forcing a site view
/// without a quorum. Rejects requests from users who are not operators.
/// Source: platform/core/hosts.md.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "platform/base/result.h"
#include "platform/core/input.h"
#include "platform/wire/client_protocol.h"
#include "platform/wire/plant_record.h"

namespace cohort::core {

struct Client;
class ClientSessions;
class StateDigest;

/// Callbacks that execute operator requests.
struct PlantControl {
  /// Submits a plant change. The outcome is reported in a later site view.
  std::function<Result<wire::PlantRequestId>(wire::PlantChange)> change;
  /// Forms a site view without a quorum and returns its number. `who` is recorded as the requester.
  std::function<Result<std::uint64_t>(const std::string& who)> force_view;
};

class OperatorRequests {
 public:
  OperatorRequests(ClientSessions& clients, PlantControl plant)
      : clients_(clients), plant_(std::move(plant)) {}

  void change_plant(Client& client, const wire::ChangePlant& request);
  void force_view(Client& client, const wire::ForceForm& request);
  /// Reports each outcome to the local client that requested the change.
  void on_outcomes(const std::vector<wire::PlantOutcome>& outcomes);

  /// Adds all state that affects future behaviour to the digest.
  void add_to(StateDigest& digest) const;

 private:
  struct PendingRequest {
    ClientHandle client;
    std::uint64_t token = 0;
  };

  ClientSessions& clients_;
  PlantControl plant_;
  std::map<wire::PlantRequestId, PendingRequest> pending_;
};

}  // namespace cohort::core
