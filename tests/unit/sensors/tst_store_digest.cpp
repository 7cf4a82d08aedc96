// Goal: two stores have the same digest if and only if they hold the same, whatever files and
//   chunks it lies in.
// Method: the same readings and events in other orders, with other cuts, in memory and in files.
#include <QTemporaryDir>
#include <QTest>
#include <algorithm>

#include "platform/base/rng.h"
#include "sensors/adapters/sqlite_store.h"
#include "sensors/store/memory_store.h"
#include "unit/sensors/store_files.h"

using namespace cohort;
using namespace cohort::sensors;

namespace {

const SensorInfo kFlow{"Ma.flow", "Ma", "flow", "l/min"};
const SensorInfo kPressure{"Ma.pressure", "Ma", "pressure", "Pa"};

struct Given {
  std::string sensor;
  Reading reading;
};

std::vector<Given> some_readings() {
  std::vector<Given> all;
  Rng rng(3);
  for (int i = 0; i < 4'000; ++i) {
    Reading reading;
    reading.time = WallTime{i * kHourNs / 500};
    reading.time_error_ns = static_cast<std::int64_t>(rng.below(1'000));
    reading.value = rng.unit();
    all.push_back({i % 2 == 0 ? kFlow.name : kPressure.name, reading});
  }
  return all;
}

void fill(Store& store, const std::vector<Given>& readings) {
  for (const SensorInfo& info : {kFlow, kPressure}) store.declare(info).value();
  const auto ids = store.sensors();
  for (const auto& [sensor, reading] : readings) store.append(ids.at(sensor), reading).value();
}

StoreDigest digest_of(Store& store) {
  return store.digest().get().value();
}

}  // namespace

class TstStoreDigest : public QObject {
  Q_OBJECT
 private:
  QTemporaryDir folder_;
  std::unique_ptr<SqliteStore> open(const char* name, std::size_t sealed_at,
                                    std::int64_t kept = 0) const {
    return SqliteStore::open({folder_.filePath(name).toStdString(), max_readings(kept), sealed_at})
        .value();
  }

 private slots:
  void equalStores_haveEqualDigests_whateverTheirChunks() {
    std::vector<Given> readings = some_readings();
    MemoryStore model;
    fill(model, readings);
    const auto first = open("first.db", 10);
    fill(*first, readings);
    std::ranges::reverse(readings);
    auto second = open("second.db", 700);
    fill(*second, readings);
    const HourDigests hours = digest_of(model).hours;
    QCOMPARE(hours.size(), std::size_t{8});
    QCOMPARE(total(hours).readings, std::uint64_t{4'000});
    QVERIFY(digest_of(*first).hours == hours);
    QVERIFY(digest_of(*second).hours == hours);
    QVERIFY(digest_of(*second).recent == digest_of(model).recent);
    second.reset();
    QVERIFY(digest_of(*open("second.db", 0)).recent == digest_of(model).recent);
    QVERIFY(digest_of(*open("second.db", 0)).hours == hours);
  }

  // Otherwise a member that has caught up once would fetch the whole hour after its next restart.
  void slices_includeCopiedReadings_afterEveryRestart() {
    SqliteOptions options{folder_.filePath("copies.db").toStdString(), max_readings(0), 7};
    options.wall_now = [] { return WallTime{kHourNs}; };
    MemoryStore model;
    Rng rng(5);
    WallTime time;
    const auto next_readings = [&] {
      std::vector<Reading> readings(rng.below(5) + 1);
      for (Reading& reading : readings) {
        reading.time = time = {time.ns + kSliceNs / 3};
        fill(model, {{kFlow.name, reading}});
      }
      return readings;
    };
    for (int restart = 0; restart < 20; ++restart) {
      const auto store = SqliteStore::open(options).value();
      QVERIFY(digest_of(*store).recent == digest_of(model).recent);
      const SensorId flow = store->declare(kFlow).value();
      for (int write = 0; write < 3; ++write) {
        if (rng.chance(0.5)) {
          for (const Reading& reading : next_readings()) store->append(flow, reading).value();
        } else {
          const auto chunks = make_chunks(digest_seed(kFlow.name), next_readings());
          store->append_chunks({{flow, chunks}}).value();
        }
      }
      QVERIFY(digest_of(*store).recent == digest_of(model).recent);
    }
  }

  void oneReadingOrEventMore_changesItsHourAlone() {
    const std::vector<Given> readings = some_readings();
    const auto store = open("more.db", 100);
    fill(*store, readings);
    const HourDigests before = digest_of(*store).hours;
    const SensorId flow = store->sensors().at(kFlow.name);
    store->append(flow, readings.front().reading).value();  // it is there already
    QVERIFY(digest_of(*store).hours == before);
    Reading one;
    one.time = WallTime{3 * kHourNs + 1};
    store->append(flow, one).value();
    store->append_gap(flow, {{5 * kHourNs + 1}, {6 * kHourNs}, "down"}).value();
    const HourDigests after = digest_of(*store).hours;
    for (const auto& [hour, digest] : before) {
      QCOMPARE(after.at(hour) == digest, hour != 3 && hour != 5);
    }
    QCOMPARE(after.at(5).events, std::uint64_t{1});
    const RecentSlices recent = digest_of(*store).recent;
    QCOMPARE(recent.sum_of_hour(7), after.at(7).sum);
    QVERIFY(differing_slices({}, recent.events, 5) == (SliceRange{0, 1}));
    QVERIFY(differing_slices(recent.events, recent.events, 5).is_empty());
  }

  void readingsThatWentForWantOfRoom_areNoLongerCompared() {
    const std::vector<Given> readings = some_readings();
    auto small = open("small.db", 10, 1'000);
    for (std::size_t at = 0; at < readings.size(); at += 100) {
      fill(*small, {readings.begin() + static_cast<std::ptrdiff_t>(at),
                    readings.begin() + static_cast<std::ptrdiff_t>(at) + 100});
      small->flush().value();
    }
    MemoryStore model;
    fill(model, readings);
    for (int life = 0; life < 2; ++life) {
      const StoreDigest digest = digest_of(*small);
      const ClassUsage& usage = digest.usage.readings;
      QVERIFY(usage.complete_from.ns > 5 * kHourNs && usage.complete_from.ns <= 7 * kHourNs);
      QCOMPARE(usage.lifetime_sum, digest_of(model).usage.readings.lifetime_sum);
      const std::int64_t from = hour_of({usage.complete_from.ns - 1}) + 1;
      QVERIFY(total(digest.hours, from) == total(digest_of(model).hours, from));
      QVERIFY(total(digest.hours).readings < 1'300);
      small.reset();
      small = open("small.db", 10, 1'000);
    }
  }
};

QTEST_GUILESS_MAIN(TstStoreDigest)
#include "tst_store_digest.moc"
