#include "console/bridge/live/live_session.h"

#include "console/bridge/commands/host_command.h"
#include "console/bridge/commands/service_command.h"
#include "console/bridge/convert/plant_reading.h"
#include "console/bridge/history/past_alarms.h"
#include "console/bridge/live/clock_query.h"
#include "console/bridge/polling/polling.h"
#include "console/models/common/translate.h"
#include "platform/task/timeout.h"
#include "services/catalog/causes.h"
#include "services/clients/alarms/api.h"
#include "services/clients/operators/local_reads.h"
#include "services/clients/station_service/api.h"

namespace cohort::console {

namespace {

constexpr std::uint32_t kBackIssues = 200;
/// A daemon lets clients in only while it serves; then another site's is asked.
constexpr Duration kConnectPatience = seconds(3);
/// One that has not answered a look-up for so long is stopped, or its machine is.
constexpr Duration kSilencePatience = seconds(15);
/// What ended a session is in the record soon after.
constexpr Duration kRecordPause = seconds(2);
constexpr Duration kNewsWait = millis(100);
/// A command that a starting service has not executed is repeated for this long. The result line
/// reports an unknown outcome after 30 s, so the time must be well below that.
constexpr Duration kStartupPatience = seconds(15);
constexpr Duration kStartupRetryInterval = seconds(1);
constexpr int kNewsWaits = 50;
constexpr int kClockPollMs = 10'000;  ///< a clock's error changes slowly

qint64 wallMs() {
  return client::Loop::wall_now().ns / 1'000'000;
}

/// What a service answered in words for the command's row.
QString answerText(const client::Message& answer) {
  QStringList parts;
  for (const client::Message& lot : answer.list("lots")) parts += textFrom(lot.text("name"));
  for (const client::Message& order : answer.list("may_start")) {
    parts += tr("a job already sent to %1 may still start").arg(textFrom(order.text("station")));
  }
  if (answer.has("notice")) parts += textFrom(answer.text("notice"));
  if (answer.has("warning")) parts += textFrom(answer.text("warning"));
  return parts.join(QStringLiteral(", "));
}

bool unknownOutcome(Errc code) {
  return code == Errc::kOutcomeUnknown || code == Errc::kTimedOut || code == Errc::kClosed;
}

}  // namespace

LiveSession::LiveSession(client::Host& host, Tell tell, bool keeps_readings, qint64 awayFromMs)
    : host_(host),
      tell_(std::move(tell)),
      news_(host.process(), "*", kBackIssues,
            [this](const tools::NewsItem& item) {
              hosts_.handleNews(item);
              this->tell(newsItemFrom(item));
            }),
      store_(&host.process(), {.patience = seconds(5)}),
      sensors_(
          host, store_, [this](PlantEvent event) { tell_(std::move(event)); }, keeps_readings),
      people_(host, [this](decltype(PlantEvent::body) body) { this->tell(std::move(body)); }),
      record_(host.process(), plantInfoFrom(host.plant(), kPollMs), client::Loop::wall_now),
      awayFromMs_(awayFromMs),
      hosts_(host, [this](decltype(PlantEvent::body) body) { this->tell(std::move(body)); }),
      forecaster_([this](Forecast outlook) { this->tell(std::move(outlook)); }) {
  services::operators::prefer_local_reads(host.process());
  for (const config::Service& service : host.plant().services) {
    watches_.push_back({service.name, {}, nullptr});
  }
}

void LiveSession::tell(decltype(PlantEvent::body) body) {
  tell_({wallMs(), std::move(body)});
}

task::Task<int> LiveSession::run() {
  std::optional<Result<void>> connected =
      co_await task::within(host_.scheduler(), host_.process().connect(), kConnectPatience);
  if (!connected || !*connected) {
    whyNot_ = connected ? connected->error().text : "no response (the site may have no quorum)";
    co_return client::kExitNoDaemon;
  }
  connected_ = true;
  subscribe();  // before the first question: what changes while it is answered is not told again
  tell(LinkChange{true, host_.site().number.value, {}, 0});
  tell(ServingChange{host_.process().serving()});
  tell(sitesChangeFrom(host_.process().sites(), {}));
  co_await readDepartures();
  task::Scheduler& scheduler = host_.scheduler();
  scheduler.spawn(watchGroups());
  scheduler.spawn(watchNews());
  scheduler.spawn(watchLinks());
  scheduler.spawn(pollScheduling());
  scheduler.spawn(readOlderLots());
  scheduler.spawn(lookAhead());
  scheduler.spawn(readRecord());
  scheduler.spawn(pollStationServices());
  scheduler.spawn(pollAlarms());
  scheduler.spawn(pollClock());
  scheduler.spawn(sensors_.run());
  scheduler.spawn(people_.run());
  scheduler.spawn(hosts_.run());
  co_await host_.until_stopped();
  co_return 0;
}

task::Task<void> LiveSession::readDepartures() {
  const Result<client::Message> past = co_await host_.process().inspect("why-left");
  if (past) tell(pastDeparturesFrom(*past));
}

void LiveSession::subscribe() {
  client::Process& process = host_.process();
  subscriptions_.push_back(process.on_sites([this](const wire::Sites& sites) {
    tell(sitesChangeFrom(sites.view, sites.departed));
    // A site view gives the reasons only as text, so ask for their causes.
    if (!sites.departed.empty()) host_.scheduler().spawn(readDepartures());
  }));
  subscriptions_.push_back(
      process.on_serving([this](bool serving) { tell(ServingChange{serving, suspects_}); }));
}

void LiveSession::follow(Watch& watch, const client::GroupView& view) {
  watch.group = view.group;
  watch.subscription = host_.process().on_view(
      view.group, [this](const client::ViewChange& change) { tell(groupChangeFrom(change)); });
  host_.process().monitor(view.group);
  // The news subscription may monitor the group already: then its view has come, and comes no more.
  const client::GroupView* const known = host_.process().view_of(view.group);
  if (known != nullptr) tell(groupChangeFrom({*known, {}, {}}));
}

/// A group that failed totally comes back under another address: look-ups are local, so they are
/// repeated for ever, and show that the daemon still answers. If it does not, the session ends, and
/// another site's is asked.
task::Task<void> LiveSession::watchGroups() {
  while (!host_.stopping()) {
    std::vector<task::OneShot<Result<client::GroupView>>> lookups;
    lookups.reserve(watches_.size());
    for (const Watch& watch : watches_) {
      lookups.push_back(startQuery(host_.scheduler(), host_.process().look_up(watch.name)));
    }
    for (std::size_t i = 0; i < watches_.size(); ++i) {
      const auto view = co_await lookups[i].wait_until(host_.scheduler().now() + kSilencePatience);
      if (!view) co_return host_.request_stop();
      if (*view && (*view)->group != watches_[i].group) follow(watches_[i], **view);
    }
    if (!host_.process().closed()) tell(Heard{});
    co_await sleepUntilNextPoll(host_.scheduler(), millis(kPollMs));
  }
}

task::Task<void> LiveSession::watchNews() {
  const Result<void> enrolled = co_await news_.enrol();
  if (!enrolled) host_.log(client::LogLevel::kWarning, enrolled.error().text);
}

/// A site is suspected until the others agree and leave it out; without a quorum it stays so.
task::Task<void> LiveSession::watchLinks() {
  while (!host_.stopping()) {
    const Result<client::Message> links = co_await host_.process().inspect("links");
    const auto suspects = links ? suspectsFrom(*links) : suspects_;
    if (suspects != suspects_) {
      suspects_ = suspects;
      tell(ServingChange{host_.process().serving(), suspects_});
    }
    co_await sleepUntilNextPoll(host_.scheduler(), millis(kPollMs));
  }
}

/// The record's news are joined to those that the plant has sent since: these should be there.
task::Task<void> LiveSession::readRecord() {
  for (int wait = 0; wait < kNewsWaits && news_.last() == 0; ++wait) {
    co_await host_.scheduler().sleep_for(kNewsWait);
  }
  while (!host_.stopping()) {
    if (awayFromMs_ != 0) co_await host_.scheduler().sleep_for(kRecordPause);
    const Result<void> read = co_await record_.update();
    if (read) {
      EarlierRead earlier = record_.earlier(awayFromMs_);
      const PastAlarmsQuery missed{earlier.missed.fromMs, earlier.toMs + 1};
      const Result<PastAlarms> alarms = co_await readPastAlarms(host_.process(), missed);
      if (alarms) earlier.alarms = {alarms->over, alarms->raises, alarms->knownFromMs};
      tell(std::move(earlier));
      co_return;
    }
    co_await host_.scheduler().sleep_for(kRecordPause);
  }
}

task::Task<void> LiveSession::pollStationServices() {
  namespace station_service = services::station_service;
  struct Queries {
    std::string service;
    task::OneShot<Result<client::Message>> running;
    task::OneShot<Result<client::Message>> summary;
  };
  const auto start = [this](const char* service, auto query) {
    return startQuery(host_.scheduler(), station_service::ask(host_.process(), service, query));
  };
  while (!host_.stopping()) {
    std::vector<Queries> all;
    for (const char* const service : {"emulsion", "processing", "transport"}) {
      all.push_back({service, start(service, station_service::RunningQuery()),
                     start(service, station_service::SummaryQuery())});
    }
    RequestTable table;
    int takeovers = 0;
    for (const Queries& queries : all) {
      const Result<client::Message> answer = co_await queries.running.wait();
      if (answer) table.requests += requestsFrom(queries.service, *answer);
      const Result<client::Message> told = co_await queries.summary.wait();
      if (told) takeovers += int(told->integer("takeovers"));
    }
    takeovers_ = takeovers;
    tell(table);
    co_await sleepUntilNextPoll(host_.scheduler(),
                                millis(kPollMs) * periodFactor(table.requests.size()));
  }
}

void LiveSession::ask(const HistoryQuestion& question, std::function<void(HistoryAnswer)> then) {
  host_.scheduler().spawn(answer(question, std::move(then)));
}

task::Task<void> LiveSession::answer(HistoryQuestion question,
                                     std::function<void(HistoryAnswer)> then) {
  Past past{store_, &host_.process(), &record_, &host_.plant()};
  if (std::holds_alternative<RecallQuery>(question.body)) past.person = people_.person();
  then(co_await answerHistory(past, std::move(question)));
}

task::Task<void> LiveSession::pollAlarms() {
  while (!host_.stopping()) {
    const auto answer = co_await services::alarms::ask(host_.process());
    tell(answer ? alarmsFrom(*answer) : AlarmTable{});
    co_await sleepUntilNextPoll(host_.scheduler(), millis(kPollMs));
  }
}

task::Task<void> LiveSession::pollClock() {
  while (!host_.stopping()) {
    const ClockAccuracy clock = co_await queryClockAccuracy(host_.process(), host_.site().number);
    tell(clock);
    co_await sleepUntilNextPoll(host_.scheduler(), millis(kClockPollMs));
  }
}

void LiveSession::submit(const CommandRecord& record, const CommandDraft& draft) {
  host_.scheduler().spawn(isHostAction(draft.action) ? carryOutAtHost(record, draft)
                                                     : carryOut(record, draft));
}

void LiveSession::foresee(const CommandDraft& draft) {
  host_.scheduler().spawn(askWhatWouldBe(draft));
}

task::Task<void> LiveSession::askWhatWouldBe(CommandDraft draft) {
  if (isHostAction(draft.action)) {
    tell(co_await previewHostCommand(host_, std::move(draft)));
    co_return;
  }
  tell(co_await console::foresee(host_.process(), std::move(draft)));
}

task::Task<void> LiveSession::carryOut(CommandRecord record, CommandDraft draft) {
  const std::string reason = record.reason.toStdString();
  const services::operators::Person person = people_.person().because(reason);
  const MonotonicTime deadline = host_.scheduler().now() + kStartupPatience;
  Result<client::Message> answer = client::Message();
  while (true) {
    answer = co_await give(host_.process(), draft, reason, record.user.toStdString(), person);
    const bool isStarting = !answer && answer.error().code == Errc::kNotServing;
    if (!isStarting || host_.scheduler().now() >= deadline) break;
    co_await host_.scheduler().sleep_for(kStartupRetryInterval);
  }
  if (answer) {
    // A member's command is done when a view shows it; a lot's when scheduling has applied it.
    record.phase = record.site != 0 ? CommandPhase::kAccepted : CommandPhase::kReported;
    record.answer = answerText(*answer);
  } else {
    record.phase = unknownOutcome(answer.error().code) ? CommandPhase::kOutcomeUnknown
                                                       : CommandPhase::kRejected;
    record.answer = textFrom(answer.error().text);
    record.needsApproval = answer.error().cause == catalog::cause::kApprovalRequired;
  }
  if (record.needsApproval) {
    for (const auto& [name, value] : draft.arguments) {
      record.arguments.append({toQString(name), toQString(value)});
    }
  }
  tell(CommandChange{record});
}

/// The steps so far come as changes of the command.
task::Task<void> LiveSession::carryOutAtHost(CommandRecord record, CommandDraft draft) {
  const std::string reason = record.reason.toStdString();
  const Sender sender{reason, record.user.toStdString(), people_.person().because(reason)};
  const std::function<void(QString)> told = [this, &record](const QString& words) {
    record.phase = CommandPhase::kAccepted;
    record.answer = words;
    tell(CommandChange{record});
  };
  const Result<void> done = co_await runHostCommand(host_, std::move(draft), sender, told);
  record.phase = done                                ? CommandPhase::kReported
                 : unknownOutcome(done.error().code) ? CommandPhase::kOutcomeUnknown
                                                     : CommandPhase::kRejected;
  if (!done) record.answer = textFrom(done.error().text);
  tell(CommandChange{record});
}

}  // namespace cohort::console
