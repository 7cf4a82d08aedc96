// Goal: all members hold the same record, whoever dies and comes back, and a hole is told.
// Method: the recorder and the news on three sites of a plant in memory; disks outlive processes.
#include "services/running/recorder/service.h"

#include <QtTest>

#include "memory_shelf.h"
#include "service_plant.h"
#include "services/clients/news/api.h"
#include "services/clients/recorder/api.h"
#include "services/clients/shift/reader.h"
#include "services/running/alarms/service.h"
#include "services/running/news/service.h"
#include "services/running/operators/service.h"
#include "services/running/recorder/record_files.h"
#include "unit/tools/tool_house.h"

using namespace cohort;
using namespace cohort::services;
using RecorderMember = test::Member<recorder::RecorderService>;
using NewsMember = test::Member<news::NewsService>;
using AlarmMember = test::Member<alarms::AlarmService>;

namespace {

struct Recorded {
  test::Plant plant;
  bool has_operators;
  std::map<std::uint16_t, test::MemoryShelf> shelves;
  std::map<std::uint16_t, std::shared_ptr<RecorderMember>> members;
  std::shared_ptr<NewsMember> news;
  int posted = 0;
  recorder::RecordRetention retention;  ///< Limits of the members that are opened later.

  explicit Recorded(std::uint32_t level = kNewestLevel, bool with_operators = false)
      : plant(3, level), has_operators(with_operators) {
    open_news(1);
    for (std::uint16_t site = 1; site <= 3; ++site) open(site);
  }

  void open_news(std::uint16_t site) {
    news = std::make_shared<NewsMember>();
    news->app = &plant.open(site, "news");
    news->service = news->app->keep(std::make_shared<news::NewsService>(
        news->app->process(), test::options_of(news, plant, "news", site)));
    news->app->spawn(test::start_member(news));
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
    options.member.closed = has_operators;
    options.services = {"news", "recorder"};
    options.retention = retention;
    member->service = member->app->keep(std::make_shared<recorder::RecorderService>(
        member->app->process(), std::move(options), shelf));
    member->app->spawn(test::start_member(member));
    members[site] = member;
  }
  void kill(std::uint16_t site) {
    plant.kill(*members.at(site)->app);
    members.erase(site);
  }

  template <typename T>
  T await(test::App& app, task::Task<T> work) {
    const test::Outcome<T> outcome = test::begin(app, std::move(work));
    const bool done = plant.run_until([&] { return outcome->has_value(); }, seconds(60));
    COHORT_ASSERT(done, "the task must finish");
    return std::move(**outcome);
  }
  test::App& open_client() {
    test::App& app = plant.open(3, "client");
    await(app, app.process().connect()).value();
    return app;
  }
  /// Returns the error message, or an empty string on success.
  std::string sign(std::string text) {
    test::App& app = open_client();
    const auto reply =
        await(app, recorder::sign_note(app.process(), {"anna", std::move(text)}, {}));
    return reply ? "" : reply.error().text;
  }
  /// Lets a second pass, and returns the time.
  WallTime later() {
    plant.run(seconds(1));
    return WallTime{plant.now().time_since_epoch().count()};
  }
  shift::Report report(WallTime from, WallTime to) {
    test::App& app = open_client();
    return await(app, shift::read_report(app.process(), {from, to})).value();
  }
  recorder::Entries list(recorder::ListingQuery query) {
    test::App& app = open_client();
    return await(app, recorder::read_listing(app.process(), std::move(query), 1'000'000)).value();
  }
  const std::deque<recorder::StoredChapter>& chapters(std::uint16_t site) const {
    return members.at(site)->service->files().chapters();
  }
  /// Makes a member verify one of its files.
  recorder::FileCheck check(std::uint16_t site, std::size_t index) {
    test::App& app = open_client();
    const recorder::FileCheckQuery query{chapters(site).at(index).name.first};
    return await(app, recorder::ask(app.process(), query, members.at(site)->app->process().id()))
        .value();
  }
  /// Posts enough to close the open chapter.
  void fill_chapter() {
    post(620, 7'000);
    plant.run(seconds(20));
  }
  /// Restarts a member, and waits until it has caught up.
  void reopen(std::uint16_t site, bool with_new_disk = false) {
    if (members.contains(site)) kill(site);
    if (with_new_disk) shelves[site].wipe();
    open(site);
    const auto& member = *members.at(site);
    QVERIFY(
        plant.run_until([&] { return member.up() && !member.service->is_behind(); }, seconds(15)));
  }
  void post_now(const char* subject, client::Message body) {
    QVERIFY(tools::post_news(news->app->process(), subject, std::move(body), later()));
  }
  void post_empty_plant() {
    const client::Message::List stations{client::Message().set("state", "standby")};
    post_now(news::kLotsSnapshot,
             client::Message().set("first", true).set("changed_stations", stations));
  }
  void post_move() {
    post_now(news::kLotStepFinished, client::Message().set("lots", client::Message::List(1)));
  }

  void post(int count, std::size_t bytes = 0) {
    for (int i = 0; i < count; ++i) {
      ++posted;
      const auto is_sent = [&] {
        client::Message body;
        body.set("number", posted).set("more", std::string(bytes, 'x'));
        return tools::post_news(news->app->process(), "test.posting", std::move(body), {})
            .has_value();
      };
      for (int tries = 0; !is_sent(); ++tries) {  // so many may wait for the service
        QVERIFY(tries < 1'000);
        plant.run(millis(10));
      }
    }
  }
  /// All members hold all that was posted, and the same.
  bool is_whole() const {
    for (const auto& [site, member] : members) {
      if (!member->up() || member->service->is_behind()) return false;
      const auto& files = member->service->files();
      const auto& first = members.begin()->second->service->files();
      if (files.last() != first.last() || files.digest() != first.digest()) return false;
      if (files.last() != member->service->state().last()) return false;
    }
    return !members.empty() && std::ssize(postings(members.begin()->first)) == posted;
  }
  bool comes_whole(Duration patience = seconds(60)) {
    return plant.run_until([this] { return is_whole(); }, patience);
  }

  client::Message::List entries(std::uint16_t site) const {
    client::Message::List found;
    auto& files = const_cast<recorder::RecordFiles&>(members.at(site)->service->files());
    const auto chapters = files.chapters();
    for (const auto& stored : chapters) {
      const auto chapter = files.read(stored);
      if (!chapter) continue;
      for (const Bytes& bytes : (*chapter)->entries)
        found.push_back(client::Message::decode(bytes).value());
    }
    return found;
  }
  /// Numbers of the test's postings in a member's files, and -1 for each hole.
  std::vector<std::int64_t> postings(std::uint16_t site) const {
    std::vector<std::int64_t> found;
    for (const client::Message& entry : entries(site)) {
      if (entry.text("subject") == recorder::kHole) found.push_back(-1);
      if (entry.text("subject") == "test.posting")
        found.push_back(entry.message("body").integer("number"));
    }
    return found;
  }
  std::vector<std::int64_t> all_posted() const {
    std::vector<std::int64_t> all;
    for (int number = 1; number <= posted; ++number) all.push_back(number);
    return all;
  }
};

}  // namespace

class TstRecorder : public QObject {
  Q_OBJECT
 private slots:
  void news_areInEveryMembersRecord_onceAndInOrder_whenTheOldestDies() {
    Recorded plant;
    plant.post(50);
    QVERIFY(plant.comes_whole());
    plant.post(20);
    plant.plant.run(millis(5));
    plant.kill(1);
    plant.post(20);
    QVERIFY(plant.comes_whole());
    QCOMPARE(plant.postings(2), plant.all_posted());
    QCOMPARE(plant.postings(3), plant.all_posted());
  }

  void memberThatWasAway_getsWhatItMissed_andANewOneAll() {
    Recorded plant;
    plant.post(30);
    QVERIFY(plant.comes_whole());
    plant.kill(3);
    plant.post(700);
    QVERIFY(plant.comes_whole());
    plant.open(3);
    plant.post(10);
    QVERIFY(plant.comes_whole());
    QCOMPARE(plant.postings(3), plant.all_posted());
    plant.kill(2);
    plant.shelves[2].wipe();
    plant.open(2);
    QVERIFY(plant.comes_whole());
    QCOMPARE(plant.postings(2), plant.all_posted());
  }

  void record_goesOn_whenAllMembersHaveDied() {
    Recorded plant;
    plant.post(40);
    QVERIFY(plant.comes_whole());
    for (std::uint16_t site = 1; site <= 3; ++site) plant.kill(site);
    plant.post(2'500);  // More than the back issues.
    plant.plant.run(seconds(2));
    for (const std::uint16_t site : std::vector<std::uint16_t>{3, 1, 2}) plant.open(site);
    QVERIFY(plant.comes_whole());
    for (std::uint16_t site = 1; site <= 3; ++site) {
      QCOMPARE(plant.postings(site), plant.all_posted());
    }
  }

  void entriesThatNobodyHasAnyMore_areAHoleInTheRecord() {
    Recorded plant;
    plant.post(30);
    QVERIFY(plant.comes_whole());
    plant.kill(3);
    plant.post(800, 7'000);  // so much that the group's log begins anew, without the first ones
    QVERIFY(plant.comes_whole());
    for (const std::uint16_t site : std::vector<std::uint16_t>{1, 2}) {
      plant.kill(site);
      plant.shelves[site].wipe();
    }
    plant.plant.run(seconds(2));
    for (std::uint16_t site = 1; site <= 3; ++site) plant.open(site);
    const auto is_up = [&] {
      return std::ranges::all_of(plant.members, [](const auto& member) {
        return member.second->up() && !member.second->service->is_behind();
      });
    };
    QVERIFY(plant.plant.run_until(is_up, seconds(90)));
    const std::vector<std::int64_t> kept = plant.postings(3);
    QVERIFY(std::ranges::find(kept, -1) != kept.end());
    QVERIFY(std::ranges::find(kept, 30) != kept.end());
  }

  void newsServiceThatDied_isAHole_andTheNextOneIsFollowed() {
    Recorded plant;
    plant.post(5);
    QVERIFY(plant.comes_whole());
    plant.plant.kill(*plant.news->app);
    plant.plant.run(seconds(2));
    plant.open_news(2);
    QVERIFY(plant.plant.run_until([&] { return plant.news->up(); }, seconds(30)));
    plant.post(5);
    const auto has_last = [&] {
      const auto kept = plant.postings(1);
      return !kept.empty() && kept.back() == plant.posted;
    };
    QVERIFY(plant.plant.run_until(has_last, seconds(30)));
    const std::vector<std::int64_t> expected{1, 2, 3, 4, 5, -1, 6, 7, 8, 9, 10};
    QCOMPARE(plant.postings(1), expected);
  }

  void confirmedNote_survivesTheFailureOfAllHosts() {
    Recorded plant;
    QVERIFY(plant.comes_whole());
    QCOMPARE(plant.sign("first"), std::string());
    QCOMPARE(plant.sign("膜\nsecond"), std::string());
    test::restart_daemons(plant.plant);
    plant.open_news(1);
    for (std::uint16_t site = 1; site <= 3; ++site) plant.open(site);
    plant.plant.run(seconds(30));
    const WallTime now = plant.later();
    QCOMPARE(plant.report({}, now).notes.size(), std::size_t{2});
    const auto inherited = plant.report(now, plant.later()).notes;
    QCOMPARE(inherited.size(), std::size_t{1});
    QCOMPARE(inherited[0].who + inherited[0].text, std::string("anna膜\nsecond"));
  }

  void note_isRefused_ifInvalidOrDuringAnUpgrade() {
    Recorded plant;
    QVERIFY(plant.comes_whole());
    QCOMPARE(plant.sign(" \n"), std::string("the note is empty"));
    QCOMPARE(plant.sign(std::string(2'000, 'x')), std::string());
    QVERIFY(plant.sign(std::string(2'001, 'x')).contains("2001 characters"));
    QVERIFY(Recorded(3).sign("early").contains("finish the upgrade"));
  }

  void note_mustPassThroughOperators() {
    Recorded plant(kNewestLevel, /*with_operators=*/true);
    QVERIFY(plant.comes_whole());
    QVERIFY(plant.sign("direct").contains("must go through the operators service"));
    plant.post_now(recorder::kShiftNote, client::Message().set("text", "posted as news"));
    const auto member = std::make_shared<test::Member<operators::OperatorsService>>();
    member->app = &plant.plant.open(2, "operators");
    operators::OperatorsService::Options options;
    options.member = test::options_of(member, plant.plant, "operators", 2);
    member->service = member->app->keep(
        std::make_shared<operators::OperatorsService>(member->app->process(), std::move(options)));
    member->app->spawn(test::start_member(member));
    QVERIFY(plant.plant.run_until([&] { return member->up(); }, seconds(30)));
    plant.kill(1);
    QCOMPARE(plant.sign("audited"), std::string());
    const auto notes = plant.report({}, plant.later()).notes;
    QCOMPARE(notes.size(), std::size_t{1});
    QCOMPARE(notes[0].text, std::string("audited"));
  }

  void shiftReport_spansFiles_andMarksADamagedOne() {
    Recorded plant;
    QVERIFY(plant.comes_whole());
    plant.post_empty_plant();
    for (int file = 0; file < 2; ++file) {
      plant.post_move();
      plant.fill_chapter();
    }
    plant.post_move();
    const shift::Report whole = plant.report({}, plant.later());
    QCOMPARE(whole.totals.moves, 3);
    QVERIFY(whole.gaps.empty());
    plant.kill(1);  // Otherwise, the file would be repaired.
    plant.kill(2);
    plant.plant.run(seconds(5));
    plant.shelves[3].damage(plant.chapters(3).at(1).name);
    QVERIFY(!plant.check(3, 1).damaged.empty());
    const shift::Report damaged = plant.report({}, plant.later());
    QCOMPARE(damaged.totals.moves, 2);
    QCOMPARE(damaged.gaps.size(), std::size_t{1});
    QVERIFY(damaged.wip_end.has_value());
  }

  void packedChapters_reachANewMember_andReplaceADamagedCopy() {
    Recorded plant;
    QVERIFY(plant.comes_whole());
    plant.fill_chapter();
    plant.fill_chapter();
    plant.reopen(3, /*with_new_disk=*/true);
    QCOMPARE(plant.chapters(3).size(), std::size_t{3});
    QCOMPARE(plant.postings(3), plant.all_posted());
    plant.shelves[3].damage(plant.chapters(3).at(1).name);
    QVERIFY(plant.check(3, 1).damaged.contains("wrong checksum"));
    plant.plant.run(seconds(15));
    QCOMPARE(plant.postings(3), plant.all_posted());
  }

  void chapters_stayUnpacked_belowLevel5() {
    Recorded plant(4);
    QVERIFY(plant.comes_whole());
    plant.fill_chapter();
    plant.reopen(3, /*with_new_disk=*/true);
    QCOMPARE(plant.postings(3), plant.all_posted());
    for (const auto& [site, shelf] : plant.shelves) QCOMPARE(shelf.chapters().size(), 2U);
  }

  void notes_outliveTheirChapter_andReachANewMember() {
    Recorded plant;
    plant.retention = {.max_bytes = 1};
    QVERIFY(plant.comes_whole());
    for (std::uint16_t site = 1; site <= 3; ++site) plant.reopen(site);
    QCOMPARE(plant.sign("before the shift"), std::string());
    const WallTime start = plant.later();
    plant.later();
    QCOMPARE(plant.sign("liner cracked"), std::string());
    QCOMPARE(plant.sign("all well"), std::string());
    const WallTime end = plant.later();
    plant.post_move();  // The filler has no time of its own.
    plant.fill_chapter();
    plant.fill_chapter();
    plant.reopen(3, /*with_new_disk=*/true);  // The client asks this member.
    const recorder::Entries events = plant.list({.from = start, .to = end});
    QVERIFY(events.entries.empty() && events.expired_before > end);
    const recorder::Entries notes = plant.list({.subject = recorder::kShiftNote});
    QCOMPARE(notes.entries.size(), std::size_t{3});
    QCOMPARE(notes.expired_before.ns, 0);
    for (const WallTime to : {end, plant.later()}) {
      const shift::Report report = plant.report(start, to);
      QCOMPARE(report.expired_before.ns, events.expired_before.ns);
      std::string texts;
      for (const shift::Note& note : report.notes) texts += note.text + ";";
      QCOMPARE(texts, std::string("all well;liner cracked;before the shift;"));
    }
  }

  void shortRetention_isPosted() {
    Recorded plant;
    plant.retention = {.max_bytes = 1, .min_days = 90};
    QVERIFY(plant.comes_whole());
    plant.reopen(2);
    plant.fill_chapter();
    plant.fill_chapter();
    const auto alarms = plant.list({.subject = "history.retention"}).entries;
    QVERIFY(!alarms.empty());
    const client::Message& body = alarms.back().body;
    QVERIFY(body.flag("set") && body.integer("site") == 2 && body.text("class") == "record");
  }

  /// After a forced view, a returning host has other entries under the group's numbers.
  void memberWithOtherEntries_takesThoseOfTheGroup() {
    Recorded other;
    QVERIFY(other.comes_whole());
    other.post(60, 10);
    QVERIFY(other.comes_whole());
    Recorded plant;
    QVERIFY(plant.comes_whole());
    plant.kill(3);
    QCOMPARE(plant.sign("signed meanwhile"), std::string());
    plant.post(100);
    QVERIFY(plant.comes_whole());
    plant.shelves[3] = other.shelves[3].backup();
    plant.reopen(3);
    QVERIFY(plant.entries(3) == plant.entries(1));
  }

  void shiftReport_isIncomplete_ifItEndsWhileNewsIsDown() {
    Recorded plant;
    QVERIFY(plant.comes_whole());
    plant.post_empty_plant();
    QVERIFY(plant.report({}, plant.later()).wip_end.has_value());
    plant.plant.kill(*plant.news->app);
    const WallTime end = plant.later();
    QVERIFY(!plant.report({}, end).wip_end.has_value());
    plant.later();
    plant.open_news(2);
    plant.plant.run(seconds(10));
    plant.post_empty_plant();
    QVERIFY(plant.report({}, plant.later()).wip_end.has_value());
    QVERIFY(!plant.report({}, end).wip_end.has_value());
  }

  void moment_knowsSitesAndMembers_alsoOfThoseThatDied() {
    Recorded plant;
    plant.post(1);
    QVERIFY(plant.comes_whole());
    const auto members_of = [&](const std::string& service) {
      const auto& services = plant.members.at(1)->service->state().moment().services();
      const auto found = services.find(service);
      return found == services.end() ? std::size_t{0} : found->second.members.size();
    };
    QVERIFY(plant.plant.run_until([&] { return members_of("recorder") == 3; }, seconds(20)));
    plant.members.erase(3);
    plant.plant.kill_site(3);
    QVERIFY(plant.plant.run_until([&] { return members_of("recorder") == 2; }, seconds(20)));
    QCOMPARE(plant.members.at(1)->service->state().moment().sites().size(), std::size_t{2});
  }

  void siteDeparture_hasItsCause_fromLevel5() {
    for (const std::uint32_t level : {4U, 5U}) {
      Recorded plant(level);
      plant.post(1);
      QVERIFY(plant.comes_whole());
      plant.members.erase(3);
      plant.plant.kill_site(3);
      plant.plant.run(seconds(20));
      client::Message::List departed;
      for (const client::Message& entry : plant.entries(1)) {
        if (entry.text("subject") == recorder::kSiteView)
          departed = entry.message("body").list("departed");
      }
      QCOMPARE(departed.size(), 1U);
      QCOMPARE(departed.at(0).text("cause"), level >= 5 ? "exited" : "");
    }
  }

  void alarms_inTheRecord_areThoseOfTheAlarmService() {
    Recorded plant;
    const auto alarms = std::make_shared<AlarmMember>();
    alarms->app = &plant.plant.open(2, "alarms");
    alarms->service = alarms->app->keep(std::make_shared<alarms::AlarmService>(
        alarms->app->process(), test::options_of(alarms, plant.plant, "alarms", 2),
        alarms::Minimums{}));
    alarms->app->spawn(test::start_member(alarms));
    for (const char* lot : {"L1", "L2"}) {
      client::Message body;
      body.set("lot", lot).set("reason", "look at it");
      QVERIFY(tools::post_news(plant.news->app->process(), news::kLotHeld, std::move(body), {}));
    }
    const auto recorded = [&] { return plant.members.at(1)->service->state().moment().alarms(); };
    QVERIFY(plant.plant.run_until([&] { return recorded().size() == 2; }, seconds(20)));
    QCOMPARE(recorded().begin()->first, alarms->service->table().alarms().begin()->first);
    QCOMPARE(recorded().begin()->second.text("state"), std::string("unacknowledged"));
    QVERIFY(!plant.members.at(1)->service->state().moment().unknown().alarms);
  }
};

QTEST_GUILESS_MAIN(TstRecorder)
#include "tst_recorder.moc"
