// Goal: a failover of scheduling neither loses nor repeats an event, and a total failure leaves a
// gap mark (guarantee G59).
// Method: start lots, and kill the oldest member before and after it has posted their events.
#include <QtTest>

#include "scheduling_hosts.h"
#include "services/clients/recorder/api.h"
#include "services/running/news/service.h"

using namespace cohort;
namespace dispatch = services::dispatch;
namespace news = services::news;
namespace scheduling = services::scheduling;

namespace {

struct NewsHosts : test::SchedulingHosts {
  void start_news() {
    const auto member = std::make_shared<test::Member<news::NewsService>>();
    member->app = &plant.open(3, "news");
    member->service = member->app->keep(std::make_shared<news::NewsService>(
        member->app->process(), test::options_of(member, plant, "news", 3)));
    member->app->spawn(test::start_member(member));
    plant.run(seconds(1));
  }
  std::vector<news::Item> read(const char* subject) {
    const auto query = [subject](client::Process& p) {
      return news::read(p, subject, news::kMaxItems);
    };
    return run_client<std::vector<news::Item>>(query).value();
  }
  std::vector<std::string> started_lots() {
    plant.run(seconds(3));
    std::vector<std::string> lots;
    for (const news::Item& item : read(news::kLotReleased)) lots.push_back(item.body.text("lot"));
    return lots;
  }
};

}  // namespace

class TstEventFailover : public QObject {
  Q_OBJECT
 private slots:
  void unpostedEvents_arePostedByTheSuccessor_beforeItsOwn() {
    NewsHosts hosts;
    QVERIFY(hosts.serve() && hosts.start_lot("A"));
    hosts.plant.run(seconds(5));
    hosts.kill_member(1);
    QVERIFY(hosts.start_lot("B"));
    hosts.kill_member(2);
    QVERIFY(hosts.start_lot("C"));
    hosts.start_news();
    QCOMPARE(hosts.started_lots(), (std::vector<std::string>{"A", "B", "C"}));
  }

  void postedEvents_areNotRepeated() {
    for (const int delay_ms : {0, 1, 5, 100, 2000}) {
      NewsHosts hosts;
      hosts.start_news();
      QVERIFY(hosts.serve() && hosts.command(dispatch::ReleaseLots{"Pa", 100, ""}));
      hosts.plant.run(millis(delay_ms));
      hosts.kill_member(1);
      const std::vector<std::string> lots = hosts.started_lots();
      QCOMPARE(lots.size(), 100U);
      QCOMPARE(std::set(lots.begin(), lots.end()).size(), 100U);
      QCOMPARE(hosts.read(news::kCommandDone).size(), 1U);
      QVERIFY(hosts.read(services::recorder::kHole).empty());
    }
  }

  void rollingRestart_leavesNoGap_butATotalFailureDoes() {
    NewsHosts hosts;
    hosts.start_news();
    QVERIFY(hosts.serve() && hosts.start_lot("A"));
    for (const std::uint16_t site : NewsHosts::kAll) {
      hosts.kill_member(site);
      QVERIFY(hosts.serve({site}));
      hosts.plant.run(seconds(2));
    }
    QVERIFY(hosts.read(services::recorder::kHole).empty());
    for (const std::uint16_t site : NewsHosts::kAll) hosts.kill_member(site);
    QVERIFY(hosts.serve());
    QCOMPARE(hosts.started_lots().size(), 1U);
    QCOMPARE(hosts.read(services::recorder::kHole).size(), 1U);
  }

  void fullBackup_isIncomplete_untilTheDroppedEventsAreConfirmed() {
    scheduling::EventBackup backup;
    std::vector<scheduling::NewsItem> events(scheduling::EventBackup::kMaxEvents + 1);
    backup.assign_ids(1, events);
    for (const scheduling::NewsItem& event : events) backup.keep(event);
    QVERIFY(!backup.is_complete());
    backup.confirm_any_of({scheduling::event_id_of(events[1].body)});
    QVERIFY(backup.is_complete());
    QCOMPARE(backup.take_events().size(), events.size() - 2);
  }
};

QTEST_GUILESS_MAIN(TstEventFailover)
#include "tst_event_failover.moc"
