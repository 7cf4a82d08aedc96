/// Coordinator-cohort (paper sections 3.3 and 6). All members receive a request. One of them, the
/// coordinator, acts for the caller. The others, its cohorts, stand by and take over one after the
/// other if it fails before its reply.
///
/// No message is needed to choose the coordinator. It is a participant at the caller's site; if
/// there is none, a circular scan of the participants begins at (caller's site id mod number of
/// participants). One multicast carries the reply to the caller and copies of it to the members of
/// the group's current view. If the action changes the group's state, the copy is the update,
/// applied once for each request.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "platform/client/process.h"
#include "platform/tools/group_rpc.h"

namespace cohort::tools {

enum class Role : std::uint8_t {
  kOriginal,  ///< chosen when the request was delivered
  kTakeover,  ///< all earlier coordinators failed, and no reply copy was delivered
};

/// A request that this member coordinates.
struct Computation {
  client::Delivery request;
  Role role = Role::kOriginal;
  std::uint32_t takeovers = 0;  ///< number of coordinators that failed before
  /// False once another member coordinates the request, or a result has been delivered. Check it,
  /// and Process::may_act(), immediately before each action on equipment.
  std::function<bool()> is_mine;
};

/// Performs a request. Its result is the reply and the update. Several actions may run
/// concurrently. If another member coordinates the request when it returns (because this process
/// has left the group), the result is dropped. A result longer than limits::kPayloadBytes is
/// replaced by {error}.
using Action = std::function<task::Task<client::Message>(Computation)>;
/// Applies the result of a request to the group's state. A plain function, called at every member
/// including the coordinator, at the same place in the order of messages, once for each request.
using Apply = std::function<void(const client::Delivery& request, const client::Message& result)>;
/// Called at every member when a request is delivered, before any member acts. A plain function.
using OnRequest = std::function<void(const client::Delivery& request)>;
/// Called at every member when a coordinator has failed and another member takes over; for news and
/// reports.
using OnTakeover = std::function<void(const client::Delivery& request, ProcessId failed,
                                      ProcessId successor, std::uint64_t view)>;

/// Selects coordinators by resource, for resources that serve one member at a time. All pending
/// requests for a resource have the same coordinator, also after a failover. A resource without
/// pending requests stays with its holder, unless another member has far fewer requests.
/// Requires: requests and results are totally ordered, and both functions give the same result at
/// all members.
struct Affinity {
  /// Returns the resource that a request needs, or an empty string to select by the caller's site.
  std::function<std::string(const client::Delivery& request)> resource_of = nullptr;
  /// Returns the one of `members` that holds the resource.
  std::function<ProcessId(const std::string& resource, const std::vector<ProcessId>& members)>
      holder_of = nullptr;
};

/// A coordinator-cohort entry of a group. The table of pending requests is replicated state, so add
/// it to the StateTransfer as a domain. A member that joined after a request takes part in it only
/// if all participants are gone; then the current members choose a coordinator by the same rule. So
/// a request is lost only if the whole group fails. An action continues even if its caller has
/// failed, because the group needs the result.
class CoordinatorCohort {
 public:
  struct Options {
    std::uint8_t request_entry = 0;  ///< entry for requests; bound by this class
    std::uint8_t result_entry = 0;   ///< entry for reply copies; bound by this class
    Action action;
    Apply apply;
    OnRequest on_request = nullptr;    ///< may be empty
    OnTakeover on_takeover = nullptr;  ///< may be empty
    /// The order of the replies with copies. kTotal orders all results; kCausal is cheaper if
    /// results of different requests commute.
    client::Order result_order = client::Order::kTotal;
    Affinity affinity = {};  ///< Optional; set both functions or neither.
  };
  CoordinatorCohort(client::Process& process, Options options);
  ~CoordinatorCohort();

  /// Sets the group. Not needed after a request or a transferred state has arrived.
  void attach(GroupId group);

  /// Encodes and decodes the pending requests, for a state transfer domain.
  Bytes encode_state() const;
  Result<void> decode_state(ByteView state);

  std::size_t pending() const;

 private:
  struct Parts;
  std::shared_ptr<Parts> parts_;
};

/// For callers: one CBCAST for the request (or an ABCAST if the service needs it), and one reply.
/// The request is safe, so all member sites hold it before any member acts on equipment.
/// Errors: kTotalFailure (all members that received the request failed before a reply; a member
/// that joined later may still perform it, so repeat it with the request's own key), and those of
/// call().
task::Task<Result<client::Message>> call_cohort(client::Process& process, GroupId group,
                                                std::uint8_t request_entry, client::Message request,
                                                client::Order order = client::Order::kTotal,
                                                Duration timeout = Duration{0});

}  // namespace cohort::tools
