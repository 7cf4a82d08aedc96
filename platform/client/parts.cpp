#include "platform/client/parts.h"

#include <utility>

#include "platform/wire/record_stream.h"

namespace cohort::client {

namespace {

/// Maximum size of the reused payload buffer, which a small delivery keeps if it has to wait.
constexpr std::size_t kMaxSpareBytes = 2048;

/// Hands each record from the daemon to the parts that it concerns.
struct EventHandler {
  Process::Parts& parts;

  /// All processes of a departed life are gone, so they need not be listed one by one.
  void forget_failed(SiteLife life) const {
    std::erase_if(parts.session.failed, [life](ProcessId p) { return p.life() == life; });
  }
  void operator()(const wire::Welcome& welcome) const {
    parts.session.self = welcome.process;
    parts.session.sites = welcome.sites;
    parts.session.report = welcome.report;
    parts.lease.settle(welcome.settles_ms);
    parts.recorder.begin(welcome);
    if (parts.session.welcome && !parts.session.welcome->is_set()) {
      parts.session.welcome->set(Result<void>{});
    }
  }
  void operator()(const wire::Goodbye& goodbye) const { parts.close(goodbye.reason); }
  void operator()(const wire::ChangeDone& done) const { parts.outbox.answered(done.token, done); }
  void operator()(const wire::LookupDone& done) const { parts.outbox.answered(done.token, done); }
  void operator()(const wire::Sent& sent) const {
    parts.recorder.tell(sent);
    parts.outbox.answered(sent.token, sent);
  }
  void operator()(const wire::Deliver& deliver) const {
    parts.recorder.tell(deliver);
    parts.receiver.deliver(deliver);
  }
  void operator()(const wire::View& view) const {
    parts.lease.settle(view.settles_ms);
    parts.inbox.before_view(view);
    parts.recorder.tell(view);
    parts.book.on_view(view, parts.session.self);
    const GroupId group = view.view.group;
    if (!parts.book.is_member(group, parts.session.self)) parts.session.muted.erase(group);
  }
  void operator()(const wire::ProcessGone& gone) const {
    parts.lease.settle(gone.settles_ms);
    parts.recorder.tell(gone);
    parts.session.failed.insert(gone.process);
    parts.direct.look_again();
    parts.calls.on_gone(gone.process);
    parts.watchers.process_gone.tell(gone.process, gone.reason);
  }
  void operator()(const wire::Sites& sites) const {
    parts.lease.settle(sites.settles_ms);
    parts.recorder.tell(sites);
    parts.session.sites = sites.view;
    for (const auto& [life, why] : sites.departed) {
      parts.calls.on_gone(life);
      forget_failed(life);
    }
    parts.direct.look_again();
    parts.watchers.sites.tell(sites);
  }
  void operator()(const wire::Serving& serving) const {
    parts.recorder.tell(serving);
    parts.session.serving = serving.serving;
    parts.watchers.serving.tell(serving.serving);
  }
  void operator()(const wire::FlushDone& done) const {
    parts.recorder.tell(done);
    parts.outbox.answered(done.token, done);
  }
  void operator()(const wire::Durable& report) const {
    parts.watchers.durable.tell(report.id, report.durable);
  }
  void operator()(const wire::Numbered& numbered) const { parts.outbox.numbered(numbered.count); }
  void operator()(const wire::Inspection& answer) const {
    parts.outbox.answered(answer.token, answer);
  }
  void operator()(const wire::PartsTaken& taken) const { parts.outbox.taken(taken); }
  void operator()(const wire::Direct& direct) const { parts.direct.came(direct); }
  void operator()(const wire::DeliverPart&) const {}  // the assembler has put it together
};

/// Records that are handled at once, even while all others wait for the lease. They are no events
/// of the history and no reason to act; answers about the daemon are needed most just then.
bool is_handled_at_once(const wire::ClientEvent& event) {
  return std::holds_alternative<wire::Goodbye>(event) ||
         std::holds_alternative<wire::PartsTaken>(event) ||
         std::holds_alternative<wire::Direct>(event) ||
         std::holds_alternative<wire::Serving>(event) ||
         std::holds_alternative<wire::Inspection>(event);
}

}  // namespace

Process::Parts::Parts(wire::ClientLink& link, task::Scheduler& scheduler, wire::Hello hello)
    : outbox(link, scheduler),
      inbox([this](const wire::ClientEvent& event) { handle(event); },
            [this](std::uint64_t bytes) { consumed(bytes); },
            [this] { return lease.may_handle(); }),
      direct(outbox, scheduler),
      calls(scheduler),
      entries(session, book),
      recorder(scheduler),
      lease(
          session, [this] { return shared_lease(); }, [this] { inbox.look_again(); }),
      sender(session, book, entries, calls, outbox, recorder),
      receiver(session, book, entries, calls, sender) {
  session.link = &link;
  session.scheduler = &scheduler;
  session.hello = std::move(hello);
}

void Process::Parts::on_record(ByteView record) {
  if (session.closed) return;
  auto event = wire::decode_client_event(record, spare_payload_);
  if (!event) return close("the daemon sent a malformed record: " + event.error().text);
  if (is_handled_at_once(*event)) return handle(*event);
  if (assembler.is_whole_delivery(*event)) {
    inbox.take(*event, record.size());
    Bytes& payload = std::get<wire::Deliver>(*event).payload;
    if (payload.capacity() <= kMaxSpareBytes) spare_payload_.swap(payload);
    return;
  }
  auto whole = assembler.add(std::move(*event), record.size());
  if (!whole) return close("the daemon sent a malformed record: " + whole.error().text);
  if (*whole) inbox.take((*whole)->event, (*whole)->bytes);
}

void Process::Parts::handle(const wire::ClientEvent& event) {
  std::visit(EventHandler{*this}, event);
}

void Process::Parts::close(const std::string& reason) {
  if (session.closed) return;
  const auto alive = shared_from_this();
  session.closed = true;
  session.close_reason = reason;
  recorder.tell(wire::Goodbye{Errc::kClosed, reason});
  inbox.close();
  if (session.welcome && !session.welcome->is_set()) {
    session.welcome->set(make_error(Errc::kClosed, reason));
  }
  outbox.close(reason);
  direct.look_again();
  calls.close(reason);
  watchers.closed.tell(reason);
}

void Process::Parts::consumed(std::uint64_t bytes) {
  consumed_unreported += bytes;
  if (consumed_unreported < session.report) return;
  outbox.tell(wire::Consumed{std::exchange(consumed_unreported, 0)});
}

}  // namespace cohort::client
