#include <QtTest/QtTest>

#include "platform/base/limits.h"
#include "platform/wire/record_stream.h"
#include "unit/core/plant.h"

using namespace cohort;
using core::test::Plant;

namespace {

using Sites = std::vector<std::uint16_t>;

/// A plant whose sites are all in one view.
Plant working(std::uint16_t sites) {
  Plant plant(sites);
  for (std::uint16_t site = 1; site <= sites; ++site) plant.start(site);
  plant.run(seconds(3));
  return plant;
}

/// Virtual milliseconds until the site has installed that view; -1: it never does.
std::int64_t time_to_view(Plant& plant, std::uint16_t site, const std::string& members) {
  for (std::int64_t ms = 0; ms < 10'000; ++ms) {
    if (plant.last_view(site) == members) return ms;
    plant.run(millis(1));
  }
  return -1;
}

}  // namespace

class TstViewChange : public QObject {
  Q_OBJECT

 private slots:
  void killedSite_isOutOfTheViewInMilliseconds_data() {
    QTest::addColumn<int>("victim");
    QTest::addColumn<int>("notice");
    for (int victim : {1, 2, 3}) {
      for (int notice : {0, 5, 20}) {
        const std::string name =
            "site " + std::to_string(victim) + ", noticed " + std::to_string(notice) + " ms apart";
        QTest::addRow("%s", name.c_str()) << victim << notice;
      }
    }
  }
  void killedSite_isOutOfTheViewInMilliseconds() {
    // Goal: all survivors install the next view within 50 ms after a daemon's SIGKILL, even if they
    // notice it one after the other. Method: a hop and a write take a millisecond each.
    QFETCH(int, victim);
    QFETCH(int, notice);
    Plant plant = working(3);
    std::string rest;
    std::uint16_t survivor = 0;
    for (std::uint16_t site = 1; site <= 3; ++site) {
      if (site == victim) continue;
      survivor = site;
      rest += (rest.empty() ? "" : ",") + std::to_string(site) + ".1";
    }
    plant.kill(static_cast<std::uint16_t>(victim), millis(notice));
    const std::int64_t ms = time_to_view(plant, survivor, rest);
    QVERIFY2(ms >= 0 && ms <= notice + 15, std::to_string(ms).c_str());
  }

  void killedSite_whoseFloodHadReachedOneOfTwo_isOutOfTheViewInMilliseconds() {
    // Goal: a member fetches what it lacks of a flood as fast as the entries come. Method: 12,000
    // messages of site 3 reach site 1 and not site 2; then site 3 dies.
    Plant plant = working(3);
    core::ClientHandle flooder;
    for (std::uint16_t site = 1; site <= 3; ++site) {
      flooder = plant.client(site);
      plant.run(millis(20));
      plant.ask(site, flooder, wire::JoinGroup{1, "g", true, {}});
      plant.run(millis(200));
    }
    wire::Multicast message;
    message.destinations.groups = {
        core::test::all<wire::ChangeDone>(plant.heard(3, flooder)).at(0).group};
    message.entry = 16;
    message.quiet = true;
    plant.cut_one_way(3, 2);
    Bytes records;
    for (int i = 0; i < 12'000; ++i) wire::append_record(records, wire::ClientRequest(message));
    plant.bring(3, flooder, records);
    plant.run(millis(10));
    plant.kill(3);
    const std::int64_t ms = time_to_view(plant, 2, "1.1,2.1");
    QVERIFY2(ms >= 0 && ms <= 60, std::to_string(ms).c_str());
    const auto heard = core::test::all<wire::Deliver>(plant.heard(2, core::ClientHandle{2}));
    QCOMPARE(heard.size(), std::size_t{12'000});
  }

  void silentSite_isOutOfTheViewWithinASecond() {
    // Goal: a silent or frozen host is out of the view within 1.5 s with the default settings, and
    // not before its lease is over. Method: cut site 3 from both others without closing a link.
    Plant plant = working(3);
    plant.cut(1, 3);
    plant.cut(2, 3);
    const std::int64_t ms = time_to_view(plant, 1, "1.1,2.1");
    QVERIFY2(ms >= to_millis(limits::kLease), std::to_string(ms).c_str());
    QVERIFY2(ms <= 1000, std::to_string(ms).c_str());
  }

  void clientsLease_ofACutOffSite_isOverWhenTheOthersInstall() {
    // Goal: guarantee V11. Method: cut site 3 from both others; compare at the install without it.
    Plant plant = working(3);
    plant.cut(1, 3);
    plant.cut(2, 3);
    QVERIFY(time_to_view(plant, 1, "1.1,2.1") >= 0);
    QVERIFY(plant.lease(3) + limits::kLeaseMargin <= plant.now());
    QVERIFY(plant.lease(1) > plant.now());
  }

  void clientsLease_ofADaemonThatIsBackBeforeTheView_isWaitedForAllTheSame() {
    // Goal: guarantee V11: the clients of a dead daemon may act until its lease ends, even if its
    // next life is heard before the view without it. Method: the view is held up until both others
    // have heard that life.
    Plant plant = working(3);
    const MonotonicTime lease = plant.lease(3);
    QVERIFY(lease > plant.now() + millis(200));
    plant.cut(1, 2);
    plant.kill(3);
    plant.run(millis(5));
    plant.start(3);
    plant.run(millis(100));
    plant.heal(1, 2);
    QVERIFY(time_to_view(plant, 1, "1.1,2.1") >= 0);
    for (const std::string& trace : plant.traces(1)) {
      const auto at = trace.find(" settles_ms=");
      if (!trace.ends_with(" members=1.1,2.1")) continue;
      QVERIFY2(plant.now() + millis(std::stoll(trace.substr(at + 12))) >= lease, trace.c_str());
    }
  }

  void clientsLease_ofASoleSite_isNeverFurtherAheadThanTheLease() {
    // Goal: guarantee V11: a sole site needs no echo for its lease; if its daemon dies, the lease
    // that its clients have must end all the same.
    Plant plant = working(1);
    for (int i = 0; i < 20; ++i) {
      plant.run(millis(50));
      QVERIFY(plant.lease(1) > plant.now());
      QVERIFY(plant.lease(1) <= plant.now() + limits::kLease);
    }
  }

  void clientsLease_ofASiteThatLeaves_isTakenBackAtOnce() {
    // Goal: guarantee V11: the others do not wait for the lease of a site that leaves in order.
    // Therefore its clients have none from then on.
    Plant plant = working(3);
    plant.leave(3);
    QVERIFY(plant.lease(3) == MonotonicTime{});
    plant.run(seconds(2));
    QVERIFY(plant.lease(3) == MonotonicTime{});
    QCOMPARE(plant.last_view(1), std::string("1.1,2.1"));
  }

  void oldestOfTwoLeaves_theOtherGoesOn() {
    // Goal: scenario H20: the older of two sites stays until the other one has the view without it.
    // Method: of {1,2} site 1 leaves, and its commit reaches 2 late.
    Plant plant = working(2);
    plant.cut_one_way(1, 2);
    plant.leave(1);
    plant.run(seconds(2));
    QVERIFY(plant.running(1));
    plant.heal(1, 2);
    plant.run(seconds(3));
    QVERIFY2(!plant.running(1), "the leaver stays");
    QCOMPARE(plant.stop_reason(1), std::string("left"));
    QCOMPARE(plant.last_view(2), std::string("2.1"));
  }

  void oldestOfTwoDies_theOtherWaits_youngerDies_theOldestGoesOn() {
    // Goal: guarantee V8 with two sites: the oldest one is a quorum alone. Method: kill either one.
    Plant first = working(2);
    first.kill(1);
    first.run(seconds(5));
    QCOMPARE(first.last_view(2), std::string("1.1,2.1"));
    Plant second = working(2);
    second.kill(2);
    second.run(seconds(2));
    QCOMPARE(second.last_view(1), std::string("1.1"));
  }

  void evenSplit_theHalfWithTheOldestGoesOn() {
    // Goal: guarantee V8: half of the sites with the oldest one is a quorum. Method: {1,4} | {2,3}.
    Plant plant = working(4);
    for (std::uint16_t a : Sites{1, 4}) {
      for (std::uint16_t b : Sites{2, 3}) plant.cut(a, b);
    }
    plant.run(seconds(8));
    QCOMPARE(plant.last_view(1), std::string("1.1,4.1"));
    QCOMPARE(plant.last_view(4), std::string("1.1,4.1"));
    QCOMPARE(plant.last_view(2), std::string("1.1,2.1,3.1,4.1"));
  }

  void oneBrokenLinkOfMany_theYoungerEndGoesAfterTheCeiling() {
    // Goal: scenario H11: with four sites and more, one accuser alone waits for some seconds; then
    // the younger end of the broken link goes. Method: cut the link between 2 and 5 of five sites.
    Plant plant = working(5);
    plant.cut(2, 5);
    plant.run(seconds(3));
    QCOMPARE(plant.last_view(1), std::string("1.1,2.1,3.1,4.1,5.1"));
    plant.run(seconds(5));
    QCOMPARE(plant.last_view(1), std::string("1.1,2.1,3.1,4.1"));
    QCOMPARE(plant.last_view(2), std::string("1.1,2.1,3.1,4.1"));
  }

  void brokenLinkOfMany_thatHealsBeforeTheCeiling_removesNobody_data() {
    QTest::addColumn<int>("older");
    QTest::addColumn<int>("younger");
    QTest::addColumn<int>("broken_ms");
    QTest::newRow("of two young ones, a second") << 2 << 5 << 1000;
    QTest::newRow("of two young ones, nearly for ever") << 2 << 5 << 4000;
    QTest::newRow("of the eldest, a second") << 1 << 4 << 1000;
    QTest::newRow("of the eldest, nearly for ever") << 1 << 4 << 4000;
  }
  void brokenLinkOfMany_thatHealsBeforeTheCeiling_removesNobody() {
    // Goal: a silence that ends before a second accuser confirms it removes no site. Method: cut
    // one link of five sites, heal it, and let the time pass at which its younger end would have
    // gone.
    QFETCH(int, older);
    QFETCH(int, younger);
    QFETCH(int, broken_ms);
    Plant plant = working(5);
    plant.cut(static_cast<std::uint16_t>(older), static_cast<std::uint16_t>(younger));
    plant.run(millis(broken_ms));
    plant.heal(static_cast<std::uint16_t>(older), static_cast<std::uint16_t>(younger));
    plant.run(seconds(8));
    for (std::uint16_t site = 1; site <= 5; ++site) {
      QCOMPARE(plant.last_view(site), std::string("1.1,2.1,3.1,4.1,5.1"));
    }
  }

  void oneBrokenLinkOfThree_theYoungerEndGoesAtOnce() {
    // Goal: scenario H12: sites 1 and 3 do not outbid each other. Method: cut 1 from 3; both
    // hear 2.
    Plant plant = working(3);
    plant.cut(1, 3);
    const std::int64_t ms = time_to_view(plant, 2, "1.1,2.1");
    QVERIFY2(ms > 0 && ms < 2000, std::to_string(ms).c_str());
  }

  void linkBrokenOneWay_theYoungerEndGoes() {
    // Goal: one-way loss counts as loss. Method: 1 no longer hears 3; 3 hears both others.
    Plant plant = working(3);
    plant.cut_one_way(3, 1);
    const std::int64_t ms = time_to_view(plant, 1, "1.1,2.1");
    QVERIFY2(ms > 0 && ms < 3000, std::to_string(ms).c_str());
  }

  void wedgeEndsWhenLinksHeal() {
    // Goal: sites that lost their quorum for a while go on with the same members; none restarts.
    // Method: all three sites lose each other for two seconds.
    Plant plant = working(3);
    plant.cut(1, 2);
    plant.cut(1, 3);
    plant.cut(2, 3);
    plant.run(seconds(2));
    plant.heal(1, 2);
    plant.heal(1, 3);
    plant.heal(2, 3);
    plant.run(seconds(5));
    for (std::uint16_t site = 1; site <= 3; ++site) {
      QVERIFY2(plant.running(site), plant.stop_reason(site).c_str());
    }
    const auto client = plant.client(2);
    plant.run(millis(300));
    bool welcomed = false;
    for (const auto& event : plant.heard(2, client)) {
      welcomed = welcomed || std::holds_alternative<wire::Welcome>(event);
    }
    QVERIFY(welcomed);
  }

  void noQuorum_clientsAreToldWithinTheLease_andTheSiteRestartsAfterTDie() {
    // Goal: a site without a quorum stops serving within its lease, and restarts after a stated
    // time. Method: cut off site 3, which has a client.
    Plant plant = working(3);
    const auto client = plant.client(3);
    plant.run(millis(300));
    plant.cut(1, 3);
    plant.cut(2, 3);
    plant.run(limits::kLease + limits::kHeartbeatPeriod + millis(50));
    bool told = false;
    for (const auto& event : plant.heard(3, client)) {
      const auto* serving = std::get_if<wire::Serving>(&event);
      told = told || (serving != nullptr && !serving->serving);
    }
    QVERIFY2(told, "the client was not told within the lease and one heartbeat");
    QVERIFY(plant.running(3));
    plant.run(limits::kQuorumLossRestart + seconds(1));
    QVERIFY2(!plant.running(3), "it goes on hoping");
    QVERIFY(plant.stop_reason(3).starts_with("no quorum for"));
  }

  void joiningSite_diesBeforeItIsListed_costsNoViews() {
    // Goal: no ballot begins for a site that cannot be reached. Method: two sites are in a view;
    // the third one asks to join and dies, after each number of milliseconds. The others must not
    // install view after view while its request is young.
    for (int lives_ms = 90; lives_ms < 120; ++lives_ms) {
      Plant plant(3);
      for (std::uint16_t site = 1; site <= 3; ++site) plant.start(site);
      plant.run(seconds(1));
      plant.kill(3);
      plant.run(seconds(2));
      const auto views = [&plant] {
        return std::ranges::count_if(plant.traces(1), [](const std::string& trace) {
          return trace.starts_with("event=view.installed");
        });
      };
      const auto before = views();
      plant.start(3);
      plant.run(millis(lives_ms));
      plant.kill(3);
      plant.run(seconds(2));
      QCOMPARE(plant.last_view(1), std::string("1.1,2.1"));
      const std::string more =
          std::to_string(views() - before) + " after " + std::to_string(lives_ms) + " ms";
      QVERIFY2(views() <= before + 3, more.c_str());
    }
  }

  void sixtyFourSites_startInAnyOrder_formOneView() {
    // Goal: joins never fail because there are many. Method: 64 sites start in a mixed order, some
    // of them after the first view.
    Plant plant(64);
    for (std::uint16_t i = 0; i < 64; ++i) {
      plant.start(static_cast<std::uint16_t>(1 + i * 37 % 64));
      if (i % 8 == 7) plant.run(millis(150));
    }
    for (int waited = 0; waited < 40; ++waited) {
      plant.run(millis(500));
      const std::string now = plant.last_view(1);
      if (std::count(now.begin(), now.end(), ',') == 63) break;
    }
    const std::string view = plant.last_view(1);
    QCOMPARE(std::count(view.begin(), view.end(), ','), std::ptrdiff_t{63});
    plant.run(seconds(1));
    for (std::uint16_t site = 2; site <= 64; ++site) QCOMPARE(plant.last_view(site), view);
  }

  void removedSite_tellsWhy() {
    // Goal: each removal is recorded with its reason (guarantee V5). Method: kill one site, cut
    // another off, and ask for the reasons.
    Plant plant = working(5);
    const auto client = plant.client(1);
    plant.run(millis(200));
    plant.kill(5);
    plant.run(seconds(1));
    for (std::uint16_t other : Sites{1, 2, 3}) plant.cut(4, other);
    plant.run(seconds(3));
    plant.ask(1, client, wire::Inspect{1, "why-left", ""});
    plant.run(millis(10));
    QVERIFY(plant.says(1, client, "exited"));
    QVERIFY(plant.says(1, client, "connection refused"));
    QVERIFY(plant.says(1, client, "silent for"));
    QVERIFY(plant.says(1, client, "site 2: silent"));
  }
};

QTEST_GUILESS_MAIN(TstViewChange)
#include "tst_view_change.moc"
