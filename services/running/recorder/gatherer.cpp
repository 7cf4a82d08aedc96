#include "services/running/recorder/gatherer.h"

#include <algorithm>
#include <utility>

#include "platform/base/feature_table.h"
#include "platform/tools/plant_level.h"
#include "services/clients/alarms/api.h"
#include "services/clients/authorization/gate.h"
#include "services/clients/recorder/api.h"
#include "services/clients/recorder/limits.h"
#include "services/clients/scheduling/api.h"

namespace cohort::services::recorder {

namespace {

constexpr std::uint32_t kBackIssues = 1000;  ///< For news members that ignore NewsOptions.
constexpr Duration kRetryPause = millis(200);
/// Between two updates: what comes meanwhile goes together.
constexpr Duration kGatherTime = millis(100);
constexpr Duration kAskPeriod = seconds(2);

client::Message::List places_of(const std::vector<SiteLife>& lives) {
  client::Message::List places;
  for (const SiteLife life : lives) {
    client::Message place;
    place.set("site", int{life.site.value}).set("incarnation", int{life.incarnation.value});
    places.push_back(std::move(place));
  }
  return places;
}

/// Sets the cause of each departure in a site view's item from the daemon's "why-left" answer.
void add_departure_causes(client::Message& item, const client::Message& history) {
  if (item.text("kind") != kSitesItem) return;
  client::Message body = item.message("body");
  client::Message::List departed = body.list("departed");
  for (client::Message& site : departed) {
    for (const client::Message& known : history.list("departures")) {
      if (known.integer("site") == site.integer("site") &&
          known.integer("incarnation") == site.integer("incarnation"))
        site.set("cause", known.text("cause"));
    }
  }
  body.set("departed", std::move(departed));
  item.set("body", std::move(body));
}

/// Adds the causes of departures, which wire::Sites does not carry. Without an answer from the
/// daemon, the items are recorded without causes.
task::Task<client::Message::List> with_departure_causes(client::Process& process,
                                                        client::Message::List items) {
  const FeatureSet features = co_await tools::plant_features(process);
  if (!features.has(feature::kCauses)) co_return items;
  const Result<client::Message> history = co_await process.inspect("why-left");
  if (!history) co_return items;
  for (client::Message& item : items) add_departure_causes(item, *history);
  co_return items;
}

}  // namespace

Gatherer::Gatherer(ServiceMember& member, const RecordState& state, tools::ReplicatedData& changes,
                   Options options)
    : member_(member),
      state_(state),
      changes_(changes),
      options_(std::move(options)),
      seal_(operators::Seal::hashed(member.options().credentials)),
      moved_(member.process().scheduler()) {}

void Gatherer::start() {
  client::Process& process = member_.process();
  take(process.sites(), {}, {});
  sites_ = process.on_sites(
      [this](const wire::Sites& change) { take(change.view, change.joined, change.departed); });
  process.scheduler().spawn(hand_in_all());
  process.scheduler().spawn(ask_for_the_unknown());
}

void Gatherer::take(const client::SiteView& view, const std::vector<SiteLife>& joined,
                    const std::vector<std::pair<SiteLife, std::string>>& departed) {
  client::Message body;
  body.set("view", view.number).set("members", places_of(view.members));
  body.set("joined", places_of(joined));
  client::Message::List gone;
  for (const auto& [life, reason] : departed) {
    gone.push_back(places_of({life}).front());
    gone.back().set("reason", reason);
  }
  body.set("departed", std::move(gone));
  client::Message item;
  item.set("kind", kSitesItem).set("view", view.number);
  item.set("posted_ns", member_.options().wall_now().ns).set("body", std::move(body));
  wait_in_line({std::move(item), 0});
}

void Gatherer::take(const tools::NewsItem& news) {
  if (news.number <= last_number_) ++news_service_;  // another service numbers from 1 again
  last_number_ = news.number;
  client::Message item;
  item.set("kind", kNewsItem).set("number", news.number).set("subject", news.subject);
  // Any process can post news, so a posting must not pass for a signed note.
  if (news.subject == kShiftNote) item.set("subject", "news." + news.subject);
  item.set("posted_ns", news.posted.ns).set("body", news.body);
  wait_in_line({std::move(item), news_service_});
}

/// What finds no room is missed, and the record says so: the numbers have a gap there.
void Gatherer::wait_in_line(Waiting waiting) {
  if (waiting_.size() < limits::kWaitingItems) waiting_.push_back(std::move(waiting));
  moved_.pulse();
}

void Gatherer::forget() {
  subscription_.reset();
  std::erase_if(waiting_, [this](const Waiting& waiting) {
    return waiting.news_service != 0 ||
           waiting.item.integer("view") <= static_cast<std::int64_t>(state_.last_site_view());
  });
}

task::Task<void> Gatherer::hand_in_all() {
  client::Process& process = member_.process();
  while (!process.closed()) {
    if (!member_.oldest()) {
      forget();
      co_await moved_.wait();
      continue;
    }
    if (!subscription_) {
      subscribe();
      process.scheduler().spawn(enrol());
    }
    if (waiting_.empty()) {
      co_await moved_.wait();
      continue;
    }
    const MonotonicTime began = process.scheduler().now();
    const bool taken = co_await hand_in_some();
    // The news service already batches at this interval, so a full pause would double the delay.
    const MonotonicTime next =
        taken ? began + kGatherTime : process.scheduler().now() + kRetryPause;
    co_await process.scheduler().sleep_until(next);
  }
}

void Gatherer::subscribe() {
  last_number_ = known_service_ = 0;
  ++news_service_;
  const tools::NewsOptions options{
      .is_batched = true, .after = state_.last_news(), .group = state_.news_group()};
  subscription_ = std::make_unique<tools::NewsSubscription>(
      member_.process(), "*", kBackIssues, options,
      [this](const tools::NewsItem& item) { take(item); });
}

task::Task<void> Gatherer::enrol() {
  const Result<void> enrolled = co_await subscription_->enrol();
  if (!enrolled) member_.log("cannot record news: " + enrolled.error().text);
}

task::Task<bool> Gatherer::hand_in_some() {
  // Together go those of one news service.
  const std::uint64_t service = waiting_.front().news_service;
  if (service != 0 && service != known_service_) {
    const Result<client::GroupView> news = co_await member_.process().look_up(tools::kNewsGroup);
    if (!news) co_return false;
    renumbered_ = known_service_ != 0 && news->group == group_;
    known_service_ = service;
    group_ = news->group;
  }
  client::Message::List items;
  std::size_t bytes = 0;
  for (const Waiting& waiting : waiting_) {
    if (waiting.news_service != service || items.size() == limits::kBatchItems) break;
    if (bytes > limits::kBatchBytes) break;
    items.push_back(waiting.item);
    bytes += waiting.item.encoded_size();
  }
  if (service == 0) items = co_await with_departure_causes(member_.process(), std::move(items));
  const std::size_t count = items.size();
  client::Message change;
  const WallTime now = member_.options().wall_now();
  change.set("taken_ns", now.ns);
  if (state_.was_ahead(now)) {  // members of an old release would keep the record's time
    const FeatureSet features = co_await tools::plant_features(member_.process());
    if (features.has(feature::kClockCorrections)) change.set("may_go_back", true);
  }
  change.set("clock_factor", options_.clock_factor).set("group", group_);
  change.set("renumbered", renumbered_).set("items", std::move(items));
  const Result<client::Message> applied = co_await changes_.update(std::move(change));
  if (!applied) co_return false;
  renumbered_ = false;
  waiting_.erase(waiting_.begin(), waiting_.begin() + static_cast<std::ptrdiff_t>(count));
  co_return true;
}

task::Task<client::Message::List> Gatherer::look_up_services() {
  client::Message::List services;
  for (const std::string& name : options_.services) {
    const Result<client::GroupView> view = co_await member_.process().look_up(name);
    if (!view) continue;
    client::Message service;
    service.set("service", name).set("group", view->group).set("view", view->number);
    client::Message::List processes;
    for (const ProcessId member : view->members) {
      client::Message one;
      one.set("process", member).set("site", int{member.site().value});
      processes.push_back(std::move(one));
    }
    service.set("processes", std::move(processes));
    services.push_back(std::move(service));
  }
  co_return services;
}

/// As one of the plant's services: no person has to be logged in for it.
task::Task<void> Gatherer::ask_to_tell(std::string service, std::uint8_t entry,
                                       tools::UpdateMode mode) {
  client::Process& process = member_.process();
  const Result<client::GroupView> view = co_await process.look_up(service);
  if (!view) co_return;  // it posts everything when it starts
  client::Message tell;
  tell.set("command", "tell").set("change", "tell");
  client::Message sealed = seal_.close(operators::passed_on(tell, ProcessId{}, 0));
  const Result<client::Message> answer =
      co_await tools::update_data(process, view->group, entry, std::move(sealed), mode);
  if (answer && !answer->flag("ok")) {
    member_.log(service + " refused to report its state: " + answer->text("error"));
  }
}

task::Task<void> Gatherer::ask_for_the_unknown() {
  client::Process& process = member_.process();
  while (!process.closed()) {
    co_await process.scheduler().sleep_for(kAskPeriod);
    const Unknown unknown = state_.moment().unknown();
    if (!member_.oldest() || !unknown.any()) continue;
    if (unknown.services) {
      client::Message body;
      client::Message::List services = co_await look_up_services();
      body.set("services", std::move(services));
      client::Message item;
      item.set("kind", kServicesItem).set("posted_ns", member_.options().wall_now().ns);
      item.set("body", std::move(body));
      wait_in_line({std::move(item), 0});
    }
    if (unknown.lots) {
      co_await ask_to_tell(scheduling::kGroup, scheduling::kUpdateEntry,
                           tools::UpdateMode::kOrdered);
    }
    if (unknown.alarms) {
      co_await ask_to_tell(alarms::kGroup, alarms::kUpdateEntry, tools::UpdateMode::kDurable);
    }
  }
}

}  // namespace cohort::services::recorder
