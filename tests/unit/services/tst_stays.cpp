// Goal: from the record it is known which lots were worked on where, and when.
// Method: entries as scheduling posts them, also such that lack their beginning or end.
#include "services/clients/recorder/api.h"

#include <QTest>

#include "services/clients/news/api.h"
#include "services/clients/station_service/protocol.h"

using namespace cohort;
using namespace cohort::services;
using recorder::Stay;
using wire::Message;

namespace {

recorder::Entry entry(const char* subject, std::int64_t at, int order, const char* station,
                      int step, const std::vector<std::string>& lots) {
  Message body;
  body.set("order", order).set("station", station).set("step", step);
  body.set("lots", station_service::to_lots(lots));
  Message::List changed;
  for (const std::string& lot : lots) {
    changed.emplace_back().set("lot", lot).set("carrier", "C-" + lot);
  }
  changed.emplace_back().set("lot", "other").set("carrier", "C-other");
  body.set("changed", changed);
  return {1, WallTime{at}, 0, subject, body};
}

}  // namespace

class TstStays : public QObject {
  Q_OBJECT
 private slots:
  void steps_becomeStays() {
    const std::vector<Stay> stays =
        recorder::stays_of({entry(news::kLotStepFinished, 5, 1, "Ma", 1, {"a"}),
                            entry(news::kLotStepStarted, 10, 2, "Ma", 1, {"b", "c"}),
                            entry(news::kLotStepStarted, 12, 3, "Mb", 2, {"a"}),
                            entry(news::kLotMoveFinished, 13, 2, "T1", 0, {"b"}),
                            entry(news::kLotStepStarted, 14, 2, "Ma", 1, {"b", "c"}),  // told again
                            entry(news::kLotStepFinished, 20, 2, "Ma", 1, {"b", "c"})});
    QCOMPARE(stays.size(), std::size_t{3});
    QVERIFY(!stays[0].from && stays[0].to == WallTime{5});
    QVERIFY(stays[1].from == WallTime{10} && stays[1].to == WallTime{20});
    QVERIFY(stays[1].station == "Ma" && stays[1].step == 1);
    QVERIFY((stays[1].lots == std::vector<std::string>{"b", "c"}));
    QVERIFY((stays[1].carriers == std::vector<std::string>{"C-b", "C-c"}));
    QVERIFY(stays[2].from == WallTime{12} && !stays[2].to);
  }

  void stayThatBeganByAClockThatWasAhead_hasNoBeginning() {
    const std::vector<Stay> stays =
        recorder::stays_of({entry(news::kLotStepStarted, 7'200, 1, "Ma", 1, {"a"}),
                            entry(news::kLotStepFinished, 20, 1, "Ma", 1, {"a"})});
    QCOMPARE(stays.size(), std::size_t{1});
    QVERIFY(!stays[0].from && stays[0].to == WallTime{20});
  }
};

QTEST_GUILESS_MAIN(TstStays)
#include "tst_stays.moc"
