// Goal: a store of releases 0.1 to 0.3 is converted without loss, whatever interrupts the
//   conversion, and its files stay usable for a rollback until the upgrade is finished.
// Method: the recorded stores of the releases, and stores that legacy_store.h writes.
#include <sys/resource.h>

#include <QFile>
#include <QProcess>
#include <QTest>
#include <array>
#include <atomic>
#include <csignal>
#include <set>

#include "program/paths.h"
#include "sensors/adapters/taken_log.h"
#include "unit/history/legacy_store.h"
#include "unit/history/scratch_folder.h"
#include "unit/sensors/store_files.h"

using namespace cohort;
using namespace cohort::sensors;

namespace {

namespace fs = std::filesystem;

constexpr std::int64_t kStartNs = 20'000 * kDayNs;
constexpr std::int64_t kIntervalNs = kHourNs / 60;
constexpr int kBatchSize = 500;
const std::array<std::string, 3> kSensors{"Ma.flow", "Mb.flow", "Met.measured_thickness"};

/// Returns the n-th reading in arrival order. Its value is n. Some readings are a day late.
NamedReading numbered(int number) {
  const std::int64_t delay_ns = number % 97 == 5 ? kDayNs + 1 : 0;
  const Reading reading{.time = {kStartNs + (number * kIntervalNs) - delay_ns},
                        .value = static_cast<double>(number)};
  return {kSensors.at(static_cast<std::size_t>(number % 50 == 0 ? 2 : number % 2)), reading};
}

void append_batch(LegacyWriter& writer, int batch) {
  std::vector<NamedReading> readings;
  readings.reserve(kBatchSize);
  for (int i = 0; i < kBatchSize; ++i) readings.push_back(numbered((batch * kBatchSize) + i));
  writer.append(readings);
}

constexpr int kBatches = 10;
/// Writes three volumes. The last two batches are only in the journal.
LegacyWriter write_legacy_store(const fs::path& path) {
  LegacyWriter writer(path);
  for (int batch = 0; batch < kBatches; ++batch) {
    if (batch == 3 || batch == 6) writer.add_volume();
    append_batch(writer, batch);
    if (batch < kBatches - 2) writer.seal();
  }
  writer.add_event({.from = {kStartNs - (400 * kDayNs)}, .to = {kStartNs}, .text = "installed"});
  writer.add_event({{kStartNs + 1}, {kStartNs + 2}, EventKind::kGap, "Ma", "Ma.flow", "", "down"});
  writer.set_withdrawn(7);
  return writer;
}

/// Returns the contents of the old release's files, without SQLite's shared memory and empty WALs.
std::map<std::string, QByteArray> legacy_files(const fs::path& path) {
  std::map<std::string, QByteArray> files;
  for (const auto& entry : fs::directory_iterator(path.parent_path())) {
    const std::string name = entry.path().filename().string();
    if (!entry.is_regular_file() || entry.file_size() == 0 || name.ends_with("-shm")) continue;
    QFile file(entry.path());
    files[name] = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
  }
  return files;
}

bool holds(SqliteStore& store, const StoreContents& expected) {
  return store.digest().get().value().hours == expected.hours() && read_contents(store) == expected;
}

/// Returns the values of the readings that a forwarder receives if it resumes at `mark`.
std::set<int> forwarded_after(const fs::path& path, const NamedReading& mark) {
  const TakenLog log = TakenLog::open(path).value();
  TakenPlace place = log.find({mark.sensor, mark.reading.time}).value().value_or(TakenPlace{});
  std::set<int> numbers;
  for (auto page = log.read(place, 1'000).value(); page.next != place;
       page = log.read(place, 1'000).value()) {
    for (const TakenReading& taken : page.readings) {
      numbers.insert(static_cast<int>(taken.reading.value));
    }
    place = page.next;
  }
  return numbers;
}

}  // namespace

class TstStoreConversion : public QObject {
  Q_OBJECT
 private:
  std::optional<ScratchFolder> folder_;
  fs::path root_;
  fs::path path_;

  std::unique_ptr<SqliteStore> open() const { return SqliteStore::open({path_}).value(); }

 private slots:
  void init() {
    root_ = folder_.emplace().path().toStdString();
    fs::create_directory(root_ / "sensors");
    path_ = root_ / "sensors" / "sensors.db";
  }

  void recordedStore_isConverted_andItsFilesAreUntouched_data() {
    QTest::addColumn<QString>("commit");
    QTest::addColumn<QString>("site");
    for (const char* commit : {"27fe7dc", "0a4dde65", "3d414700"}) {
      for (const char* site : {"1", "2"}) {
        QTest::addRow("%s, site %s", commit, site) << QString(commit) << QString(site);
      }
    }
  }
  void recordedStore_isConverted_andItsFilesAreUntouched() {
    QFETCH(QString, commit);
    QFETCH(QString, site);
    const QString archive =
        QString(tests::source_path("tests/release/%1/plant.tar.xz")).arg(commit);
    QCOMPARE(QProcess::execute("tar", {"-xf", archive, "-C", folder_->path(), "--no-same-owner",
                                       "--strip-components=2", "data/site-" + site + "/sensors"}),
             0);
    fs::copy(root_ / "sensors", root_ / "copy");
    const StoreContents expected = read_legacy_contents(root_ / "copy" / "sensors.db");
    QVERIFY(!expected.readings.empty() && !expected.events.empty());
    const auto files = legacy_files(path_);
    for (int start = 0; start < 2; ++start) {
      const auto store = open();
      QVERIFY(holds(*store, expected));
      QCOMPARE(store->complete_from(DataClass::kReadings).ns, 0);
    }
    QVERIFY(legacy_files(path_) == files);
  }

  void conversion_keepsCountersAndClasses_andRunsOnce() {
    write_legacy_store(path_);
    open_sqlite(path_).run("UPDATE sensor SET bad = 3, duplicates = 4").value();
    const StoreContents expected = read_legacy_contents(path_);
    open();
    SqliteOptions options{path_};
    std::atomic<bool> has_converted = false;
    options.on_work = [&](StoreWork work) {
      has_converted = has_converted || work == StoreWork::kConverting;
    };
    const auto store = SqliteStore::open(options).value();
    QVERIFY(holds(*store, expected) && !has_converted);
    QCOMPARE(store->withdrawn(), 7);
    const SensorState state = store->state(store->sensors().at("Ma.flow"));
    QVERIFY(state.bad == 3 && state.duplicates == 4);
    QCOMPARE(state.readings, std::uint64_t{expected.readings.at("Ma.flow").size()});
    QVERIFY(state.newest == expected.readings.at("Ma.flow").rbegin()->second);
    QCOMPARE(total(store->digest().get()->result_hours).readings,
             std::uint64_t{expected.readings.at(kSensors[2]).size()});
  }

  void killAtAnyStep_isResumed() {
    write_legacy_store(path_);
    const StoreContents expected = read_legacy_contents(path_);
    std::vector<fs::path> snapshots;
    int forwarders_started = 0;
    SqliteOptions options{path_};
    options.on_work = [&](StoreWork work) {
      if (work == StoreWork::kNothing) return;
      snapshots.push_back(root_ / std::to_string(snapshots.size()));
      fs::copy(store_folder(path_), snapshots.back());
      if (work == StoreWork::kConverting && TakenLog::open(path_)) ++forwarders_started;
    };
    SqliteStore::open(options).value();
    QVERIFY(snapshots.size() >= 3);
    QCOMPARE(forwarders_started, 0);
    for (const fs::path& snapshot : snapshots) {
      fs::remove_all(store_folder(path_));
      fs::rename(snapshot, store_folder(path_));
      QVERIFY2(holds(*open(), expected), snapshot.c_str());
    }
  }

  void fullDiskAtAnyStep_isResumed() {
    write_legacy_store(path_);
    const StoreContents expected = read_legacy_contents(path_);
    const auto files = legacy_files(path_);
    std::signal(SIGXFSZ, SIG_IGN);
    rlimit normal{};
    QCOMPARE(getrlimit(RLIMIT_FSIZE, &normal), 0);
    const rlimit full{0, normal.rlim_max};
    int failures = 0;
    for (;; ++failures) {
      fs::remove_all(store_folder(path_));
      std::atomic<int> works_left = failures;
      SqliteOptions options{path_};
      options.on_work = [&](StoreWork work) {
        if (work != StoreWork::kNothing && --works_left == 0) setrlimit(RLIMIT_FSIZE, &full);
      };
      if (failures == 0) setrlimit(RLIMIT_FSIZE, &full);
      auto opened = SqliteStore::open(options);
      if (opened) opened->reset();
      setrlimit(RLIMIT_FSIZE, &normal);
      QVERIFY2(opened || opened.error().code == Errc::kIo,
               opened ? "" : opened.error().text.c_str());
      QVERIFY2(holds(*open(), expected), qPrintable(QString::number(failures)));
      if (opened) break;
    }
    QVERIFY(failures >= 3);
    QVERIFY(legacy_files(path_) == files);
  }

  void corruptChunk_isAGap_andTheRestIsConverted() {
    const LegacyWriter writer = write_legacy_store(path_);
    const StoreContents intact = read_legacy_contents(path_);
    QCOMPARE(corrupt_chunks(writer.volume_path(2), "id = 2"), 1);
    const StoreContents expected = read_legacy_contents(path_);
    QVERIFY(expected != intact);
    open();
    const auto store = open();
    QVERIFY(read_contents(*store).readings == expected.readings);
    for (const auto& [name, id] : store->sensors()) {
      for (const auto& [time, reading] : intact.readings.at(name)) {
        QVERIFY(expected.readings.at(name).contains(time) ||
                !store->gaps(id, time, time, 1).value().empty());
      }
    }
  }

  void dataBeforeTheOldHorizon_isKept_butIncomplete() {
    const WallTime kept_from{kStartNs + kDayNs + 5};
    write_legacy_store(path_).set_kept_from(kept_from);
    const StoreContents expected = read_legacy_contents(path_);
    for (int start = 0; start < 2; ++start) {
      const auto store = open();
      QVERIFY(holds(*store, expected));
      for (const auto& [name, id] : store->sensors()) {
        const auto gaps = store->gaps(id, {kept_from.ns - 1}, kept_from, 5).value();
        QVERIFY((gaps == std::vector<Gap>{{{0}, kept_from, kExpiredReason}}));
      }
    }
  }

  void upgradeAfterARollback_mergesBothStores() {
    LegacyWriter writer = write_legacy_store(path_);
    const Reading only_new{.time = {kStartNs + 3}, .value = 1};
    {
      const auto store = open();
      store->append(store->sensors().at("Ma.flow"), only_new).value();
      store->append(store->declare({"Mc.flow", "Mc", "flow", "l/min"}).value(), only_new).value();
      const NamedReading in_both = numbered((kBatches * kBatchSize) + 1);
      store->append(store->sensors().at(in_both.sensor), in_both.reading).value();
    }
    append_batch(writer, kBatches);
    writer.append({{"Md.flow", {.time = {kStartNs + 4}}}});  // Has the number of Mc.flow.
    writer.add_volume();
    append_batch(writer, kBatches + 1);
    writer.add_event(
        {{kStartNs + 5}, {kStartNs + 5}, EventKind::kAnnotation, "Md", "Md.flow", "", "x"});
    StoreContents expected = read_legacy_contents(path_);
    for (const char* sensor : {"Ma.flow", "Mc.flow"})
      expected.readings[sensor][only_new.time] = only_new;
    for (int start = 0; start < 2; ++start) QVERIFY(holds(*open(), expected));
  }

  void withdrawnReadings_stayWithdrawn_data() {
    QTest::addColumn<bool>("is_withdrawn_by_old_release");
    QTest::newRow("before the rollback") << false;
    QTest::newRow("during the rollback") << true;
  }
  void withdrawnReadings_stayWithdrawn() {
    QFETCH(bool, is_withdrawn_by_old_release);
    LegacyWriter writer = write_legacy_store(path_);
    const Withdrawal withdrawal{8, {{"Ma.flow", {0}, {kStartNs + kDayNs}}}};
    open();
    if (is_withdrawn_by_old_release) {
      writer.set_withdrawn(withdrawal.number);
    } else {
      open()->withdraw(withdrawal).value();
    }
    append_batch(writer, kBatches);
    const auto store = open();
    store->withdraw(withdrawal).value();  // A member repeats all withdrawals when it joins.
    store->flush().value();
    QVERIFY(all_readings(*store, store->sensors().at("Ma.flow")).at(0).time.ns > kStartNs + kDayNs);
  }

  void finishUpgrade_deletesOnlyTheOldFiles() {
    write_legacy_store(path_);
    const StoreContents expected = read_legacy_contents(path_);
    std::ofstream(root_ / "sensors" / "sensors-notes.txt") << "keep";
    {
      const auto store = open();
      store->finish_upgrade();
      store->flush().value();
    }
    QCOMPARE(legacy_files(path_).size(), std::size_t{1});
    QVERIFY(holds(*open(), expected));
  }

  void forwarder_resumesAtItsOldMark_withoutLoss() {
    write_legacy_store(path_);
    open();
    for (int mark = 0; mark < kBatches * kBatchSize; mark += 241) {
      const std::set<int> numbers = forwarded_after(path_, numbered(mark));
      for (int later = mark + 1; later < kBatches * kBatchSize; ++later) {
        QVERIFY2(numbers.contains(later), qPrintable(QString("%1 after %2").arg(later).arg(mark)));
      }
    }
    // A forwarder that had kept up does not send the whole history again.
    const auto repeated = forwarded_after(path_, numbered((kBatches * kBatchSize) - 1));
    QVERIFY(std::ssize(repeated) <= 2 * kBatchSize);
  }
};

QTEST_GUILESS_MAIN(TstStoreConversion)
#include "tst_store_conversion.moc"
