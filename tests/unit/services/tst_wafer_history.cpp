// Goal: a lot query reports exactly the steps that each wafer went through, across splits, merges,
// rework, scrap and archiving.
// Method: run seeded simulations that independently record the orders for each wafer.
#include <QtTest>

#include "platform/base/rng.h"
#include "services/dispatch/rules/wafers.h"
#include "services/dispatch/types/limits.h"
#include "services/scheduling/adapters/lot_archive_file.h"
#include "services/scheduling/queries/lot_answers.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
namespace dispatch = services::dispatch;
namespace scheduling = services::scheduling;

namespace {

using OrdersByWafer = std::map<std::string, std::vector<std::int64_t>>;

struct TracedPlant {
  const dispatch::Book& book() const { return state.book().book(); }
  void apply(const dispatch::Command& command) { state.apply(command, 0); }

  void finish_orders() {
    while (!book().orders.empty()) {
      const dispatch::Order& order = book().orders.begin()->second;
      for (const std::string& id : order.lots) {
        if (order.kind != dispatch::OrderKind::kStep) continue;
        for (const dispatch::Wafer& wafer : book().active.at(id).wafers) {
          truth[dispatch::wafer_name(book(), wafer)].push_back(static_cast<std::int64_t>(order.id));
        }
      }
      apply(dispatch::OrderDone{order.id, 0, 0});
    }
  }

  /// Applies random changes to the lots. The lots wait before step 3, and reworked lots return to
  /// that point.
  void shuffle(Rng& random) {
    const auto pick = [&] {
      const auto index = static_cast<std::ptrdiff_t>(random.below(book().active.size()));
      return std::next(book().active.begin(), index)->first;
    };
    apply(dispatch::SplitLot{pick(), static_cast<std::uint32_t>(1 + random.below(6)), "", "test"});
    if (random.chance(0.2)) apply(dispatch::ScrapWafers{pick(), 1, "broken"});
    apply(dispatch::ReworkLot{pick(), 1, "test"});
    finish_orders();
    apply(dispatch::MergeLot{pick(), pick(), "test"});
  }

  scheduling::SchedulingState state{dispatch::PlantBook(test::bay(), dispatch::Policy::kFifo)};
  OrdersByWafer truth;
};

void add_wafers(const scheduling::LotDetail& lot, OrdersByWafer& shown) {
  const auto add = [&](const std::string& wafer, std::size_t history_size) {
    auto steps = lot.history;
    steps.resize(history_size);
    for (const auto& group : lot.wafer_groups) {
      if (std::ranges::find(group.wafers, wafer) != group.wafers.end()) steps = group.history;
    }
    for (const auto& step : steps) shown[wafer].push_back(step.order);
  };
  for (const auto& slot : lot.wafer_slots) add(slot.wafer, lot.history.size());
  for (const auto& scrap : lot.scraps)
    add(scrap.wafer, static_cast<std::size_t>(scrap.history_size));
}

}  // namespace

class TstWaferHistory : public QObject {
  Q_OBJECT
 private slots:
  void everyWafer_showsItsOwnSteps_data() {
    QTest::addColumn<quint32>("level");
    QTest::addColumn<quint64>("seed");
    QTest::newRow("level 3") << 3U << quint64(1);
    for (int seed = 1; seed <= 5; ++seed) QTest::addRow("seed %d", seed) << 4U << quint64(seed);
  }
  void everyWafer_showsItsOwnSteps() {
    QFETCH(quint32, level);
    QFETCH(quint64, seed);
    TracedPlant plant;
    plant.apply(dispatch::UseLevel{level});
    plant.apply(dispatch::KeepArchive{{2, 2, dispatch::limits::kYear}});
    for (const char* name : {"K", "L"}) {
      plant.apply(dispatch::ReleaseLots{"A", 1, name});
      plant.apply(dispatch::HoldLot{name, "test", 3});
    }
    plant.finish_orders();
    Rng random(seed);
    for (int i = 0; i < 40; ++i) plant.shuffle(random);
    QVERIFY(plant.book().archive.past.cancelled > 5);

    const QTemporaryDir folder;
    const auto archive = scheduling::LotArchiveFile::open(folder.filePath("lots.db").toStdString());
    QVERIFY(archive && (*archive)->add(plant.state.take_archived()));
    const scheduling::LotSources sources{plant.state, archive->get()};
    const auto lots = scheduling::list_lots(sources, {});
    QVERIFY(lots);
    OrdersByWafer shown;
    for (const scheduling::LotRow& row : lots->lots) {
      const auto lot = scheduling::show_lot(sources, row.lot);
      QVERIFY(lot);
      add_wafers(*lot, shown);
    }
    QCOMPARE(shown == plant.truth, level == 4);
  }

  void skippedStep_isShownAndNotCounted_evenFromTheArchive() {
    TracedPlant plant;
    plant.apply(dispatch::UseLevel{4});
    plant.apply(dispatch::KeepArchive{{2, 2, dispatch::limits::kYear}});
    for (const char* name : {"K", "L", "M"}) {
      plant.apply(dispatch::ReleaseLots{"A", 1, name});
      plant.apply(dispatch::HoldLot{name, "test", 2});
      plant.finish_orders();
      plant.apply(dispatch::SkipStep{name, 2, "not needed"});
      plant.apply(dispatch::ReleaseHold{name, 0});
      plant.apply(dispatch::HoldLot{name, "test", 5});
      plant.finish_orders();
      plant.apply(dispatch::CancelLot{name, "test"});
    }
    plant.apply(dispatch::Tick{});
    QVERIFY(plant.book().lot("K") == nullptr);

    const QTemporaryDir folder;
    const auto archive = scheduling::LotArchiveFile::open(folder.filePath("lots.db").toStdString());
    QVERIFY(archive && (*archive)->add(plant.state.take_archived()));
    const auto lot = scheduling::show_lot({plant.state, archive->get()}, "K").value();
    QCOMPARE(lot.history.size(), 4U);
    QVERIFY(lot.history[1].is_skipped() && lot.history[1].key.empty());
    QCOMPARE(lot.history[1].skip_reason, "not needed");
    QCOMPARE(lot.steps_done, 3);
    QCOMPARE(lot.steps_skipped, 1);
  }
};

QTEST_GUILESS_MAIN(TstWaferHistory)
#include "tst_wafer_history.moc"
