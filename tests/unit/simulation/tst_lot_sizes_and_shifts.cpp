// Goal: listed lots, times per wafer, setups for every lot, yield and shifts have the documented
// effect, and survive conversion to a plant file.
// Method: write small fabs as plant files, read them back, and compare runs with calculated
// results.
#include "services/planning/simulation/config/fab_reader.h"
#include "services/planning/simulation/config/fab_writer.h"
#include "services/plant_book/dispatching/lot_starts.h"
#include "unit/simulation/small_fab.h"

using namespace cohort::services::simulation;

namespace {

Fab via_plant_file(const SmallFab& small) {
  const auto read = parse_fab(write_fab(small.fab, "fab"), "fab.toml");
  if (!read) qFatal("%s", read.error().text.c_str());
  return (*read)->fab;
}

}  // namespace

class TestLotSizesAndShifts : public QObject {
  Q_OBJECT

 private slots:
  void listedLots_haveTheirOwnSizeAndDueDate() {
    SmallFab small;
    Step step = step_at(small.group(1), 10 * kMinute);
    step.per_wafer.mean = 2 * kMinute;
    small.lot(small.route({step}), 0);
    small.fab.lots[0].listed = {{0, kHour, 5}, {0, 30 * kMinute, 1}, {kDay, kHour, 9}};
    const auto result = run(via_plant_file(small), {.days = 5});
    QVERIFY(result);
    QCOMPARE(result->types[0].released, 3U);
    QCOMPARE(result->types[0].cycle_time, (20 + 32 + 28) * kMinute);
    QCOMPARE(result->types[0].on_time, 2U);
    LotType& type = small.fab.lots[0];
    QCOMPARE(mean_wafers(type), 5.0);
    scale_start_rate(type, 2);
    QCOMPARE(mean_start_interval_ms(type), 6.0 * kHour);
    std::ranges::reverse(type.listed);
    QVERIFY(!check(small.fab));
  }

  void cascadingTool_admitsTheNextLotAfterTheLastWafer() {
    SmallFab small;
    Step step = step_at(small.group(1, GroupKind::kCascading), 10 * kMinute);
    step.per_wafer.mean = step.interval_per_wafer = kMinute;
    const std::uint16_t route = small.route({step});
    small.lot(route, 0);
    small.lot(route, 0);
    small.fab.lots[0].wafers = 4;
    QCOMPARE(cycle_minutes(via_plant_file(small)), (std::vector<double>{14, 4 + 35}));
  }

  void setupForEveryLot_isRepeatedAndSampled() {
    SmallFab small;
    const std::uint16_t group = small.group(1);
    Step step = step_at(group, 10 * kMinute, small.setup(group, 0, 20 * kMinute));
    step.setup_always = true;
    small.lots(small.route({step}), {kHour, 0});
    QCOMPARE(cycle_minutes(via_plant_file(small)), std::vector<double>{30});
    small.fab.changeovers[0].half_width = 10 * kMinute;
    const double mean = cycle_minutes(via_plant_file(small), {.days = 100}).at(0);
    QVERIFY(mean != 30 && std::abs(mean - 30) < 0.5);
  }

  void setupForEveryLot_doesNotWaitForACascadingToolToEmpty() {
    SmallFab small;
    const std::uint16_t group = small.group(1, GroupKind::kCascading);
    Step step = step_at(group, 30 * kMinute);
    step.interval = 20 * kMinute;
    small.lots(small.route({step}), {20 * kMinute, 0});
    step.setup = small.setup(group, 0, 5 * kMinute);
    step.setup_always = true;
    small.lot(small.route({step}), 30 * kMinute);
    QCOMPARE(cycle_minutes(via_plant_file(small)).at(1), 10.0 + 5 + 30);
  }

  void yieldLoss_scrapsLotsAndRelievesLaterSteps() {
    SmallFab small;
    Step first = step_at(small.group(1), kMinute);
    first.yield = 800'000;
    small.lots(small.route({first, step_at(small.group(1), kMinute)}), {10 * kMinute, 0});
    small.fab.lots[0].yield = 500'000;
    const auto result = run(via_plant_file(small), {.days = 100});
    QVERIFY(result);
    const TypeResult& lots = result->types[0];
    QCOMPARE(lots.finished + lots.scrapped, lots.released);
    QCOMPARE_LT(std::abs(static_cast<double>(result->groups[1].starts) / 14'400 - 0.8), 0.015);
    QCOMPARE_LT(std::abs(static_cast<double>(lots.finished) / 14'400 - 0.4), 0.015);
  }

  void shifts_pauseJobsOvernightAndAtWeekends() {
    SmallFab small;
    const std::uint16_t route = small.route({step_at(small.group(2), 2 * kHour)});
    for (const Ms start : {6 * kHour, kDay + 7 * kHour, 4 * kDay + 23 * kHour})
      small.lot(route, start);
    small.fab.groups[0].hours = cohort::stations::daily_hours(0, 8 * kHour, 5);
    QCOMPARE(cycle_minutes(via_plant_file(small), {.days = 9}),
             (std::vector<double>{120, 18 * 60, 51 * 60}));
    small.fab.groups[0].hours = cohort::stations::daily_hours(0, kDay, 5);
    QCOMPARE(cycle_minutes(via_plant_file(small), {.days = 9}),
             (std::vector<double>{120, 120, 50 * 60}));
  }

  void shifts_keepTheAvailabilityDuringWorkingHours() {
    SmallFab small;
    small.lots(small.route({step_at(small.group(1), kHour)}), {4 * kHour, 0});
    small.fab.groups[0].hours = cohort::stations::daily_hours(0, 8 * kHour, 5);
    small.fab.groups[0].breakdowns = {.first = kHour, .between = 6 * kHour, .repair = 2 * kHour};
    const auto result = run(via_plant_file(small), {.days = 7'000});
    QVERIFY(result);
    QCOMPARE_LT(std::abs(static_cast<double>(result->types[0].finished) / 40'000 - 0.75), 0.015);
  }

  void addedTool_leavesOtherGroupsBreakdownsUnchanged() {
    SmallFab small;
    small.group(1);
    small.lots(small.route({step_at(small.group(2), kHour)}), {kHour, 0});
    small.fab.groups[1].breakdowns = {.first = kDay, .between = kDay, .repair = kHour};
    const auto before = run(small.fab, {.days = 30});
    ++small.fab.groups[0].tools;
    ++small.fab.groups[0].added_tools;
    const auto after = run(small.fab, {.days = 30});
    QVERIFY(before && after);
    QCOMPARE(after->groups[1].repairs, before->groups[1].repairs);
  }
};

QTEST_GUILESS_MAIN(TestLotSizesAndShifts)
#include "tst_lot_sizes_and_shifts.moc"
