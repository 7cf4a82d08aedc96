// Goal: the simulation and the capacity analysis keep working hours, holidays and crew sizes.
// Method: small fabs on a day shift from 08:00 to 16:00, whose results are calculated by hand. Time
// zero is a Monday.
#include "services/planning/simulation/config/fab_reader.h"
#include "services/planning/simulation/config/fab_writer.h"
#include "services/plant_book/dispatching/fab_calendar.h"
#include "services/plant_book/dispatching/loads.h"
#include "unit/simulation/small_fab.h"

using namespace cohort::services::simulation;

namespace {

SmallFab day_shift_fab(Attendance attendance, std::uint16_t tools, Ms process) {
  SmallFab small;
  ToolGroup& group = small.fab.groups[small.group(tools)];
  group.hours = cohort::stations::daily_hours(8 * kHour, 8 * kHour, 5);
  group.attendance = attendance;
  group.load = group.unload = 30 * kMinute;
  small.route({step_at(0, process)});
  return small;
}

/// Returns each lot's cycle time in hours, after writing and reading the fab.
std::vector<double> cycle_hours(const SmallFab& small) {
  const auto read = parse_fab(write_fab(small.fab, "fab"), "fab.toml");
  if (!read) qFatal("%s", read.error().text.c_str());
  std::vector<double> times = cycle_minutes((*read)->fab, {.days = 14});
  for (double& time : times) time /= 60;
  return times;
}

}  // namespace

class TestAttendedWork : public QObject {
  Q_OBJECT

 private slots:
  void jobAtTheEndOfAShift_dependsOnItsAttendance() {
    // The job takes four hours, and its lot arrives at 14:00.
    for (const auto& [attendance, hours] : {std::pair(Attendance::kOnSite, 22.0),
                                            {Attendance::kHandsOn, 22.0},
                                            {Attendance::kPaused, 20.0},
                                            {Attendance::kUnattended, 18.5}}) {
      SmallFab small = day_shift_fab(attendance, 1, 3 * kHour);
      small.lot(0, 14 * kHour);
      QCOMPARE(cycle_hours(small), std::vector{hours});
    }
  }

  void holidayAndClockChange_moveTheNextShift() {
    SmallFab small = day_shift_fab(Attendance::kOnSite, 1, kHour);
    small.lot(0, 4 * kDay + 15 * kHour);
    QCOMPARE(cycle_hours(small), std::vector{67.0});
    cohort::stations::CalendarDates& dates = small.fab.dates;
    dates.time_zone = "Europe/Berlin";
    dates.start_day = *cohort::stations::parse_day("2027-03-22");
    QCOMPARE(cycle_hours(small), std::vector{66.0});
    dates.start_day = *cohort::stations::parse_day("2027-10-25");
    QCOMPARE(cycle_hours(small), std::vector{68.0});
    dates.holidays = {dates.start_day + 7};
    QCOMPARE(cycle_hours(small), std::vector{92.0});
  }

  void oneOperator_servesOneToolAtATime() {
    for (const auto& [attendance, second] :
         {std::pair(Attendance::kOnSite, 3.5), {Attendance::kHandsOn, 6.0}}) {
      SmallFab small = day_shift_fab(attendance, 2, 2 * kHour);
      small.fab.crews = {{.name = "operator"}};
      small.fab.groups[0].loaders = 1;
      small.lot(0, 8 * kHour);
      small.lot(0, 8 * kHour);
      QCOMPARE(cycle_hours(small), (std::vector{3.0, second}));
    }
  }

  void crewOnADayShift_limitsToolsThatRunAtNight() {
    SmallFab small = day_shift_fab(Attendance::kUnattended, 20, 10 * kMinute);
    small.fab.crews = {{.name = "operator"}};
    small.fab.crews[0].hours = std::exchange(small.fab.groups[0].hours, {});
    small.fab.groups[0].loaders = 1;
    small.lots(0, {3 * kHour, 0});
    const Capacity capacity = analyze_capacity(small.fab);
    QCOMPARE(capacity.resources.at(0).name, "operator");
    QCOMPARE_LT(std::abs(capacity.resources[0].load - (56.0 / 40)), 0.01);
    const auto result = run(small.fab, {.days = 700});
    QVERIFY(result);
    QCOMPARE_LT(std::abs(static_cast<double>(result->types[0].finished) / 4'000 - 1), 0.01);
  }
};

QTEST_GUILESS_MAIN(TestAttendedWork)
#include "tst_attended_work.moc"
