// Goal: a group whose members all fail comes back with every update that was reported durable, says
// what it does, and waits where it must; its logs stay short.
// Method: members on a plant in memory whose disks stay when sites are killed.
#include "platform/tools/logged_group.h"

#include <QtTest>

#include "platform/tools/lost_logs.h"
#include "platform/tools/replicated_data.h"
#include "unit/tools/plant_harness.h"

using namespace cohort;
using test::App;
using test::Plant;
using tools::RestartStep;
using Kind = tools::RestartStep::Kind;

namespace {

constexpr std::uint8_t kAdd = 20;

/// Keeps the lines that were added, durably.
struct Member {
  explicit Member(App& owner, std::size_t checkpoint_after = 1'000'000)
      : app(owner),
        data(owner.process(), data_options()),
        logged(owner.process(), group_options(checkpoint_after)) {
    logged.on_step = [this](const RestartStep& step) { steps.push_back(step); };
    owner.process().add_filter([](const client::Delivery& update) -> Result<void> {
      if (update.message.text("line") != "nonsense") return {};
      return make_error(Errc::kRefused, "that is nonsense");
    });
    owner.process().validate_senders(
        [](const client::Delivery& update, const std::string&) -> Result<void> {
          if (update.message.text("line") != "for members") return {};
          return make_error(Errc::kRefused, "only members may say that");
        });
  }

  tools::ReplicatedData::Options data_options() {
    tools::ReplicatedData::Options options;
    options.update_entry = kAdd;
    options.mode = tools::UpdateMode::kDurable;
    options.apply = [this](const client::Delivery& update) {
      lines.push_back(update.message.text("line"));
      client::Message answer;
      answer.set("size", lines.size());
      return answer;
    };
    return options;
  }
  tools::LoggedGroup::Options group_options(std::size_t checkpoint_after) {
    tools::Domain state;
    state.name = "lines";
    state.encode = [this] {
      client::Message::List all;
      for (const std::string& line : lines) all.push_back(client::Message().set("line", line));
      return client::Message().set("lines", std::move(all)).encode();
    };
    state.decode = [this](ByteView bytes) -> Result<void> {
      auto message = client::Message::decode(bytes);
      if (!message) return std::unexpected(message.error());
      lines.clear();
      for (const auto& each : message->list("lines")) lines.push_back(each.text("line"));
      return {};
    };
    state.attach = [this](GroupId group) { data.attach(group); };
    tools::LoggedGroup::Options options;
    options.logged.push_back(std::move(state));
    options.entries.push_back(kAdd);
    options.checkpoint_after_bytes = checkpoint_after;
    return options;
  }

  App& app;
  std::vector<std::string> lines;
  std::vector<RestartStep> steps;
  bool joined = false;
  int told = 0;
  Result<client::Message> last;
  tools::ReplicatedData data;
  tools::LoggedGroup logged;
};
using Pointer = std::shared_ptr<Member>;

task::Task<void> start(Pointer member) {
  const auto connected = co_await member->app.process().connect();
  if (!connected) co_return;
  const auto view = co_await member->logged.join("lines");
  member->joined = view.has_value();
}

task::Task<void> add(Pointer member, std::string line) {
  client::Message change;
  change.set("line", line);
  member->last = co_await member->data.update(std::move(change));
  ++member->told;
}

task::Task<void> add_from_outside(App& app, GroupId group, std::optional<bool>& good,
                                  std::string line = "outside") {
  const auto connected = co_await app.process().connect();
  if (!connected) co_return;
  client::Message change;
  change.set("line", std::move(line));
  const auto added = co_await tools::update_data(app.process(), group, kAdd, std::move(change),
                                                 tools::UpdateMode::kDurable);
  good = added.has_value();
}

task::Task<void> look_back(Pointer member, std::uint64_t version,
                           std::optional<Result<tools::LoggedVersion>>& found) {
  found = co_await member->logged.as_of(version);
}

/// An operator looks what the group waits for, and has it go on.
task::Task<void> decide(App& app, std::optional<Result<tools::LostLogs>>& lost,
                        std::optional<Result<void>>& decided) {
  const auto connected = co_await app.process().connect();
  if (!connected) co_return;
  lost = co_await tools::find_lost_logs(app.process(), "lines");
  if (lost->has_value()) {
    decided = co_await tools::go_on_without(app.process(), "lines", **lost);
  }
}

struct House {
  explicit House(std::uint16_t sites) : plant(sites) {}

  Pointer begin(std::uint16_t site, std::size_t checkpoint_after = 1'000'000) {
    App& app = plant.open(site);
    const auto member = app.keep(std::make_shared<Member>(app, checkpoint_after));
    app.spawn(start(member));
    return member;
  }
  Pointer join(std::uint16_t site, std::size_t checkpoint_after = 1'000'000) {
    const auto member = begin(site, checkpoint_after);
    const bool joined = plant.run_until([&] { return member->joined; }, seconds(60));
    COHORT_ASSERT(joined, "the member joins");
    return member;
  }
  void add_line(const Pointer& member, const std::string& line) {
    const int told = member->told;
    member->app.spawn(add(member, line));
    const bool done = plant.run_until([&] { return member->told > told; });
    COHORT_ASSERT(done && member->last.has_value(), "the update is durable");
  }
  void kill_all(const std::vector<std::uint16_t>& sites) {
    for (std::uint16_t site : sites) plant.kill_site(site);
  }
  /// Each with a site view of its own.
  void kill_in_turn(const std::vector<std::uint16_t>& sites) {
    for (std::uint16_t site : sites) {
      plant.kill_site(site);
      plant.run(seconds(3));
    }
  }
  void start_in_turn(const std::vector<std::uint16_t>& sites) {
    for (std::uint16_t site : sites) {
      plant.start(site);
      plant.run(seconds(5));
    }
  }

  Plant plant;
};

}  // namespace

class TstLoggedGroup : public QObject {
  Q_OBJECT

 private slots:
  void allSitesFail_theFirstBackRestartsTheGroup_theOthersRejoin() {
    House house(3);
    const auto first = house.join(1);
    QCOMPARE(first->steps.size(), std::size_t{1});
    QVERIFY(first->steps[0].kind == Kind::kBegins);
    const auto second = house.join(2);
    QVERIFY(second->steps[0].kind == Kind::kRejoins);
    house.join(3);
    house.add_line(first, "a");
    house.add_line(second, "b");
    house.kill_all({1, 2, 3});
    for (std::uint16_t site = 1; site <= 3; ++site) house.plant.start(site);
    house.plant.run(seconds(5));
    const auto again = house.join(2);
    QVERIFY(again->steps.back().kind == Kind::kRestarts);
    QCOMPARE(again->lines, (std::vector<std::string>{"a", "b"}));
    QCOMPARE(again->logged.version(), std::uint64_t{2});
    const auto other = house.join(3);
    QVERIFY(other->steps.back().kind == Kind::kRejoins);
    QCOMPARE(other->lines, again->lines);
    house.add_line(other, "c");
    QCOMPARE(again->lines.size(), std::size_t{3});
  }

  void updatesThatMembersRefused_areNoUpdates_afterAllHaveFailedEither() {
    House house(3);
    const auto first = house.join(1);
    const auto second = house.join(2);
    house.add_line(first, "for members");
    const int told = second->told;
    second->app.spawn(add(second, "nonsense"));
    QVERIFY(house.plant.run_until([&] { return second->told > told; }));
    QVERIFY(!second->last.has_value());
    App& stranger = house.plant.open(3);
    std::optional<bool> good;
    stranger.spawn(add_from_outside(stranger, first->data.group(), good, "for members"));
    QVERIFY(house.plant.run_until([&] { return good.has_value(); }));
    QVERIFY(!*good);
    house.add_line(second, "b");
    const std::vector<std::string> lines{"for members", "b"};
    QCOMPARE(first->lines, lines);
    QCOMPARE(first->logged.version(), std::uint64_t{2});
    std::optional<Result<tools::LoggedVersion>> found;
    first->app.spawn(look_back(first, 2, found));
    QVERIFY(house.plant.run_until([&] { return found.has_value(); }));
    QVERIFY(found->has_value());
    QCOMPARE((*found)->updates.size(), std::size_t{2});
    house.kill_all({1, 2, 3});
    for (std::uint16_t site = 1; site <= 3; ++site) house.plant.start(site);
    house.plant.run(seconds(5));
    const auto again = house.join(2);
    QCOMPARE(again->lines, lines);
    QCOMPARE(again->logged.version(), std::uint64_t{2});
  }

  void programsFail_sitesLive_anySiteRestartsTheGroup() {
    // Site 3 never had a member: the log is read from the others.
    House house(3);
    const auto first = house.join(1);
    const auto second = house.join(2);
    house.add_line(second, "a");
    house.plant.kill(first->app);
    house.plant.kill(second->app);
    house.plant.run(seconds(1));
    const auto again = house.join(3);
    QVERIFY(again->steps.back().kind == Kind::kRestarts);
    QCOMPARE(again->lines, (std::vector<std::string>{"a"}));
  }

  void logsOfTheLastMembers_areWaitedFor_untilAnOperatorSaysOtherwise() {
    House house(5);
    const auto last = house.join(4);
    house.join(5);
    house.add_line(last, "a");
    house.kill_all({4, 5});
    house.plant.run(seconds(5));
    const auto waiting = house.begin(1);
    house.plant.run(seconds(10));
    QVERIFY(!waiting->joined);
    QVERIFY(waiting->steps.back().kind == Kind::kWaits);
    QVERIFY(!waiting->steps.back().missing.empty());
    waiting->logged.go_on_without("Ada: both hosts have burnt");
    QVERIFY(house.plant.run_until([&] { return waiting->joined; }));
    QVERIFY(waiting->steps.back().kind == Kind::kOverride);
    QVERIFY(waiting->lines.empty());
    const auto other = house.join(2);
    QCOMPARE(other->logged.overrides().size(), std::size_t{1});
    QCOMPARE(other->logged.overrides()[0].who_and_why, std::string("Ada: both hosts have burnt"));
  }

  void logsOfTheLastMembers_comeBack_theGroupGoesOnByItself() {
    House house(5);
    const auto last = house.join(4);
    house.join(5);
    house.add_line(last, "a");
    house.kill_all({4, 5});
    house.plant.run(seconds(5));
    const auto waiting = house.begin(1);
    house.plant.run(seconds(3));
    QVERIFY(!waiting->joined);
    house.plant.start(4);
    house.plant.start(5);
    QVERIFY(house.plant.run_until([&] { return waiting->joined; }, seconds(60)));
    QCOMPARE(waiting->lines, (std::vector<std::string>{"a"}));
  }

  void sitesThatJoinAGroupWithoutMembers_waitForItsLog_afterAllOthersHaveGone_data() {
    QTest::addColumn<bool>("all_fail_first");
    QTest::newRow("only the member fails") << false;
    QTest::newRow("all sites fail, and have the marker on their disks alone") << true;
  }
  void sitesThatJoinAGroupWithoutMembers_waitForItsLog_afterAllOthersHaveGone() {
    QFETCH(bool, all_fail_first);
    House house(5);
    house.plant.run(seconds(3));
    house.kill_in_turn({5, 4, 3});
    const auto member = house.join(2);
    house.add_line(member, "a");
    if (all_fail_first) {
      house.kill_all({1, 2});
      house.start_in_turn({1, 2});
    } else {
      house.plant.kill(member->app);
    }
    house.start_in_turn({3, 4, 5});
    house.kill_in_turn({2, 1});
    const auto waiting = house.begin(4);
    house.plant.run(seconds(10));
    QVERIFY(!waiting->joined);
    QCOMPARE(waiting->steps.back().missing, (std::vector<SiteId>{SiteId{2}}));
    house.plant.start(2);
    QVERIFY(house.plant.run_until([&] { return waiting->joined; }, seconds(60)));
    QCOMPARE(waiting->lines, (std::vector<std::string>{"a"}));
  }

  void newDisk_ofOneOfTwoMembers_takesNothingFromTheOther() {
    // Whoever is back first: the new disk proves nothing, and the other one has every durable
    // update.
    for (const std::uint16_t first : std::initializer_list<std::uint16_t>{1, 2}) {
      House house(3);
      const auto member = house.join(1);
      house.join(2);
      house.add_line(member, "a");
      house.kill_all({1, 2, 3});
      house.plant.replace_disk(1);
      for (std::uint16_t site = 1; site <= 3; ++site) house.plant.start(site);
      house.plant.run(seconds(5));
      const auto again = house.join(first);
      QVERIFY(again->steps.back().kind == Kind::kRestarts);
      QCOMPARE(again->lines, (std::vector<std::string>{"a"}));
    }
  }

  void newDisk_isBackBeforeTheOtherMember_isNoReasonToBeginAnew() {
    House house(5);
    const auto member = house.join(1);
    house.join(2);
    house.add_line(member, "a");
    house.kill_all({1, 2});
    house.plant.replace_disk(1);
    house.plant.run(seconds(3));
    house.plant.start(1);
    house.plant.run(seconds(3));
    const auto waiting = house.begin(1);
    house.plant.run(seconds(5));
    QVERIFY(!waiting->joined);
    QCOMPARE(waiting->steps.back().missing, (std::vector<SiteId>{SiteId{1}, SiteId{2}}));
    house.plant.start(2);
    QVERIFY(house.plant.run_until([&] { return waiting->joined; }, seconds(60)));
    QCOMPARE(waiting->lines, (std::vector<std::string>{"a"}));
  }

  void logThatTheGroupWentOnWithout_isKeptAside() {
    House house(5);
    const auto last = house.join(4);
    house.join(5);
    house.add_line(last, "a");
    house.kill_all({4, 5});
    house.plant.run(seconds(5));
    const auto waiting = house.begin(1);
    std::optional<Result<tools::LostLogs>> lost;
    std::optional<Result<void>> decided;
    App& person = house.plant.open(1, "cohort");
    person.spawn(decide(person, lost, decided));
    QVERIFY(house.plant.run_until([&] { return decided.has_value(); }));
    QVERIFY(decided->has_value());
    QVERIFY((*lost)->waits && !(*lost)->from);
    QCOMPARE((*lost)->missing, (std::vector<SiteId>{SiteId{4}, SiteId{5}}));
    QVERIFY(house.plant.run_until([&] { return waiting->joined; }));
    QVERIFY(waiting->lines.empty());
    // Site 4 was well: it comes back with its log, which a member's first checkpoint replaces.
    house.plant.start(4);
    house.plant.run(seconds(3));
    const auto back = house.join(4);
    QVERIFY(back->lines.empty());
    house.plant.run(seconds(1));
    const auto& log = house.plant.group_log(4, "lines");
    QCOMPARE(log.aside.size(), std::size_t{1});
    const auto kept = wire::replay(log.aside[0]);
    QVERIFY(kept.has_value());
    QVERIFY(!kept->updates.empty());
  }

  void logThatGrowsLong_isReplacedByACheckpoint() {
    House house(1);
    const auto member = house.join(1, 200);
    for (int i = 0; i < 60; ++i) house.add_line(member, std::to_string(i));
    house.plant.run(seconds(1));
    const auto& log = house.plant.group_log(1, "lines");
    QVERIFY2(log.records.size() < 50, std::to_string(log.records.size()).c_str());
    QVERIFY(log.first > 10);
    house.kill_all({1});
    house.plant.start(1);
    const auto again = house.join(1);
    QCOMPARE(again->lines.size(), std::size_t{60});
    QCOMPARE(again->logged.version(), std::uint64_t{60});
  }

  // Both leave the process in parts, and the daemon accepts no request within a multicast.
  void largeCheckpoint_overlapsALargeMulticast_bothArriveWhole() {
    const std::vector<std::string> lines{std::string(2 * limits::kUntakenPartsBytes, 'a'),
                                         std::string(3 * limits::kUntakenPartsBytes, 'b')};
    for (int delay_ms = 0; delay_ms < 8; ++delay_ms) {
      House house(1);
      const auto member = house.join(1, 200);
      member->app.spawn(add(member, lines[0]));  // Starts a checkpoint when it is applied.
      QVERIFY(house.plant.run_until([&] { return !member->lines.empty(); }));
      house.plant.run(millis(delay_ms));
      member->app.spawn(add(member, lines[1]));
      house.plant.run(seconds(1));
      QVERIFY2(!member->app.process().closed(), qPrintable(QString::number(delay_ms)));
      QCOMPARE(member->told, 2);
      house.kill_all({1});
      house.plant.start(1);
      QVERIFY(house.join(1)->lines == lines);
    }
  }

  void version_isFoundAsFarAsTheLogGoesBack() {
    House house(1);
    const auto member = house.join(1);
    for (const char* line : {"a", "b", "c"}) house.add_line(member, line);
    for (const std::uint64_t version : {0U, 2U, 3U, 4U}) {
      std::optional<Result<tools::LoggedVersion>> found;
      member->app.spawn(look_back(member, version, found));
      QVERIFY(house.plant.run_until([&] { return found.has_value(); }));
      QCOMPARE(found->has_value(), version < 4);
      if (version == 4) continue;
      QCOMPARE((*found)->updates.size(), std::size_t{version});
      QCOMPARE((*found)->states.size(), std::size_t{1});
      if (version > 0)
        QVERIFY((*found)->updates.back().message.text("line") ==
                std::string(1, static_cast<char>('a' + version - 1)));
    }
  }

  void updateFromOutside_isToldWhenItIsDurable() {
    House house(3);
    const auto member = house.join(1);
    App& app = house.plant.open(2);
    std::optional<bool> good;
    app.spawn(add_from_outside(app, member->data.group(), good));
    QVERIFY(house.plant.run_until([&] { return good.has_value(); }));
    QVERIFY(*good);
    QCOMPARE(member->lines.size(), std::size_t{1});
  }
};

QTEST_GUILESS_MAIN(TstLoggedGroup)
#include "tst_logged_group.moc"
