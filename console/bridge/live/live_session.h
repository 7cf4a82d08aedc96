/// One session with a site's daemon: watches groups, sites and news, asks the services, carries out
/// commands. Runs on the host's loop only; sends its findings as events.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "console/bridge/commands/person_desk.h"
#include "console/bridge/history/history_answers.h"
#include "console/bridge/live/forecaster.h"
#include "console/bridge/live/host_reader.h"
#include "console/bridge/live/lot_cache.h"
#include "console/bridge/live/sensor_reader.h"
#include "console/models/operations/command_text.h"
#include "console/models/state/plant_event.h"
#include "platform/client/adapters/host.h"
#include "platform/tools/news.h"

namespace cohort::console {

/// How often a healthy plant is heard at least.
inline constexpr int kPollMs = 1'000;

class LiveSession {
 public:
  using Tell = std::function<void(PlantEvent)>;

  /// Requires: made before the host's process is connected; outlived by the host.
  /// `keeps_readings`: every reading becomes an event, for a recording. `awayFromMs`: since then
  /// this console heard no plant; 0: it has just started.
  LiveSession(client::Host& host, Tell tell, bool keeps_readings, qint64 awayFromMs);
  LiveSession(const LiveSession&) = delete;
  LiveSession& operator=(const LiveSession&) = delete;

  /// The main of the host: connects and serves until the daemon goes or the host is stopped.
  task::Task<int> run();

  /// Carries a command out; in the host's loop. `draft` is what `record` says, with the count.
  void submit(const CommandRecord& record, const CommandDraft& draft);
  /// Asks what it would do now.
  void foresee(const CommandDraft& draft);
  PersonDesk& people() { return people_; }
  Forecaster& forecaster() { return forecaster_; }
  /// Once the daemon has let this console in; else whyNot() says why it did not.
  bool connected() const { return connected_; }
  const std::string& whyNot() const { return whyNot_; }

  /// Asks the sensor store; in the host's loop. `then` gets the answer there.
  void ask(const HistoryQuestion& question, std::function<void(HistoryAnswer)> then);

 private:
  struct Watch {
    std::string name;
    GroupId group;
    client::Process::Subscription subscription;
  };

  void tell(decltype(PlantEvent::body) body);
  void subscribe();
  void follow(Watch& watch, const client::GroupView& view);
  task::Task<void> readDepartures();
  task::Task<void> watchGroups();
  task::Task<void> watchNews();
  task::Task<void> watchLinks();
  task::Task<void> pollScheduling();
  task::Task<void> readOlderLots();
  task::Task<void> readArchivedLots(std::vector<std::string> names);
  task::Task<void> lookAhead();
  task::Task<Forecaster::PastCuts> pastCuts();
  task::Task<void> readRecord();
  task::Task<void> pollStationServices();
  task::Task<void> pollAlarms();
  task::Task<void> pollClock();
  task::Task<void> answer(HistoryQuestion question, std::function<void(HistoryAnswer)> then);
  task::Task<void> carryOut(CommandRecord record, CommandDraft draft);
  task::Task<void> carryOutAtHost(CommandRecord record, CommandDraft draft);
  task::Task<void> askWhatWouldBe(CommandDraft draft);

  client::Host& host_;
  Tell tell_;
  std::vector<Watch> watches_;
  std::vector<client::Process::Subscription> subscriptions_;
  tools::NewsSubscription news_;
  const sensors::Client store_;
  SensorReader sensors_;
  PersonDesk people_;
  PlantRecord record_;
  const qint64 awayFromMs_;
  HostReader hosts_;
  int takeovers_ = 0;
  QList<std::pair<int, QString>> suspects_;  ///< as told last
  LotCache lots_;
  Forecaster forecaster_;
  bool connected_ = false;
  std::string whyNot_;
};

}  // namespace cohort::console
