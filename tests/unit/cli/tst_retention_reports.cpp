// Goal: budgets follow from the plant file, and the commands report retention correctly.
// Method: plant files in memory, and hand-made digests of members.
#include <QTest>

#include "sensors/config/store_limits.h"
#include "services/clients/retention/api.h"
#include "services/programs/cli/history/store_comparison.h"
#include "services/programs/cli/plant_file/retention_estimate.h"

using namespace cohort;

namespace {

/// Returns a plant with 300 etchers, followed by `more`.
std::string etch_plant(const std::string& more = "") {
  return R"(services = [{ name = "sensors", sites = [1] }, { name = "recorder", sites = [1] }]
sites = [{ number = 1, name = "alpha", address = "127.0.0.1", port = 7401 }]
stations = [{ name = "E", count = 300, family = "etch", address = "127.0.0.1", port = 10000 }]
[plant]
name = "etch"
clock_factor = 1
data_directory = "data"

[fab]
transport = "manual"
families = [{ name = "etch", kind = "etcher" }]
recipes = [{ name = "oxide", family = "etch", minutes = 75 }]
routes = [{ name = "main", steps = ["oxide"] }]
products = [{ name = "Chip", route = "main", weekly_lots = 84 }]
)" + more;
}

stations::FabFile parsed_etch_plant(const std::string& text) {
  auto fab = stations::parse_fab_file(text, "/p/plant.toml");
  if (!fab) qFatal("%s", fab.error().text.c_str());
  return std::move(*fab);
}

wire::Message::List retention_warnings(const std::string& text) {
  wire::Message::List warnings;
  cli::add_retention_warnings(cli::estimate_retention(parsed_etch_plant(text), {}), warnings);
  return warnings;
}

/// Returns a member with readings in the hours from `first_hour` to 19, and a result in hour 2.
sensors::MemberDigest member_from(std::int64_t first_hour) {
  sensors::MemberDigest member;
  for (std::int64_t hour = first_hour; hour < 20; ++hour) member.hours[hour] = {100, 0, 7};
  sensors::ClassDigests classes;
  classes.result_hours[2] = {0, 1, 5};
  sensors::add_hours(member.hours, classes.result_hours);
  member.kept_from = classes.usage.readings.complete_from = {first_hour * sensors::kHourNs};
  member.classes = classes;
  return member;
}

}  // namespace

class TstRetentionReports : public QObject {
  Q_OBJECT
 private slots:
  void defaultBudget_isCappedByTheDisk_andGrowsWithKeep() {
    const auto defaults = parsed_etch_plant(etch_plant()).plant.retention;
    QCOMPARE(sensors::store_limits(defaults, 0, 0).readings.max_bytes, 2'000'000'000);
    QCOMPARE(sensors::store_limits(defaults, 0, 400'000'000).results.max_bytes, 100'000'000);
    QCOMPARE(sensors::store_limits(defaults, 1'000'000'000, 400'000'000).readings,
             (sensors::RetentionLimits{10'000'000'000, 1'000'000'000, 0, 0}));
    const std::string keys = "[retention.readings]\nmax_mb = 300\nmin_days = 5\nmax_days = 9\n";
    const auto chosen = parsed_etch_plant(etch_plant(keys)).plant.retention;
    QCOMPARE(sensors::store_limits(chosen, 1'000'000'000, 400'000'000).readings,
             (sensors::RetentionLimits{300'000'000, 1'000'000'000, 9, 5}));
  }

  void plantCheck_warnsOnlyAboutAMinimumThatWasAskedFor() {
    QVERIFY(retention_warnings(etch_plant()).empty());
    const auto warnings = retention_warnings(
        etch_plant("[retention]\nreadings.min_days = 90\nresults.max_mb = 2000\n"));
    QCOMPARE(warnings.size(), std::size_t{2});
    QCOMPARE(warnings[0].text("retention"), "readings");
    QCOMPARE(warnings[1].text("message"),
             "retention.results.min_days is 3650, but the budget of 2.0 GB holds only about 222 "
             "days; set retention.results.max_mb = 42000, or lower the minimum");
  }

  void modbusRegisters_countAtTheirOwnRate() {
    const stations::FabFile fab = parsed_etch_plant(etch_plant());
    sensors::modbus::Device chiller;
    chiller.period = seconds(2);
    chiller.registers.resize(10);
    QCOMPARE(cli::estimate_retention(fab, {chiller}).classes[0].bytes_per_day -
                 cli::estimate_retention(fab, {}).classes[0].bytes_per_day,
             10 * 43'200 * 4.0);
  }

  void newPlantFile_asksForNinetyDaysThatFit() {
    const std::string text = cli::with_retention_tables(etch_plant(), "/p/plant.toml").value();
    const config::Retention retention = parsed_etch_plant(text).plant.retention;
    QCOMPARE(retention.readings.min_days, 90);
    QCOMPARE(retention.results.min_days, 3'650);
    QVERIFY(retention.readings.max_mb > 50'000 && retention.record.max_mb > 3'000);
    QVERIFY(retention_warnings(text).empty());
  }

  void members_areComparedFromEachClassesHorizon() {
    std::vector members{member_from(5), member_from(8)};
    const cli::StoreComparison equal = cli::compare_stores(members);
    QVERIFY(equal.differing_hours.empty());
    QCOMPARE(equal.checksums, (std::vector<std::uint64_t>{12 * 7 + 5, 12 * 7 + 5}));
    QCOMPARE(equal.compared_from.readings.ns, 8 * sensors::kHourNs);
    QCOMPARE(equal.compared_from.results.ns, 0);

    // A result that is older than the readings' horizon still counts.
    members[1].hours.erase(2);
    members[1].classes.value().result_hours.clear();
    members[0].hours.erase(8);
    QCOMPARE(cli::compare_stores(members).differing_hours, (std::set<std::int64_t>{2, 8}));

    members[1].classes.reset();
    QVERIFY(cli::compare_stores(members).differing_hours.empty());
    members[1].hours[9].sum = 1;
    QCOMPARE(cli::compare_stores(members).differing_hours, (std::set<std::int64_t>{9}));
  }

  void releasedMember_isReportedByItsLimitOnReadings() {
    sensors::MemberDigest member = member_from(5);
    member.classes.reset();
    member.hours.erase(2);
    member.room = {.bytes = 6'000, .readings_kept = 24'000};
    const auto reports = services::retention::report_store(member, {20 * sensors::kHourNs});
    QCOMPARE(reports.size(), std::size_t{1});
    QCOMPARE(reports[0].forecast.days_that_fit, 10);
  }
};

QTEST_GUILESS_MAIN(TstRetentionReports)
#include "tst_retention_reports.moc"
