// Goal: a reading that the store has reported as written is there, once, whenever it was killed.
// Method: a process of its own writes, seals and expires all the time; it is killed within each
//   of these in turn, and what it had been told is counted outside of it.
//   COHORT_STORE_KILLS: how often.
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <QTemporaryDir>
#include <QTest>
#include <array>
#include <atomic>
#include <csignal>
#include <set>
#include <thread>

#include "platform/base/rng.h"
#include "sensors/adapters/sqlite_store.h"
#include "unit/sensors/store_files.h"

using namespace cohort;
using namespace cohort::sensors;

namespace {

constexpr std::int64_t kKept = 20'000;
constexpr std::uint32_t kSensors = 3;
/// Interval between readings, chosen so that the limit spans two volumes or three.
constexpr std::int64_t kIntervalNs = 10'000'000'000;

constexpr std::size_t kWorks = 5;  ///< with "nothing"

/// What survives the writer: shared with it.
struct Ledger {
  std::atomic<std::int64_t> written{0};  ///< readings before this one were reported as written
  std::atomic<std::int64_t> sent{0};
  std::atomic<StoreWork> work{StoreWork::kNothing};  ///< that it is at
};

Reading reading_of(std::int64_t number) {
  Reading reading;
  reading.time.ns = (number + 1) * kIntervalNs;
  reading.plant_ms = 2 * number;
  reading.value = static_cast<double>(number) / 8;
  return reading;
}

/// When the writer dies: so long after it has begun such a work for the n-th time.
struct Death {
  StoreWork work = StoreWork::kNothing;
  std::int64_t nth = 1;
  std::uint64_t later = 0;  ///< turns of a loop; 0: as it begins
};

void die(std::uint64_t later) {
  for (volatile std::uint64_t left = later; left > 0;) left = left - 1;
  ::kill(::getpid(), SIGKILL);
}

/// Never returns.
[[noreturn]] void write_until(Death death, SqliteOptions options, Ledger& ledger, Rng random) {
  options.on_work = [&ledger, &death](StoreWork work) {
    ledger.work = work;
    if (work != death.work || --death.nth != 0) return;
    if (death.later == 0) die(0);
    std::thread(die, death.later).detach();
  };
  auto store = SqliteStore::open(options);
  if (!store) _exit(3);
  std::vector<SensorId> ids;
  for (std::uint32_t i = 0; i < kSensors; ++i) {
    const auto id = (*store)->declare({"s" + std::to_string(i), "Ma", "flow", "l/min"});
    if (!id) _exit(4);
    ids.push_back(*id);
  }
  while (true) {
    const auto count = static_cast<std::int64_t>(1 + random.below(400));
    for (std::int64_t i = 0; i < count; ++i) {
      const std::int64_t number = ledger.sent.fetch_add(1);
      const auto sensor = static_cast<std::size_t>(number % kSensors);
      if (!(*store)->append(ids[sensor], reading_of(number))) _exit(5);
    }
    if (!(*store)->flush()) _exit(6);
    ledger.written = ledger.sent.load();
  }
}

/// False: it ended in another way, which is a fault.
bool was_killed(pid_t child) {
  int status = 0;
  return ::waitpid(child, &status, 0) == child && WIFSIGNALED(status) &&
         WTERMSIG(status) == SIGKILL;
}

}  // namespace

class TstStoreKills : public QObject {
  Q_OBJECT
 private slots:
  void writtenReading_isThereOnce_afterEveryKill() {
    const int kills = std::max(20, qEnvironmentVariableIntValue("COHORT_STORE_KILLS"));
    QTemporaryDir folder;
    const SqliteOptions options{folder.filePath("sensors.db").toStdString(), max_readings(kKept),
                                150};
    void* const shared =
        ::mmap(nullptr, sizeof(Ledger), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    QVERIFY(shared != MAP_FAILED);
    Ledger& ledger = *new (shared) Ledger;
    Rng random(41);
    std::array<int, kWorks> killed_at{};
    for (int life = 0; life < kills; ++life) {
      Death death{static_cast<StoreWork>(1 + life % 4)};
      const bool is_frequent = death.work < StoreWork::kExpiring;
      death.nth = static_cast<std::int64_t>(1 + random.below(is_frequent ? 20 : 2));
      if (life / 4 % 2 == 1) death.later = random.below(is_frequent ? 30'000 : 1'000'000);
      const pid_t child = ::fork();
      QVERIFY(child >= 0);
      if (child == 0) write_until(death, options, ledger, random.fork(std::to_string(life)));
      QVERIFY(was_killed(child));
      ++killed_at.at(static_cast<std::size_t>(ledger.work.load()));
      for (std::int64_t number = ledger.written; number < ledger.sent; ++number) {
        unreported_.insert(number);  // there or not, for ever
      }
      check(options, ledger);
      if (QTest::currentTestFailed()) return;
    }
    qInfo("killed while it appended %d times, sealed %d, committed %d, expired %d, else %d",
          killed_at[1], killed_at[2], killed_at[3], killed_at[4], killed_at[0]);
    for (std::size_t i = 1; i < kWorks; ++i) QVERIFY(killed_at.at(i) > 0);
    ::munmap(shared, sizeof(Ledger));
  }

 private:
  std::set<std::int64_t> unreported_;

  void check(const SqliteOptions& options, const Ledger& ledger) {
    const auto store = SqliteStore::open(options);
    QVERIFY2(store.has_value(), store ? "" : store.error().text.c_str());
    std::vector<int> found(static_cast<std::size_t>(ledger.sent.load()));
    std::int64_t oldest = ledger.sent;
    HourDigests expected;
    for (const auto& [name, id] : (*store)->sensors()) {
      for (const Reading& reading : all_readings(**store, id)) {
        const std::int64_t number = (reading.time.ns / kIntervalNs) - 1;
        ++found.at(static_cast<std::size_t>(number));
        oldest = std::min(oldest, number);
        QVERIFY(reading == reading_of(number));
        expected[hour_of(reading.time)] += digest_of(name, reading);
      }
    }
    const StoreDigest digest = (*store)->digest().get().value();
    QVERIFY(!digest.damaged_from);
    // The store may have expired more since it was read.
    const WallTime horizon = digest.usage.readings.complete_from;
    const std::int64_t first_hour = hour_of({horizon.ns + kHourNs - 1});
    QVERIFY(total(digest.hours, first_hour) == total(expected, first_hour));
    for (std::int64_t number = 0; number < ledger.written; ++number) {
      if (reading_of(number).time < horizon) continue;
      QVERIFY(found[static_cast<std::size_t>(number)] == 1 || unreported_.contains(number));
    }
    QVERIFY(std::ranges::all_of(found, [](int times) { return times <= 1; }));
    const auto lost = static_cast<std::int64_t>(unreported_.size());  // at most
    QVERIFY(ledger.written - oldest + lost >=
            std::min<std::int64_t>(ledger.written, kKept * 8 / 10));
  }
};

QTEST_GUILESS_MAIN(TstStoreKills)
#include "tst_store_kills.moc"
