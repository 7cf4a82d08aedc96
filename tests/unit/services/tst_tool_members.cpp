// Goal: tool events are replicated before they are acknowledged, and mismatched tool profiles raise
// an alarm.
// Method: run the real station service with the news and alarm services in an in-memory plant. The
// test acts as the link to the tool.
#include <QtTest>

#include "sensors/api.h"
#include "service_plant.h"
#include "services/running/alarms/service.h"
#include "services/running/news/service.h"
#include "stations/model/limits.h"
#include "stations/station_words.h"
#include "unit/tools/tool_house.h"

using namespace cohort;
namespace station_service = services::station_service;
using station_service::ProfileText;
using stations::CountedEvent;
using stations::JobNote;
using stations::JobState;
using stations::ToolNotes;

namespace {

constexpr const char* kService = "emulsion";
constexpr const char* kProfileAlarm = "station.Me.profile";

struct NotingLink : stations::NoteSource {
  void set_note_handlers(stations::NoteHandlers given) override { notes = std::move(given); }
  stations::NoteHandlers notes;
};

struct AlarmingLink : test::MachineLink {
  using MachineLink::MachineLink;
  void listen(stations::StationHandlers given) override { handlers = std::move(given); }
  stations::StationHandlers handlers;
};

struct UnidentifiedLink : AlarmingLink {
  using AlarmingLink::AlarmingLink;
  const stations::ToolProfile* profile() const override {
    return is_identified ? AlarmingLink::profile() : nullptr;
  }
  bool is_identified = false;
};

struct SuspendableLink : test::MachineLink {
  using MachineLink::MachineLink;
  void set_suspended(bool value) override { is_suspended = value; }
  bool is_suspended = false;
};

struct ToolMember {
  std::shared_ptr<test::StationMember> member;
  std::shared_ptr<NotingLink> link;
};

ToolNotes end_of_job() {
  ToolNotes notes;
  notes.add(JobNote{"1-1", JobState::kAborted, "by hand", 101.5, 3});
  notes.add(CountedEvent{7, 0xfedcba9876543210});
  return notes;
}

task::Task<void> give_order(test::App* app) {
  station_service::Order order;
  order.number = 1;
  order.key = "1-1";
  order.station = "Me";
  order.step = 3;
  order.product = "Pa";
  order.recipe = "resist-1";
  order.lots = {"Pa-001"};
  const auto connected = co_await app->process().connect();
  if (!connected) co_return;
  const auto view = co_await app->process().look_up(kService);
  if (!view) co_return;
  static_cast<void>(co_await tools::call_cohort(app->process(), view->group,
                                                station_service::kOrderEntry,
                                                station_service::to_message(order)));
}

struct ToolPlant {
  explicit ToolPlant(std::uint32_t level = kNewestLevel) : plant(3, level) { machines.add("Me"); }

  ToolMember join(std::uint16_t site, const ProfileText& profile = {}) {
    const auto link = std::make_shared<NotingLink>();
    station_service::StationService::Options options;
    options.note_sources["Me"] = link.get();
    options.profiles = {"host" + std::to_string(site), {{"Me", profile}}};
    const auto member = test::add_station_member(plant, machines, site, kService, {"Me"}, false, {},
                                                 std::move(options));
    member->app->keep(link);
    if (!plant.run_until([member] { return member->up(); })) qFatal("no member");
    return {member, link};
  }

  template <typename Service, typename... More>
  std::shared_ptr<test::Member<Service>> add(const char* name, More... more) {
    const auto member = std::make_shared<test::Member<Service>>();
    member->app = &plant.open(3, name);
    member->service = member->app->keep(std::make_shared<Service>(
        member->app->process(), test::options_of(member, plant, name, 3), std::move(more)...));
    member->app->spawn(test::start_member(member));
    if (!plant.run_until([member] { return member->up(); })) qFatal("no %s", name);
    return member;
  }
  void add_alarms() {
    news = add<services::news::NewsService>("news");
    alarms = add<services::alarms::AlarmService>("alarms", services::alarms::Minimums{});
  }
  /// Returns the alarm's text, or an empty string if it is not active.
  std::string alarm() const {
    const auto& all = alarms->service->table().alarms();
    const auto found = all.find(kProfileAlarm);
    return found != all.end() && found->second.active ? found->second.text : std::string();
  }
  bool comes_to_alarm(const char* words) {
    return plant.run_until([&] { return alarm().contains(words); });
  }
  bool alarm_ends() {
    return plant.run_until([this] { return alarm().empty(); });
  }

  test::Plant plant;
  test::Machines machines{plant, 6000.0};
  std::shared_ptr<test::Member<services::news::NewsService>> news;
  std::shared_ptr<test::Member<services::alarms::AlarmService>> alarms;
};

}  // namespace

class TstToolMembers : public QObject {
  Q_OBJECT
 private slots:
  void alarms_withTextIds_haveDistinctNamesAndTheirPriorities() {
    ToolPlant scene;
    scene.add_alarms();
    scene.machines.profile.link.persistent = true;
    scene.machines.profile.alarms = {{std::string("DOOR_OPEN"), 1}, {7, 4}};
    test::App& app = *scene.news->app;
    const auto link = app.keep(std::make_shared<AlarmingLink>(app, scene.machines, "Me"));
    station_service::StationService::Options options;
    options.stations["Me"] = link.get();
    const auto member =
        test::add_station_member(scene.plant, scene.machines, 1, kService, {}, false, {}, options);
    QVERIFY(scene.plant.run_until([member] { return member->up(); }));
    const std::string long_id(5000, 'x');
    const std::vector<std::string> ids{"7",         "007",        "DOOR_OPEN", "DOOR OPEN",
                                       "DOOR.OPEN", "messages",   "a.silent",  "\xff",
                                       long_id,     long_id + "y"};
    const auto active = [&scene] {
      std::map<std::string, int> priorities;
      for (const auto& [name, alarm] : scene.alarms->service->table().alarms()) {
        if (alarm.active && alarm.source == "Me") priorities[name] = alarm.priority;
      }
      return priorities;
    };
    for (const std::string& id : ids) link->handlers.on_alarm(id, "fault", true);
    QVERIFY(scene.plant.run_until([&] { return active().size() == ids.size(); }));
    QCOMPARE(active()["station.Me.7"], 4);
    QCOMPARE(active()["station.Me.id-DOOR_OPEN"], 1);
    QCOMPARE(active()["station.Me.id-messages"], 2);
    for (const auto& [name, priority] : active()) QCOMPARE(std::ranges::count(name, '.'), 2);
    for (const std::string& id : ids) link->handlers.on_alarm(id, "fault", false);
    QVERIFY(scene.plant.run_until([&] { return active().empty(); }));
  }

  void unreachableStation_isReportedSilent_onlyByAMemberThatWillReportItsReturn_data() {
    QTest::addColumn<bool>("is_third_party");
    QTest::addColumn<QStringList>("expected");
    QTest::newRow("third-party tool with a profile") << true << QStringList{"silent", "up"};
    QTest::newRow("Cohort station, not identified yet") << false << QStringList();
  }
  void unreachableStation_isReportedSilent_onlyByAMemberThatWillReportItsReturn() {
    QFETCH(bool, is_third_party);
    QFETCH(QStringList, expected);
    ToolPlant scene;
    scene.add_alarms();
    scene.machines.profile.link.persistent = is_third_party;
    test::App& app = *scene.news->app;
    const auto link = app.keep(std::make_shared<UnidentifiedLink>(app, scene.machines, "Me"));
    link->is_identified = is_third_party;
    station_service::StationService::Options options;
    options.stations["Me"] = link.get();
    const auto member =
        test::add_station_member(scene.plant, scene.machines, 1, kService, {}, false, {}, options);
    QStringList conditions;
    tools::NewsSubscription subscription(
        scene.alarms->app->process(), sensors::protocol::kStationCondition, 0,
        [&conditions](const tools::NewsItem& item) {
          conditions << QString::fromStdString(item.body.text("condition"));
        });
    const auto enrolled = test::begin(*scene.alarms->app, subscription.enrol());
    QVERIFY(scene.plant.run_until([&] { return member->up() && enrolled->has_value(); }));

    link->handlers.on_link(false, "the peer is already serving another connection");
    scene.plant.run(seconds(20));
    link->is_identified = true;
    link->handlers.on_link(true, "");
    link->handlers.on_condition(stations::kConditionUp);
    scene.plant.run(seconds(2));
    QCOMPARE(conditions, expected);
  }

  void perJobConnection_withoutALeaseForFiveSeconds_isSuspended() {
    ToolPlant scene;
    scene.machines.profile.link.persistent = false;
    test::App& app = scene.plant.open(2, "link");
    const auto link = app.keep(std::make_shared<SuspendableLink>(app, scene.machines, "Me"));
    station_service::StationService::Options options;
    options.stations["Me"] = link.get();
    const auto member =
        test::add_station_member(scene.plant, scene.machines, 1, kService, {}, false, {}, options);
    QVERIFY(scene.plant.run_until([&] { return member->up(); }));
    scene.plant.run(seconds(2));
    member->app->set_leased(false);
    scene.plant.run(seconds(3));
    QVERIFY(!link->is_suspended);
    scene.plant.run(seconds(4));
    QVERIFY(link->is_suspended);
    member->app->set_leased(true);
    scene.plant.run(seconds(2));
    QVERIFY(!link->is_suspended);
  }

  void notes_atTheirLimits_reachMembersAndJoiners() {
    ToolPlant scene;
    const ToolMember keeper = scene.join(1);
    const ToolMember next = scene.join(2);
    constexpr std::uint64_t kDigest = 0x8000'0000'0000'0001;
    stations::JobDetails details{true, "J7", 0xffffff, std::vector{kDigest}};
    details.values.assign(stations::limits::kMaxValuesPerJob + 1, {255, 25, kDigest, kDigest, 1.5});
    ToolNotes notes;
    notes.add(JobNote{"1-1", JobState::kRunning, "", 1.5, details.values.size(), details});
    notes.reports_digest = kDigest;
    notes.pending_events.emplace(64, stations::PendingEvent{11, Bytes(4000, 7)});
    keeper.link->notes.keep(notes, nullptr);
    QVERIFY(scene.plant.run_until([&] { return next.link->notes.recall() == notes; }));
    QVERIFY(scene.join(3).link->notes.recall() == notes);
  }

  void acknowledgedEvent_survivesHostFailure_andReachesJoiner() {
    ToolPlant scene;
    const ToolMember keeper = scene.join(1);
    const ToolMember next = scene.join(2);
    scene.join(3);
    bool is_acknowledged = false;
    keeper.link->notes.keep(end_of_job(), [&is_acknowledged] { is_acknowledged = true; });
    // The notes must be available immediately, in case the link reconnects before replication
    // completes.
    QVERIFY(keeper.link->notes.recall() == end_of_job());
    QVERIFY(scene.plant.run_until([&] { return is_acknowledged; }));
    scene.plant.kill_site(1);
    QVERIFY(scene.plant.run_until([&] { return next.link->notes.recall() == end_of_job(); }));
    QVERIFY(scene.join(3).link->notes.recall() == end_of_job());
  }

  void unreplicatedEvent_blocksAcknowledgements() {
    ToolPlant scene;
    const ToolMember keeper = scene.join(1);
    scene.join(2);
    scene.join(3);
    int acknowledged = 0;
    const auto acknowledge = [&acknowledged] { ++acknowledged; };
    keeper.link->notes.keep({}, acknowledge);
    QCOMPARE(acknowledged, 1);
    scene.plant.kill_site(2);
    scene.plant.kill_site(3);
    keeper.link->notes.keep(end_of_job(), acknowledge);
    keeper.link->notes.keep({}, acknowledge);
    scene.plant.run(seconds(10));
    QCOMPARE(acknowledged, 1);
  }

  void messagesBeyondTheLimit_areNotAcknowledged() {
    constexpr std::size_t kLimit = station_service::SharedNotes::kMaxUnacknowledged;
    ToolPlant scene;
    const ToolMember keeper = scene.join(1);
    std::size_t acknowledged = 0;
    for (std::size_t i = 0; i <= kLimit; ++i) {
      keeper.link->notes.keep(end_of_job(), [&acknowledged] { ++acknowledged; });
    }
    scene.plant.run(seconds(1));
    QCOMPARE(acknowledged, kLimit);
    QVERIFY(keeper.member->said_something_with("further messages will not be acknowledged"));
  }

  void result_followsTheAcknowledgements_andEndsTheJobsNote() {
    ToolPlant scene;
    const ToolMember keeper = scene.join(1);
    scene.join(2);
    test::App& caller = scene.plant.open(1, "caller");
    caller.spawn(give_order(&caller));
    const auto& table = keeper.member->service->table();
    const auto is_running = [&] { return scene.machines.at("Me").running() != nullptr; };
    QVERIFY(scene.plant.run_until(is_running));
    int unacknowledged = 0;
    while (is_running()) {  // The tool sends events until the job ends.
      ++unacknowledged;
      keeper.link->notes.keep(end_of_job(), [&unacknowledged] { --unacknowledged; });
      scene.plant.run(millis(1));
    }
    QVERIFY(scene.plant.run_until([&] { return table.done_count() == 1; }));
    QCOMPARE(unacknowledged, 0);
    QVERIFY(keeper.link->notes.recall().jobs().empty());
    QCOMPARE(keeper.link->notes.recall().events().size(), std::size_t{1});
  }

  void plantWithOlderHosts_hasNoNotesInItsTable() {
    ToolPlant scene(2);
    const ToolMember keeper = scene.join(1);
    bool is_acknowledged = false;
    keeper.link->notes.keep(end_of_job(), [&is_acknowledged] { is_acknowledged = true; });
    QVERIFY(scene.plant.run_until([&] { return is_acknowledged; }));
    QVERIFY(keeper.member->service->table().encode() == station_service::OrderTable().encode());
  }

  void profilesThatDiffer_raiseAnAlarmWithFileAndHosts_untilTheyAreTheSame() {
    const ProfileText right{"track.toml", "link.device = 1"};
    ToolPlant scene;
    scene.add_alarms();
    const ToolMember oldest = scene.join(1, right);
    scene.join(2, right);
    scene.plant.run(seconds(3));
    QCOMPARE(scene.alarm(), "");
    const ToolMember odd = scene.join(3, {"track.toml", "link.device = 2"});
    QVERIFY(scene.comes_to_alarm("track.toml on host1, host2; a different track.toml on host3. "));
    QVERIFY(scene.alarm().ends_with("deploy/hosts PLANT.toml configure"));
    scene.plant.run(seconds(2));
    scene.plant.kill(*oldest.member->app);
    scene.plant.kill(*odd.member->app);
    scene.join(3, right);
    QVERIFY(scene.alarm_ends());
  }

  void profileOnOneHostOnly_raisesTheAlarm() {
    ToolPlant scene;
    scene.add_alarms();
    scene.join(1);
    const ToolMember odd = scene.join(2, {"track.toml", ""});
    QVERIFY(scene.comes_to_alarm("none on host1; track.toml on host2"));
    scene.plant.kill(*odd.member->app);
    QVERIFY(scene.alarm_ends());
  }

  void staleAlarm_isClearedByTheFirstNewMember() {
    ToolPlant scene;
    scene.add_alarms();
    const ToolMember first = scene.join(1, {"a.toml", ""});
    const ToolMember second = scene.join(2, {"b.toml", ""});
    QVERIFY(scene.comes_to_alarm("a.toml on host1; b.toml on host2"));
    scene.plant.kill(*first.member->app);
    scene.plant.kill(*second.member->app);
    scene.plant.run(seconds(2));
    QVERIFY(!scene.alarm().empty());
    scene.join(1, {"a.toml", ""});
    QVERIFY(scene.alarm_ends());
  }
};

QTEST_GUILESS_MAIN(TstToolMembers)
#include "tst_tool_members.moc"
