/// The clients of one site, as the rest of the protocols process sees them. Takes what comes from
/// clients, and what the data plane delivers for them, and hands each to the part that owns it:
///
/// | part | owns |
/// |---|---|
/// | ClientSessions | connections, places, addresses, records on their way to a client |
/// | ClientRequests | requests that wait, in the order in which a client made them; flushes |
/// | ClientMulticasts | multicasts until they have their numbers; the parts of large ones |
/// | ClientChanges | changes of groups, until they are answered; failures of clients |
/// | ClientLogs | durable updates, and members that log |
/// | ClientDeliveries | messages and views on their way to clients |
/// | ClientBacklog | what clients have not read; slow clients |
/// | ClientTransfers | bytes from process to process |
/// | OperatorRequests | changes of the plant, and views without a quorum |
///
/// Source: platform/wire/client-protocol.md; platform/core/clients.md.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "platform/core/client_backlog.h"
#include "platform/core/client_changes.h"
#include "platform/core/client_deliveries.h"
#include "platform/core/client_logs.h"
#include "platform/core/client_multicasts.h"
#include "platform/core/client_requests.h"
#include "platform/core/client_sessions.h"
#include "platform/core/client_transfers.h"
#include "platform/core/long_answers.h"
#include "platform/core/operator_requests.h"
#include "platform/core/traffic.h"
#include "platform/core/upcalls.h"

namespace cohort::core {

class ClientPort : public Upcalls {
 public:
  /// What clients may ask of other parts of the protocols process.
  struct Services {
    /// Answers a question about the daemon.
    std::function<wire::Message(const wire::Inspect&)> inspect;
    PlantControl plant;
    ClientTransfers::ToDaemon to_daemon;
  };

  /// `plane` and `durable` may be constructed later, but before the first input. `operators`: users
  /// that may change the plant, as the kernel names them.
  ClientPort(Context& context, DataPlane& plane, Sessions& sites, DurableLog& durable,
             std::vector<std::uint32_t> operators, ProcessNumbers numbers, Services services);

  // ---- inputs
  void on_opened(const ClientOpened& opened);
  void on_frame(const ClientFrame& frame);
  void on_gone(ClientHandle handle);
  /// Bytes of another site's process for one of this site's, or for the daemon itself.
  void on_direct(const wire::DirectFrame& frame) { transfers_.on_frame(frame); }

  // ---- upcalls of the data plane
  void on_agreed(const wire::MessageId& id, const StreamEntry& entry,
                 const GroupTable& table) override;
  void on_messages(const wire::MessageId& first, std::uint64_t count, const Stream& stream,
                   const GroupTable& table) override;
  void on_switch(const wire::Opening& opening) override;
  void on_change(const wire::Change& change, const ChangeOutcome& outcome, std::uint64_t view,
                 const GroupTable& table) override;
  void on_epoch(std::uint64_t epoch, const GroupTable& table) override;
  void on_table(std::uint64_t epoch, const GroupTable& table) override;

  /// What became of a durable multicast of a client of this site.
  void on_durable(const wire::MessageId& id, ProcessId sender, bool durable) {
    logs_.on_outcome(id, sender, durable);
  }
  void on_site_view(const SiteViewChange& change);
  /// What became of changes of the plant; answers those that operators asked for here.
  void on_plant_outcomes(const std::vector<wire::PlantOutcome>& outcomes) {
    operators_.on_outcomes(outcomes);
  }

  // ---- each step
  /// Whether requests are taken and messages delivered. Clients are sent each change.
  void set_serving(bool serving);
  /// Numbers what can be numbered, completes flushes, closes clients that stall.
  void pump();
  /// One effect for each client that this step has records for.
  void hand_over() { clients_.hand_over(); }
  void close_all(const std::string& reason);
  /// A client has become slow or has caught up: other sites should hear of it in this step.
  bool take_urgent() { return backlog_.take_urgent(); }

  /// A witness only votes. Its clients may look at the site and change the plant, and no more.
  void set_witness(bool witness) { witness_ = witness; }
  /// Errors: kRefused: the process is not of this site, or its user is no operator.
  Result<void> check_operator(ProcessId process);

  /// The most that is held for any one client, in bytes: for the checker of bounded buffers.
  struct Held {
    std::size_t unread = 0;  ///< deliveries that the client has not taken
    std::size_t cap = 0;     ///< the most that it may be
    std::size_t queued = 0;  ///< its requests that have no number
  };
  Held held() const;
  const Traffic& traffic() const { return traffic_; }

  /// Adds all state that affects future behaviour to the digest.
  void add_to(StateDigest& digest) const;

 private:
  void take(Client& client, wire::ClientRequest& request, std::size_t bytes);
  void take_hello(Client& client, const wire::Hello& hello);
  /// Answers requests that are allowed before the welcome too. False: it is another request.
  bool take_before_welcome(Client& client, const wire::ClientRequest& request);
  /// Answers requests that wait behind no others. False: it is another request.
  bool take_at_once(Client& client, const wire::ClientRequest& request);
  bool is_legal(Client& client, const wire::ClientRequest& request);
  void look_up(Client& client, const wire::Lookup& request);
  void welcome(Client& client);
  void exclude(Client& client, std::string reason);
  void allow_for_own_pause();

  Context& context_;
  DataPlane& plane_;
  DurableLog& durable_;
  std::function<wire::Message(const wire::Inspect&)> inspect_;
  Traffic traffic_;
  ClientSessions clients_;
  ClientBacklog backlog_;
  ClientChanges changes_;
  ClientLogs logs_;
  ClientMulticasts multicasts_;
  ClientRequests requests_;
  ClientDeliveries deliveries_;
  ClientTransfers transfers_;
  OperatorRequests operators_;
  LongAnswers long_answers_;
  bool serving_ = false;
  bool witness_ = false;
  MonotonicTime pumped_{};  ///< when pump() ran last
};

}  // namespace cohort::core
