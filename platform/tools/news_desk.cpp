#include "platform/tools/news_desk.h"

#include <algorithm>
#include <deque>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "platform/base/instrument.h"
#include "platform/client/tooling.h"
#include "platform/tools/described.h"
#include "platform/tools/group_rpc.h"
#include "platform/tools/news_backlog.h"
#include "platform/tools/news_protocol.h"

namespace cohort::tools {

namespace protocol = news_protocol;

using client::Delivery;
using client::Message;

namespace {

/// How many postings a subscriber may have without acknowledging them. A slow subscriber does not
/// delay the others.
constexpr std::size_t kUnacknowledged = 4 * protocol::kAcknowledgeEvery;
constexpr std::size_t kReadBytes = 32 * 1024;
constexpr Duration kNewsBatchInterval = millis(100);

/// A subscription's NewsOptions. They are not replicated, so a member that joins may lack them.
struct SubscriberHints {
  bool is_batched = false;
  std::optional<std::uint64_t> acknowledged;  ///< Replaces the board's value, which starts later.
};

/// The progress of a subscription at the member that serves it.
struct SendCursor {
  std::uint64_t position = 0;  ///< Number of the last posting that was sent or skipped.
  std::uint64_t missed = 0;    ///< Number of dropped postings not yet reported.
  std::deque<std::uint64_t> unacknowledged;
  MonotonicTime next_batch_at = {};
};

NewsBoard::Key key_of(const Delivery& delivery) {
  return {delivery.sender, static_cast<std::uint64_t>(delivery.message.integer("subscription"))};
}

Message refused(const Error& error) {
  Message answer;
  answer.set("ok", false).set("error", error.text);
  return answer;
}

Message message_of(const NewsBoard::Posting& posting) {
  Message message;
  message.set("number", posting.number).set("subject", posting.subject);
  message.set("posted_ns", posting.posted_ns).set("poster", posting.poster);
  message.set("body", Message::decode(posting.body).value_or(Message{}));
  return message;
}

/// The member that serves a process: one at the same site, otherwise the oldest. Requires: the
/// group has members.
ProcessId member_for(const client::GroupView& view, ProcessId asker) {
  for (const ProcessId member : view.members) {
    if (member.site() == asker.site()) return member;
  }
  return view.members.front();
}

}  // namespace

struct NewsDesk::Parts : std::enable_shared_from_this<NewsDesk::Parts> {
  Parts(client::Process& owner, std::function<void(std::string_view)> say)
      : process(owner),
        tooling(owner),
        log(std::move(say)),
        described(owner, "news", [this] { return describe(); }) {}

  client::Process& process;
  client::Tooling tooling;
  std::function<void(std::string_view)> log;
  Described described;
  GroupId group;
  NewsBoard board;
  NewsBacklog backlog{board};
  std::map<NewsBoard::Key, SubscriberHints> hints;
  std::map<NewsBoard::Key, SendCursor> served;
  std::vector<client::Process::Subscription> watches;
  bool waits_for_room = false;
  MonotonicTime serve_at = kNever;  ///< Time at which delayed batches are sent.

  Message on_post(const Delivery& delivery);
  Message take(ProcessId poster, const Message& message);
  Message on_subscribe(const Delivery& delivery);
  void on_unsubscribe(const Delivery& delivery);
  void on_acknowledge(const Delivery& delivery);
  std::optional<Message> on_read(const Delivery& question);
  void on_view(const client::ViewChange& change);
  void forget(const std::function<bool(ProcessId)>& gone);

  void serve_all();
  void serve(NewsBoard::Key key, const NewsBoard::Subscription& subscription);
  void serve_later(MonotonicTime at);
  /// Sends one message. Returns false if there is nothing to send, or no room.
  bool send_next(NewsBoard::Key key, const std::string& pattern, bool is_batched,
                 SendCursor& cursor);
  static task::Task<void> serve_when_room(std::shared_ptr<Parts> parts);
  void note_posting(const NewsBoard::Posting& posting) const;
  Message describe() const;
};

void NewsDesk::Parts::note_posting(const NewsBoard::Posting& posting) const {
  wire::HistoryRecord note;
  note.text = "news.posted";
  note.group = group;
  note.token = posting.number;
  note.peer = posting.poster;
  note.digest = protocol::digest_of(posting.subject, posting.body);
  tooling.note(std::move(note));
}

Message NewsDesk::Parts::on_post(const Delivery& delivery) {
  Message answer;
  if (!delivery.message.has("postings")) {
    answer = take(delivery.sender, delivery.message);
  } else {
    for (const Message& posting : delivery.message.list_ref("postings")) {
      answer = take(delivery.sender, posting);
    }
  }
  serve_all();
  return answer;
}

Message NewsDesk::Parts::take(ProcessId poster, const Message& message) {
  NewsBoard::Posting posting;
  posting.posted_ns = message.integer("posted_ns");
  posting.poster = poster;
  posting.subject = message.text("subject");
  posting.body = message.message_ref("body").encode();
  const Result<std::uint64_t> posted = backlog.post(std::move(posting));
  if (!posted) {
    if (log) log("posting from " + to_string(poster) + " refused: " + posted.error().text);
    return refused(posted.error());
  }
  if (tooling.recording()) note_posting(board.postings().back());
  Message answer;
  answer.set("ok", true).set("number", *posted);
  return answer;
}

Message NewsDesk::Parts::on_subscribe(const Delivery& delivery) {
  const auto back_issues = std::max<std::int64_t>(0, delivery.message.integer("back_issues"));
  const Result<std::uint64_t> enrolled = board.subscribe(
      key_of(delivery), delivery.message.text("pattern"), static_cast<std::uint64_t>(back_issues));
  if (!enrolled) return refused(enrolled.error());
  SubscriberHints& hint = hints[key_of(delivery)];
  hint.is_batched = delivery.message.flag("batched");
  if (delivery.message.has("after") && !hint.acknowledged) {
    const auto after = static_cast<std::uint64_t>(delivery.message.integer("after"));
    hint.acknowledged = std::min(after, board.last_number());
  }
  served.erase(key_of(delivery));
  serve_all();
  Message answer;
  answer.set("ok", true).set("number", *enrolled);
  return answer;
}

void NewsDesk::Parts::on_unsubscribe(const Delivery& delivery) {
  board.unsubscribe(key_of(delivery));
  hints.erase(key_of(delivery));
  served.erase(key_of(delivery));
}

void NewsDesk::Parts::on_acknowledge(const Delivery& delivery) {
  const std::int64_t number = delivery.message.integer("number");
  if (number > 0) board.acknowledge(key_of(delivery), static_cast<std::uint64_t>(number));
  const auto found = board.subscriptions().find(key_of(delivery));
  if (found == board.subscriptions().end()) return;
  SubscriberHints& hint = hints[found->first];
  hint.is_batched = delivery.message.flag("batched");
  if (hint.acknowledged && number > 0) {
    hint.acknowledged =
        std::clamp(static_cast<std::uint64_t>(number), *hint.acknowledged, board.last_number());
  }
  serve(found->first, found->second);
}

void NewsDesk::Parts::on_view(const client::ViewChange& change) {
  if (change.view.group != group) return;
  if (!tooling.is_member(group)) {
    board = {};
    backlog.clear();
    hints.clear();
    served.clear();
    return;
  }
  serve_all();
}

void NewsDesk::Parts::forget(const std::function<bool(ProcessId)>& gone) {
  board.remove_subscribers(gone);
  const auto is_gone = [&gone](const auto& row) { return gone(row.first.first); };
  std::erase_if(served, is_gone);
  std::erase_if(hints, is_gone);
}

void NewsDesk::Parts::serve_all() {
  for (const auto& [key, subscription] : board.subscriptions()) serve(key, subscription);
}

void NewsDesk::Parts::serve(NewsBoard::Key key, const NewsBoard::Subscription& subscription) {
  const client::GroupView* const view = tooling.view_of(group);
  if (view == nullptr || view->members.empty()) return;
  if (member_for(*view, key.first) != tooling.id()) {
    served.erase(key);
    return;
  }
  // For a subscription taken over from another member, everything after the last acknowledgement is
  // sent again.
  const SubscriberHints& hint = hints[key];
  const std::uint64_t acknowledged = hint.acknowledged.value_or(subscription.acknowledged);
  const auto [place, is_new] = served.try_emplace(key);
  SendCursor& cursor = place->second;
  cursor.position = std::max(cursor.position, acknowledged);
  if (is_new && COHORT_MUTANT("news_goes_on_from_the_last")) cursor.position = board.last_number();
  if (is_new && acknowledged < board.last_number()) COHORT_PROBE("news.sent_again");
  std::deque<std::uint64_t>& window = cursor.unacknowledged;
  while (!window.empty() && window.front() <= acknowledged) window.pop_front();
  while (window.size() < kUnacknowledged && cursor.position < board.last_number()) {
    const bool is_partial = board.last_number() - cursor.position < protocol::kAcknowledgeEvery;
    if (hint.is_batched && is_partial && tooling.scheduler().now() < cursor.next_batch_at) {
      return serve_later(cursor.next_batch_at);
    }
    if (!send_next(key, subscription.pattern, hint.is_batched, cursor)) return;
  }
}

void NewsDesk::Parts::serve_later(MonotonicTime at) {
  if (serve_at <= at) return;
  serve_at = at;
  tooling.scheduler().call_at(at, [weak = weak_from_this(), at] {
    const auto parts = weak.lock();
    if (!parts || parts->serve_at != at || parts->tooling.closed()) return;
    parts->serve_at = kNever;
    parts->serve_all();
  });
}

bool NewsDesk::Parts::send_next(NewsBoard::Key key, const std::string& pattern, bool is_batched,
                                SendCursor& cursor) {
  const std::uint64_t dropped = backlog.dropped_after(cursor.position);
  cursor.missed += dropped;
  cursor.position += dropped;
  const std::size_t max_count = is_batched ? kUnacknowledged - cursor.unacknowledged.size() : 1;
  Message::List items;
  std::vector<std::uint64_t> numbers;
  for (std::size_t bytes = 0; items.size() < max_count && bytes < kReadBytes;) {
    const NewsBoard::Posting* const posting =
        backlog.next_after(numbers.empty() ? cursor.position : numbers.back(), pattern);
    if (posting == nullptr) break;
    items.push_back(message_of(*posting));
    numbers.push_back(posting->number);
    bytes += posting->body.size();
  }
  if (items.empty()) {
    cursor.position = board.last_number();
    return false;
  }
  if (cursor.missed > 0) items.front().set("missed", cursor.missed);
  Message message;
  if (is_batched) {
    message.set("items", std::move(items));
  } else {
    message = std::move(items.front());
  }
  message.set("subscription", key.second).set("group", group);
  client::Tooling::Outgoing outgoing;
  outgoing.to.processes.push_back(key.first);
  outgoing.entry = protocol::kItemEntry;
  if (tooling.send(outgoing, message)) {
    cursor.position = numbers.back();
    cursor.missed = 0;
    cursor.unacknowledged.insert(cursor.unacknowledged.end(), numbers.begin(), numbers.end());
    cursor.next_batch_at = tooling.scheduler().now() + kNewsBatchInterval;
    return true;
  }
  if (!std::exchange(waits_for_room, true)) {
    tooling.scheduler().spawn(serve_when_room(shared_from_this()));
  }
  return false;
}

task::Task<void> NewsDesk::Parts::serve_when_room(std::shared_ptr<Parts> parts) {
  co_await parts->tooling.room();
  parts->waits_for_room = false;
  if (!parts->tooling.closed()) parts->serve_all();
}

std::optional<Message> NewsDesk::Parts::on_read(const Delivery& question) {
  if (question.call == 0) return std::nullopt;
  if (member_for(question.view, question.sender) != tooling.id()) {
    const auto sent = null_reply(process, question);
    static_cast<void>(sent);  // fails only if the session is over, which also ends the call
    return std::nullopt;
  }
  const std::string pattern = question.message.text("pattern", "*");
  std::vector<const NewsBoard::Posting*> matching;
  for (const NewsBoard::Posting& posting : board.postings()) {
    if (protocol::matches(pattern, posting.subject)) matching.push_back(&posting);
  }
  const auto asked = static_cast<std::size_t>(
      std::clamp<std::int64_t>(question.message.integer("last", 100), 0, protocol::kBackIssues));
  const std::int64_t offset = std::max<std::int64_t>(0, question.message.integer("offset"));
  std::size_t at =
      matching.size() - std::min(asked, matching.size()) + static_cast<std::size_t>(offset);
  Message::List items;
  for (std::size_t bytes = 0; at < matching.size() && bytes < kReadBytes; ++at) {
    items.push_back(message_of(*matching[at]));
    bytes += items.back().encoded_size();
  }
  Message answer;
  answer.set("number", board.last_number());
  if (at < matching.size()) {
    answer.set("next_offset", offset + static_cast<std::int64_t>(items.size()));
  }
  answer.set("items", std::move(items));
  return answer;
}

/// The subjects of the available postings with their counts, and the subscriptions.
Message NewsDesk::Parts::describe() const {
  struct Subject {
    std::uint64_t postings = 0;
    const NewsBoard::Posting* last = nullptr;
  };
  std::map<std::string, Subject> known;
  for (const NewsBoard::Posting& posting : board.postings()) {
    Subject& subject = known[posting.subject];
    ++subject.postings;
    subject.last = &posting;
  }
  Message::List subjects;
  for (const auto& [name, subject] : known) {
    Message& row = subjects.emplace_back();
    row.set("subject", name).set("postings", subject.postings);
    row.set("last", subject.last->number).set("posted_ns", subject.last->posted_ns);
  }
  Message::List subscriptions;
  for (const auto& [key, subscription] : board.subscriptions()) {
    Message& row = subscriptions.emplace_back();
    row.set("subscriber", key.first).set("pattern", subscription.pattern);
    row.set("acknowledged", subscription.acknowledged);
  }
  Message description;
  description.set("number", board.last_number());
  description.set("subjects", std::move(subjects));
  description.set("subscriptions", std::move(subscriptions));
  return description;
}

NewsDesk::NewsDesk(client::Process& process, std::function<void(std::string_view)> log)
    : parts_(std::make_shared<Parts>(process, std::move(log))) {
  const std::weak_ptr<Parts> weak = parts_;
  const auto bind = [&](std::uint8_t entry, client::Order weakest, auto handle) {
    parts_->tooling.bind_update(entry, {weakest},
                                [weak, handle](const Delivery& delivery) -> std::optional<Message> {
                                  const auto parts = weak.lock();
                                  return parts ? handle(*parts, delivery) : std::nullopt;
                                });
  };
  using Answer = std::optional<Message>;
  bind(protocol::kPostEntry, client::Order::kTotal,
       [](Parts& parts, const Delivery& d) -> Answer { return parts.on_post(d); });
  bind(protocol::kSubscribeEntry, client::Order::kTotal,
       [](Parts& parts, const Delivery& d) -> Answer { return parts.on_subscribe(d); });
  bind(protocol::kUnsubscribeEntry, client::Order::kTotal,
       [](Parts& parts, const Delivery& d) -> Answer {
         parts.on_unsubscribe(d);
         return std::nullopt;
       });
  bind(protocol::kAcknowledgeEntry, client::Order::kCausal,
       [](Parts& parts, const Delivery& d) -> Answer {
         parts.on_acknowledge(d);
         return std::nullopt;
       });
  bind(protocol::kReadEntry, client::Order::kCausal,
       [](Parts& parts, const Delivery& d) -> Answer { return parts.on_read(d); });
  parts_->watches.push_back(parts_->tooling.on_any_view([weak](const client::ViewChange& change) {
    if (const auto parts = weak.lock()) parts->on_view(change);
  }));
  parts_->watches.push_back(process.on_process_gone([weak](ProcessId gone, client::Departure) {
    const auto parts = weak.lock();
    if (parts) parts->forget([gone](ProcessId each) { return each == gone; });
  }));
  // For a subscriber that is in no group, only the end of its site is reported.
  parts_->watches.push_back(process.on_sites([weak](const wire::Sites& sites) {
    const auto parts = weak.lock();
    if (!parts) return;
    for (const auto& [life, why] : sites.departed) {
      parts->forget([life](ProcessId each) { return each.life() == life; });
    }
  }));
}

void NewsDesk::attach(GroupId group) {
  parts_->group = group;
}

const NewsBoard& NewsDesk::board() const {
  return parts_->board;
}

Bytes NewsDesk::encode_state() const {
  return parts_->board.encode();
}

Result<void> NewsDesk::decode_state(ByteView state) {
  parts_->backlog.clear();
  parts_->hints.clear();
  return parts_->board.decode(state);
}

}  // namespace cohort::tools
