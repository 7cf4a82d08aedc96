// Goal: who publishes next goes on after the last news that the broker has, a gap is told, and the
// broker retains the present state only. Method: the pure parts, with postings made by hand; the
// broker itself is in tests/lab/gateways.
#include <QtTest>

#include "services/running/gateways/mqtt/news_tail.h"
#include "services/running/gateways/mqtt/plant_state.h"
#include "services/running/gateways/mqtt/retained.h"

using namespace cohort;
using namespace cohort::services::gateways;

namespace {

tools::NewsItem item(std::uint64_t number, std::int64_t life = 0) {
  tools::NewsItem made;
  made.number = number;
  made.posted = WallTime{life + static_cast<std::int64_t>(number)};
  made.subject = "lot.held";
  return made;
}

/// The numbers that are published until there are no more.
std::vector<std::uint64_t> drain(NewsTail& tail) {
  std::vector<std::uint64_t> numbers;
  while (const NewsTail::Item* const next = tail.next()) {
    numbers.push_back(next->mark.number);
    tail.publish();
  }
  return numbers;
}

using Numbers = std::vector<std::uint64_t>;

}  // namespace

class TstMqttGateway : public QObject {
  Q_OBJECT
 private slots:
  void news_goOnAfterTheBrokersMark_atAnotherMemberToo() {
    NewsTail tail;
    for (std::uint64_t number = 1; number <= 5; ++number) tail.add(item(number));
    tail.resume(NewsMark{3, 3});
    QVERIFY(drain(tail) == (Numbers{4, 5}));
    tail.add(item(6));
    QVERIFY(drain(tail) == Numbers{6});
  }

  void brokerWithoutMemory_isTaken_byItsConfirmations() {
    NewsTail tail;
    for (std::uint64_t number = 1; number <= 5; ++number) tail.add(item(number));
    tail.resume(std::nullopt);
    QVERIFY(drain(tail) == (Numbers{1, 2, 3, 4, 5}));
    tail.confirm({4, 4});
    tail.resume(std::nullopt);
    QVERIFY(drain(tail) == Numbers{5});
  }

  void newsServiceThatBeganAnew_isPublishedWhole_thoughItsNumbersAreOld() {
    NewsTail tail;
    for (std::uint64_t number = 1; number <= 3; ++number) tail.add(item(number, 1'000));
    tail.resume(NewsMark{2, 2});  // of the life before
    QCOMPARE(tail.missed(), std::uint64_t{0});
    QVERIFY(drain(tail) == (Numbers{1, 2, 3}));
  }

  void newsAboveTheLimit_dropTheOldest_andTheGapIsTold() {
    NewsTail tail;
    tail.add(item(1));
    QVERIFY(drain(tail) == Numbers{1});
    for (std::uint64_t i = 0; i < NewsTail::kItems; ++i) tail.add(item(2 + i));
    QCOMPARE(tail.missed(), std::uint64_t{0});
    tail.add(item(2 + NewsTail::kItems));
    QCOMPARE(tail.missed(), std::uint64_t{1});
    QCOMPARE(tail.next()->mark.number, std::uint64_t{3});
    tail.publish();
    QCOMPARE(tail.missed(), std::uint64_t{0});
  }

  void retained_isBroughtToThePresent_byTheDifferences() {
    Retained retained;
    retained.found("p/lots/L1", "old");
    retained.found("p/lots/L2", "same");
    retained.found("p/alarms/a", "stays");
    const auto changes = retained.update("p/lots/", {{"p/lots/L2", "same"}, {"p/lots/L3", "new"}});
    QCOMPARE(changes.size(), std::size_t{2});
    QVERIFY(changes[0] == std::pair(std::string("p/lots/L1"), std::string()));
    QVERIFY(changes[1] == std::pair(std::string("p/lots/L3"), std::string("new")));
    QVERIFY(retained.update("p/lots/", {{"p/lots/L2", "same"}, {"p/lots/L3", "new"}}).empty());
    const auto removed = retained.change({{"p/lots/L1", ""}, {"p/lots/L2", ""}});
    QVERIFY(removed == Retained::Messages({{"p/lots/L2", ""}}));
    QVERIFY(retained.change({{"p/lots/L3", "new"}}).empty());
  }

  void lotsWhoseNamesDifferInASlash_haveTopicsOfTheirOwn() {
    QCOMPARE(topic_of_lot("2026/07-114"), std::string("2026%2F07-114"));
    QCOMPARE(topic_of_lot("2026_07-114"), std::string("2026_07-114"));
    QCOMPARE(topic_of_lot("lot.8A12345.01.held"), std::string("lot.8A12345.01.held"));
  }

  void topicWord_hasNoPatternInIt() { QCOMPARE(topic_word("a/b+c#\n"), std::string("a_b_c__")); }
};

QTEST_GUILESS_MAIN(TstMqttGateway)
#include "tst_mqtt_gateway.moc"
