/// Dispatches delivered messages. Replies are matched to pending calls; other messages are checked
/// against the rules and filters, then passed to their entry handlers. Rejections are reported to
/// the sender. Private to platform/client.
#pragma once

#include <functional>
#include <memory>
#include <string_view>
#include <vector>

#include "platform/client/listeners.h"
#include "platform/client/sender.h"

namespace cohort::client {

class Receiver {
 public:
  Receiver(const Session& session, const GroupBook& book, const Entries& entries, Calls& calls,
           Sender& sender)
      : session_(session), book_(book), entries_(entries), calls_(calls), sender_(sender) {}

  void deliver(const wire::Deliver& deliver);
  /// Registers a handler that is called when a one-way multicast from this process is rejected.
  std::shared_ptr<void> on_refused(
      std::function<void(const wire::MessageId&, const Error&)> handler) {
    return refused_.add(std::move(handler));
  }

 private:
  /// Moves `delivery` into the handler if the entry is a task.
  void run_entry(Delivery& delivery);
  /// If the message is a call request, returns an error to the caller.
  void refuse_call(const Delivery& delivery, std::string_view why);
  /// Reports a rejection to a sender that expects no reply (see Process::on_refused).
  void report_refused(const Delivery& delivery, const Error& why);
  void send_null_reply(const Delivery& delivery);

  const Session& session_;
  const GroupBook& book_;
  const Entries& entries_;
  Calls& calls_;
  Sender& sender_;
  Listeners<const wire::MessageId&, const Error&> refused_;
  /// Memory of the last delivery's view, reused for the next.
  std::vector<ProcessId> spare_members_;
};

}  // namespace cohort::client
