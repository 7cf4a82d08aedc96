// Goal: tables in any dialect are read completely, and each invalid line is reported with the
// reason.
// Method: parse random readings written in random dialects, as well as small fixed tables.
#include "sensors/import/reading_table.h"

#include <QTest>

#include "unit/sensors/reading_dialects.h"

using namespace cohort;
using namespace cohort::sensors;

namespace {

/// The readings and messages from parsing a table.
struct Read {
  std::vector<ImportedReading> readings;
  std::vector<std::string> problems;
  std::vector<std::string> remarks;
  std::vector<std::string> warnings;
};

Read read(const std::string& text, const ReadingOptions& options = {}) {
  Read found;
  Remarks remarks;
  const auto file = table::TableFile::from_bytes(text, "t");
  const auto readings =
      file ? ReadingTable::open(*file, options, remarks) : std::unexpected(file.error());
  if (!readings) {
    found.problems.push_back(readings.error().text);
    return found;
  }
  for (auto next = (*readings)->next(); !next || *next; next = (*readings)->next()) {
    if (!next) found.problems.push_back(next.error().text);
    if (next) found.readings.push_back(**next);
  }
  table::ReadReport report = (*readings)->report();
  report.append({{}, remarks.warnings(), remarks.notes()});
  found.remarks = report.omissions;
  found.warnings = report.warnings;
  return found;
}

/// Reads a table for station S. Returns its first error, or its good readings and a "!" per
/// warning.
QString summary(const std::string& text, ReadingOptions options = {.zone_minutes = 0}) {
  options.station = "S";
  const Read found = read(text, options);
  if (!found.problems.empty()) return found.problems.front().c_str();
  QStringList parts;
  for (const auto& [sensor, reading, line, unit_ns] : found.readings) {
    if (!reading.usable()) continue;
    parts << fmt::format("{} {}={}{}", table::iso_text(reading.time).substr(5, 11), sensor.name,
                         reading.value, sensor.unit)
                 .c_str();
  }
  return parts.join("; ") + QString(std::ssize(found.warnings), '!');
}

std::vector<ImportedReading> drawn_readings(Rng& random) {
  const std::vector<SensorInfo> sensors{{"Ma.t", "Ma", "temperature", "\u00b0C"},
                                        {"Lab.p 2", "Lab", "pressure", "mbar"}};
  std::vector<ImportedReading> readings(1 + random.below(12));
  for (ImportedReading& each : readings) {
    each.sensor = sensors[random.below(sensors.size())];
    each.reading.time.ns = 1'700'000'000'000'000'000 +
                           static_cast<std::int64_t>(random.below(100'000'000'000'000'000));
    if (random.chance(0.3)) each.reading.time.ns -= each.reading.time.ns % 1'000'000'000;
    each.reading.value = (random.unit() - 0.5) * (random.chance(0.3) ? 1e6 : 1);
    each.reading.value_error = random.chance(0.5) ? 0 : random.unit();
    each.reading.quality = random.chance(0.2) ? Quality::kUncertain : Quality::kGood;
    if (random.chance(0.2)) each.reading = {each.reading.time, 0, 0, 0, 0, Quality::kBad};
  }
  return readings;
}

}  // namespace

class TstReadingTable : public QObject {
  Q_OBJECT
 private slots:
  void readings_areTheSame_inWhateverDialectTheyAreWritten() {
    for (std::uint64_t seed = 0; seed < 1'500; ++seed) {
      Rng random(seed);
      const std::vector<ImportedReading> readings = drawn_readings(random);
      const std::string text = Dialect(random).table(readings);
      const Read found = read(text);
      const std::string why = found.problems.empty() ? "" : found.problems.front();
      QVERIFY2(found.problems.empty(), (why + "\n" + text).c_str());
      QCOMPARE(found.readings.size(), readings.size());
      for (std::size_t i = 0; i < readings.size(); ++i) {
        QVERIFY2(found.readings[i].sensor == readings[i].sensor, text.c_str());
        QVERIFY2(found.readings[i].reading == readings[i].reading, text.c_str());
      }
    }
  }

  void fullAndMinimalRows_areParsed() {
    const Read whole = read(
        "sensor,time,time_ns,time_error_ns,plant_ms,value,value_error,quality,unit,station,"
        "quantity\r\nMa.t,1970-01-01T00:00:00+00:00,7,3,5,21.5,0.1,uncertain,K,Ma,t\r\n");
    QCOMPARE(whole.problems, std::vector<std::string>());
    QCOMPARE(whole.readings.front().sensor, (SensorInfo{"Ma.t", "Ma", "t", "K"}));
    QCOMPARE(whole.readings.front().reading, (Reading{{7}, 3, 5, 21.5, 0.1, Quality::kUncertain}));
    const Read least =
        read("value,time,sensor\n1e3,1970-01-01T01:00:00.25+01:00,t\n,1970-01-01 00:00:01Z,t");
    QCOMPARE(least.problems, std::vector<std::string>());
    QCOMPARE(least.readings[0].reading, (Reading{{250'000'000}, 0, 0, 1000}));
    QCOMPARE(least.readings[1].reading.quality, Quality::kBad);
  }

  void invalidLines_areReported_data() {
    QTest::addColumn<QString>("line");
    QTest::addColumn<QString>("problem");
    const auto row = [](const char* line, const char* problem) {
      QTest::newRow(line) << line << problem;
    };
    row("t,,1,1.5x,good", "D: '1.5x' is not a number");
    row("t,,1,inf,good", "D: 'inf' is not a number such as 21.5");
    row("t,,1,\"1,500\",good",
        "D: '1,500' is ambiguous: the comma may be a decimal mark or a thousands separator; "
        "specify --decimal point or --decimal comma");
    row("t,,1,1,good,5",
        " the line has 6 fields, but there are 5 columns; use decimal points, or separate the "
        "fields with semicolons");
    row("t,,1,1", " incomplete line: it has 4 fields, but there are 5 columns");
    row("t,,1.5,1,good", "C: '1.5' is not a whole number");
    row("t,,1.7E+18,1,good",
        "C: a spreadsheet has rounded time_ns to '1.7E+18'; add a time column");
    row("t,2026-03-02T08:00:00Z,1772438460000000001,1,good",
        "B: '2026-03-02T08:00:00Z' disagrees with time_ns (1772438460000000001); remove one of the "
        "two columns");
    row("t,2026-03-02 08:00:00,,1,good",
        "B: '2026-03-02 08:00:00' has no time zone; specify --zone, for example Z, +01:00 or "
        "Europe/Berlin");
    row("t,,,1,good",
        "B: the time is missing; use a timestamp such as 2026-11-23T10:46:13.25+00:00");
    row("t,,1,1,ok",
        "E: quality is 'ok'; expected good, uncertain or bad, or specify --good-quality");
    row(",,1,1,good", "A: the sensor's name is missing");
    row("a\x1b[31mb,,1,1,good",
        " 'a?[31mb' contains a line break or other control character, which is not allowed in "
        "names and units");
  }
  void invalidLines_areReported() {
    QFETCH(QString, line);
    QFETCH(QString, problem);
    const Read found = read("sensor,time,time_ns,value,quality\nt,,1,1,good\n" +
                            line.toStdString() + "\nt,,2,1,good\n");
    QCOMPARE(found.readings.size(), std::size_t{2});
    QCOMPARE(found.problems, std::vector<std::string>{"t:3:" + problem.toStdString()});
  }

  void skippedData_isReported() {
    const Read found = read(
        "Furnace log;;;\nweek 47;;;\nsensor;time [UTC];value [\u00b0C];Operator\n;;AVG;\n"
        "t;2026-03-02 08:00;21,5;\nt;2026-03-02 08:01;NAN;ann\nt;2026-03-02 08:02;#N/A;\n");
    QCOMPARE(found.problems, std::vector<std::string>());
    QCOMPARE(found.readings.size(), std::size_t{3});
    QCOMPARE(found.readings.front().sensor.unit, std::string("\u00b0C"));
    QCOMPARE(found.readings.front().reading.time.ns, std::int64_t{1'772'438'400'000'000'000});
    QCOMPARE(found.readings.front().unit_ns, std::int64_t{60'000'000'000});
    const std::vector<std::string> expected{
        "lines 1 to 2: not used (above the header)", "line 4: units or column descriptions",
        "column 'Operator' is ignored",
        "t: 2 readings have no value and are imported as bad readings, starting at line 6 ('NAN')"};
    QCOMPARE(found.remarks, expected);
  }

  void unitsRow_givesTheValuesTheirUnit() {
    const Read found = read("sensor,time_ns,value\n,ns,mbar\nt,1,5\n");
    QCOMPARE(found.problems, std::vector<std::string>());
    QCOMPARE(found.readings.front().sensor.unit, std::string("mbar"));
  }

  /// Uses the TOA5 format of Campbell data loggers.
  void tableWithAColumnForEachSensor_isReadForTheirStation() {
    const std::string text =
        "\"TOA5\",\"CR1000\",\"2.0\"\r\n\"TIMESTAMP\",\"RECORD\",\"AirTC_Avg\",\"CO2\"\r\n"
        "\"TS\",\"RN\",\"Deg C\",\"mg/m3\"\r\n\"\",\"\",\"Avg\",\"Smp\"\r\n"
        "\"2026-03-02 08:00:00\",0,23.64,\"NAN\"\r\n\"2026-03-02 08:01:00\",1,23.71,402\r\n";
    ReadingOptions options{.zone_minutes = 0};
    QVERIFY(read(text, options).problems.front().contains("specify --station"));
    options.station = "Roof";
    options.columns = {"AirTC_Avg", "CO2"};
    const Read found = read(text, options);
    QCOMPARE(found.problems, std::vector<std::string>());
    QCOMPARE(found.readings.size(), std::size_t{4});
    QCOMPARE(found.readings[0].sensor,
             (SensorInfo{"Roof.AirTC_Avg", "Roof", "AirTC_Avg", "Deg C"}));
    QCOMPARE(found.readings[0].reading.value, 23.64);
    QVERIFY(!found.readings[1].reading.usable());
    QCOMPARE(found.readings[3].sensor.unit, std::string("mg/m3"));
    QCOMPARE(found.readings[3].reading.time.ns, std::int64_t{1'772'438'460'000'000'000});
    options.zone_minutes.reset();
    // Without a time zone, each data line produces an error.
    QCOMPARE(read(text, options).problems.size(), std::size_t{2});
  }

  void timeColumns_areFoundInEveryLayout() {
    for (const char* text :
         {"Date,Time,T\n2026-03-13,13:00:00,5\n", "Time;Date;T\n13:00;13.03.2026;5\n",
          "Date,Time,,T\n3/13/2026,1:00,PM,5\n", "Date,Time,T\n20260313,13:00,5\n",
          ",time,T\n0,2026-03-13 13:00,5\n", ",T\n2026-03-13 13:00,5\n",
          "Logged at,T\n2026-03-13 13:00,5\n", "timestamp,T\n2026031313,5\n",
          "timestamp,T\n1773406800,5\n",
          "Date,2026-03-01\nTime,local\nTime,Recipe,T\n2026-03-13 13:00,OX,5\n",
          "Peak,TIMESTAMP,T\n2026-03-12 09:00,2026-03-13 13:00,5\n"}) {
      QVERIFY2(summary(text) == "03-13T13:00 S.T=5", qPrintable(text + summary(text)));
    }
    QCOMPARE(summary("Time (UTC+01:00),T\n2026-03-13 14:00,5\n", {}), "03-13T13:00 S.T=5");
    QCOMPARE(summary("Time (UTC+01:00),T\n2026-03-13 14:00,5\n"), "03-13T14:00 S.T=5!");
    QCOMPARE(summary("Date,T\n2026-03-13,5\n"), "03-13T00:00 S.T=5!");
    QCOMPARE(summary("Time,T\n13:00,5\n"),
             "t:2:A: '13:00' has no date; specify --date-column, or the day with --time-origin");
    QVERIFY(summary("Time,T\n46094.5,5\n").contains("is a number, not a timestamp"));
    const std::string unknown = "Ora,T\n,K\n2026-03-13 13:00Z,5\n";
    QCOMPARE(summary(unknown), "03-13T13:00 S.T=5K");
    QCOMPARE(summary(unknown, {.time_column = "Ora"}), "03-13T13:00 S.T=5K");
  }

  void probes_areNeverMergedOrDroppedSilently() {
    const std::string at = "\n2026-03-13 13:00,";
    const auto sensors = [](const std::string& text) {
      return summary(text).remove("03-13T13:00 ");
    };
    QCOMPARE(sensors("Time,T [K],T [K]" + at + "20,600"), "S.T=20K; S.T C=600K!");
    QCOMPARE(sensors("Time,T [K],T [V]" + at + "20,6"), "S.T (K)=20K; S.T (V)=6V");
    QCOMPARE(sensors("Time,Sensor,T" + at + "wall,20" + at + "oven,600"),
             "S.wall.T=20; S.oven.T=600");
    QCOMPARE(sensors("Time,Tool ID,T" + at + "1,20" + at + "2,600"), "S.1.T=20; S.2.T=600!");
    QCOMPARE(sensors("Time,Station,T" + at + "Etch1,20"), "S.T=20!");
    QCOMPARE(sensors("Time,Sensor [V],Value [K]" + at + "1,2"), "S.Sensor=1V; S.Value=2K");
    QCOMPARE(sensors("Time,Tag,Value,Unit" + at + "p,1,bar" + at + "t,2,K"),
             "S.p.Value=1bar; S.t.Value=2K");
    QCOMPARE(sensors("Time,P [W],T" + at + "off,2 K"), "S.T=2K!");
    QCOMPARE(sensors("Time,P [W]" + at + "2 kW"), "t:2:B: '2 kW' is not a number in W");
    QCOMPARE(sensors("Time,Sensor,Value" + at + "p,"), "!");
  }

  void missingNumbers_areComparedByValue() {
    QCOMPARE(summary("Time;A;B;C;D [K]\n2026-03-13 13:00Z;-999,90;-9,999E+02;-999;unavailable\n",
                     {.missing = {"-999.9"}}),
             "03-13T13:00 S.C=-999");
  }

  void namedZone_followsClockChanges() {
    ReadingOptions berlin{.zone = find_zone("Europe/Berlin").value()};
    // Two sensors, one after the other, log the night of 25 October. Each value is the UTC minute.
    for (const int step : {10, 30, 60, -10, -30, -60}) {
      std::string text = "sensor,time,value\n";
      for (const char* sensor : {"a", "b"}) {
        for (int minute = step > 0 ? -60 : 180; minute >= -60 && minute <= 180; minute += step) {
          const int local = minute + (minute < 60 ? 120 : 60);
          text +=
              fmt::format("{},2026-10-25 {}:{:02},{}\n", sensor, local / 60, local % 60, minute);
        }
      }
      const Read found = read(text, berlin);
      QCOMPARE(std::ssize(found.readings), 2 * (240 / std::abs(step) + 1));
      for (const ImportedReading& each : found.readings) {
        QCOMPARE(each.reading.time.ns / 1'000'000'000,
                 1'792'886'400 + std::lround(each.reading.value) * 60);
      }
    }
    QVERIFY(summary("Time,T\n2026-03-29 02:30,5\n", berlin).contains("does not exist"));
    QVERIFY(summary("Time,T\n2026-10-25 02:30,5\n", berlin).contains("specify --repeated-hour"));
    berlin.repeated_hour = Occurrence::kSecond;
    QCOMPARE(summary("Time,T\n2026-10-25 02:30,5\n", berlin), "10-25T01:30 S.T=5");
  }

  void composedAndDecomposedNames_areTheSameSensor() {
    const Read found = read("sensor,time_ns,value\nCaf\u00e9,1,1\nCafe\u0301,2,1\n");
    QCOMPARE(found.readings[1].sensor.name, found.readings[0].sensor.name);
  }

  void optionsSayWhatTheFileDoesNot() {
    const Read found = read("sensor,time,value\nt,2026-03-02 09:00:00,-9999\n",
                            {.zone_minutes = 60, .missing = {"-9999"}});
    QCOMPARE(found.readings.front().reading.time.ns, std::int64_t{1'772'438'400'000'000'000});
    QVERIFY(!found.readings.front().reading.usable());
  }

  void decimalCommas_areAcceptedOnlyIfUnambiguous() {
    const std::string columns = "sensor;time_ns;value;value_error\n";
    const Read commas = read(columns + "t;1;21,5;0,25\nt;2;-1,5e3;1\nt;3;7;\n");
    QCOMPARE(commas.problems, std::vector<std::string>());
    QCOMPARE(commas.readings[0].reading, (Reading{{1}, 0, 0, 21.5, 0.25}));
    QCOMPARE(commas.readings[1].reading.value, -1500.0);
    const Read thousands = read(columns + "t;1;21,5;\nt;2;1.500;\nt;3;1.500,25;\nt;4;1,500,250;\n");
    // Line 5 contradicts the decimal commas, which leaves line 3 undecided.
    QCOMPARE(thousands.problems.size(), std::size_t{1});
    QVERIFY(thousands.problems[0].starts_with("t:3:C: '1.500' is ambiguous"));
    QCOMPARE(thousands.readings.at(1).reading.value, 1500.25);
    QCOMPARE(read("sensor\ttime_ns\tvalue\nt\t1\t0,914\n").readings.front().reading.value, 0.914);
  }

  void invalidTable_isRejectedWithTheCause_data() {
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("problem");
    const QString none =
        " no header found; expected the columns sensor, value, and time or time_ns";
    QTest::newRow("empty") << QByteArray() << " the file is empty";
    QTest::newRow("text") << QByteArray("Report of week 47,,\n") << none;
    QTest::newRow("no value") << QByteArray("\nsensor,time,result\n")
                              << " the header on line 2 has no column named value";
    QTest::newRow("twice") << QByteArray("sensor,time,value,value\n") << "1: duplicate column";
    QTest::newRow("mistyped") << QByteArray("sensor,time,value,units\n")
                              << "1: column 'units' looks like unit";
    QTest::newRow("two units") << QByteArray("sensor,time,value [V],value error [mV]\n")
                               << "1: value and value_error have different units, V and mV";
    QTest::newRow("workbook") << QByteArray(
                                     "PK\x03\x04"
                                     "abc")
                              << " cannot read the workbook";
  }
  void invalidTable_isRejectedWithTheCause() {
    QFETCH(QByteArray, text);
    QFETCH(QString, problem);
    const Read found = read(text.toStdString());
    QCOMPARE(found.problems.size(), std::size_t{1});
    QVERIFY2(found.problems.front().starts_with("t:" + problem.toStdString()),
             found.problems.front().c_str());
  }
};

QTEST_GUILESS_MAIN(TstReadingTable)
#include "tst_reading_table.moc"
