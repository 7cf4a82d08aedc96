#include "platform/tools/news.h"

#include "platform/base/feature_table.h"
#include "platform/base/instrument.h"
#include "platform/tools/group_rpc.h"
#include "platform/tools/monitoring.h"
#include "platform/tools/news_hub.h"
#include "platform/tools/news_protocol.h"
#include "platform/tools/plant_level.h"

namespace cohort::tools {

namespace {

/// The pause before the next attempt to find the service.
constexpr Duration kRetry = millis(250);

NewsItem item_of(const client::Message& message) {
  NewsItem item;
  item.number = static_cast<std::uint64_t>(message.integer("number"));
  item.posted = WallTime{message.integer("posted_ns")};
  item.poster = message.process("poster");
  item.subject = message.text("subject");
  item.body = message.message("body");
  item.missed = static_cast<std::uint64_t>(message.integer("missed"));
  return item;
}

}  // namespace

std::shared_ptr<NewsHub> NewsHub::of(client::Process& process) {
  std::shared_ptr<void>& slot = client::Tooling(process).shared("news");
  if (!slot) {
    const auto hub = std::make_shared<NewsHub>(process);
    slot = hub;
    hub->bind();
  }
  return std::static_pointer_cast<NewsHub>(slot);
}

void NewsHub::bind() {
  const std::weak_ptr<NewsHub> weak = weak_from_this();
  tooling_.bind_update(news_protocol::kItemEntry, {},
                       [weak](const client::Delivery& delivery) -> std::optional<client::Message> {
                         const auto hub = weak.lock();
                         if (!hub) return std::nullopt;
                         const auto found = hub->subscriptions_.find(
                             static_cast<std::uint64_t>(delivery.message.integer("subscription")));
                         if (found == hub->subscriptions_.end()) return std::nullopt;
                         const Take take = found->second;
                         take(delivery.message);
                         return std::nullopt;
                       });
}

std::uint64_t NewsHub::add(Take take) {
  subscriptions_.emplace(next_subscription_, std::move(take));
  return next_subscription_++;
}

void NewsHub::remove(std::uint64_t subscription) {
  subscriptions_.erase(subscription);
  if (!group_.valid() || tooling_.closed()) return;
  client::Message message;
  message.set("subscription", subscription);
  client::Tooling::Outgoing outgoing;
  outgoing.order = client::Order::kTotal;
  outgoing.to.groups.push_back(group_);
  outgoing.entry = news_protocol::kUnsubscribeEntry;
  tooling_.send_owed(outgoing, message);
}

task::Task<Result<GroupId>> NewsHub::find_group(std::shared_ptr<NewsHub> hub) {
  if (!hub->group_.valid()) {
    const auto view = co_await until_up(hub->process_, hub->name_);
    if (!view) co_return std::unexpected(view.error());
    hub->group_ = view->group;
  }
  co_return hub->group_;
}

Result<void> NewsHub::post(client::Message posting) {
  if (tooling_.closed()) return make_error(Errc::kClosed, "the session with the daemon is closed");
  if (!postings_.push(std::move(posting))) {
    return make_error(Errc::kLimit, "too many postings are queued for the news service");
  }
  send();
  return {};
}

void NewsHub::note_lost(const client::Message& posting) {
  postings_.note_lost(posting);
  postings_.report_lost();
  send();
}

void NewsHub::send() {
  if (tooling_.closed() || std::exchange(sending_, true)) return;
  tooling_.scheduler().spawn(send_postings(shared_from_this()));
}

task::Task<std::size_t> NewsHub::postings_per_message(std::shared_ptr<NewsHub> hub) {
  if (hub->postings_.size() <= 1) co_return 1;
  const FeatureSet features = co_await plant_features(hub->process_);
  co_return features.has(feature::kBatchedPostings) ? PostingQueue::kPostingsPerMessage : 1;
}

task::Task<void> NewsHub::send_postings(std::shared_ptr<NewsHub> hub) {
  while (!hub->postings_.empty()) {
    const auto group = co_await find_group(hub);
    if (!group) co_return;
    const std::size_t most = co_await postings_per_message(hub);
    if (hub->tooling_.closed()) co_return;
    client::Tooling::Outgoing outgoing;
    outgoing.order = client::Order::kTotal;
    outgoing.safety = client::Safety::kSafe;
    outgoing.to.groups.push_back(*group);
    outgoing.entry = news_protocol::kPostEntry;
    const PostingQueue::Next next = hub->postings_.next(most);
    auto sent = co_await hub->tooling_.send_when_room(outgoing, next.message);
    if (hub->tooling_.closed()) co_return;
    const bool nobody = sent ? sent->recipients.empty() : sent.error().code == Errc::kUnknownGroup;
    if (nobody) {
      hub->forget_group();
      co_await hub->tooling_.scheduler().sleep_for(kRetry);
    } else if (sent) {
      hub->postings_.sent(next.postings);
    } else {
      hub->postings_.refused(next.postings);
    }
  }
  hub->sending_ = false;
}

Result<void> post_news(client::Process& process, std::string subject, client::Message body,
                       WallTime posted) {
  const bool fits = !subject.empty() && subject.size() <= news_protocol::kSubjectBytes;
  if (!fits || subject.find('*') != std::string::npos) {
    return make_error(Errc::kInvalidArgument, "a subject must have 1 to " +
                                                  std::to_string(news_protocol::kSubjectBytes) +
                                                  " bytes and no '*': '" + subject + "'");
  }
  client::Message posting;
  posting.set("subject", subject).set("posted_ns", posted.ns);
  if (body.encoded_size() > news_protocol::kBodyBytes) {
    NewsHub::of(process)->note_lost(posting);
    return make_error(Errc::kLimit, "the body of '" + subject + "' is longer than " +
                                        std::to_string(news_protocol::kBodyBytes) + " bytes");
  }
  posting.set("body", std::move(body));
  return NewsHub::of(process)->post(std::move(posting));
}

std::size_t queued_postings(client::Process& process) {
  return NewsHub::of(process)->queued();
}

void use_news_of(client::Process& process, std::string group) {
  NewsHub::of(process)->use_group_of(std::move(group));
}

struct NewsSubscription::Parts : std::enable_shared_from_this<NewsSubscription::Parts> {
  std::shared_ptr<NewsHub> hub;
  std::string pattern;
  std::uint32_t back_issues = 0;
  NewsOptions options;
  std::function<void(const NewsItem&)> on_item;
  std::uint64_t number = 0;  ///< number of the subscription
  GroupId group;             ///< the service that has enrolled it, or is about to
  std::uint64_t last = 0;    ///< number of the last posting received from that service
  std::size_t since_acknowledgement = 0;
  bool enrolled = false;
  bool dropped = false;  ///< the NewsSubscription was destroyed
  client::Process::Subscription views;

  void take(const client::Message& message);
  void take_item(const NewsItem& item);
  void note_taken(const NewsItem& item) const;
  void acknowledge();
  void turn_to(GroupId service);
  client::Message enrolment() const;
  static task::Task<Result<void>> enrol(std::shared_ptr<Parts> parts);
  static task::Task<void> enrol_again(std::shared_ptr<Parts> parts);
};

void NewsSubscription::Parts::take(const client::Message& message) {
  if (message.group("group") != group) return;  // from an earlier service
  if (!message.has("items")) return take_item(item_of(message));
  for (const client::Message& item : message.list_ref("items")) {
    if (!dropped) take_item(item_of(item));
  }
}

void NewsSubscription::Parts::take_item(const NewsItem& item) {
  if (item.number <= last) {  // a repetition by another member of the service
    COHORT_PROBE("news.came_again");
    // That member may have started so far back that repetitions fill its window.
    if (options.after && ++since_acknowledgement >= news_protocol::kAcknowledgeEvery) acknowledge();
    return;
  }
  last = item.number;
  if (hub->tooling().recording()) note_taken(item);
  on_item(item);
  if (++since_acknowledgement >= news_protocol::kAcknowledgeEvery) acknowledge();
}

void NewsSubscription::Parts::note_taken(const NewsItem& item) const {
  wire::HistoryRecord note;
  note.text = item.missed > 0 ? "news.taken-after-a-gap" : "news.taken";
  note.group = group;
  note.token = item.number;
  note.view = number;
  note.peer = item.poster;
  note.digest = news_protocol::digest_of(item.subject, item.body.encode());
  hub->tooling().note(std::move(note));
}

void NewsSubscription::Parts::acknowledge() {
  since_acknowledgement = 0;
  client::Message message;
  message.set("subscription", number).set("number", last);
  if (options.is_batched) message.set("batched", true);
  client::Tooling::Outgoing outgoing;
  outgoing.to.groups.push_back(group);
  outgoing.entry = news_protocol::kAcknowledgeEntry;
  hub->tooling().send_owed(outgoing, message);
}

/// Monitors the group of the service. When all its members have failed, the subscription has to be
/// renewed: the next service does not know it and starts numbering anew.
void NewsSubscription::Parts::turn_to(GroupId service) {
  if (service == group) return;
  group = service;
  last = 0;
  since_acknowledgement = 0;
  const std::weak_ptr<Parts> weak = weak_from_this();
  views = hub->process().on_view(group, [weak](const client::ViewChange& change) {
    const auto parts = weak.lock();
    if (!parts || !change.view.members.empty()) return;
    parts->hub->forget_group();
    // It is just being enrolled, and will notice.
    if (!std::exchange(parts->enrolled, false)) return;
    COHORT_PROBE("news.service_lost");
    parts->hub->tooling().scheduler().spawn(enrol_again(parts));
  });
  hub->process().monitor(group);
}

client::Message NewsSubscription::Parts::enrolment() const {
  client::Message request;
  request.set("subscription", number).set("pattern", pattern).set("back_issues", back_issues);
  if (options.is_batched) request.set("batched", true);
  if (options.after) request.set("after", group == options.group ? *options.after : 0);
  return request;
}

task::Task<Result<void>> NewsSubscription::Parts::enrol(std::shared_ptr<Parts> parts) {
  while (true) {
    const auto group = co_await NewsHub::find_group(parts->hub);
    if (!group) co_return std::unexpected(group.error());
    parts->turn_to(*group);
    CallOptions call_options;
    call_options.order = client::Order::kTotal;
    client::Destinations to;
    to.groups.push_back(*group);
    auto replies = co_await call(parts->hub->process(), std::move(to),
                                 news_protocol::kSubscribeEntry, parts->enrolment(), call_options);
    if (replies && !replies->front().message.flag("ok", true)) {
      co_return make_error(Errc::kRefused, replies->front().message.text("error"));
    }
    if (parts->dropped) {  // destroyed in the meantime; it may have been enrolled after that
      parts->hub->remove(parts->number);
      co_return make_error(Errc::kClosed, "the subscription was dropped");
    }
    if (replies && parts->hub->knows(*group)) {
      parts->enrolled = true;
      co_return Result<void>{};
    }
    if (!replies &&
        (replies.error().code == Errc::kClosed || replies.error().code == Errc::kRefused)) {
      co_return std::unexpected(replies.error());
    }
    parts->hub->forget_group();
    co_await parts->hub->tooling().scheduler().sleep_for(kRetry);
  }
}

task::Task<void> NewsSubscription::Parts::enrol_again(std::shared_ptr<Parts> parts) {
  parts->back_issues = news_protocol::kBackIssues;  // everything that the next service has received
  parts->options.group = {};
  const auto enrolled = co_await enrol(parts);
  static_cast<void>(enrolled);  // fails only if the session is over
}

NewsSubscription::NewsSubscription(client::Process& process, std::string pattern,
                                   std::uint32_t back_issues,
                                   std::function<void(const NewsItem&)> on_item)
    : NewsSubscription(process, std::move(pattern), back_issues, {}, std::move(on_item)) {}

NewsSubscription::NewsSubscription(client::Process& process, std::string pattern,
                                   std::uint32_t back_issues, NewsOptions options,
                                   std::function<void(const NewsItem&)> on_item)
    : parts_(std::make_shared<Parts>()) {
  parts_->options = options;
  parts_->hub = NewsHub::of(process);
  parts_->pattern = std::move(pattern);
  parts_->back_issues = back_issues;
  parts_->on_item = std::move(on_item);
  const std::weak_ptr<Parts> weak = parts_;
  parts_->number = parts_->hub->add([weak](const client::Message& message) {
    if (const auto parts = weak.lock()) parts->take(message);
  });
}

NewsSubscription::~NewsSubscription() {
  parts_->dropped = true;
  parts_->hub->remove(parts_->number);
}

task::Task<Result<void>> NewsSubscription::enrol() {
  return Parts::enrol(parts_);
}

std::uint64_t NewsSubscription::last() const {
  return parts_->last;
}

}  // namespace cohort::tools
