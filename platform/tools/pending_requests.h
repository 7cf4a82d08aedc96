/// The requests of a coordinator-cohort entry that have no result yet: the same table at every
/// member, changed only by deliveries and views. Pure: it decides which member coordinates, but
/// sends no messages.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "platform/client/process.h"
#include "platform/tools/coordinator_cohort.h"

namespace cohort::tools {

/// The rule (paper section 6): the oldest candidate at the caller's site; if there is none, a
/// circular scan that starts from the caller's site number. Requires: candidates not empty, oldest
/// first.
ProcessId pick_coordinator(ProcessId caller, const std::vector<ProcessId>& candidates);

struct PendingRequest {
  client::Delivery request;
  /// The members in the request's view, except those that have gone since.
  std::vector<ProcessId> participants;
  ProcessId coordinator;
  std::uint32_t takeovers = 0;
  ProcessId failed;  ///< the previous coordinator, if it failed; otherwise none
};

/// A change of coordinator caused by a view.
struct Takeover {
  client::MessageId request;
  ProcessId failed;
  ProcessId successor;
};

class PendingRequests {
 public:
  PendingRequests() = default;
  explicit PendingRequests(Affinity affinity) : affinity_(std::move(affinity)) {}

  /// A request was delivered. Requires: it is not pending already; its view has members.
  const PendingRequest& add(client::Delivery request);
  const PendingRequest* find(const client::MessageId& request) const;
  /// The result was delivered: removes and returns the request. No value if it is not pending (a
  /// second result).
  std::optional<PendingRequest> finish(const client::MessageId& request);
  /// Replaces coordinators that are no longer members. The rule chooses among the participants that
  /// are still members. If there are none, it chooses among all members, which have received this
  /// table since.
  /// Requires: members not empty.
  std::vector<Takeover> on_view(const std::vector<ProcessId>& members);

  std::size_t size() const { return requests_.size(); }
  const std::map<client::MessageId, PendingRequest>& all() const { return requests_; }
  void clear();

  Bytes encode() const;
  /// Errors: kMalformed; then the table is unchanged.
  Result<void> decode(ByteView bytes);

 private:
  struct Resource {
    ProcessId coordinator;
    std::size_t requests = 0;
  };
  std::string resource_of(const PendingRequest& pending) const;
  /// Returns the resource's coordinator if it has one. Otherwise returns `holder`, or the least
  /// loaded candidate if the holder is overloaded.
  ProcessId select(const std::string& resource, ProcessId holder,
                   const std::vector<ProcessId>& candidates) const;
  void index(const PendingRequest& pending);
  void unindex(const PendingRequest& pending);

  Affinity affinity_;
  std::map<client::MessageId, PendingRequest> requests_;
  // Indexes over the requests that need a resource; they are not transferred.
  std::map<std::string, Resource> resources_;
  std::map<ProcessId, std::size_t> loads_;
};

}  // namespace cohort::tools
