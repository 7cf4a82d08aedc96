// Goal: an alarm stays until it is over and somebody has seen it, whoever dies; each news counts
// once. Method: the table under told times; the service on three sites of a plant in memory.
#include "services/catalog/released_texts.h"
#include "services/running/alarms/service.h"

#include <QtTest>

#include "sensors/api.h"
#include "service_plant.h"
#include "services/clients/alarms/api.h"
#include "services/clients/news/api.h"
#include "services/running/news/service.h"
#include "unit/tools/tool_house.h"

using namespace cohort;
using namespace cohort::services::alarms;
using AlarmMember = test::Member<AlarmService>;
using NewsMember = test::Member<services::news::NewsService>;

namespace {

constexpr WallTime at(std::int64_t minute) {
  return WallTime{minute * 60'000'000'000};
}

Cause raise(const std::string& alarm, const std::string& source = "TRK1") {
  return {alarm, source, "it is hot", 2, true};
}
Cause clear(const std::string& alarm) {
  return {alarm, "TRK1", "it is hot", 2, false};
}

/// The service on three sites, with the news that it reads.
class AlarmPlant {
 public:
  explicit AlarmPlant(bool closed, std::uint32_t level = kNewestLevel)
      : plant(3, level), closed_(closed) {
    news_->app = &plant.open(1, "news");
    news_->service = news_->app->keep(std::make_shared<services::news::NewsService>(
        news_->app->process(), test::options_of(news_, plant, "news", 1)));
    news_->app->spawn(test::start_member(news_));
    person_ = &plant.open(2, "person");
    person_->spawn(connect(person_));
    open();
  }

  /// Fails the test where not all members come up.
  void open() {
    for (std::uint16_t site = 1; site <= 3; ++site) {
      const auto member = std::make_shared<AlarmMember>();
      member->app = &plant.open(site, "alarms");
      services::MemberOptions options = test::options_of(member, plant, "alarms", site);
      options.closed = closed_;
      member->service = member->app->keep(
          std::make_shared<AlarmService>(member->app->process(), std::move(options), Minimums{}));
      member->app->spawn(test::start_member(member));
      members.push_back(member);
    }
    QVERIFY(plant.run_until([this] { return std::ranges::all_of(members, &AlarmMember::up); },
                            seconds(60)));
  }

  /// The station says that it is hot, or not any more.
  void tell(bool is_hot) {
    client::Message body;
    body.set("station", "TRK1").set("alarm", 1).set("text", "hot").set("set", is_hot);
    QVERIFY(tools::post_news(news_->app->process(), sensors::protocol::kStationAlarm, body, now()));
    const auto knows = [is_hot](const auto& member) {
      const auto& alarms = member->service->table().alarms();
      return alarms.contains(kAlarm) && alarms.at(kAlarm).active == is_hot;
    };
    QVERIFY(plant.run_until([&] { return std::ranges::all_of(members, knows); }, seconds(10)));
  }

  template <typename T>
  T await(task::Task<T> work) {
    const test::Outcome<T> outcome = test::begin(*person_, std::move(work));
    COHORT_ASSERT(plant.run_until([&] { return outcome->has_value(); }, seconds(60)), "it returns");
    return std::move(**outcome);
  }
  Result<client::Message> acknowledge(const std::string& seen = {}) {
    AlarmChange change{"acknowledge", kAlarm, "A. Meier"};
    change.at = now();
    return await(command(person_->process(), change, services::operators::Person().seeing(seen)));
  }
  std::string sight() {
    const auto answer = await(ask(person_->process()));
    return sight_of(answer->alarms.at(0));
  }

  WallTime now() const { return {plant.now().time_since_epoch().count()}; }

  static constexpr const char* kAlarm = "station.TRK1.1";
  test::Plant plant;
  std::vector<std::shared_ptr<AlarmMember>> members;

 private:
  static task::Task<void> connect(test::App* app) {
    static_cast<void>(co_await app->process().connect());
  }

  bool closed_;
  std::shared_ptr<NewsMember> news_ = std::make_shared<NewsMember>();
  test::App* person_ = nullptr;
};

}  // namespace

class TstAlarms : public QObject {
  Q_OBJECT
 private slots:
  void shelf_outlivesAnAcknowledgedAndClearedAlarm() {
    for (const bool has_level_4 : {false, true}) {
      for (const bool clears_first : {false, true}) {
        AlarmTable table;
        if (has_level_4) table.keep_shelves();
        QVERIFY(table.apply(raise("a"), at(1)));
        QVERIFY(table.shelve("a", "ines", "chatters", at(60), at(1)));
        if (clears_first) QVERIFY(table.apply(clear("a"), at(2)));
        QVERIFY(table.acknowledge("a", "ines"));
        QVERIFY(table.apply(clear("a"), at(2)));
        QVERIFY(table.alarms().empty());
        for (const std::int64_t minute : {59, 60}) {
          AlarmTable copy;
          QVERIFY(copy.decode(table.encode()));
          copy.look_at_shelved(at(minute));
          QVERIFY(copy.apply(raise("a"), at(minute)));
          QCOMPARE(copy.alarms().at("a").is_shelved(at(minute)), has_level_4 && minute < 60);
        }
      }
    }
  }

  void plantAlarm_isRaisedAndClearedAsPosted() {
    using services::news::PlantAlarm;
    for (const bool set : {true, false}) {
      const PlantAlarm alarm{"plant.resist.PR-1", "PR-1", "is used up", 9, set};
      const std::vector<Cause> expected{{"plant.resist.PR-1", "PR-1", "is used up", 4, set}};
      QVERIFY(causes_of(PlantAlarm::kSubject, wire::to_message(alarm), {}) == expected);
    }
  }

  void releasedHoldReasons_giveTheirKindAndStation() {
    const std::vector<std::array<std::string, 3>> rows{
        {"control chart cd: run 17 violates rule 1", "chart", ""},
        {"width 51 nm is not within 40 to 50", "out-of-spec", ""},
        {"width 39 nm, 51 nm are not within 40 to 50", "out-of-spec", ""},
        {"measurements missing at step 1: 24 of 25; check the results", "missing-values", ""},
        {"step 2 requires rework, but the rework limit of 1 is reached", "rework-limit", ""},
        {"cannot return to step 1: the lot has reached the limit of 9 passes", "rework-limit", ""},
        {"queue time from step 1 to step 2 exceeded", "queue-time", ""},
        {"queue time unknown: the host clocks do not show how long", "queue-time", ""},
        {"stranded: its move by VEH1 was withdrawn by force: blocked", "outcome-unknown", "VEH1"},
        {"stranded: transfer by VEH1 was forcibly withdrawn: blocked", "outcome-unknown", "VEH1"},
        {"lab; order 7 at TRK1: error: no link", "outcome-unknown", "TRK1"},
        {"job 7 at TRK1: not responding", "outcome-unknown", "TRK1"},
        {"suspect, baked out of tolerance: A-1.03 (118.2 degC)", "suspect-wafers", ""},
        {"bottle R-7 may have expired before step 2 started", "resist-expired", ""},
        {"stations refuse names of more than 64 bytes; start a new lot", "lot-name", ""},
        {"recipe etch at ETC1 does not match the approved version: x", "recipe-mismatch", "ETC1"},
        {"the recipe etch at ETC1 is not the approved one: it has 9 bytes", "recipe-mismatch",
         "ETC1"},
        {"the job records of TRK1 are missing after a restart; check", "records-lost", "TRK1"},
        {"TRK1 started step 3 after the restored backup; check whether", "records-lost", "TRK1"},
        {"bottle change", "user", ""},
        {"recipe review at noon", "user", ""},
        {"order on hold at sales: call back", "user", ""},
        {"", "user", ""}};
    for (const auto& [reason, kind, station] : rows) {
      const auto facts =
          services::catalog::released_alarm_facts("lot.A.1.held", "is held: " + reason);
      QCOMPARE(facts.holds.at(0).kind, kind);
      QCOMPARE(facts.station, station);
      QCOMPARE(facts.lots.at(0), "A.1");
    }
  }

  void releasedAlarmTexts_giveTheirCommand_unlessOthersWroteThem() {
    const auto command = [](const char* alarm, const char* text) {
      return format_command_line(services::catalog::released_alarm_facts(alarm, text).recommended);
    };
    QCOMPARE(command("plant.resist.R",
                     "blocks lots; run: cohort materials add-bottle NAME --resist R --ml N"),
             "cohort materials add-bottle BOTTLE --resist R --ml N");
    QCOMPARE(command("plant.ports.T", "blocks lots; run: cohort lots resolve L --help"),
             "cohort lots resolve L --reason TEXT --help");
    QCOMPARE(command("plant.restored", "restored; for held lots run: cohort lots resolve"), "");
    QCOMPARE(command("plant.pm.T", "blocks lots; run: cohort stations"), "");
    QCOMPARE(command("station.T.7", "hot; run: cohort lots cancel L"), "");
    QCOMPARE(command("plant.file", "cannot apply: ; run: cohort lots cancel L"), "");
    QCOMPARE(command("lot.L.held", "is held: x; run: cohort lots cancel L"),
             "cohort lots release-hold L");
  }

  void alarm_isGone_onceItIsOverAndSeen_inEitherOrder() {
    AlarmTable table;
    QVERIFY(table.apply(raise("a"), at(1)).has_value());
    QCOMPARE(state_of(table.alarms().at("a"), at(1)), AlarmState::kUnacknowledged);
    QVERIFY(table.acknowledge("a", "A. Meier").has_value());
    QCOMPARE(state_of(table.alarms().at("a"), at(1)), AlarmState::kAcknowledged);
    QCOMPARE(table.acknowledge("a", "B. Kurz").error().code, Errc::kRefused);
    QVERIFY(table.apply(clear("a"), at(2)).has_value());
    QVERIFY(table.alarms().empty());

    QVERIFY(table.apply(raise("a"), at(3)).has_value());
    QVERIFY(table.apply(clear("a"), at(4)).has_value());
    QCOMPARE(state_of(table.alarms().at("a"), at(4)), AlarmState::kReturned);
    QVERIFY(table.apply(raise("a"), at(5)).has_value());
    QCOMPARE(table.alarms().at("a").times, 2u);
    QVERIFY(table.apply(clear("a"), at(6)).has_value());
    QVERIFY(table.acknowledge("a", "A. Meier").has_value());
    QVERIFY(table.alarms().empty());
    QCOMPARE(table.acknowledge("a", "A. Meier").error().code, Errc::kInvalidArgument);
  }

  void shelvedAlarm_isAsideUntilItsTime_andStaysWhenItComesAgain() {
    AlarmTable table;
    QVERIFY(table.apply(raise("a"), at(0)).has_value());
    QVERIFY(!table.shelve("a", "A. Meier", "", at(60), at(1)).has_value());
    QVERIFY(!table.shelve("a", "A. Meier", "known", at(1 + 12 * 60 + 1), at(1)).has_value());
    QVERIFY(table.shelve("a", "A. Meier", "known", at(60), at(1)).has_value());
    QVERIFY(table.apply(clear("a"), at(2)).has_value());
    QVERIFY(table.apply(raise("a"), at(3)).has_value());
    QCOMPARE(state_of(table.alarms().at("a"), at(59)), AlarmState::kShelved);
    QCOMPARE(state_of(table.alarms().at("a"), at(60)), AlarmState::kUnacknowledged);
    QVERIFY(table.unshelve("a", "A. Meier", at(4)).has_value());
    QCOMPARE(table.unshelve("a", "A. Meier", at(5)).error().code, Errc::kRefused);
  }

  /// Times are minutes; nobody shelves an alarm for more than twelve hours.
  void clockThatWasAhead_hidesNoAlarm_andIsNoFlood() {
    constexpr int kAhead = 10 * 365 * 24 * 60;
    AlarmTable table;
    for (int i = 0; i <= 20; ++i) {
      QVERIFY(table.apply(raise("a" + std::to_string(i)), at(kAhead)).has_value());
    }
    QVERIFY(table.shelve("a1", "A. Meier", "known", at(kAhead + 60), at(kAhead)).has_value());
    QCOMPARE(state_of(table.alarms().at("a1"), at(kAhead)), AlarmState::kShelved);
    QCOMPARE(state_of(table.alarms().at("a1"), at(1)), AlarmState::kUnacknowledged);
    QVERIFY(table.is_flood(at(kAhead + 1)));
    QVERIFY(!table.is_flood(at(1)));
    table.look_at_shelved(at(1));
    QCOMPARE(state_of(table.alarms().at("a1"), at(kAhead)), AlarmState::kUnacknowledged);
    QVERIFY(table.shelve("a2", "A. Meier", "known", at(60), at(1)).has_value());
    table.look_at_shelved(at(2));
    QCOMPARE(state_of(table.alarms().at("a2"), at(3)), AlarmState::kShelved);
  }

  void firstOfItsSource_andAFlood_areMarked() {
    AlarmTable table;
    for (int i = 0; i <= 10; ++i) {
      QCOMPARE(table.is_flood(at(i)), false);
      QVERIFY(table.apply(raise("a" + std::to_string(i)), at(0)).has_value());
    }
    QVERIFY(table.alarms().at("a0").first);
    QVERIFY(!table.alarms().at("a1").first);
    QVERIFY(table.is_flood(at(9)));
    QVERIFY(!table.is_flood(at(10)));
  }

  void alarms_atTheLimit_areKeptAndOneMoreIsRefused() {
    AlarmTable table;
    for (std::size_t i = 0; i < AlarmTable::kAlarms; ++i) {
      QVERIFY(table.apply(raise("a" + std::to_string(i), "s" + std::to_string(i)), at(0)));
    }
    QCOMPARE(table.apply(raise("one more"), at(0)).error().code, Errc::kLimit);
    AlarmTable copy;
    QVERIFY(copy.decode(table.encode()).has_value());
    QVERIFY(copy.alarms() == table.alarms());
    QVERIFY(!copy.decode(ByteView(table.encode()).first(100)).has_value());
  }

  void news_meanWhatTheRulesSay() {
    client::Message body;
    body.set("service", "emulsion").set("members", 2);
    QVERIFY(causes_of(services::news::kServiceView, body, {{"emulsion", 3}}).empty());  // it starts
    body.set("departed", client::Message::List{client::Message().set("site", 2)});
    const Minimums minimums{{"emulsion", 3}};
    const auto causes = causes_of(services::news::kServiceView, body, minimums);
    QCOMPARE(causes.size(), std::size_t{1});
    QVERIFY(causes[0].raises);
    QCOMPARE(causes[0].text, std::string("has 2 of 3 members"));
    body.set("members", 3);
    QVERIFY(!causes_of(services::news::kServiceView, body, minimums)[0].raises);
    QVERIFY(causes_of(services::news::kLotReleased, body, minimums).empty());
  }

  void lostSinks_silentDevices_andLostNews_areAlarms() {
    client::Message body;
    body.set("sink", "archive").set("device", "chiller").set("site", 2).set("set", true);
    const auto first = [&body](const char* subject) { return causes_of(subject, body, {}).at(0); };
    QCOMPARE(first("history.sink-lost").alarm, std::string("forwarding.archive"));
    QVERIFY(first("history.sink-lost").raises);
    QVERIFY(!first("history.sink-back").raises);
    QCOMPARE(first("news.lost").alarm, std::string("site.2.news"));
    QVERIFY(first("news.lost").raises);
    QCOMPARE(first("device.silent").alarm, std::string("device.chiller.silent"));
    QVERIFY(first("device.silent").raises);
    body.set("set", false);
    QVERIFY(!first("device.silent").raises);
  }

  void acknowledgement_ofAPictureThatHasChanged_isRefusedAndSaysWhat() {
    AlarmPlant house(false);
    house.tell(true);
    const std::string seen = house.sight();
    QVERIFY2(seen.starts_with("unacknowledged since "), seen.c_str());
    house.tell(false);
    const auto returned = house.acknowledge(seen);
    QVERIFY2(returned.error().text.find("now it is returned") != std::string::npos,
             returned.error().text.c_str());
    house.tell(true);  // another occurrence: it looks the same but for its time
    const auto again = house.acknowledge(seen);
    QVERIFY2(again.error().text.find("has changed since you looked") != std::string::npos,
             again.error().text.c_str());
    QVERIFY(house.acknowledge(house.sight()).has_value());
  }

  void acknowledgement_fromAnOlderClientInAnotherZone_isAccepted() {
    AlarmPlant house(false);
    house.tell(true);
    std::string seen = house.sight();
    const std::size_t hour = seen.find(" 00:");
    QVERIFY2(hour != std::string::npos, seen.c_str());
    QVERIFY(house.acknowledge(seen.replace(hour, 3, " 08")).has_value());
  }

  void acknowledgement_belowLevelFour_isComparedInLocalTimeLikeOlderMembers() {
    const auto restore = qScopeGuard([zone = qgetenv("TZ")] {
      zone.isNull() ? qunsetenv("TZ") : qputenv("TZ", zone);
      tzset();
    });
    qputenv("TZ", "CST-8");
    tzset();
    AlarmPlant house(false, 3);
    house.tell(true);
    std::string other_zone = house.sight();
    const auto refused = house.acknowledge(other_zone.replace(other_zone.find(" 00:"), 3, " 01"));
    QVERIFY(!refused.has_value());
    QVERIFY(refused.error().text.contains("now it is unacknowledged since 1970-01-01 08:"));
    QVERIFY(house.acknowledge(house.sight()).has_value());
  }

  void acknowledgedAlarm_outlivesAllMembersOfTheService() { outlive(false); }

  /// Where the plant has operators: who goes round it acknowledges nothing, also not once the logs
  /// are read again.
  void refusedAcknowledgement_isNoneAfterARestart_either() { outlive(true); }

 private:
  static void outlive(bool closed) {
    AlarmPlant house(closed);
    house.tell(true);
    QCOMPARE(house.acknowledge().has_value(), !closed);
    for (const auto& member : house.members) house.plant.kill(*member->app);
    house.members.clear();
    house.plant.run(seconds(2));
    house.open();
    house.plant.run(seconds(2));  // the news are looked at again, and change nothing
    for (const auto& member : house.members) {
      const auto& alarms = member->service->table().alarms();
      QVERIFY(alarms.contains(AlarmPlant::kAlarm));
      QCOMPARE(alarms.at(AlarmPlant::kAlarm).acknowledged_by,
               std::string(closed ? "" : "A. Meier"));
    }
  }
};

QTEST_GUILESS_MAIN(TstAlarms)
#include "tst_alarms.moc"
