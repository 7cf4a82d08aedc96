// Goal: the active alarms always match the actual conditions, even if news postings are lost.
// Method: compare the state of random plants with the alarm table after each command. Also run the
// alarm service on three in-memory sites with a fake scheduling service.
#include <QtTest>

#include "drills/large_book.h"
#include "platform/base/limits.h"
#include "platform/base/text.h"
#include "service_plant.h"
#include "services/clients/news/api.h"
#include "services/clients/scheduling/api.h"
#include "services/running/alarms/condition_tracker.h"
#include "services/running/alarms/service.h"
#include "services/running/news/service.h"
#include "services/running/scheduling/news/news.h"
#include "unit/dispatch/random_plant.h"
#include "unit/tools/tool_house.h"

using namespace cohort;
using namespace cohort::services;
using alarms::AlarmService;
using alarms::AlarmTable;
using alarms::Cause;

namespace {

const ProcessId kMember = ProcessId::make({{1}, {1}}, 1);

/// Returns the texts of the active alarms by name.
std::map<std::string, std::string> active(const AlarmTable& table, std::string_view end = "") {
  std::map<std::string, std::string> found;
  for (const auto& [name, alarm] : table.alarms()) {
    if (alarm.active && name.ends_with(end)) found[name] = alarm.text;
  }
  return found;
}

std::map<std::string, std::string> holds_of(const dispatch::Book& book) {
  std::map<std::string, std::string> holds;
  for (const auto& [name, lot] : book.active) {
    if (lot.state != dispatch::LotState::kHeld) continue;
    holds["lot." + name + ".held"] =
        cut_text("is held: " + dispatch::hold_text(lot), AlarmTable::kWords);
  }
  return holds;
}

/// Maintains an alarm table from the scheduling service's reports, as the alarm service does.
class Follower {
 public:
  void poll(std::vector<news::Standing> standing) {
    tracker_.set_reports(scheduling::kGroup, {{kMember, {1, true, std::move(standing)}}});
    for (const Cause& cause : tracker_.differences(table, rules)) {
      QVERIFY(table.apply(cause, WallTime{++now_}, rules).has_value());
    }
    QVERIFY(tracker_.differences(table, rules).empty());
  }
  void poll(const std::string& lot, const std::string& reason) {
    client::Message body;
    poll({{news::kLotHeld, body.set("lot", lot).set("reason", reason)}});
  }
  AlarmTable table;
  alarms::Rules rules = alarms::Rules::kPresent;

 private:
  alarms::ConditionTracker tracker_;
  std::int64_t now_ = 0;
};

/// A fake scheduling service that reports lots on hold.
struct FakeScheduling {
  FakeScheduling(client::Process& process, MemberOptions options)
      : member(process, std::move(options), {}) {
    member.stand_by([this] { return standing(); });
  }
  task::Task<Result<void>> start() {
    const Result<GroupId> joined = co_await member.join();
    if (!joined) co_return std::unexpected(joined.error());
    co_return Result<void>{};
  }
  std::vector<news::Standing> standing() const {
    std::vector<news::Standing> all;
    for (const std::string& lot : held) {
      client::Message body;
      all.push_back({news::kLotHeld, body.set("lot", lot).set("reason", "contamination")});
    }
    return all;
  }
  ServiceMember member;
  std::set<std::string> held;
};

/// Reports a new hold on lot L, which the alarm service confirms by polling.
void hold_lot(FakeScheduling& holder) {
  holder.held.insert("L");
  holder.member.post(news::kLotHeld, holder.standing().front().body);
}

/// Fixture that runs the alarm and news services on three sites.
class Fixture {
 public:
  explicit Fixture(alarms::Minimums minimums = {}) : minimums_(std::move(minimums)) {
    for (std::uint16_t site = 1; site <= 3; ++site) members.push_back(open_alarms(site));
    news = open_news();
    QVERIFY(plant.run_until([this] { return news->up() && all_up(); }, seconds(60)));
  }
  std::shared_ptr<test::Member<FakeScheduling>> open_holder(std::uint16_t site) {
    const auto holder = open<FakeScheduling>(
        scheduling::kGroup, site, [](client::Process& process, MemberOptions options) {
          return std::make_shared<FakeScheduling>(process, std::move(options));
        });
    plant.run_until([&] { return holder->up(); });
    return holder;
  }
  std::size_t count(std::string_view end) const {
    const auto& alarms = members.front()->service->table().alarms();
    return static_cast<std::size_t>(std::ranges::count_if(alarms, [end](const auto& each) {
      return each.second.active && each.first.ends_with(end);
    }));
  }
  /// Waits up to a minute for the alarm count to reach `wanted`. Polls infrequently, because
  /// counting is slow.
  bool wait_for_count(std::size_t wanted, std::string_view end) {
    for (int poll = 0; poll < 600 && count(end) != wanted; ++poll) plant.run(millis(100));
    return count(end) == wanted;
  }

  /// Returns true if a running member lists the alarm.
  bool lists(const std::string& alarm) const {
    return std::ranges::any_of(members, [&alarm](const auto& member) {
      return member->app->alive() && member->service->table().alarms().contains(alarm);
    });
  }
  void kill_oldest() {
    test::App& asker = *news->app;
    const auto view = test::begin(asker, asker.process().look_up("alarms"));
    QVERIFY(plant.run_until([&view] { return view->has_value(); }));
    for (const auto& member : members) {
      if (member->app->id() == view->value()->members.front()) plant.kill(*member->app);
    }
  }
  /// Does not restart the holder, so that nothing can report an alarm again.
  bool restart_after_power_failure() {
    plant.cut_power();
    members.clear();
    for (std::uint16_t site = 1; site <= 3; ++site) plant.start(site);
    plant.run(seconds(2));
    news = open_news();
    for (std::uint16_t site = 1; site <= 3; ++site) members.push_back(open_alarms(site));
    return plant.run_until([this] { return all_up(); }, seconds(60));
  }

  test::Plant plant{std::uint16_t{3}};
  std::vector<std::shared_ptr<test::Member<AlarmService>>> members;
  std::shared_ptr<test::Member<news::NewsService>> news;

 private:
  template <typename Service, typename Make>
  std::shared_ptr<test::Member<Service>> open(const char* name, std::uint16_t site, Make make) {
    const auto member = std::make_shared<test::Member<Service>>();
    member->app = &plant.open(site, name);
    member->service = member->app->keep(
        make(member->app->process(), test::options_of(member, plant, name, site)));
    member->app->spawn(test::start_member(member));
    return member;
  }
  std::shared_ptr<test::Member<news::NewsService>> open_news() {
    return open<news::NewsService>("news", 1, [](client::Process& process, MemberOptions options) {
      return std::make_shared<news::NewsService>(process, std::move(options));
    });
  }
  std::shared_ptr<test::Member<AlarmService>> open_alarms(std::uint16_t site) {
    return open<AlarmService>(
        "alarms", site, [this](client::Process& process, MemberOptions options) {
          return std::make_shared<AlarmService>(process, std::move(options), minimums_);
        });
  }
  bool all_up() const { return std::ranges::all_of(members, &test::Member<AlarmService>::up); }
  alarms::Minimums minimums_;
};

}  // namespace

class TstAlarmStates : public QObject {
  Q_OBJECT
 private slots:
  void holdAlarms_alwaysMatchTheActiveHolds() {
    std::size_t seen = 0;
    for (std::uint64_t seed = 1; seed <= 12; ++seed) {
      test::RandomPlant plant(seed % 2 == 0 ? test::bay() : test::mini_fab(), seed);
      Follower follower;
      Rng people(seed);
      for (int round = 0; round < 500; ++round) {
        const dispatch::Command command = plant.next();
        plant.book.apply(command, plant.at);
        if (people.chance(0.2)) continue;  // Skip this poll.
        follower.poll(scheduling::standing_of(plant.book));
        const auto holds = holds_of(plant.book.book());
        QCOMPARE(active(follower.table, ".held"), holds);
        QCOMPARE(active(follower.table).size(), holds.size() + plant.book.book().warnings.size());
        seen += holds.size();
        if (!holds.empty() && people.chance(0.3)) {
          static_cast<void>(follower.table.acknowledge(holds.begin()->first, "A. Meier"));
        }
      }
    }
    QVERIFY(seen > 1'000);
  }

  // A reply that is too large would freeze every alarm that comes from scheduling.
  void reportOfHeldLots_fitsOneMessage_andKeepsTheRaisedAlarms() {
    dispatch::Book large = dispatch::PlantBook(test::mini_fab(), dispatch::Policy::kFifo).book();
    test::add_held_lots(large, std::size_t{40} * 1024 * 1024);
    QVERIFY(large.active.size() > AlarmTable::kAlarms);
    auto book = dispatch::PlantBook::decode(dispatch::encode_book(large)).value();
    book.apply(dispatch::UseLevel{kNewestLevel}, 0);
    const auto standing = scheduling::standing_of(book);
    QCOMPARE(standing.size(), AlarmTable::kAlarms);
    QVERIFY(news::statement_of(kMember, true, standing, {}).encoded_size() <
            cohort::limits::kPayloadBytes / 2);

    Follower follower;
    follower.poll(standing);
    QVERIFY(follower.table.alarms().at("alarms.full").active);
    const auto raised = active(follower.table, ".held");
    QVERIFY(std::ranges::includes(holds_of(book.book()), raised));

    // These names sort first. The lots must not displace those that already have an alarm.
    for (int lot = 0; lot < 200; ++lot) {
      const std::string name = "A" + std::to_string(lot);
      QVERIFY(!book.apply(dispatch::ReleaseLots{"Pa", 1, name}, 1'000).refused);
      QVERIFY(!book.apply(dispatch::HoldLot{name, "dust"}, 1'000).refused);
    }
    follower.poll(scheduling::standing_of(book));
    QVERIFY(active(follower.table, ".held") == raised);
  }

  void acknowledgement_isResetOnlyByANewHold() {
    Follower follower;
    const std::string alarm = "lot.L.held";
    const std::string lengthy(200, 'x');
    follower.poll("L", lengthy + "; " + lengthy);
    QVERIFY(follower.table.acknowledge(alarm, "A. Meier").has_value());
    follower.poll("L", lengthy);
    QCOMPARE(follower.table.alarms().at(alarm).text, "is held: " + lengthy);
    QCOMPARE(follower.table.alarms().at(alarm).acknowledged_by, std::string("A. Meier"));
    follower.poll("L", lengthy + "; dust");
    QVERIFY(follower.table.alarms().at(alarm).acknowledged_by.empty());
  }

  void holdAlarm_followsTheKindsOfTheHolds_notTheirWording() {
    using dispatch::HoldCause, dispatch::HoldKind;
    dispatch::PlantBook book(test::mini_fab(), dispatch::Policy::kFifo);
    Follower follower;
    follower.rules = alarms::Rules::kFacts;
    const auto after = [&](const std::vector<dispatch::Command>& commands) {
      static_cast<void>(follower.table.acknowledge("lot.L.held", "A. Meier"));
      for (const dispatch::Command& command : commands) book.apply(command, 0);
      follower.poll(scheduling::standing_of(book));
      return follower.table.alarms().at("lot.L.held");
    };
    const std::string lengthy = "CD is not within spec" + std::string(230, '.');
    alarms::Alarm alarm = after(
        {dispatch::UseLevel{kNewestLevel}, dispatch::ReleaseLots{"Pa", 1, "other"},
         dispatch::ReleaseLots{"Pa", 1, "L"}, dispatch::HoldLot{"L", lengthy, 0, HoldCause()}});
    QCOMPARE(alarm.facts.origin, "user");

    // The text is truncated before the second reason, so only the facts show the new hold.
    const std::string text = alarm.text;
    alarm = after({dispatch::HoldLot{"L", "drift", 0, HoldCause{HoldKind::kChart, "Me"}}});
    QCOMPARE(alarm.text, text);
    QVERIFY(alarm.acknowledged_by.empty());
    const catalog::AlarmFacts expected{"lot-held",
                                       "charts",
                                       "Me",
                                       {"L"},
                                       {{2, "chart"}, {1, "user"}},
                                       {"lots release-hold", {{"lot", "L"}, {"hold", "2"}}}};
    QVERIFY(alarm.facts == expected);

    QCOMPARE(after({dispatch::ReleaseHold{"L", 2}}).acknowledged_by, "A. Meier");
    alarm = after({dispatch::ReleaseHold{"L", 1}, dispatch::HoldLot{"L", "dust", 0, HoldCause()}});
    QVERIFY(alarm.acknowledged_by.empty());
  }

  void upgrade_addsTheFacts_withoutRaisingTheAlarmAgain() {
    Follower follower;
    follower.rules = alarms::Rules::kKeptShelves;
    const std::string reason = "job 7 at TRK1: not responding";
    follower.poll("L", reason);
    QVERIFY(follower.table.acknowledge("lot.L.held", "A. Meier").has_value());
    const Bytes released = follower.table.encode();
    QVERIFY(!std::string(released.begin(), released.end()).contains("lot-held"));

    follower.rules = alarms::Rules::kFacts;
    follower.poll("L", reason);
    AlarmTable copy;
    QVERIFY(copy.decode(follower.table.encode()).has_value());
    QVERIFY(copy.alarms() == follower.table.alarms());
    const alarms::Alarm& alarm = copy.alarms().at("lot.L.held");
    QCOMPARE(alarm.acknowledged_by, "A. Meier");
    QCOMPARE(alarm.facts.station, "TRK1");
    QCOMPARE(alarm.facts.recommended.command, "lots resolve");
  }

  void textOfAnyLengthAndScript_raisesAnAlarm() {
    const std::vector<std::string> characters{"a", "ü", "晶", "𝄞", " ", ";"};
    Rng random(3);
    for (int round = 0; round < 2'000; ++round) {
      std::string text;
      for (auto left = random.below(400); left > 0; --left) {
        text += characters[random.below(characters.size())];
      }
      client::Message body;
      body.set("station", "TRK1").set("alarm", round).set("text", text).set("set", true);
      body.set("lot", "L").set("reason", text).set("sink", text).set("rule", text);
      for (const char* subject : {"station.alarm", news::kLotHeld, "history.sink-lost"}) {
        AlarmTable table;
        const auto causes = alarms::causes_of(subject, body, {});
        QCOMPARE(causes.size(), std::size_t{1});
        const auto applied = table.apply(causes[0], {});
        QVERIFY2(applied.has_value(), applied ? "" : applied.error().text.c_str());
        AlarmTable copy;
        QVERIFY(copy.decode(table.encode()).has_value());
      }
    }
  }

  void fullTable_evictsClearedAlarms() {
    AlarmTable table;
    for (std::size_t i = 0; i < AlarmTable::kAlarms + 10; ++i) {
      const std::string name = "lot." + std::to_string(i) + ".held";
      const WallTime now{static_cast<std::int64_t>(i)};
      QVERIFY(table.apply({name, "L", "is held: dust", 3, true}, now).has_value());
      QVERIFY(table.apply({name, "L", "is held: dust", 3, false}, now).has_value());
    }
    QCOMPARE(table.alarms().size(), AlarmTable::kAlarms);
    const auto dropped = table.take_dropped();
    QCOMPARE(dropped.size(), std::size_t{10});
    QCOMPARE(dropped.front(), std::string("lot.0.held"));
  }

  void tableOverflow_raisesAnAlarm() {
    Follower follower;
    std::vector<news::Standing> standing;
    for (std::size_t i = 0; i < AlarmTable::kAlarms + 10; ++i) {
      client::Message body;
      body.set("lot", "L" + std::to_string(i)).set("reason", "dust");
      standing.push_back({news::kLotHeld, std::move(body)});
    }
    follower.poll(standing);
    QVERIFY(active(follower.table).contains("alarms.full"));
    standing.resize(10);
    follower.poll(standing);
    QCOMPARE(active(follower.table).size(), std::size_t{10});
  }

  void retentionAlarms_followTheReportsOfTheirOwnService() {
    const auto report = [](const char* name) {
      client::Message body;
      body.set("site", 1).set("class", name).set("text", "is deleting").set("set", true);
      return std::map<ProcessId, news::Statement>{
          {kMember, {1, true, {{"history.retention", body}}}}};
    };
    AlarmTable table;
    alarms::ConditionTracker tracker;
    tracker.set_reports("sensors", report("results"));
    tracker.set_reports("recorder", report("record"));
    for (const Cause& cause : tracker.differences(table)) {
      QCOMPARE(cause.facts.origin, cause.alarm.ends_with("record") ? "recorder" : "sensors");
      QVERIFY(table.apply(cause, {}).has_value());
    }
    QCOMPARE(active(table).size(), std::size_t{2});
    tracker.set_reports("sensors", {{kMember, {1, true, {}}}});
    const auto cleared = tracker.differences(table);
    QCOMPARE(cleared.size(), std::size_t{1});
    QVERIFY(cleared[0].alarm == "site.1.retention-results" && !cleared[0].raises);
  }

  void alarmsOfASilentSite_remainUntilItIsRemoved() {
    client::Message body;
    body.set("site", 3).set("reason", "no room");
    AlarmTable table;
    QVERIFY(table.apply(alarms::causes_of(news::kTrailNotKept, body, {})[0], {}).has_value());
    alarms::ConditionTracker tracker;
    tracker.set_reports("operators", {{kMember, {1, true, {}}}});
    QVERIFY(tracker.differences(table).empty());
    tracker.set_sites({1, 2, 3});
    QVERIFY(tracker.differences(table).empty());
    tracker.set_sites({1, 2});
    QCOMPARE(tracker.differences(table).size(), std::size_t{1});
  }

  void removingAStation_clearsItsAlarms() {
    AlarmTable table;
    QVERIFY(table.apply({"station.ETC1.7", "ETC1", "gas leaks", 1}, {}).has_value());
    QVERIFY(table.apply({"station.FUR1.7", "FUR1", "lid open", 1}, {}).has_value());
    alarms::ConditionTracker tracker;
    QVERIFY(tracker.differences(table).empty());
    tracker.set_stations({"FUR1", "ETC"});
    const std::vector<alarms::Cause> over = tracker.differences(table);
    QCOMPARE(over.size(), std::size_t{1});
    QCOMPARE(over.front().alarm, std::string("station.ETC1.7"));
    QVERIFY(!over.front().raises);
  }

  void twoThousandHolds_areTrackedEvenWithoutNews() {
    Fixture fixture;
    const auto holder = fixture.open_holder(2);
    for (int lot = 0; lot < 2'000; ++lot) {
      holder->service->held.insert("A-" + std::to_string(lot));
      client::Message body;
      body.set("lot", "A-" + std::to_string(lot)).set("reason", "contamination");
      holder->service->member.post(news::kLotHeld, std::move(body));
    }
    QVERIFY(fixture.wait_for_count(2'000, ".held"));
    fixture.plant.kill(*fixture.news->app);
    while (holder->service->held.size() > 500) {
      holder->service->held.erase(holder->service->held.begin());
    }
    QVERIFY(fixture.wait_for_count(500, ".held"));
    fixture.plant.kill(*holder->app);  // The alarms stay active after the reporting process dies.
    fixture.plant.run(seconds(20));
    QCOMPARE(fixture.count(".held"), std::size_t{500});
  }

  void listedAlarm_survivesAPowerFailure_data() {
    QTest::addColumn<bool>("is_polled");
    QTest::addColumn<int>("listed_ms");
    for (const int listed_ms : {0, 5, 45, 55, 120}) {
      QTest::addRow("polled, listed for %d ms", listed_ms) << true << listed_ms;
      QTest::addRow("posted, listed for %d ms", listed_ms) << false << listed_ms;
    }
  }
  void listedAlarm_survivesAPowerFailure() {
    QFETCH(bool, is_polled);
    QFETCH(int, listed_ms);
    Fixture fixture;
    const auto holder = fixture.open_holder(2);
    fixture.plant.run(alarms::StateWatch::kPeriod);
    fixture.plant.log_write_time = millis(50);
    const std::string alarm = is_polled ? "lot.L.held" : "station.TRK1.7";
    if (is_polled) {
      hold_lot(*holder->service);
    } else {
      client::Message body;
      body.set("station", "TRK1").set("alarm", 7).set("text", "hot").set("set", true);
      holder->service->member.post("station.alarm", std::move(body));
    }
    QVERIFY(fixture.plant.run_until([&] { return fixture.lists(alarm); }));
    fixture.plant.run(millis(listed_ms));

    for (int failure = 0; failure < 2; ++failure) {
      QVERIFY(fixture.restart_after_power_failure());
      for (const auto& member : fixture.members) {
        const auto& listed = member->service->table().alarms();
        QVERIFY(listed.contains(alarm));
        QCOMPARE(listed.at(alarm).times, 1U);
      }
    }
  }

  void changeThatAFailedMemberLeftUnfinished_isNotAppliedByALaterRestart() {
    Fixture fixture;
    const auto holder = fixture.open_holder(2);
    hold_lot(*holder->service);
    QVERIFY(fixture.wait_for_count(1, ".held"));
    fixture.plant.run(seconds(1));

    // The oldest member logs the end of the alarm, and dies while it waits for the disks.
    fixture.plant.log_write_time = millis(50);
    const auto logged = [&fixture] { return fixture.plant.group_log(2, "alarms").records.size(); };
    const std::size_t before = logged();
    holder->service->held.clear();
    QVERIFY(fixture.plant.run_until([&] { return logged() > before; }));
    fixture.plant.run(millis(20));
    holder->service->held.insert("L");
    fixture.kill_oldest();
    fixture.plant.run(2 * alarms::StateWatch::kPeriod);

    QVERIFY(fixture.restart_after_power_failure());
    const alarms::Alarm& alarm = fixture.members[0]->service->table().alarms().at("lot.L.held");
    QVERIFY(alarm.active);
    QCOMPARE(alarm.times, 1U);
  }

  void lostSite_hasAnAlarm_untilItIsBack() {
    Fixture fixture;
    fixture.plant.run(seconds(20));
    QCOMPARE(fixture.count(".lost"), std::size_t{0});
    fixture.plant.kill_site(3);
    QVERIFY(fixture.wait_for_count(1, "site.3.lost"));
    fixture.plant.start(3);
    QVERIFY(fixture.wait_for_count(0, ".lost"));
  }

  void serviceWithoutMembers_hasAnAlarmUntilOneJoins() {
    Fixture fixture({{scheduling::kGroup, 1}});
    const auto holder = fixture.open_holder(2);
    QVERIFY(fixture.wait_for_count(0, ".members"));
    fixture.plant.kill(*holder->app);
    QVERIFY(fixture.wait_for_count(1, "service.scheduling.members"));
    fixture.open_holder(1);
    QVERIFY(fixture.wait_for_count(0, ".members"));
  }
};

QTEST_GUILESS_MAIN(TstAlarmStates)
#include "tst_alarm_states.moc"
