// Goal: members inherit horizons, repair corrupt data and keep run statistics honest, also below
//   level 5 and after a conversion.
// Method: one situation at a time, on three real members with SQLite stores.
#include <QTest>

#include "sensors/runs/queries.h"
#include "sensors/runs/stored_statistics.h"
#include "unit/history/history_plant.h"
#include "unit/history/legacy_store.h"
#include "unit/sensors/store_files.h"

using namespace cohort;
using namespace cohort::sensors;

namespace {

const SensorInfo kFlow{"Lab.flow", "Lab", "flow", "l/min"};
constexpr std::uint32_t kLevelOfRelease03 = 4;
const std::string kInSync;

WallTime at_hour(std::int64_t hour) {
  return {kHistoryStart.ns + (hour * kHourNs)};
}

/// Imports one reading per minute for the hours in [first, end).
void import_hours(HistoryPlant& plant, std::int64_t first, std::int64_t end) {
  plant.skip(std::max<std::int64_t>(0, at_hour(end + 1).ns - plant.now().ns));
  plant.begin_import({kFlow.name, at_hour(first), at_hour(end)});
  for (std::int64_t hour = first; hour < end; ++hour) {
    std::vector<Reading> readings(60);
    std::int64_t minute = 0;
    for (Reading& reading : readings) reading.time.ns = at_hour(hour).ns + (minute++ * kMinuteNs);
    plant.import(kFlow, readings);
  }
  plant.run(millis(100));
}

void start(HistoryPlant& plant, std::initializer_list<std::uint16_t> sites, std::int64_t kept = 0) {
  for (const std::uint16_t site : sites) {
    plant.options(site).limits = max_readings(kept);
    plant.options(site).sealed_at = 60;
    plant.start(site);
  }
}

void stop(HistoryPlant& plant, std::uint16_t site) {
  plant.stop(site);
  plant.run(millis(300));
}

/// Returns the number of readings in an hour, or -1 if the member calls the hour incomplete.
std::int64_t complete_count(HistoryPlant& plant, std::uint16_t site, std::int64_t hour) {
  const IntervalQuery query{{kFlow.name}, {at_hour(hour).ns + 1}, at_hour(hour + 1)};
  const IntervalAnswer answer = plant.ask(site, query).value();
  return answer.incomplete.empty() ? static_cast<std::int64_t>(answer.certain) : -1;
}

sensors::Run add_run(HistoryPlant& plant, std::int64_t hour) {
  sensors::Run run{
      "run-" + std::to_string(hour), "Lab", "etch", at_hour(hour), {at_hour(hour + 1).ns - 1}};
  plant.multicast(RunBatch::kEntry, wire::to_message(RunBatch{{run}}));
  return run;
}

RunSummary summary_at(HistoryPlant& plant, std::uint16_t site, const sensors::Run& run) {
  return plant.ask(site, RunSummaryQuery{kFlow.name, {run}}).value().summaries.at(0);
}

void add_levels() {
  QTest::addColumn<std::uint32_t>("level");
  QTest::newRow("pages of release 0.3") << kLevelOfRelease03;
  QTest::newRow("chunks") << std::uint32_t{kNewestLevel};
}

}  // namespace

class TstHistoryMembers : public QObject {
  Q_OBJECT
 private slots:
  void newDisk_getsResultsOfExpiredHours_andInheritsTheHorizon_data() { add_levels(); }
  void newDisk_getsResultsOfExpiredHours_andInheritsTheHorizon() {
    QFETCH(std::uint32_t, level);
    HistoryPlant plant(level);
    start(plant, {1, 2}, 1'200);
    QCOMPARE(plant.synchronize(), kInSync);
    const sensors::Run run = add_run(plant, 1);
    import_hours(plant, 0, 40);
    QCOMPARE(plant.synchronize(), kInSync);
    start(plant, {3});
    QCOMPARE(plant.synchronize(), kInSync);
    QVERIFY(plant.digest(3).hours == plant.digest(1).hours);
    QVERIFY(plant.ask(3, RunsQuery{}).value().runs == std::vector{run});
    QCOMPARE(complete_count(plant, 3, 1), -1);
    QCOMPARE(complete_count(plant, 3, 30), 60);
  }

  void memberThatMissedExpiredReadings_isIncomplete_andOneThatMissedNoneIsNot_data() {
    add_levels();
  }
  void memberThatMissedExpiredReadings_isIncomplete_andOneThatMissedNoneIsNot() {
    QFETCH(std::uint32_t, level);
    HistoryPlant plant(level);
    start(plant, {1, 2}, 1'200);
    start(plant, {3});
    QCOMPARE(plant.synchronize(), kInSync);
    import_hours(plant, 0, 30);
    for (const std::int64_t end : {35, 70}) {
      stop(plant, 3);
      import_hours(plant, end == 35 ? 30 : 35, end);
      QCOMPARE(plant.synchronize(), kInSync);  // The readings expire once they are summarized.
      plant.start(3);
      QCOMPARE(plant.synchronize(), kInSync);
      QCOMPARE(complete_count(plant, 3, end - 3), 60);
      QCOMPARE(complete_count(plant, 3, end == 35 ? 1 : 40), end == 35 ? 60 : -1);
    }
  }

  void groupRestartedOnAnEmptyDisk_keepsTheHorizon_data() {
    QTest::addColumn<std::int64_t>("kept");
    QTest::addColumn<int>("delay_ms");
    for (const int delay_ms : {0, 50, 200}) {
      QTest::addRow("same limit, %d ms", delay_ms) << std::int64_t{1'200} << delay_ms;
      QTest::addRow("limit lifted, %d ms", delay_ms) << std::int64_t{0} << delay_ms;
    }
  }
  void groupRestartedOnAnEmptyDisk_keepsTheHorizon() {
    QFETCH(std::int64_t, kept);
    QFETCH(int, delay_ms);
    HistoryPlant plant;
    start(plant, {1, 2, 3}, 1'200);
    QCOMPARE(plant.synchronize(), kInSync);
    import_hours(plant, 0, 30);
    QCOMPARE(plant.synchronize(), kInSync);
    for (const std::uint16_t site : kSites) stop(plant, site);
    plant.replace_disk(3);
    start(plant, {3});
    QCOMPARE(plant.synchronize(), kInSync);
    start(plant, {1}, kept);
    plant.run(millis(delay_ms));
    start(plant, {2}, kept);
    QCOMPARE(plant.synchronize(), kInSync);
    for (const std::uint16_t site : kSites) {
      QCOMPARE(complete_count(plant, site, 1), -1);
      QCOMPARE(complete_count(plant, site, 25), 60);
    }
  }

  void oldFiles_stayUntilLevel5_andANewDiskInheritsTheirHorizon() {
    HistoryPlant plant(kLevelOfRelease03);
    plant.skip(kDayNs);
    LegacyWriter writer(plant.options(1).path);
    for (const std::int64_t hour : {6, 8, 10})
      writer.append({{kFlow.name, {.time = at_hour(hour)}}});
    writer.set_kept_from(at_hour(5));
    start(plant, {1});
    QCOMPARE(plant.synchronize(), kInSync);
    start(plant, {2});
    QCOMPARE(plant.synchronize(), kInSync);
    QCOMPARE(complete_count(plant, 2, 3), -1);
    QCOMPARE(complete_count(plant, 2, 7), 1);
    QVERIFY(exists(writer.volume_path(1)));

    for (const std::uint16_t site : {std::uint16_t{1}, std::uint16_t{2}}) plant.stop(site);
    plant.daemons().set_newest_level(kNewestLevel);
    test::restart_daemons(plant.daemons());
    start(plant, {1, 2, 3});
    QCOMPARE(plant.synchronize(), kInSync);
    plant.run(seconds(3));
    QVERIFY(!exists(writer.volume_path(1)) && !exists(plant.options(1).path));
    QCOMPARE(complete_count(plant, 3, 3), -1);
    QCOMPARE(complete_count(plant, 3, 7), 1);
  }

  void lostResults_areFetchedWithoutAGap_althoughReadingsHaveExpired() {
    HistoryPlant plant;
    start(plant, {1, 2}, 1'200);
    QCOMPARE(plant.synchronize(), kInSync);
    const sensors::Run run = add_run(plant, 1);
    import_hours(plant, 0, 40);
    stop(plant, 2);
    remove_sqlite(store_files(plant.options(2).path, "results-2026-12").at(0));
    plant.start(2);
    QCOMPARE(plant.synchronize(), kInSync);
    QVERIFY(plant.ask(2, RunsQuery{}).value().runs == std::vector{run});
    QCOMPARE(complete_count(plant, 2, 30), 60);
  }

  void newDisk_survivesASourceWithUndetectedDamage_data() {
    QTest::addColumn<bool>("has_sound_source");
    QTest::newRow("another member has the readings") << true;
    QTest::newRow("no member has the readings") << false;
  }
  void newDisk_survivesASourceWithUndetectedDamage() {
    QFETCH(bool, has_sound_source);
    HistoryPlant plant;
    start(plant, {1});
    QCOMPARE(plant.synchronize(), kInSync);
    if (has_sound_source) start(plant, {2});
    QCOMPARE(plant.synchronize(), kInSync);
    import_hours(plant, 0, 10);
    QVERIFY(corrupt_chunks(store_files(plant.options(1).path, "readings-").at(0), "1") > 0);
    start(plant, {3});
    while (!plant.is_whole(3)) plant.run(millis(10));
    QVERIFY(!has_sound_source || complete_count(plant, 3, 4) == 60);
    QCOMPARE(plant.synchronize(), kInSync);
    const Store& store = plant.store(3);
    const auto gaps =
        store.gaps(store.sensors().at(kFlow.name), at_hour(4), at_hour(5), 10).value();
    QCOMPARE(gaps.empty(), has_sound_source);
  }

  void statistics_ofALargeHour_areNotRecomputedForEachLateRun() {
    HistoryPlant plant;
    start(plant, {1});
    QCOMPARE(plant.synchronize(), kInSync);
    import_hours(plant, 0, 1);
    for (int number = 0; number < 5'000; ++number) {
      const std::string quantity = "q" + std::to_string(number);
      QVERIFY(plant.store(1).declare({"Lab." + quantity, "Lab", quantity, "V"}));
    }
    const auto is_stored = [&plant](const sensors::Run& run) {
      return read_statistics(plant.store(1), kFlow.name, {&run, 1}).value().front().has_value();
    };
    sensors::Run run = add_run(plant, 0);
    plant.run(seconds(5));
    QVERIFY(is_stored(run));

    run.name = "late";
    plant.multicast(RunBatch::kEntry, wire::to_message(RunBatch{{run}}));
    plant.run(seconds(15));
    QVERIFY(!is_stored(run));
    QCOMPARE(summary_at(plant, 1, run).overall.count, std::uint64_t{60});
    plant.run(seconds(20));
    QVERIFY(is_stored(run));
  }

  void statistics_areStoredBeforeTheirReadingsExpire_andFlaggedAfterAWithdrawal() {
    HistoryPlant plant;
    start(plant, {1, 2}, 1'200);
    QCOMPARE(plant.synchronize(), kInSync);
    import_hours(plant, 0, 18);
    const std::array runs{add_run(plant, 0), add_run(plant, 1), add_run(plant, 2)};
    import_hours(plant, 18, 24);  // The runs' hours have not been quiet for long enough.
    QCOMPARE(plant.synchronize(), kInSync);
    for (const sensors::Run& run : runs) {
      const RunSummary summary = summary_at(plant, 2, run);
      QVERIFY(summary.is_expired && !summary.has_gap && summary.overall.count == 60);
    }
    const ChangeRequest withdrawal{.change = "withdraw",
                                   .text = "wrong",
                                   .sensor = kFlow.name,
                                   .from = WallTime{at_hour(2).ns - kMinuteNs},
                                   .to = at_hour(3)};
    QVERIFY(plant.change(withdrawal).flag("ok"));
    QCOMPARE(plant.synchronize(), kInSync);
    QVERIFY(!summary_at(plant, 2, runs[0]).has_gap);
    QVERIFY(summary_at(plant, 2, runs[1]).has_gap);
    QCOMPARE(summary_at(plant, 2, runs[2]).overall.count, std::uint64_t{0});
  }
};

QTEST_GUILESS_MAIN(TstHistoryMembers)
#include "tst_history_members.moc"
