// Goal: who reads what the store has taken, page by page, is given every reading, however the store
//   seals, begins files and starts again meanwhile, and finds its place in another member's store.
// Method: a store on disk that is written and read in drawn steps, and the list of what it was
// given.
#include "sensors/adapters/taken_log.h"

#include <QTemporaryDir>
#include <QTest>
#include <set>

#include "platform/base/rng.h"
#include "sensors/adapters/sqlite_store.h"
#include "sensors/store/limits.h"
#include "unit/sensors/store_files.h"

using namespace cohort;
using namespace cohort::sensors;

namespace {

constexpr std::uint32_t kSensors = 3;

std::string name_of(std::uint32_t sensor) {
  return "s" + std::to_string(sensor);
}

/// A store with sensors, which can be closed and opened again.
class TestStore {
 public:
  explicit TestStore(std::filesystem::path path, std::size_t sealed_at = 50, std::int64_t kept = 0)
      : options_{std::move(path), max_readings(kept), sealed_at} {
    open();
  }
  void open() {
    store_.reset();
    store_ = SqliteStore::open(options_).value();
    for (std::uint32_t i = 0; i < kSensors; ++i) {
      ids_[i] = store_->declare({name_of(i), "Ma", "flow", "l/min"}).value();
    }
  }
  void close() { store_.reset(); }
  void append(const TakenReading& reading) {
    const Result<void> stored = store_->append(ids_[reading.sensor.value], reading.reading);
    QVERIFY(stored || stored.error().code == Errc::kRefused);  // A late one may be too old.
  }
  void withdraw(std::int64_t number, std::int64_t from, std::int64_t to) {
    Withdrawal taken{number, {}};
    for (std::uint32_t i = 0; i < kSensors; ++i)
      taken.stretches.push_back({name_of(i), {from}, {to}});
    store_->withdraw(taken).value();
  }
  void flush() { store_->flush().value(); }
  const std::filesystem::path& path() const { return options_.path; }

 private:
  SqliteOptions options_;
  std::unique_ptr<SqliteStore> store_;
  std::array<SensorId, kSensors> ids_{};
};

/// The n-th reading; each time is there once, and some come late. `sensor`: 0 .. kSensors - 1.
TakenReading drawn(std::int64_t number) {
  TakenReading made;
  made.sensor.value = static_cast<std::uint32_t>(number % kSensors);
  const bool is_late = number % 17 == 5;
  made.reading.time.ns = 1'000'000 + 10 * number - (is_late ? 5'005 : 0);
  made.reading.value = static_cast<double>(number);
  return made;
}

std::int64_t number_of(const TakenReading& reading) {
  return static_cast<std::int64_t>(reading.reading.value);
}

}  // namespace

class TstTakenLog : public QObject {
  Q_OBJECT
 private:
  QTemporaryDir folder_;
  std::filesystem::path path(const char* name) const {
    return folder_.filePath(name).toStdString();
  }

 private slots:
  void reader_thatKeepsUp_isGivenEachReadingOnce_inTheOrderOfTaking() {
    TestStore store(path("once.db"));
    Rng random(3);
    TakenPlace place;
    std::int64_t next = 0;
    for (std::int64_t written = 0; written < 5'000;) {
      for (std::uint64_t more = 1 + random.below(40); more > 0; --more) {
        store.append(drawn(written++));
      }
      const std::uint64_t again = random.below(static_cast<std::uint64_t>(written));
      store.append(drawn(static_cast<std::int64_t>(again)));  // refused: it is there
      if (random.chance(0.05)) store.open();
      store.flush();
      if (random.chance(0.5)) continue;
      const auto log = TakenLog::open(store.path()).value();
      for (auto page = log.read(place, 30).value(); !page.readings.empty();
           page = log.read(place, 30).value()) {
        QVERIFY(page.next > place && !page.is_after_a_loss);
        for (const TakenReading& reading : page.readings) {
          QCOMPARE(number_of(reading), next);
          QCOMPARE(log.info(reading.sensor).value().name, name_of(reading.sensor.value - 1));
          ++next;
        }
        place = page.next;
      }
      QCOMPARE(next, written);
    }
  }

  void reader_ofAStoreThatGivesReadingsBack_missesNothingThatCameLater() {
    TestStore store(path("back.db"));
    Rng random(4);
    TakenPlace place;
    std::set<std::int64_t> read;
    std::int64_t written = 0;
    for (std::int64_t round = 1; round <= 100; ++round) {
      const std::int64_t first = written;
      while (written < first + 20) store.append(drawn(written++));
      store.flush();
      if (random.chance(0.6)) {  // the reader has these already, and the newest chunk may go whole
        const auto log = TakenLog::open(store.path()).value();
        for (auto page = log.read(place, 30).value(); page.next != place;
             page = log.read(place, 30).value()) {
          for (const TakenReading& reading : page.readings) read.insert(number_of(reading));
          place = page.next;
        }
        QCOMPARE(std::ssize(read), written);
        store.withdraw(round, drawn(written - 30).reading.time.ns, sensors::limits::kTimeNs);
        store.flush();
      }
    }
  }

  void reader_thatFallsBehind_missesNothing() {
    TestStore store(path("behind.db"), 400, 10'000);
    Rng random(5);
    TakenPlace place;
    std::set<std::int64_t> seen;
    std::int64_t given = 0;
    std::int64_t written = 0;
    const auto read = [&](std::size_t pages) {
      const auto log = TakenLog::open(store.path()).value();
      for (; pages > 0; --pages) {
        const auto page = log.read(place, 500).value();
        QVERIFY(!page.is_after_a_loss);
        for (const TakenReading& reading : page.readings) seen.insert(number_of(reading));
        given += static_cast<std::int64_t>(page.readings.size());
        place = page.next;
      }
    };
    while (written < 8'000) {  // several files, and none is thrown away
      for (int more = 0; more < 4; ++more) store.append(drawn(written++));
      store.flush();
      if (random.chance(0.002)) read(1 + random.below(4));
    }
    QVERIFY(static_cast<std::int64_t>(seen.size()) < written);
    read(1'000);
    QCOMPARE(static_cast<std::int64_t>(seen.size()), written);
    QVERIFY2(given < 2 * written, qPrintable(QString::number(given)));
  }

  void readingsThatAreGone_areSaid() {
    TestStore store(path("gone.db"), 20, 200);
    store.append(drawn(0));
    store.flush();
    const auto log = TakenLog::open(store.path()).value();
    const TakenPlace place = log.read({}, 1).value().next;
    for (std::int64_t number = 1; number < 2'000; ++number) {
      store.append(drawn(number));
      if (number % 4 == 0) store.flush();  // More batches than the journal keeps.
    }
    store.flush();
    const auto page = log.read(place, 1).value();
    QVERIFY(page.is_after_a_loss);
    QVERIFY(number_of(page.readings.front()) > 900);  // The journal keeps 256 batches of four.
    QVERIFY(!log.read(page.next, 1).value().is_after_a_loss);
  }

  /// Two members are given the same, and each cuts, seals and restarts as it likes.
  void placeOfOneStore_isFoundInAnother() {
    TestStore one(path("one.db"), 300);
    TestStore two(path("two.db"), 170);
    Rng random(11);
    constexpr std::int64_t kReadings = 4'000;
    for (std::int64_t number = 0; number < kReadings; ++number) {
      one.append(drawn(number));
      two.append(drawn(number));
      if (random.chance(0.3)) one.flush();
      if (random.chance(0.2)) two.flush();
    }
    one.flush();
    two.flush();
    const auto first = TakenLog::open(one.path()).value();
    const auto second = TakenLog::open(two.path()).value();
    std::set<std::int64_t> seen;
    TakenPlace place;
    std::optional<ReadingKey> key;
    int found = 0;
    for (auto page = first.read(place, 100).value(); !page.readings.empty();
         page = first.read(place, 100).value()) {
      for (const TakenReading& reading : page.readings) seen.insert(number_of(reading));
      place = page.next;
      if (page.all_before) {
        key = {first.info(page.all_before->sensor).value().name, page.all_before->reading.time};
      }
      if (!key) continue;
      auto all = seen;
      auto there = second.find(*key).value();
      QVERIFY(there.has_value());
      for (auto rest = second.read(*there, 1'000).value(); !rest.readings.empty();
           rest = second.read(*there, 1'000).value()) {
        for (const TakenReading& reading : rest.readings) all.insert(number_of(reading));
        there = rest.next;
      }
      QCOMPARE(static_cast<std::int64_t>(all.size()), kReadings);
      ++found;
    }
    QVERIFY(found > 5);
    QVERIFY(!second.find({"s1", WallTime{7}}).value());
    QVERIFY(!second.find({"unknown", WallTime{7}}).value());
  }
};

QTEST_GUILESS_MAIN(TstTakenLog)
#include "tst_taken_log.moc"
