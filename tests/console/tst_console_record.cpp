// Goal: the historical states shown in the console match the plant's record, even for times before
// the console started.
// Method: run the recorder and news services on three in-memory sites, and query them as the
// console does.
#include "console/bridge/history/plant_record.h"

#include <QtTest/QTest>

#include "console/bridge/convert/plant_reading.h"
#include "console/bridge/history/station_states.h"
#include "services/clients/news/api.h"
#include "services/running/news/service.h"
#include "services/running/recorder/service.h"
#include "unit/services/memory_shelf.h"
#include "unit/services/service_plant.h"

using namespace cohort;
using namespace cohort::services;
using RecorderMember = test::Member<recorder::RecorderService>;
using NewsMember = test::Member<news::NewsService>;

namespace {

console::PlantInfo info() {
  console::PlantInfo plant;
  plant.name = QStringLiteral("three");
  for (int site = 1; site <= 3; ++site) plant.sites.append({site, {}, {}});
  plant.services = {{QStringLiteral("news"), {1}, 1}, {QStringLiteral("recorder"), {1, 2, 3}, 2}};
  return plant;
}

client::Message row(const char* name, const std::string& value, const char* state) {
  client::Message message;
  return message.set(name, value).set("state", state);
}

/// A plant with a recorder, and a console at site 1.
struct Recorded {
  test::Plant plant{std::uint16_t{3}};
  std::map<std::uint16_t, test::MemoryShelf> shelves;
  std::map<std::uint16_t, std::shared_ptr<RecorderMember>> members;
  std::shared_ptr<NewsMember> news;
  test::App* console = nullptr;
  std::shared_ptr<console::PlantRecord> record;

  Recorded() {
    plant.run(seconds(60));
    startNews();
    for (std::uint16_t site = 1; site <= 3; ++site) open(site);
    console = &plant.open(1, "console");
    record =
        console->keep(std::make_shared<console::PlantRecord>(console->process(), info(), [this] {
          return WallTime{plant.now().time_since_epoch().count()};
        }));
    console->spawn(connect(*console));
    plant.run(seconds(10));
  }
  void startNews() {
    news = std::make_shared<NewsMember>();
    news->app = &plant.open(1, "news");
    news->service = news->app->keep(std::make_shared<news::NewsService>(
        news->app->process(), test::options_of(news, plant, "news", 1)));
    news->app->spawn(test::start_member(news));
  }
  static task::Task<void> connect(test::App& app) {
    const Result<void> connected = co_await app.process().connect();
    if (!connected) qFatal("%s", connected.error().text.c_str());
  }
  void open(std::uint16_t site) {
    const auto member = std::make_shared<RecorderMember>();
    member->app = &plant.open(site, "recorder");
    test::MemoryShelf& shelf = shelves[site];
    shelf.post = [app = member->app](std::function<void()> function) {
      if (app->alive()) app->scheduler().call_at(app->scheduler().now(), std::move(function));
    };
    recorder::RecorderService::Options options;
    options.member = test::options_of(member, plant, "recorder", site);
    options.services = {"news", "recorder"};
    member->service = member->app->keep(std::make_shared<recorder::RecorderService>(
        member->app->process(), std::move(options), shelf));
    member->app->spawn(test::start_member(member));
    members[site] = member;
  }
  qint64 nowMs() const { return plant.now().time_since_epoch().count() / console::kNsPerMs; }

  /// Posts news about a lot, with the rows that the scheduling service would include.
  void post(const char* subject, const std::string& lot, const char* state) {
    client::Message body;
    body.set("lot", lot).set("plant_time_ms", 60'000);
    body.set("changed", client::Message::List{row("lot", lot, state)});
    body.set("changed_stations", client::Message::List{row("station", "ETC1", "productive")});
    const WallTime now{plant.now().time_since_epoch().count()};
    QVERIFY(tools::post_news(news->app->process(), subject, std::move(body), now));
    plant.run(seconds(2));
  }

  void postState(const char* station, const char* state, int sinceMs, int nowMs) {
    client::Message body;
    body.set("plant_time_ms", nowMs)
        .set("changed_stations",
             client::Message::List{row("station", station, state).set("state_since_ms", sinceMs)});
    const WallTime now{plant.now().time_since_epoch().count()};
    QVERIFY(tools::post_news(console->process(), news::kLotChanged, std::move(body), now));
    plant.run(seconds(2));
  }
  static task::Task<void> readStates(client::Process& process, console::StationStatesQuery query,
                                     QString* into) {
    const auto states = co_await console::readStationStates(process, query);
    for (const auto& [span, state, reason] : states.value().periods) {
      *into += QStringLiteral("%1 %2-%3;").arg(state).arg(span.fromMs).arg(span.toMs);
    }
  }
  QString periodsOf(const char* station) {
    QString text;
    console->spawn(readStates(console->process(),
                              {QLatin1String(station), {0, nowMs() * console::kNsPerMs}}, &text));
    plant.run(seconds(2));
    return text;
  }

  static task::Task<void> ask(console::PlantRecord& record, console::PastPlantQuery question,
                              std::optional<Result<console::PastPlant>>* into) {
    into->emplace(co_await record.at(question));
  }
  console::PastPlant at(console::PastPlantQuery question) {
    std::optional<Result<console::PastPlant>> answer;
    console->spawn(ask(*record, question, &answer));
    if (!plant.run_until([&] { return answer.has_value(); }, seconds(30))) qFatal("no response");
    if (!*answer) qFatal("%s", answer->error().text.c_str());
    return **answer;
  }
  static task::Task<void> read(console::PlantRecord& record, bool* done) {
    const Result<void> result = co_await record.update();
    if (!result) qFatal("%s", result.error().text.c_str());
    *done = true;
  }
  console::EarlierRead earlier(qint64 awayFromMs) {
    bool done = false;
    console->spawn(read(*record, &done));
    if (!plant.run_until([&] { return done; }, seconds(30))) qFatal("no response");
    return record->earlier(awayFromMs);
  }
};

task::Task<void> enrol(tools::NewsSubscription& news) {
  const Result<void> enrolled = co_await news.enrol();
  if (!enrolled) qFatal("%s", enrolled.error().text.c_str());
}

console::LotStage stageOf(const console::PastPlant& past, const char* lot) {
  for (const console::Lot& one : past.state->lots) {
    if (one.name == QLatin1String(lot)) return one.stage;
  }
  return console::LotStage::kCancelled;
}

}  // namespace

class TstConsoleRecord : public QObject {
  Q_OBJECT

 private slots:
  void pastState_restoresLotsStationsAndMembers() {
    Recorded plant;
    plant.post(news::kLotReleased, "L1", "waiting");
    const qint64 thenMs = plant.nowMs();
    plant.plant.run(seconds(1));
    plant.post(news::kLotFinished, "L1", "finished");
    const console::PastPlant then = plant.at({thenMs, 0});
    QCOMPARE(stageOf(then, "L1"), console::LotStage::kWaiting);
    QCOMPARE(then.moment.atMs, thenMs);
    QCOMPARE(then.state->figures.stations.size(), 1);
    const console::GroupState* group = findGroup(*then.state, QStringLiteral("recorder"));
    QVERIFY(group != nullptr);
    QCOMPARE(group->members.size(), 3);
    QVERIFY(std::any_of(then.state->news.cbegin(), then.state->news.cend(), [](const auto& one) {
      return one.subject == QLatin1String(news::kLotReleased);
    }));
    QCOMPARE(stageOf(plant.at({plant.nowMs(), 0}), "L1"), console::LotStage::kFinished);
  }

  void pastPlantTime_advancesBetweenEntries() {
    Recorded plant;
    plant.post(news::kLotReleased, "L1", "waiting");
    const qint64 thenMs = plant.nowMs();
    plant.plant.run(seconds(2));
    const console::Figures then = plant.at({thenMs, 0}).state->figures;
    QVERIFY(then.totalsUnknown);
    QCOMPARE(plant.at({thenMs + 1'000, 0}).state->figures.plantMs, then.plantMs + 1'000);
  }

  void stationState_isUnknownDuringAGap() {
    Recorded plant;
    plant.postState("ETC1", "standby", 10, 10);
    plant.postState("ETC1", "scheduled-down", 20, 20);
    plant.postState("ETC2", "standby", 25, 30);
    plant.plant.kill(*plant.news->app);
    plant.plant.run(seconds(10));
    plant.startNews();
    plant.plant.run(seconds(10));
    plant.postState("ETC1", "productive", 80, 90);
    QCOMPARE(plant.periodsOf("ETC1"), u"standby 10-20;scheduled-down 20-30;productive 80-90;");
    QCOMPARE(plant.periodsOf("ETC2"), u"standby 25-30;");
  }

  void nextEntry_yieldsNextState() {
    Recorded plant;
    for (const char* lot : {"L1", "L2", "L3"}) plant.post(news::kLotReleased, lot, "waiting");
    const console::PastPlant last = plant.at({plant.nowMs(), 0});
    const console::PastPlant before = plant.at({0, last.moment.number - 1});
    QCOMPARE(before.moment.number, last.moment.number - 1);
    QCOMPARE(last.state->lots.size(), 3);
    QCOMPARE(before.state->lots.size(), 2);
    QCOMPARE(plant.at({0, last.moment.number + 1}).moment.number, last.moment.number);
  }

  /// The console starts late and receives only the last posting live.
  void earlierNews_isListedWithOriginalNumbers() {
    Recorded plant;
    for (const char* lot : {"L1", "L2", "L3"}) plant.post(news::kLotReleased, lot, "waiting");
    std::optional<console::NewsRow> heard;
    tools::NewsSubscription late(plant.console->process(), "lot.*", 1, [&](const auto& item) {
      heard = console::newsItemFrom(item).row;
    });
    plant.console->spawn(enrol(late));
    QVERIFY(plant.plant.run_until([&] { return heard.has_value(); }, seconds(30)));
    console::StateBuilder builder(false);
    builder.apply({heard->atMs, console::NewsItem{*heard}});
    builder.apply({heard->atMs, plant.earlier(0)});
    const QList<console::NewsRow> list = builder.publish()->news;
    QVERIFY(list.size() > 3);
    for (qsizetype at = 1; at < list.size(); ++at) {
      QCOMPARE(list.at(at).number, list.at(at - 1).number + 1);
    }
    QCOMPARE(list.last().number, heard->number);
    QCOMPARE(list.at(list.size() - 3).fields.first().second, QStringLiteral("L1"));
  }

  void reconnectedConsole_receivesMissedFailures() {
    Recorded plant;
    plant.post(news::kLotReleased, "L1", "waiting");
    const qint64 awayMs = plant.nowMs();
    plant.members.erase(3);
    plant.plant.kill_site(3);
    plant.plant.run(seconds(30));
    plant.post(news::kLotFinished, "L1", "finished");
    const console::EarlierRead read = plant.earlier(awayMs);
    QVERIFY(read.missed.away);
    QCOMPARE(read.missed.sites, QList<int>{3});
    QCOMPARE(read.missed.absent, QList<int>{3});
    QCOMPARE(read.missed.finished, 1);
    QVERIFY(std::any_of(read.failures.cbegin(), read.failures.cend(), [](const auto& failure) {
      return failure.kind == console::FailureKind::kSiteFailed && failure.site == 3;
    }));
    QCOMPARE(plant.earlier(plant.nowMs()).missed.sites, QList<int>{});
  }
};

QTEST_GUILESS_MAIN(TstConsoleRecord)
#include "tst_console_record.moc"
