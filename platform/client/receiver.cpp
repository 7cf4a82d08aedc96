#include "platform/client/receiver.h"

#include <optional>
#include <utility>
#include <vector>

namespace cohort::client {

namespace {

Delivery make_delivery(const wire::Deliver& deliver, Payload payload) {
  Delivery delivery;
  delivery.id = deliver.id;
  delivery.sender = deliver.sender;
  delivery.order = deliver.order;
  delivery.group = deliver.group;
  delivery.destinations = deliver.destinations;
  delivery.entry = deliver.entry;
  if (payload.header.kind == PayloadKind::kRequest) delivery.call = payload.header.number;
  if (payload.header.kind == PayloadKind::kTagged) delivery.tag = payload.header.number;
  if (payload.header.is_reply()) delivery.answers = payload.header.request;
  delivery.message = std::move(payload.message);
  return delivery;
}

}  // namespace

void Receiver::deliver(const wire::Deliver& deliver) {
  auto payload = decode_payload(deliver.payload);
  if (!payload) return;  // Drop the message: without a valid header, the caller cannot be notified.
  const PayloadHeader header = payload->header;
  const bool for_no_call = header.kind == PayloadKind::kAbort && header.number == 0;
  if (for_no_call && header.caller == session_.self) {
    const Error why{Errc::kRefused, payload->message.text("why")};
    return refused_.tell(header.request, why);
  }
  if (header.is_reply() && header.caller == session_.self) {
    calls_.on_reply(header, deliver.sender, payload->message);
  }
  if (header.is_reply() && (header.kind != PayloadKind::kReply || deliver.entry == kReplyEntry ||
                            (header.caller == session_.self && !deliver.group.valid()))) {
    return;
  }
  Delivery delivery = make_delivery(deliver, std::move(*payload));
  delivery.view.members.swap(spare_members_);
  delivery.view.members.clear();
  if (const GroupView* view = book_.view_of(deliver.group)) delivery.view = *view;
  if (session_.muted.contains(delivery.group)) return send_null_reply(delivery);
  run_entry(delivery);
  spare_members_.swap(delivery.view.members);
}

void Receiver::run_entry(Delivery& delivery) {
  const Entries::Entry* entry = entries_.find(delivery.entry);
  if (entry == nullptr) {
    return refuse_call(delivery,
                       "entry " + std::to_string(delivery.entry) + " is unknown to this process");
  }
  if (const auto accepted = entries_.accept(entry->rule, delivery); !accepted) {
    refuse_call(delivery, accepted.error().text);
    const bool is_own = delivery.sender == session_.self;
    if (is_own && entry->on_own_refused) entry->on_own_refused(delivery, accepted.error());
    return report_refused(delivery, accepted.error());
  }
  if (const auto* task_entry = std::get_if<TaskEntry>(&entry->handler)) {
    session_.scheduler->spawn((*task_entry)(std::move(delivery)));
    return;
  }
  const std::optional<Message> result = std::get<UpdateEntry>(entry->handler)(delivery);
  if (!result || delivery.call == 0) return;
  const auto sent = sender_.answer(delivery, Tooling::Answer{}, *result);
  if (!sent) refuse_call(delivery, sent.error().text);
}

void Receiver::send_null_reply(const Delivery& delivery) {
  if (delivery.call == 0) return;
  Tooling::Answer answer;
  answer.kind = PayloadKind::kNullReply;
  const auto sent = sender_.answer(delivery, answer, Message{});
  // Sending fails only if the session is closed, which also ends the call.
  static_cast<void>(sent);
}

void Receiver::refuse_call(const Delivery& delivery, std::string_view why) {
  if (delivery.call == 0) return;
  Message message;
  message.set("why", why);
  const Tooling::Answer abort{
      PayloadKind::kAbort, {}, kReplyEntry, Order::kCausal, Safety::kAgreed};
  const auto sent = sender_.answer(delivery, abort, message);
  // Sending fails only if the session is closed, which also ends the call.
  static_cast<void>(sent);
}

void Receiver::report_refused(const Delivery& delivery, const Error& why) {
  if (delivery.call != 0) return;
  // The member list is empty if the message was sent directly to this process.
  const std::vector<ProcessId>& members = delivery.view.members;
  if (!members.empty() && members.front() != session_.self) return;
  if (delivery.sender == session_.self) return refused_.tell(delivery.id, why);
  if (session_.is_gone(delivery.sender)) return;
  Tooling::Outgoing outgoing;
  outgoing.to.processes.push_back(delivery.sender);
  outgoing.entry = kReplyEntry;
  outgoing.header = {PayloadKind::kAbort, 0, delivery.sender, delivery.id};
  Message message;
  message.set("why", why.text);
  // Use the bounded reserve budget, so that a flood of invalid messages cannot exhaust this
  // process's memory.
  const auto sent = sender_.multicast(outgoing, message, SendBudget::kReserve, {});
  static_cast<void>(sent);  // The notification is best-effort.
}

}  // namespace cohort::client
