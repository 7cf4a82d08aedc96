#include "services/gateways/mqtt/gateway.h"

#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "services/gate/local_reads.h"
#include "services/gateways/mqtt/protocol.h"
#include "services/news/api.h"

namespace cohort::services::gateways {
namespace {

constexpr std::uint32_t kBackIssues = 1000;
constexpr Duration kStep = millis(200);
constexpr int kStepsPerRefresh = 5;
constexpr int kStepsPerEcho = 25;
/// Alarms are read when news reports a change, and at this interval in case news was lost.
constexpr Duration kAlarmCheckInterval = seconds(10);

std::string to_payload(const NewsMark& mark) {
  return fmt::format(R"({{"number":{},"posted_ns":{}}})", mark.number, mark.posted_ns);
}

/// Empty: another program has written there.
std::optional<NewsMark> mark_of(const std::string& payload) {
  const nlohmann::json read = nlohmann::json::parse(payload, nullptr, false);
  const auto is_number = [&read](const char* key) {
    return read.is_object() && read.contains(key) && read.at(key).is_number_integer();
  };
  if (!is_number("number") || !is_number("posted_ns")) return std::nullopt;
  return NewsMark{read.at("number").get<std::uint64_t>(), read.at("posted_ns").get<std::int64_t>()};
}

/// "lot.held" as "lot/held", so that readers can subscribe to a part.
std::string topic_of(std::string subject) {
  subject = topic_word(std::move(subject));
  for (char& c : subject) {
    if (c == '.') c = '/';
  }
  return subject;
}

}  // namespace

MqttGateway::MqttGateway(client::Process& process, MemberOptions options, std::string prefix,
                         Broker& broker)
    : member_(process, std::move(options), {}),
      prefix_(std::move(prefix)),
      broker_(broker),
      state_(process, prefix_) {}

MqttGateway::~MqttGateway() {
  if (open_) broker_.close();
}

task::Task<Result<void>> MqttGateway::start() {
  const Result<GroupId> joined = co_await member_.join();
  if (!joined) co_return std::unexpected(joined.error());
  client::Process& process = member_.process();
  operators::prefer_local_reads(process);
  subscription_ = std::make_unique<tools::NewsSubscription>(
      process, "*", kBackIssues, [this](const tools::NewsItem& item) {
        tail_.add(item);
        if (item.subject == news::kAlarmChanged || item.subject == news::kAlarmsSnapshot)
          alarms_due_ = {};
        if (up_) publish_news();
      });
  process.scheduler().spawn(run());
  co_return co_await subscription_->enrol();
}

/// Not where others may have taken over: two would contradict each other.
bool MqttGateway::is_on_duty() const {
  return member_.oldest() && member_.process().serving();
}

task::Task<void> MqttGateway::run() {
  client::Process& process = member_.process();
  for (int step = 0; !process.closed(); ++step) {
    if (is_on_duty() && !open_) {
      if (!co_await process.until_may_act()) co_return;
      open_ = is_on_duty();
      if (open_) broker_.open(handlers());
    } else if (!is_on_duty() && open_) {
      open_ = false;
      up_ = false;
      echo_.clear();
      broker_.close();
      member_.log("another member is taking over publishing");
    }
    // An overloaded broker may have dropped the echo.
    if (!up_ && !echo_.empty() && step % kStepsPerEcho == 0) {
      publish(prefix_ + topics::kEcho, echo_, false);
    }
    if (up_ && step % kStepsPerRefresh == 0) {
      co_await refresh_rows();
      if (process.scheduler().now() >= alarms_due_) co_await refresh_alarms();
    }
    co_await process.scheduler().sleep_for(kStep);
  }
}

Broker::Handlers MqttGateway::handlers() {
  return {
      [this] { on_up(); }, [this](const std::string& why) { on_down(why); },
      [this](const std::string& topic, const std::string& payload) { on_message(topic, payload); },
      [this] { on_confirmed(); }, [this](const std::string& text) { member_.log(text); }};
}

void MqttGateway::on_up() {
  last_fault_.clear();
  member_.log("connected to the broker");
  retained_.forget();
  mark_at_broker_.reset();
  unconfirmed_.clear();
  broker_.subscribe(prefix_ + "/+/+");
  echo_ = fmt::format("{}-{}", to_string(member_.process().id()), ++connections_);
  publish(prefix_ + topics::kEcho, echo_, false);
}

void MqttGateway::on_down(const std::string& why) {
  up_ = false;
  echo_.clear();
  if (why != last_fault_) member_.log(fmt::format("cannot connect to the broker: {}", why));
  last_fault_ = why;
}

void MqttGateway::on_message(const std::string& topic, const std::string& payload) {
  if (topic == prefix_ + topics::kEcho) {
    if (payload == echo_ && !up_) begin();
    if (payload != echo_ && up_) {
      member_.log(fmt::format(
          "another gateway is publishing under {}; give each plant its own gateways.mqtt.prefix",
          prefix_));
    }
  } else if (topic == prefix_ + topics::kStatus) {
    // The last will of the member before may come late.
    if (up_ && payload.find("online") == std::string::npos) say_online();
  } else if (topic == prefix_ + topics::kMark) {
    if (!up_) mark_at_broker_ = mark_of(payload);
  } else if (!up_) {
    retained_.found(topic, payload);
  }
}

void MqttGateway::begin() {
  up_ = true;
  needs_all_rows_ = true;
  alarms_due_ = {};
  broker_.unsubscribe(prefix_ + "/+/+");
  say_online();
  broker_.subscribe(prefix_ + topics::kStatus);
  broker_.subscribe(prefix_ + topics::kEcho);
  tail_.resume(mark_at_broker_);
  publish_news();
}

void MqttGateway::say_online() {
  publish(prefix_ + topics::kStatus,
          fmt::format(R"({{"state":"online","site":{}}})", member_.options().site.value), true);
}

void MqttGateway::on_confirmed() {
  if (unconfirmed_.empty()) return;
  if (unconfirmed_.front()) tail_.confirm(*unconfirmed_.front());
  unconfirmed_.pop_front();
  if (up_) publish_news();
}

void MqttGateway::publish_news() {
  std::optional<NewsMark> last;
  while (up_ && unconfirmed_.size() < kUnconfirmed && member_.process().may_act()) {
    const NewsTail::Item* const item = tail_.next();
    if (item == nullptr) break;
    const std::uint64_t missed = tail_.missed();
    const std::string gap = missed == 0 ? "" : fmt::format(R"(,"missed":{})", missed);
    wire::Message head;
    head.set("number", item->mark.number).set("posted_ns", item->mark.posted_ns);
    head.set("subject", item->subject);
    std::string payload = head.to_json();
    payload.pop_back();
    payload += fmt::format(R"({},"news":{}}})", gap, item->news);
    if (!publish(prefix_ + topics::kNews + topic_of(item->subject), payload, false, item->mark)) {
      return;
    }
    last = item->mark;
    tail_.publish();
  }
  if (last) publish(prefix_ + topics::kMark, to_payload(*last), true);
}

task::Task<void> MqttGateway::refresh_rows() {
  const bool wants_all = std::exchange(needs_all_rows_, false);
  auto rows = co_await state_.rows(wants_all);
  if (!rows) co_return;
  if (!may_publish()) {
    needs_all_rows_ = true;
  } else if (rows->is_complete) {
    publish_retained(retained_.update(prefix_ + topics::kLots, std::move(rows->lots)));
    publish_retained(retained_.update(prefix_ + topics::kStations, std::move(rows->stations)));
  } else {
    publish_retained(retained_.change(rows->lots));
    publish_retained(retained_.change(rows->stations));
  }
}

task::Task<void> MqttGateway::refresh_alarms() {
  alarms_due_ = member_.process().scheduler().now() + kAlarmCheckInterval;
  auto present = co_await state_.alarms();
  if (present && may_publish()) {
    publish_retained(retained_.update(prefix_ + topics::kAlarms, std::move(*present)));
  } else {
    alarms_due_ = {};
  }
}

bool MqttGateway::may_publish() const {
  return up_ && member_.process().may_act();
}

void MqttGateway::publish_retained(const Retained::Messages& messages) {
  for (const auto& [topic, payload] : messages) publish(topic, payload, true);
}

bool MqttGateway::publish(const std::string& topic, const std::string& payload, bool retain,
                          std::optional<NewsMark> mark) {
  const Result<void> published = broker_.publish(topic, payload, retain);
  if (published) {
    unconfirmed_.push_back(mark);
    return true;
  }
  if (published.error().code == Errc::kClosed) return false;
  member_.log(fmt::format("cannot publish {}: {}", topic, published.error().text));
  return true;
}

}  // namespace cohort::services::gateways
