/// What a Process is made of, and what each record from the daemon does to these parts. Private to
/// platform/client.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "platform/client/calls.h"
#include "platform/client/direct.h"
#include "platform/client/entries.h"
#include "platform/client/group_book.h"
#include "platform/client/inbox.h"
#include "platform/client/lease.h"
#include "platform/client/listeners.h"
#include "platform/client/outbox.h"
#include "platform/client/receiver.h"
#include "platform/client/recorder.h"
#include "platform/client/sender.h"
#include "platform/client/session.h"
#include "platform/wire/parts.h"

namespace cohort::client {

/// Functions that the application has registered, by what they are called for.
struct Watchers {
  Listeners<ProcessId, Departure> process_gone;
  Listeners<const wire::MessageId&, bool> durable;
  Listeners<const wire::Sites&> sites;
  Listeners<bool> serving;
  Listeners<const std::string&> closed;
};

struct Process::Parts : std::enable_shared_from_this<Process::Parts> {
  Parts(wire::ClientLink& link, task::Scheduler& scheduler, wire::Hello hello);

  /// A record from the daemon.
  void on_record(ByteView record);
  /// The session is over: everything that waits ends with the reason.
  void close(const std::string& reason);
  /// The lease, which keeps all parts alive.
  std::shared_ptr<Lease> shared_lease() { return {shared_from_this(), &lease}; }

  Session session;
  Outbox outbox;
  Inbox inbox;
  wire::DeliveryAssembler assembler;
  Direct direct;
  GroupBook book;
  Calls calls;
  Entries entries;
  Watchers watchers;
  Recorder recorder;
  Lease lease;
  Sender sender;
  Receiver receiver;
  std::map<std::string, std::shared_ptr<void>> tool_state;
  std::uint64_t consumed_unreported = 0;

 private:
  void handle(const wire::ClientEvent& event);
  void consumed(std::uint64_t bytes);

  Bytes spare_payload_;  ///< memory of the last delivery's payload, reused for the next
};

}  // namespace cohort::client
