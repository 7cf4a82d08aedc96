// Goal: the store on disk keeps what it was given, over restarts and within its limits, and refuses
//   files that are none of its own.
// Method: SQLite files in a temporary folder; the same rounds with the store in memory as model.
#include "sensors/adapters/sqlite_store.h"

#include <sys/resource.h>

#include <QFile>
#include <QTemporaryDir>
#include <QTest>
#include <atomic>
#include <cmath>
#include <csignal>

#include "platform/base/rng.h"
#include "sensors/store/limits.h"
#include "sensors/store/memory_store.h"
#include "unit/sensors/store_files.h"

using namespace cohort;
using namespace cohort::sensors;

namespace {

constexpr std::int64_t kMinuteNs = kHourNs / 60;
const SensorInfo kFlow{"Ma.flow", "Ma", "flow", "l/min"};
const SensorInfo kPressure{"Ma.pressure", "Ma", "pressure", "Pa"};

Reading reading(std::int64_t time, double value = 1) {
  Reading made;
  made.time = WallTime{time};
  made.value = value;
  return made;
}

}  // namespace

class TstSensorStore : public QObject {
  Q_OBJECT
 private:
  QTemporaryDir folder_;
  SqliteOptions options(const char* name, std::int64_t kept = 0, std::size_t sealed_at = 0) const {
    return {folder_.filePath(name).toStdString(), max_readings(kept), sealed_at};
  }

 private slots:
  void lowDiskSpace_expiresTheOldestReadings() {
    std::atomic<RoomDemand> demand = RoomDemand::kNothing;
    SqliteOptions small = options("short.db", 0, 50);
    small.demand = [&demand] { return demand.exchange(RoomDemand::kNothing); };
    auto store = SqliteStore::open(small).value();
    const SensorId id = store->declare(kFlow).value();
    std::int64_t minutes = 0;
    const auto write = [&](int count) {
      for (int i = 0; i < count; ++i) store->append(id, reading(minutes++ * kMinuteNs)).value();
      store->flush().value();
    };
    write(3'000);
    QCOMPARE(all_readings(*store, id).size(), std::size_t{3'000});
    demand = RoomDemand::kGiveUpOldest;
    write(1);
    write(1);
    const std::vector<Reading> left = all_readings(*store, id);
    QVERIFY(left.size() < 3'000 && left.size() >= 1'500);
    QCOMPARE(left.front().time.ns, (minutes - std::ssize(left)) * kMinuteNs);
    const auto gaps = store->gaps(id, WallTime{0}, left.back().time, 5).value();
    QVERIFY((gaps == std::vector<Gap>{{{0}, left.front().time, kExpiredReason}}));
  }

  void reading_writtenAndReopened_isTheSame() {
    Reading full;
    full.time = WallTime{1'700'000'000'123'456'789};
    full.time_error_ns = 1'500'000;
    full.plant_ms = 86'400'000;
    full.value = 21.125;
    full.value_error = 0.1;
    full.quality = Quality::kUncertain;
    const Gap gap{{5}, {9}, "down"};
    {
      auto store = SqliteStore::open(options("round.db")).value();
      const SensorId id = store->declare(kFlow).value();
      store->append(id, full).value();
      store->append_gap(id, gap).value();
    }
    auto store = SqliteStore::open(options("round.db")).value();
    const SensorId id = store->sensors().at(kFlow.name);
    QVERIFY(all_readings(*store, id) == std::vector<Reading>{full});
    QVERIFY(store->gaps(id, WallTime{0}, WallTime{10}, 5).value() == std::vector<Gap>{gap});
    QVERIFY(store->gaps(id, WallTime{10}, WallTime{20}, 5).value().empty());
    const SensorState state = store->state(id);
    QVERIFY(state.info == kFlow && state.newest == full);
    QCOMPARE(state.readings, 1u);
    QCOMPARE(state.time_error_max_ns, 1'500'000);
  }

  void readings_inAnyOrder_areAsInTheModel_data() {
    QTest::addColumn<std::size_t>("sealedAt");
    QTest::newRow("journal") << std::size_t{0};
    QTest::newRow("chunks") << std::size_t{50};
  }
  void readings_inAnyOrder_areAsInTheModel() {
    QFETCH(std::size_t, sealedAt);
    const std::string name = "model" + std::to_string(sealedAt) + ".db";
    auto store = SqliteStore::open(options(name.c_str(), 0, sealedAt)).value();
    MemoryStore model;
    std::vector<SensorId> ids;
    for (const SensorInfo& info : {kFlow, kPressure}) {
      ids.push_back(store->declare(info).value());
      QVERIFY(model.declare(info).value() == ids.back());
    }
    Rng rng(7);
    for (int round = 0; round < 5'000; ++round) {
      const double value = rng.unit() - 0.5;
      Reading any = reading(static_cast<std::int64_t>(rng.below(2'000)),
                            rng.chance(0.5) ? value : std::round(value * 100) / 100);
      any.time_error_ns = static_cast<std::int64_t>(rng.below(50));
      if (rng.chance(0.02)) any = {any.time, any.time_error_ns, 0, 0, 0, Quality::kBad};
      const SensorId id = ids.at(rng.below(2));
      store->append(id, any).value();
      model.append(id, any).value();
    }
    for (int life = 0; life < 2; ++life) {
      store->flush().value();
      for (const SensorId id : ids) QVERIFY(all_readings(*store, id) == all_readings(model, id));
      store.reset();
      store = SqliteStore::open(options(name.c_str(), 0, sealedAt)).value();
    }
    for (const SensorId id : ids) {
      QVERIFY(store->state(id).duplicates <= model.state(id).duplicates);
      QCOMPARE(store->state(id).bad, model.state(id).bad);
      QCOMPARE(store->state(id).readings, model.state(id).readings);
      QVERIFY(store->state(id).newest == model.state(id).newest);
      QVERIFY(model.state(id).duplicates > 0 && model.state(id).bad > 0);
    }
  }

  /// What is taken back is gone from journal, chunks and full files, and its moments are free.
  void readingsTakenBack_areGone_andOthersMayTakeTheirPlace() {
    constexpr std::int64_t kKept = 2'000;
    auto store = SqliteStore::open(options("back.db", kKept, 40)).value();
    MemoryStore model;
    const SensorId id = store->declare(kFlow).value();
    const SensorId other = store->declare(kPressure).value();
    QVERIFY(model.declare(kFlow).value() == id && model.declare(kPressure).value() == other);
    Rng rng(11);
    for (std::int64_t round = 1; round <= 150; ++round) {
      for (int i = 0; i < 10; ++i) {
        const auto time = static_cast<std::int64_t>(rng.below(1'500));
        const Reading any = reading(time * kHourNs / 100, static_cast<double>(round));
        const SensorId into = rng.chance(0.3) ? other : id;
        store->append(into, any).value();
        model.append(into, any).value();
      }
      if (rng.chance(0.3)) store->flush().value();
      if (rng.chance(0.2)) {
        const auto from = static_cast<std::int64_t>(rng.below(1'500)) * kHourNs / 100;
        const auto length = static_cast<std::int64_t>(rng.below(300)) * kHourNs / 100;
        const Withdrawal taken{round, {{kFlow.name, {from}, {from + length}}}};
        for (int twice = 0; twice < 2; ++twice) {
          store->withdraw(taken).value();
          model.withdraw(taken).value();
        }
      }
      if (!rng.chance(0.1)) continue;
      store.reset();
      store = SqliteStore::open(options("back.db", kKept, 40)).value();
      QCOMPARE(store->withdrawn(), model.withdrawn());
    }
    store->flush().value();
    QVERIFY(!store->is_withdrawing());
    for (const SensorId each : {id, other}) {
      QVERIFY(all_readings(*store, each) == all_readings(model, each));
      QCOMPARE(store->state(each).readings, model.state(each).readings);
      QVERIFY(store->state(each).newest == model.state(each).newest);
    }
    QVERIFY(store->digest().get()->hours == model.digest().get()->hours);
  }

  void readings_beyondTheLimit_expireOldestFirst_data() {
    QTest::addColumn<std::int64_t>("interval_ns");
    QTest::newRow("within one hour") << kMinuteNs / 60;
    QTest::newRow("minutes") << kMinuteNs;
    QTest::newRow("days") << kDayNs;
  }
  void readings_beyondTheLimit_expireOldestFirst() {
    QFETCH(std::int64_t, interval_ns);
    constexpr std::int64_t kKept = 1'000;
    const std::string name = "kept" + std::to_string(interval_ns) + ".db";
    auto store = SqliteStore::open(options(name.c_str(), kKept)).value();
    const SensorId id = store->declare(kFlow).value();
    for (int i = 0; i < 3 * kKept; ++i) {
      store->append(id, reading(i * interval_ns)).value();
      if (i % 50 == 0) store->flush().value();
    }
    store->flush().value();
    const std::vector<Reading> left = all_readings(*store, id);
    QVERIFY2(left.size() >= kKept * 8 / 10 && left.size() <= kKept * 12 / 10,
             qPrintable(QString::number(left.size())));
    QCOMPARE(left.back().time.ns, (3 * kKept - 1) * interval_ns);
    QCOMPARE(left.front().time.ns, (3 * kKept - std::ssize(left)) * interval_ns);
    QCOMPARE(store->state(id).readings, std::uint64_t{left.size()});
    const WallTime horizon = store->complete_from(DataClass::kReadings);
    QVERIFY(horizon.ns > left.front().time.ns - interval_ns && horizon <= left.front().time);
    QCOMPARE(store->append(id, reading(1)).error().code, Errc::kRefused);
  }

  void volumes_takeFewBytesPerReading() {
    constexpr int kReadings = 60'000;
    const SqliteOptions compact = options("compact.db", 0, kReadings / 3);
    {
      auto store = SqliteStore::open(compact).value();
      const SensorId id = store->declare(kFlow).value();
      for (int i = 0; i < kReadings; ++i) store->append(id, reading(i * 100, i % 50)).value();
    }
    std::uintmax_t bytes = 0;
    for (const auto& file : store_files(compact.path, "readings-")) bytes += file_size(file);
    QVERIFY(bytes > 0 && bytes < std::uintmax_t{4} * kReadings);
  }

  void damagedChunk_isAGap_andTheRestIsThere() {
    const SqliteOptions damaged = options("damaged.db", 0, 100);
    {
      auto store = SqliteStore::open(damaged).value();
      const SensorId id = store->declare(kFlow).value();
      for (int i = 0; i < 300; ++i) {
        store->append(id, reading(i)).value();
        if (i % 100 == 99) store->flush().value();
      }
    }
    QCOMPARE(corrupt_chunks(store_files(damaged.path, "readings-").at(0), "first_ns = 100"), 1);
    auto store = SqliteStore::open(damaged).value();
    const SensorId id = store->sensors().at(kFlow.name);
    QCOMPARE(all_readings(*store, id).size(), std::size_t{200});
    const auto gaps = store->gaps(id, WallTime{0}, WallTime{300}, 5).value();
    QCOMPARE(gaps.size(), std::size_t{1});
    QVERIFY(gaps[0].from.ns == 99 && gaps[0].to.ns == 200);
    store->append(id, reading(150, 7)).value();  // Another member may supply the reading again.
    store->flush().value();
    QCOMPARE(all_readings(*store, id).size(), std::size_t{201});
    QCOMPARE(total(store->digest().get()->hours).readings, std::uint64_t{201});
    QVERIFY(store->needs().repair);
  }

  void diskThatIsFull_losesNothing_onceThereIsRoom() {
    std::signal(SIGXFSZ, SIG_IGN);
    auto store = SqliteStore::open(options("room.db")).value();
    const SensorId id = store->declare(kFlow).value();
    store->append(id, reading(0)).value();
    store->flush().value();
    rlimit before{};
    QCOMPARE(getrlimit(RLIMIT_FSIZE, &before), 0);
    const rlimit little{65'536, before.rlim_max};
    QCOMPARE(setrlimit(RLIMIT_FSIZE, &little), 0);
    int given = 1;
    const bool is_full = QTest::qWaitFor([&] {
      for (int i = 0; i < 500; ++i) store->append(id, reading(given++)).value();
      return store->trouble().has_value();
    });
    QCOMPARE(setrlimit(RLIMIT_FSIZE, &before), 0);
    QVERIFY(is_full);
    QVERIFY(QTest::qWaitFor([&] { return !store->trouble(); }, 10'000));
    store->flush().value();
    QCOMPARE(all_readings(*store, id).size(), static_cast<std::size_t>(given));
    store.reset();
    store = SqliteStore::open(options("room.db")).value();
    QCOMPARE(all_readings(*store, id).size(), static_cast<std::size_t>(given));
  }

  void sensors_declaredAgain_keepTheirNumberAndShowTheNewUnit() {
    SensorId first;
    {
      auto store = SqliteStore::open(options("declare.db")).value();
      first = store->declare(kFlow).value();
      QVERIFY(store->declare(kPressure).value() != first);
    }
    auto store = SqliteStore::open(options("declare.db")).value();
    SensorInfo changed = kFlow;
    changed.unit = "ml/min";
    QVERIFY(store->declare(changed).value() == first);
    QCOMPARE(store->state(first).info.unit, std::string("ml/min"));
    QCOMPARE(store->sensors().size(), 2u);
  }

  void file_thatIsNoDatabase_isRefused() {
    QFile file(folder_.filePath("text.db"));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(QByteArray(8192, 'x'));
    file.close();
    const auto opened = SqliteStore::open(options("text.db"));
    QVERIFY(!opened);
    QCOMPARE(opened.error().code, Errc::kCorrupt);
    QVERIFY(opened.error().text.find("text.db") != std::string::npos);
  }

  void file_ofAnotherProgram_isRefusedAndNotTouched() {
    open_sqlite(options("other.db").path).run("CREATE TABLE customers(name TEXT)").value();
    const auto opened = SqliteStore::open(options("other.db"));
    QVERIFY(!opened);
    QCOMPARE(opened.error().code, Errc::kCorrupt);
  }

  void file_ofAnotherVersion_isRefused() {
    const SqliteOptions other = options("other-version.db");
    QVERIFY(SqliteStore::open(other).has_value());
    for (const char* const version : {"PRAGMA user_version = 3", "PRAGMA user_version = 5"}) {
      open_sqlite(store_files(other.path, "catalogue").at(0)).run(version).value();
      QCOMPARE(SqliteStore::open(other).error().code, Errc::kVersion);
    }
  }

  void folder_thatIsMissing_isSaid() {
    const auto opened = SqliteStore::open(options("nowhere/sensors.db"));
    QVERIFY(!opened);
    QCOMPARE(opened.error().code, Errc::kIo);
  }
};

QTEST_GUILESS_MAIN(TstSensorStore)
#include "tst_sensor_store.moc"
