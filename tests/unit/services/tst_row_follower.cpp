// Goal: a follower's copy equals the full lists, although it fetches only the changed rows.
// Method: compare them after random commands, and across failovers of three in-memory hosts.
#include <QtTest>

#include "services/plant_book/rules/obstacles.h"
#include "services/running/scheduling/queries/answers.h"
#include "services/running/scheduling/queries/list_answers.h"
#include "unit/dispatch/random_plant.h"
#include "unit/services/scheduling_hosts.h"

using namespace cohort;
namespace dispatch = services::dispatch;
namespace scheduling = services::scheduling;
using scheduling::RowFollower;

namespace {

bool mirrors(const RowFollower& follower, const dispatch::Book& book) {
  std::map<std::string, scheduling::LotRow> lots;
  for (const auto& [name, lot] : book.active) lots[name] = scheduling::row_of(book, lot);
  return follower.lots() == lots &&
         follower.stations() == scheduling::list_stations(dispatch::PlantBook(book), {})->stations;
}

}  // namespace

class TstRowFollower : public QObject {
  Q_OBJECT
 private slots:
  void randomCommands_areMirrored() {
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
      test::RandomPlant plant(test::bay(), seed);
      plant.book.apply(dispatch::UseLevel{seed % 2 == 0 ? 4U : 3U}, 0);
      QVERIFY(!plant.book.apply(dispatch::KeepArchive{{2, 4, dispatch::limits::kYear}}, 0).refused);
      const dispatch::Book& book = plant.book.book();
      scheduling::RowLog log;
      RowFollower follower;
      int incremental = 0;
      for (scheduling::RowCursor now{1, 1}; now.position < 1000; ++now.position) {
        dispatch::Command command = plant.next();
        if (now.position % 13 == 0 && !book.orders.empty()) {
          command = dispatch::OrderWaits{book.orders.begin()->first, "door open"};
        }
        log.record(now, plant.book.apply(command, plant.at).changed);
        for (const auto& [station, obstacle] : book.obstacles) {
          QVERIFY(dispatch::blocks_lots(book, station, obstacle) ||
                  book.station(station)->paused_until_ms > book.now_ms);
        }
        if (now.position % seed != 0) continue;
        const auto changes = follower.apply(log.answer(plant.book, now, {follower.cursor(), ""}));
        if (!changes.is_snapshot) ++incremental;
        QVERIFY2(mirrors(follower, book),
                 qPrintable(QString("seed %1, command %2").arg(seed).arg(now.position)));
      }
      QVERIFY(incremental > 30);
    }
  }

  void cursorOutsideTheLog_getsASnapshot() {
    const dispatch::PlantBook plant(test::bay(), dispatch::Policy::kFifo);
    scheduling::RowLog log;
    const scheduling::RowCursor now{1, scheduling::RowLog::kMaxChanges + 5};
    for (std::uint64_t at = 1; at <= now.position; ++at) log.record({1, at}, {false, {}, {0}});
    const auto is_snapshot = [&](scheduling::RowCursor since) {
      return log.answer(plant, now, {since, ""}).is_snapshot;
    };
    QVERIFY(!is_snapshot({1, 5}) && !is_snapshot(now));
    QVERIFY(is_snapshot({1, 4}) && is_snapshot({2, 5}) && is_snapshot({1, now.position + 1}));
  }

  void failover_needsNoSnapshot_butARestartDoes() {
    test::SchedulingHosts hosts;
    QVERIFY(hosts.serve());
    for (int i = 0; i < 11; ++i) QVERIFY(hosts.command(dispatch::ReleaseLots{"Pa", 100, ""}));
    RowFollower follower;
    const auto update = [&] {
      return hosts
          .run_client<RowFollower::Changes>(
              [&](client::Process& process) { return follower.update(process); })
          .value();
    };
    QCOMPARE(update().lots.size(), 1100U);
    QVERIFY(hosts.command(dispatch::CancelLot{"Pa-500", "test"}));
    hosts.kill_member(1);
    const RowFollower::Changes changes = update();
    QCOMPARE(changes.lots.size(), 1U);
    QCOMPARE(changes.lots[0].state, "cancelled");
    QVERIFY(mirrors(follower, hosts.book()));
    QVERIFY(hosts.restart());
    QVERIFY(update().is_snapshot);
    QVERIFY(mirrors(follower, hosts.book()));
  }
};

QTEST_GUILESS_MAIN(TstRowFollower)
#include "tst_row_follower.moc"
