// Goal: working time is right across nights, weekends, holidays and clock changes, and plant files
// and sheets describe it.
// Method: compare with hand calculations for Berlin in 2027, where the clocks go forward on March
// 28 and back on October 31.
#include "stations/config/fab_file.h"
#include "stations/model/staffing.h"
#include "unit/stations/sheet_outcome.h"

using namespace cohort;

namespace {

using stations::kPlantHour;
using stations::WorkCalendar;

const char* const kCalendarRoutes = "Op,Tool,Minutes\n1,BENCH,30\n2,OVEN,600\n";

/// Parses a converted two-step line, with more tables at the end and more keys for the oven.
Result<stations::FabFile> line_with(const std::string& tables, const std::string& oven_keys = "",
                                    const std::string& zone = "Europe/Berlin") {
  std::string text = test_sheets::convert_files({{"routes.csv", kCalendarRoutes}}).text;
  text.insert(text.find('\n', text.rfind("[[fab.families]]")) + 1, oven_keys + "\n");
  text.insert(text.find('\n', text.find("[plant]")) + 1, "time_zone = '" + zone + "'\n");
  return stations::parse_fab_file(text + "\n" + tables, "/line.toml");
}

/// Returns a calendar whose time zero is the local midnight at the start of `day`.
WorkCalendar berlin(const std::string& hours, const std::string& day,
                    const std::string& holidays = "") {
  const auto file = line_with("[fab.calendar]\nhours = '" + hours + "'\nsimulation_start = '" +
                              day + "'\nholidays = [" + holidays + "]");
  if (!file) qFatal("%s", file.error().text.c_str());
  return {file->model.calendar.hours, file->model.calendar.dates};
}

}  // namespace

class TstWorkCalendar : public QObject {
  Q_OBJECT

 private slots:
  void work_endsAtTheCalculatedTime_data() {
    QTest::addColumn<QString>("hours");
    QTest::addColumn<QString>("day");
    QTest::addColumn<int>("work_hours");
    QTest::addColumn<int>("elapsed_hours");
    QTest::addColumn<QString>("end");
    const QString days = "Mon-Fri 08:00-16:00";
    const QString night = "Sat 22:00-06:00";
    QTest::newRow("full shift") << days << "2027-01-04" << 8 << 16 << "Mon 2027-01-04 16:00";
    QTest::newRow("weekend") << days << "2027-01-08" << 9 << 81 << "Mon 2027-01-11 09:00";
    QTest::newRow("holiday") << days << "2027-05-05" << 9 << 57 << "Fri 2027-05-07 09:00";
    QTest::newRow("shutdown") << days << "2027-12-23" << 9 << 273 << "Mon 2028-01-03 09:00";
    QTest::newRow("spring") << days << "2027-03-26" << 9 << 80 << "Mon 2027-03-29 09:00";
    QTest::newRow("fall") << days << "2027-10-29" << 9 << 82 << "Mon 2027-11-01 09:00";
    QTest::newRow("short night") << night << "2027-03-27" << 7 << 29 << "Sun 2027-03-28 06:00";
    QTest::newRow("long night") << night << "2027-10-30" << 9 << 31 << "Sun 2027-10-31 06:00";
    QTest::newRow("night into a holiday")
        << "Mon-Fri 22:00-06:00" << "2027-05-05" << 15 << 71 << "Fri 2027-05-07 23:00";
    QTest::newRow("overlap") << "Mon 06:00-14:30, Mon 14:00-22:00" << "2027-01-04" << 17 << 175
                             << "Mon 2027-01-11 07:00";
    QTest::newRow("always") << "24/7" << "2027-05-05" << 30 << 30 << "Thu 2027-05-06 06:00";
  }
  void work_endsAtTheCalculatedTime() {
    QFETCH(QString, hours);
    QFETCH(QString, day);
    QFETCH(int, work_hours);
    QFETCH(int, elapsed_hours);
    QFETCH(QString, end);
    const WorkCalendar calendar =
        berlin(hours.toStdString(), day.toStdString(), "'2027-05-06', '2027-12-24 to 2027-12-31'");
    const stations::PlantTime end_ms = calendar.after(0, work_hours * kPlantHour);
    QCOMPARE(end_ms, elapsed_hours * kPlantHour);
    QCOMPARE(calendar.format(end_ms), end.toStdString());
    QCOMPARE(calendar.worked(0, end_ms), work_hours * kPlantHour);
  }

  void year_hasItsWorkingDays() {
    const WorkCalendar calendar = berlin("Mon-Fri 08:00-16:00", "2027-01-01", "'2027-05-06'");
    QCOMPARE(calendar.worked(0, 365 * stations::kCalendarDay), 260 * 8 * kPlantHour);
  }

  void job_startsOnlyWhereItFits() {
    const WorkCalendar calendar = berlin("Mon-Tue 06:00-14:00, Tue 14:00-22:00", "2027-01-04");
    QCOMPARE(calendar.next_start(13 * kPlantHour, kPlantHour), 13 * kPlantHour);
    QCOMPARE(calendar.next_start(13 * kPlantHour, kPlantHour + 1), 30 * kPlantHour);
    QCOMPARE(calendar.next_start(0, 16 * kPlantHour), 30 * kPlantHour);
    QVERIFY(!calendar.can_cover(17 * kPlantHour));
    QCOMPARE(calendar.next_start(0, 17 * kPlantHour), 6 * kPlantHour);
  }

  void hours_surviveFormatting() {
    for (const char* text : {"24/7", "Mon-Fri 08:00-16:00, Sat 08:00-12:00", "Sun 22:00-06:00"}) {
      const auto hours = stations::parse_hours(text);
      QVERIFY(hours && stations::parse_hours(format_hours(*hours)).value() == *hours);
    }
  }

  void mistake_isReported_data() {
    QTest::addColumn<QString>("tables");
    QTest::addColumn<QString>("oven");
    QTest::addColumn<QString>("error");
    const QString calendar = "[fab.calendar]\n";
    const QString crew = "[[fab.crews]]\nname = 'Day'\npeople = 1\nhours = 'Mon 08:00-16:00'\n";
    QTest::newRow("empty") << calendar + "hours = ''" << "" << "fab.calendar.hours";
    QTest::newRow("no times") << calendar + "hours = 'Mon-Fri'" << "" << "fab.calendar.hours";
    QTest::newRow("hour") << calendar + "hours = 'Mon 08:00-25:00'" << "" << "fab.calendar.hours";
    QTest::newRow("date") << calendar + "holidays = ['2027-02-29']" << "" << "not a valid date";
    QTest::newRow("years off") << calendar + "holidays = ['2027-01-01 to 2099-01-01']" << ""
                               << "too many days";
    QTest::newRow("unknown crew") << crew << "crew = 'Night'" << "Night";
    QTest::newRow("two crews") << crew + crew << "" << "already in use";
    QTest::newRow("nobody there") << crew << "hours = 'Tue 08:00-16:00'" << "hours";
    QTest::newRow("paused") << "" << "attendance = 'paused'" << "unattended";
  }
  void mistake_isReported() {
    QFETCH(QString, tables);
    QFETCH(QString, oven);
    QFETCH(QString, error);
    const auto file = line_with(tables.toStdString(), oven.toStdString());
    QVERIFY(!file);
    VERIFY_MENTIONS(QString::fromStdString(file.error().text), error);
  }

  void timeZoneAlone_isNoCalendar() {
    QVERIFY(!stations::has_calendar(line_with("").value().model));
    QVERIFY(!line_with("[fab.calendar]\nhours = 'Mon 08:00-16:00'", "", "Europe/Nowhere"));
  }

  void sheets_describeHoursCrewsAndLotSizes() {
    const test_sheets::SheetFiles files{
        {"routes.csv", "Route,Op,Tool,Minutes\nP,1,BENCH,30\nP,2,OVEN,600\n"},
        {"tools.csv", "Tool,Attendance,Load time (min)\nBENCH,hands-on,\nOVEN,unattended,10\n"},
        {"products.csv", "Product,Wafers per lot\nP,4\n"},
        {"calendar.csv",
         "Hours,Operators,Holiday,Time zone\nMon-Fri 08:00-16:00,2,2027-05-06,Europe/Berlin\n"}};
    const test_sheets::SheetOutcome line = test_sheets::convert_files(files);
    VERIFY_CONVERTED(line);
    const stations::PlantModel& model = line.model;
    QCOMPARE(format_hours(staffed_hours(model, model.families.at(0))), "Mon-Fri 08:00-16:00");
    QCOMPARE(model.calendar.crews.at(0).people, 2);
    QCOMPARE(stations::format_day(model.calendar.dates.holidays.at(0)), "2027-05-06");
    QCOMPARE(model.calendar.dates.time_zone, "Europe/Berlin");
    QCOMPARE(attended_time(model, line.recipe(2)), 10 * stations::kPlantMinute);
    QCOMPARE(model.products.at(0).wafers, 4);
    QCOMPARE(test_sheets::convert_files(files, {}, line.text).text, line.text);
  }

  void hoursThatMislead_areAWarning() {
    const auto warns = [](const std::string& tables, const std::string& oven_keys,
                          const char* text) {
      const auto warnings =
          find_calendar_warnings(line_with("[fab.calendar]\n" + tables, oven_keys).value().model);
      return std::ranges::any_of(warnings,
                                 [text](const std::string& each) { return each.contains(text); });
    };
    QVERIFY(warns("hours = 'Mon-Fri 8:00-4:00'", "", "a shift of 20 hours"));
    QVERIFY(!warns("hours = 'Mon-Fri 18:00-06:00'", "", "a shift of"));
    QVERIFY(warns("holidays = ['2027-01-05']", "", "holidays have no effect"));
    const std::string crew = "hours = 'Mon-Fri 08:00-16:00'\n[[fab.crews]]\nname = 'A'\npeople = 1";
    QVERIFY(warns(crew, "hours = '24/7'", "crew A is absent"));
    QVERIFY(!warns(crew, "hours = 'Mon 08:00-12:00'", "crew A is absent"));
  }

  void severalCrews_openThePlantOnlyDuringTheirHours() {
    const test_sheets::SheetOutcome line = test_sheets::convert_files(
        {{"routes.csv", kCalendarRoutes},
         {"calendar.csv", "Crew,Hours,People\nDay,Mon 06:00-14:00,2\nLate,Mon 14:00-22:00,1\n"}});
    VERIFY_CONVERTED(line);
    QCOMPARE(format_hours(main_hours(line.model)), "Mon 06:00-14:00, Mon 14:00-22:00");
  }

  void jobLongerThanAnyShift_isAWarning() {
    const std::string hours = "[fab.calendar]\nhours = 'Mon-Fri 08:00-16:00'";
    QCOMPARE(find_calendar_warnings(line_with(hours).value().model).size(), 1U);
    QVERIFY(find_calendar_warnings(line_with(hours, "attendance = 'unattended'")->model).empty());
  }
};

QTEST_GUILESS_MAIN(TstWorkCalendar)
#include "tst_work_calendar.moc"
