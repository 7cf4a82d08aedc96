// Goal: an import adds each reading exactly once and never confuses sensors or units.
// Method: import small fixed files into fixed stores, and import random files in randomly chosen
// parts.
#include "sensors/import/import_plan.h"

#include <QTest>

#include "platform/base/rng.h"

using namespace cohort;
using namespace cohort::sensors;

namespace {

constexpr std::int64_t kSecond = 1'000'000'000;
const SensorInfo kPressure{"Lab.p", "Lab", "pressure", "bar"};

ImportedReading imported(std::int64_t time, double value, std::int64_t unit = 1,
                         std::int64_t line = 2) {
  ImportedReading made{kPressure, {}, line, unit};
  made.reading.time.ns = time;
  made.reading.value = value;
  return made;
}

ImportedReading of_sensor(const char* name, const char* unit, const char* station = "Lab") {
  ImportedReading made = imported(1, 1);
  made.sensor = {name, station, "x", unit};
  return made;
}

std::vector<Reading> new_readings(const SensorImport& sensor) {
  std::vector<Reading> readings;
  for (std::size_t i = 0; i < sensor.block_count(); ++i) {
    const std::vector<Reading> block = sensor.read_block(i).value();
    readings.insert(readings.end(), block.begin(), block.end());
  }
  return readings;
}

/// Imports a file into the store and returns the number of duplicates.
std::size_t import_into(std::vector<Reading>& store, const std::vector<ImportedReading>& file) {
  SensorImport sensor(kPressure, false, 2);
  for (const ImportedReading& each : file) sensor.add(each);
  Remarks remarks;
  const std::vector<Reading> added = sensor.reconcile(store, remarks).value();
  store.insert(store.end(), added.begin(), added.end());
  std::ranges::sort(store, {}, &Reading::time);
  return sensor.known();
}

std::vector<double> values(const std::vector<Reading>& readings) {
  std::vector<double> found;
  found.reserve(readings.size());
  for (const Reading& reading : readings) found.push_back(reading.value);
  return found;
}

}  // namespace

class TstImportPlan : public QObject {
  Q_OBJECT
 private slots:
  void sensorsAndUnits_areNeverMixed() {
    ImportPlan plan({{"Ma.t", {"Ma.t", "Ma", "temperature", "\u00b0C"}},
                     {"Ma.f", {"Ma.f", "Ma", "flow", "l/h"}},
                     {"Ma.f [l/min]", {"Ma.f [l/min]", "Ma", "flow", "l/min"}}});
    // Name and unit concatenate to the same string for both sensors.
    QVERIFY(plan.add(of_sensor("Pump.I", "mA")) && plan.add(of_sensor("Pump.Im", "A")));
    QCOMPARE(plan.sensors().size(), std::size_t{2});
    QVERIFY(plan.add(of_sensor("Ma.f", "l/min", "Ma")));
    QCOMPARE(plan.sensors().back().info().name, std::string("Ma.f [l/min]"));
    QVERIFY(plan.add(of_sensor("Ma.t", "\u2103", "Ma")));  // An equivalent unit symbol is accepted.
    QVERIFY(plan.add(of_sensor("Ma.t", "", "")));
    const auto text = [&plan](const ImportedReading& reading) {
      return plan.add(reading).error().text;
    };
    QCOMPARE(text(of_sensor("Ma.t", "K", "Ma")),
             std::string("'Ma.t' is stored in \u00b0C, but this line uses K"));
    QCOMPARE(text(of_sensor("Ma.t", "", "Mb")),
             std::string("'Ma.t' belongs to station Ma, but this line specifies Mb"));
    QCOMPARE(text(of_sensor("Pump.I", "A")),
             std::string("sensor 'Pump.I' is in A on this line, but on line 2 it is in mA"));
    QVERIFY(text(of_sensor("Lab.q", "Nm\u00b3/h (0 \u00b0C, 1 atm)"))
                .contains("unit is 21 bytes long"));
    QVERIFY(text(of_sensor("Lab.q", "", "")).contains("add station, quantity and unit columns"));
    QVERIFY(plan.add(of_sensor("Lab.q", "")) && plan.add(of_sensor("Lab.q", "V")));
    QCOMPARE(plan.sensors().back().info().unit, std::string("V"));
  }

  void newSensors_mustFitInThePlant_data() {
    QTest::addColumn<uint>("stored");
    QTest::addColumn<uint>("room");
    QTest::newRow("limit of an import") << 1U << 1024U;
    QTest::newRow("limit of the plant") << 16380U << 4U;
  }
  void newSensors_mustFitInThePlant() {
    QFETCH(uint, stored);
    QFETCH(uint, room);
    std::map<std::string, SensorInfo> known{{kPressure.name, kPressure}};
    while (known.size() < stored) known.emplace("old" + std::to_string(known.size()), kPressure);
    ImportPlan plan(known, "Rig");
    for (uint i = 0; i < room; ++i) {
      QVERIFY(plan.add(of_sensor(std::to_string(i).c_str(), "V", "")));
    }
    QCOMPARE(plan.sensors().back().info().station, std::string("Rig"));
    QVERIFY(plan.add(imported(1, 1)));
    QCOMPARE(plan.add(of_sensor("one more", "V")).error().code, Errc::kLimit);
  }

  void anotherVersionOfALog_doesNotDoubleItsReadings() {
    const std::vector<double> original{21.456, 21.512, 21.6};
    for (const auto& version : std::vector<std::vector<double>>{{21.46}, {7, 8}, {21.456, 8, 9}}) {
      SensorImport sensor(kPressure, true, 2);
      std::int64_t seconds = 0;
      for (const double value : original)
        sensor.add(imported(++seconds * kSecond, value, kSecond), "a");
      seconds = 0;
      for (const double value : version)
        sensor.add(imported(++seconds * kSecond, value, kSecond), "b");
      Remarks remarks;
      QVERIFY(sensor.reconcile({}, remarks));
      QCOMPARE(values(new_readings(sensor)), original);
      QCOMPARE(remarks.warnings().size(), std::size_t{1});
      QVERIFY(remarks.warnings().front().starts_with("b: "));
    }
  }

  void readingsThatShareASecond_areAllKept_inTheirOrder() {
    std::vector<Reading> store;
    const std::vector<ImportedReading> file{imported(0, 1.01, kSecond), imported(0, 1.07, kSecond),
                                            imported(0, 1.12, kSecond),
                                            imported(kSecond, 1.15, kSecond)};
    QCOMPARE(import_into(store, file), std::size_t{0});
    QCOMPARE(values(store), (std::vector<double>{1.01, 1.07, 1.12, 1.15}));
    QCOMPARE(store[2].time.ns, std::int64_t{2});
    QCOMPARE(store[2].time_error_ns, kSecond);
    QCOMPARE(import_into(store, file), file.size());
    QCOMPARE(store.size(), file.size());
  }

  /// Covers a growing logger file that is imported repeatedly, and a file split into parts.
  void fileInParts_givesTheSameAsTheWhole() {
    for (std::uint64_t seed = 0; seed < 300; ++seed) {
      Rng random(seed);
      std::vector<ImportedReading> file;
      const std::int64_t unit = random.chance(0.7) ? kSecond : 1;
      std::int64_t time = 0;
      for (int i = 0; i < 40; ++i) {
        if (unit == 1 || random.chance(0.4)) time += kSecond;
        file.push_back(imported(time, i, unit));
      }
      std::vector<Reading> whole;
      import_into(whole, file);
      QCOMPARE(whole.size(), file.size());
      std::vector<Reading> parts;
      const bool grows = random.chance(0.5);
      for (std::size_t from = 0, to = 0; to < file.size(); from = to) {
        to = std::min(file.size(), to + 1 + random.below(12));
        import_into(parts, {file.begin() + (grows ? 0 : static_cast<std::ptrdiff_t>(from)),
                            file.begin() + static_cast<std::ptrdiff_t>(to)});
      }
      QCOMPARE(values(parts), values(whole));
    }
  }

  void conflictingValues_failWithinAFile_andWarnAgainstTheStore() {
    SensorImport sensor(kPressure, true, 2);
    sensor.add(imported(5, 1, 1, 3));
    sensor.add(imported(5, 2, 1, 9));
    Remarks remarks;
    QCOMPARE(
        sensor.reconcile({}, remarks).error().text,
        std::string("lines 3 and 9 have different values (1 and 2) for Lab.p at the same time; if "
                    "another column tells the sensors apart, specify --sensor-columns"));
    SensorImport other(kPressure, false, 2);
    other.add(imported(5, 2, 1, 3));
    const std::vector<Reading> stored{{{5}, 0, 0, 1}};
    QVERIFY(other.reconcile(stored, remarks));
    QCOMPARE(remarks.warnings(),
             std::vector<std::string>{
                 "line 3 differs from the stored value, which is kept: Lab.p = 1 ('2')"});
    QVERIFY(other.added() == 0);
  }

  void ranges_excludeExistingReadings() {
    SensorImport sensor(kPressure, false, 2);
    for (const std::int64_t time : {90, 10, 20, 30, 50, 60}) sensor.add(imported(time, 1));
    Remarks remarks;
    const std::vector<Reading> stored{{{5}}, {{40}}, {{60}, 0, 0, 1}, {{70}}};
    QVERIFY(sensor.reconcile(stored, remarks));
    const std::vector<ReadingRange> expected{
        {"Lab.p", {10}, {30}}, {"Lab.p", {50}, {50}}, {"Lab.p", {90}, {90}}};
    QCOMPARE(sensor.stretches(), expected);
  }

  void largeImport_isReconciledInBoundedRanges_inAnyRowOrder() {
    constexpr std::int64_t kRows = 300'000;
    // The steps visit every second once: forwards, backwards and scattered.
    for (const std::int64_t step : {std::int64_t{1}, kRows - 1, std::int64_t{104'729}}) {
      SensorImport sensor(kPressure, false, 2, std::make_shared<Spool>(100'000));
      for (std::int64_t row = 0; row < kRows; ++row) {
        const std::int64_t second = row * step % kRows;
        sensor.add(imported(second * kSecond, static_cast<double>(second), kSecond, row + 2));
      }
      const Reading held{{200'000 * kSecond}, 0, 0, 200'000};
      Remarks remarks;
      while (const auto range = sensor.next_range()) {
        std::vector<Reading> stored;
        if (range->first <= held.time && held.time <= range->second) stored.push_back(held);
        QVERIFY(sensor.reconcile(stored, remarks).value().size() < 160'000);
      }
      const std::vector<Reading> added = new_readings(sensor);
      QCOMPARE(std::ssize(added), kRows - 1);
      QCOMPARE(sensor.known(), std::size_t{1});
      for (std::int64_t i = 0; i < kRows - 1; ++i) {
        const std::int64_t second = i < 200'000 ? i : i + 1;
        QVERIFY(added[static_cast<std::size_t>(i)] ==
                (Reading{{second * kSecond}, 0, 0, static_cast<double>(second)}));
      }
      const std::vector<ReadingRange> expected{{"Lab.p", {0}, {199'999 * kSecond}},
                                               {"Lab.p", {200'001 * kSecond}, {299'999 * kSecond}}};
      QCOMPARE(sensor.stretches(), expected);
    }
  }

  void spool_returnsEveryField_orReportsAMissingFolder() {
    Rng random(1);
    const auto draw = [&random] { return static_cast<std::int64_t>(random.below(3)); };
    std::vector<SpooledRow> rows(RowSpool::kRowsPerBlock);
    for (SpooledRow& row : rows) {
      row = {{{draw()},
              draw(),
              -draw(),
              random.unit(),
              0.5 * static_cast<double>(draw()),
              random.chance(0.5) ? Quality::kGood : Quality::kUncertain},
             draw(),
             draw()};
    }
    const auto round_trip = [&rows] {
      RowSpool spool(std::make_shared<Spool>(0));
      for (const SpooledRow& row : rows) spool.add(row);
      return spool.read(0);
    };
    QVERIFY(round_trip().value() == rows);
    const QByteArray folder = qgetenv("TMPDIR");
    qputenv("TMPDIR", "/nonexistent");
    const auto failed = round_trip();
    qputenv("TMPDIR", folder.isEmpty() ? QByteArray("/tmp") : folder);
    QVERIFY(!failed && failed.error().text.contains("TMPDIR"));
  }
};

QTEST_GUILESS_MAIN(TstImportPlan)
#include "tst_import_plan.moc"
