// Goal: the alarm comes about two weeks before the minimum is cut short, and not otherwise.
// Method: apply the rule to stores of known size and age; run the watch on a real store.
#include "sensors/store/retention_forecast.h"

#include <QTemporaryDir>
#include <QTest>

#include "sensors/adapters/sqlite_store.h"
#include "sensors/app/retention_watch.h"

using namespace cohort;
using namespace cohort::sensors;

namespace {

constexpr std::int64_t kForecastHour = 480'000;
constexpr WallTime kForecastNow{kForecastHour * kHourNs + 1};

/// Returns a store that has received 100 bytes an hour for `days`, and must keep 90 days.
RetentionState steady_store(std::int64_t days, std::int64_t budget_days) {
  RetentionState state{.budget_bytes = budget_days * 2'400, .min_days = 90, .bytes = days * 2'400};
  for (std::int64_t age = 1; age <= days * 24; ++age) state.hours[kForecastHour - age] = 100;
  state.bytes_per_day = daily_growth(state.hours, kForecastNow);
  return state;
}

RetentionRisk risk_of(const RetentionState& state, bool is_warning = false) {
  return forecast_retention(state, kForecastNow, is_warning).risk;
}

}  // namespace

class TstRetentionForecast : public QObject {
  Q_OBJECT
 private slots:
  void daysThatFit_followFromBudgetAndGrowth() {
    RetentionState state = steady_store(10, 60);
    QCOMPARE(forecast_retention(state, kForecastNow), (RetentionForecast{60, 50}));
    state.max_days = 30;
    QCOMPARE(forecast_retention(state, kForecastNow).days_that_fit, 30);
    QCOMPARE(forecast_retention(steady_store(0, 60), kForecastNow), RetentionForecast{});
  }

  void warning_comesTwoWeeksAhead_andOnlyIfTheMinimumDoesNotFit() {
    QCOMPARE(risk_of(steady_store(45, 60)), RetentionRisk::kNone);
    QCOMPARE(risk_of(steady_store(47, 60)), RetentionRisk::kSoon);
    RetentionState without_hours = steady_store(47, 60);
    without_hours.hours.clear();
    QCOMPARE(risk_of(without_hours), RetentionRisk::kSoon);
    RetentionState full = steady_store(100, 100);
    full.complete_from = {kForecastNow.ns - 100 * kDayNs};
    QCOMPARE(risk_of(full), RetentionRisk::kNone);
  }

  void warning_clearsOnlyWithAMargin() {
    QCOMPARE(risk_of(steady_store(45, 60), true), RetentionRisk::kSoon);
    QCOMPARE(risk_of(steady_store(30, 60), true), RetentionRisk::kNone);
  }

  void cutShort_lastsUntilTheBudgetIsRaised() {
    RetentionState state = steady_store(60, 60);
    state.complete_from = {kForecastNow.ns - 60 * kDayNs};
    QCOMPARE(risk_of(state), RetentionRisk::kCutShort);
    state.budget_bytes *= 2;
    QCOMPARE(risk_of(state, true), RetentionRisk::kNone);
  }

  void growth_ignoresOneImport_andAveragesOverAWeekend() {
    for (const std::int64_t days : {1, 20}) {
      HourlyBytes hours = steady_store(days, 60).hours;
      hours[kForecastHour - 5] += 1e9;
      QCOMPARE(daily_growth(hours, kForecastNow), 2'400.0);
    }
    for (const std::int64_t weekend_age : {0, 5}) {
      HourlyBytes hours = steady_store(20, 60).hours;
      for (int hour = 1; hour <= 48; ++hour) hours.erase(kForecastHour - weekend_age * 24 - hour);
      QCOMPARE(daily_growth(hours, kForecastNow), 2'400.0 * 5 / 7);
    }
    QCOMPARE(daily_growth({{5, 1e9}}, kForecastNow), 0.0);
  }

  void nearlyEmptyStore_isNotJudgedByTheOverheadOfItsFiles() {
    const HourDigests hours{{kForecastHour - 2, {.readings = 10}},
                            {kForecastHour - 1, {.readings = 10}}};
    const ClassUsage usage{
        .limits = {.max_bytes = 20'000'000, .min_days = 90}, .bytes = 1'000'000, .items = 20};
    const RetentionState state = retention_state(DataClass::kReadings, usage, hours, kForecastNow);
    QCOMPARE(state.bytes_per_day, 2'400.0);
    QCOMPARE(risk_of(state), RetentionRisk::kNone);
  }

  void sizesAndPeriods_areFormatted() {
    QCOMPARE(format_bytes(850'000), "850 kB");
    QCOMPARE(format_bytes(12'345'678), "12.3 MB");
    QCOMPARE(format_bytes(999'990'000), "1.0 GB");
    QCOMPARE(format_bytes(100'000'000'000'000), "100.0 TB");
    QCOMPARE(format_days(1.0 / 24), "60 minutes");
    QCOMPARE(format_days(90), "90 days");
    QCOMPARE(format_days(3'650), "10.0 years");
  }

  void watch_reportsAnExpiryPromptly_andOnce() {
    const QTemporaryDir folder;
    SqliteOptions options{.path = folder.filePath("sensors.db").toStdString()};
    options.limits.readings = {.max_items = 1'000, .min_days = 90};
    options.wall_now = [] { return kForecastNow; };
    const auto store = SqliteStore::open(options);
    QVERIFY(store.has_value());
    RetentionWatch watch(**store, SiteId{2});
    QVERIFY(watch.standing().front().is_open);
    MonotonicTime now;
    const auto check = [&] {
      now = now + RetentionWatch::kShortInterval;
      auto posted = watch.update(now, kForecastNow);
      (*store)->digest().wait();  // The store answers in order.
      return posted.empty() ? watch.update(now, kForecastNow) : posted;
    };
    QVERIFY(check().empty());
    QVERIFY(watch.standing().empty());

    const SensorId sensor = (*store)->declare({"Ma.flow", "Ma", "flow", "sccm"}).value();
    for (std::int64_t minute = 3'000; minute > 0; --minute) {
      Reading reading;
      reading.time = {kForecastNow.ns - minute * kHourNs / 60};
      QVERIFY((*store)->append(sensor, reading).has_value());
    }
    QVERIFY((*store)->flush().has_value());
    const auto posted = check();
    QCOMPARE(posted.size(), std::size_t{1});
    QCOMPARE(posted[0].integer("site"), 2);
    QCOMPARE(posted[0].text("class"), "readings");
    QCOMPARE(posted[0].text("text"),
             "is deleting readings younger than the minimum of 90 days: raise cohort-sensors "
             "--keep (now 1000); see cohort history members");
    watch.notify_import();
    QVERIFY(check().empty());
    QCOMPARE(watch.standing().size(), std::size_t{1});
    QVERIFY(watch.standing().front().body.flag("set") && !watch.standing().front().is_open);
  }
};

QTEST_GUILESS_MAIN(TstRetentionForecast)
#include "tst_retention_forecast.moc"
