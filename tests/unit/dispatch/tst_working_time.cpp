// Goal: due dates, warnings, utilization and forecasts of a manual line follow its working
// calendar. Method: a line of five ten-minute steps that works from 08:00 to 16:00, and hand
// calculations.
#include <QtTest>

#include "services/planning/forecast/forecast_methods.h"
#include "services/plant_book/report.h"
#include "services/plant_book/rules/working_time.h"
#include "unit/dispatch/manual_line.h"

using namespace cohort;

namespace {

using stations::kPlantHour;
using stations::kPlantMinute;

/// The seed at which people keep the planned times.
constexpr std::uint64_t kPunctualSeed = 2;

std::int64_t berlin_day(const char* date) {
  return stations::parse_day(date).value();
}

/// Returns a model in Berlin's time of 2027, whose time zero is the midnight before `date`.
stations::PlantModel day_shift_model(const char* date = "2027-01-08") {
  stations::PlantModel model = services::dispatch::manual_line::manual_model();
  const auto change = [](const char* day) { return (berlin_day(day) * 24 + 1) * kPlantHour; };
  model.calendar.hours = stations::parse_hours("Mon-Fri 08:00-16:00").value();
  model.calendar.dates = {.time_zone = "Europe/Berlin",
                          .clock_changes = {{0, kPlantHour},
                                            {change("2027-03-28"), 2 * kPlantHour},
                                            {change("2027-10-31"), kPlantHour}},
                          .holidays = {berlin_day("2027-05-06")},
                          .start_day = berlin_day(date)};
  return model;
}

class DayShiftLine : public services::dispatch::manual_line::ManualLine {
 public:
  DayShiftLine(const stations::PlantModel& model, int hour, int minute)
      : ManualLine(services::dispatch::manual_line::manual_model()) {
    if (apply(services::dispatch::ChangeModel{model}) != "ok") qFatal("%s", refusal().c_str());
    advance_to((hour * kPlantHour) + (minute * kPlantMinute));
  }

  std::string local(stations::PlantTime time) const {
    return calendar_of(book(), book().model.calendar.hours).format(time);
  }
  /// Returns the finish times of all lots, which both forecast methods must agree on.
  std::string forecast() const {
    std::vector<std::string> texts;
    for (const auto method :
         {services::planning::forecast_with_book, services::planning::forecast_with_engine}) {
      const auto lots = method({plant, now}, {}, kPunctualSeed);
      if (!lots) return lots.error().text;
      std::string& text = texts.emplace_back();
      for (const auto& lot : *lots)
        text += (text.empty() ? "" : ", ") + local(lot.finished_ms.value_or(0));
    }
    return texts[0] == texts[1] ? texts[0] : "book: " + texts[0] + "; engine: " + texts[1];
  }
};

}  // namespace

class TstWorkingTime : public QObject {
  Q_OBJECT

 private slots:
  /// The lot starts at 15:15. It does four steps by 15:55, and the fifth does not fit the shift.
  /// Its due date is 150 working minutes away.
  void lateStart_continuesOnTheNextWorkingDay_data() {
    QTest::addColumn<QString>("day");
    QTest::addColumn<QString>("next_day");
    QTest::addColumn<int>("hours_off");
    QTest::newRow("night") << "2027-01-04" << "Tue 2027-01-05" << 16;
    QTest::newRow("weekend") << "2027-01-08" << "Mon 2027-01-11" << 64;
    QTest::newRow("holiday") << "2027-05-05" << "Fri 2027-05-07" << 40;
    QTest::newRow("spring") << "2027-03-26" << "Mon 2027-03-29" << 63;
    QTest::newRow("fall") << "2027-10-29" << "Mon 2027-11-01" << 65;
  }
  void lateStart_continuesOnTheNextWorkingDay() {
    QFETCH(QString, day);
    QFETCH(QString, next_day);
    QFETCH(int, hours_off);
    DayShiftLine line(day_shift_model(qPrintable(day)), 15, 15);
    line.start("A");
    QCOMPARE(line.local(line.lot("A").due_ms), next_day.toStdString() + " 09:45");
    QCOMPARE(line.lot("A").due_ms - line.now, (hours_off * kPlantHour) + (150 * kPlantMinute));
    QCOMPARE(line.forecast(), next_day.toStdString() + " 08:10");
  }

  void realTimePlant_takesItsDateFromTheCommand() {
    DayShiftLine line(day_shift_model(), 0, 0);
    // Plant time zero is 15:15 on the day before the holiday.
    const stations::PlantTime utc_ms = ((berlin_day("2027-05-05") * 24 + 13) * 60 + 15) * 60'000;
    const stations::PlantClock clock(WallTime{utc_ms * 1'000'000}, 0, 1);
    line.plant.apply(services::dispatch::ReleaseLots{"P", 1, "A"}, 0, {"day", clock});
    QCOMPARE(line.apply(services::dispatch::Tick{}), "ok");
    QCOMPARE(line.local(line.lot("A").due_ms), "Fri 2027-05-07 09:45");
  }

  void productDefaults_applyUnlessTheStartOverridesThem() {
    stations::PlantModel model = day_shift_model();
    model.products[0].wafers = 4;
    model.products[0].cycle_ms = 24 * kPlantHour;
    DayShiftLine line(model, 15, 0);
    QCOMPARE(line.apply(services::dispatch::ReleaseLots{"P", 1, "A"}), "ok");
    line.start("B");
    QCOMPARE(line.lot("A").wafers.size(), 4U);
    QCOMPARE(line.lot("B").wafers.size(), 3U);
    QCOMPARE(line.local(line.lot("A").due_ms), "Sat 2027-01-09 15:00");
  }

  void calendar_needsLevelSix() {
    QCOMPARE(level_of(services::dispatch::ChangeModel{day_shift_model()}), 6U);
  }

  void removedCalendar_leavesNoTrace() {
    DayShiftLine line(day_shift_model(), 20, 0);
    line.start("A");
    QCOMPARE(line.track_in("A", "WET-1", "10"), "ok");
    line.advance_to(21 * kPlantHour);
    QCOMPARE(line.track_out("A", 1), "ok");
    const stations::PlantModel plain = services::dispatch::manual_line::manual_model();
    QCOMPARE(line.apply(services::dispatch::ChangeModel{plain}), "ok");
  }

  void trackIn_warnsIfAQueueTimeRunsIntoTheWeekend() {
    DayShiftLine line(day_shift_model(), 15, 40);
    line.start("A");
    QCOMPARE(shift_warning(line.book(), line.lot("A")), "");
    line.advance_to(line.now + kPlantMinute);
    const std::string warning = shift_warning(line.book(), line.lot("A"));
    QVERIFY2(warning.contains("limit on Fri 2027-01-08 17:51") &&
                 warning.contains("before Mon 2027-01-11 08:00"),
             warning.c_str());
    QCOMPARE(line.track_in("A", "WET-1", "10"), "ok");
    QVERIFY2(line.last.notice.contains(warning), line.last.notice.c_str());
  }

  void simulatedOperators_postponeAStartThatWouldBreakALimit() {
    DayShiftLine line(day_shift_model(), 15, 45);
    line.start("A");
    const auto lots = services::planning::run_forecast({line.plant, line.now}, {}, kPunctualSeed);
    QCOMPARE(line.local(lots.value().at(0).finished_ms.value()), "Mon 2027-01-11 08:50");
  }

  void unattendedJob_runsOnAfterHours() {
    stations::PlantModel model = day_shift_model("2027-01-04");
    model.recipes[1].process_ms = 6 * kPlantHour;
    for (const auto& [attendance, end] : {std::pair(stations::Attendance::kOnSite, "14:30"),
                                          {stations::Attendance::kUnattended, "08:30"}}) {
      model.families[1].staffing.attendance = attendance;
      DayShiftLine line(model, 15, 0);
      line.start("A", 2);
      QCOMPARE(line.forecast(), std::string("Tue 2027-01-05 ") + end);
    }
  }

  void oneOperator_doesOneHandsOnJobAtATime() {
    stations::PlantModel model = day_shift_model();
    for (auto& family : model.families) family.staffing.attendance = stations::Attendance::kHandsOn;
    model.stations.push_back({"LITHO-2", 2, true});
    for (const auto& [people, end] : {std::pair<std::uint16_t, std::string>(1, "20"), {2, "10"}}) {
      model.calendar.crews = {{"Day", people}};
      DayShiftLine line(model, 8, 0);
      line.start("A", 5);
      line.start("B", 5);
      QCOMPARE(line.forecast(), "Fri 2027-01-08 08:10, Fri 2027-01-08 08:" + end);
    }
  }

  void otherHours_answerAWhatIf() {
    DayShiftLine line(day_shift_model(), 15, 15);
    line.start("A");
    services::planning::ForecastOptions options;
    options.hours = stations::parse_hours("Mon-Fri 06:00-22:00").value();
    const auto lots = run_forecast({line.plant, line.now}, options, kPunctualSeed);
    QCOMPARE(line.local(lots.value().at(0).finished_ms.value()), "Fri 2027-01-08 16:05");
  }

  void utilization_countsOnlyWorkingHours() {
    DayShiftLine line(day_shift_model(), 0, 0);
    line.start("A", 2);
    line.advance_to(14 * kPlantHour);
    QCOMPARE(line.track_in("A", "OVEN", "20"), "ok");
    line.advance_to((72 + 10) * kPlantHour);
    QCOMPARE(line.track_out("A", 2, "thickness=10,10"), "ok");
    const auto report = report_of(line.plant);
    const auto oven =
        std::ranges::find(report.stations, "OVEN", [](const auto& row) { return row.station; });
    QCOMPARE(oven->utilisation, (2.0 + 2) / (8 + 2));
  }
};

QTEST_GUILESS_MAIN(TstWorkingTime)
#include "tst_working_time.moc"
