// Goal: what Grafana's InfluxDB data source sends is understood whole, or refused by its name.
// Method: queries as Grafana 9 to 11 write them, and as people do. Answers: tst_history_answers.
#include <QTest>
#include <nlohmann/json.hpp>

#include "sensors/zone/time_zone.h"
#include "services/running/gateways/history/influxql.h"
#include "services/running/gateways/history/series.h"

using namespace cohort;
using namespace cohort::services::gateways;
using influxql::Statement;
using nlohmann::json;

namespace {

constexpr WallTime kNow{1'700'000'000'000'000'000};

Result<std::vector<Statement>> parsed_of(const std::string& text) {
  return influxql::parse(text, kNow, [](const std::string& name) { return find_zone(name); });
}

Statement one(const std::string& text) {
  const auto parsed = parsed_of(text);
  if (!parsed) qFatal("%s", parsed.error().text.c_str());
  if (parsed->size() != 1) qFatal("not one statement");
  return parsed->front();
}

std::map<std::string, std::string> tags(const char* sensor, const char* station = "Ma") {
  return {{"sensor", sensor}, {"station", station}};
}

}  // namespace

class TstHistoryGateway : public QObject {
  Q_OBJECT
 private slots:
  void panel_ofGrafana_isUnderstood() {
    const Statement panel = one(
        "SELECT mean(\"value\") FROM \"readings\" WHERE (\"sensor\"::tag = 'Ma.temperature') AND "
        "time >= 1699990000000ms and time <= 1700000000000ms GROUP BY time(10s), "
        "\"sensor\"::tag fill(null) ORDER BY time ASC");
    QVERIFY(panel.kind == Statement::Kind::kSelect && panel.measurement == "readings");
    QCOMPARE(panel.terms, (std::vector<influxql::Term>{{"mean", "value"}}));
    QCOMPARE(panel.from->ns, 1'699'990'000'000'000'000);
    QVERIFY(*panel.to == kNow && panel.stretches->step_ns == 10'000'000'000);
    QVERIFY(panel.where.holds(tags("Ma.temperature")) && !panel.where.holds(tags("Ma.flow")));
  }

  void variable_ofGrafana_isAPattern_asRE2HasThem() {
    const Statement panel = one(
        "SELECT max(value), min(value) AS low FROM \"autogen\".\"readings\" WHERE (\"sensor\" =~ "
        "/^(Ma\\.flow|Mb\\/x)$/ OR \"station\" != 'Ma') AND time > now() - 6h GROUP BY time(1m) "
        "fill(none) LIMIT 5");
    QVERIFY(panel.where.holds(tags("Ma.flow")) && panel.where.holds(tags("Mb/x")));
    QVERIFY(!panel.where.holds(tags("Ma_flow")) && panel.where.holds(tags("Ma_flow", "Mb")));
    QCOMPARE(panel.from->ns, kNow.ns - 6 * 3'600'000'000'000 + 1);
    QVERIFY(panel.columns[1].name == "low" && panel.rows.limit == 5u);
  }

  void editor_ofGrafana_isUnderstood_data() {
    QTest::addColumn<QString>("query");
    QTest::addColumn<int>("kind");
    const auto row = [](const char* query, Statement::Kind kind) {
      QTest::newRow(query) << query << static_cast<int>(kind);
    };
    row("SHOW DATABASES", Statement::Kind::kDatabases);
    row("SHOW RETENTION POLICIES on \"plant\"", Statement::Kind::kRetentionPolicies);
    row("SHOW MEASUREMENTS WITH MEASUREMENT =~ /(?i)re/ LIMIT 100", Statement::Kind::kMeasurements);
    row("SHOW FIELD KEYS FROM \"readings\"", Statement::Kind::kFieldKeys);
    row("SHOW TAG KEYS FROM \"readings\" WHERE \"station\" = 'Ma'", Statement::Kind::kTagKeys);
    row("SHOW TAG VALUES FROM \"readings\" WITH KEY = \"sensor\"", Statement::Kind::kTagValues);
    row("show tag values with key in (sensor, station) limit 3", Statement::Kind::kTagValues);
  }
  void editor_ofGrafana_isUnderstood() {
    QFETCH(QString, query);
    QFETCH(int, kind);
    QCOMPARE(static_cast<int>(one(query.toStdString()).kind), kind);
  }

  void bounds_narrowestCounts_inEveryForm_data() {
    QTest::addColumn<QString>("where");
    QTest::addColumn<qint64>("from");
    QTest::addColumn<qint64>("to");
    constexpr qint64 kDay = 1'796'169'600;  // 2026-12-02
    const auto row = [](const char* where, qint64 from, qint64 to) {
      QTest::newRow(where) << where << from << to;
    };
    row("time >= '2026-12-02' AND time <= '2026-12-02T10:00:00Z'", kDay, kDay + 36'000);
    row("time >= 5s AND time >= '2026-12-02 00:00:00' AND time >= 7s AND time <= 2000000000s", kDay,
        2'000'000'000);
    row("time <= 2000000000s AND time <= 9s AND time >= 3s AND time <= 10s", 3, 9);
    row("'2026-12-02T08:00:00+08:00' <= time AND '2026-12-02T9:00:00Z' >= time", kDay,
        kDay + 32'400);
    row("time >= '2026-12-02T00:00:00Z' - 1d + 1h30m AND time = 1796100000s", 1'796'100'000,
        1'796'100'000);
    row("time >= '2026-12-02' AND time <= '2026-12-02 10:00:00' tz('Asia/Taipei')", kDay - 28'800,
        kDay + 7'200);
    row("time >= '2026-07-01' AND time <= '2026-12-02' tz('Europe/Berlin')", 1'782'856'800,
        kDay - 3'600);
    row("(time >= 1000000000000u AND (time <= 2000000s))", 1'000'000, 2'000'000);
  }
  void bounds_narrowestCounts_inEveryForm() {
    QFETCH(QString, where);
    QFETCH(qint64, from);
    QFETCH(qint64, to);
    const Statement made = one("SELECT value FROM readings WHERE " + where.toStdString());
    QCOMPARE(qint64{made.from->ns}, from * 1'000'000'000);
    QCOMPARE(qint64{made.to->ns}, to * 1'000'000'000);
  }

  void fault_isToldWithItsPlace_data() {
    QTest::addColumn<QString>("query");
    QTest::addColumn<QString>("fault");
    const auto row = [](const char* name, const QString& query, const char* fault) {
      QTest::newRow(name) << query << fault;
    };
    row("change", "DROP DATABASE plant", "at 0: 'DROP'; allowed: show");
    row("no end", "SELECT value FROM \"readings", "at 18: missing closing \"");
    row("time in OR", "SELECT value FROM r WHERE time > 1s OR sensor = 'a'",
        "at 36: 'OR'; allowed: AND (time conditions cannot be combined with OR)");
    row("pattern", "SELECT value FROM r WHERE sensor =~ /(/",
        "at 36: '('; allowed: a valid RE2 regular expression");
    row("unit", "SELECT value FROM r WHERE time > 1y",
        "at 33: '1y'; allowed: a number, or a time such as 1700000000000ms or 10s");
    row("depth", "SELECT value FROM r WHERE " + QString(50, '('),
        "at 43: '('; allowed: fewer nested parentheses");
    row("step", "SELECT mean(value) FROM r GROUP BY time(0s)",
        "at 40: '0s'; allowed: an interval greater than 0");
  }
  void fault_isToldWithItsPlace() {
    QFETCH(QString, query);
    QFETCH(QString, fault);
    const auto parsed = parsed_of(query.toStdString());
    QVERIFY(!parsed);
    QCOMPARE(QString::fromStdString(parsed.error().text), fault);
  }

  // InfluxDB knows all of them, or would answer without a series.
  void unanswered_isRefusedByItsName_data() {
    QTest::addColumn<QString>("query");
    QTest::addColumn<QString>("name");
    const auto row = [](const char* query, const char* name) {
      QTest::newRow(query) << query << name;
    };
    row("SELECT integral(value) FROM r", "integral");
    row("SELECT derivative(mean(value), 10s) FROM r LIMIT 1", "LIMIT");
    row("SELECT derivative(value, 0s) FROM r", "0s");
    row("SELECT moving_average(value, 1) FROM r", "1");
    row("SELECT difference(value), value FROM r", "value");
    row("SELECT temperature FROM r", "temperature");
    row("SELECT mean(temperature) FROM r", "temperature");
    row("SELECT sensor, value FROM r", "sensor");
    row("SELECT max(value), quality FROM r", "quality");
    row("SELECT value INTO other FROM r", "INTO");
    row("SELECT value FROM r WHERE host = 'a'", "host");
    row("SELECT value FROM r WHERE host =~ /a/", "host");
    row("SELECT value FROM r WHERE sensor = \"Ma.flow\"", "Ma.flow");
    row("SELECT value FROM r WHERE value = 'a'", "a");
    row("SELECT value FROM r WHERE time != 5s", "!=");
    row("SELECT value FROM r WHERE time > '2026-12-02T10:00:00'", "2026-12-02T10:00:00");
    row("SELECT value FROM r WHERE time > '2026-02-30'", "2026-02-30");
    row("SELECT value FROM r WHERE time > 'yesterday'", "yesterday");
    row("SELECT value FROM r GROUP BY time(1h)", "time");
    row("SELECT mean(value) FROM r GROUP BY host", "host");
    row("SELECT mean(value) FROM r GROUP BY time(1h), time(2h)", "time");
    row("SELECT mean(value) FROM r GROUP BY time(1h, 'a')", "a");
    row("SELECT mean(value) FROM r GROUP BY time(1h) fill(next)", "next");
    row("SELECT value FROM r fill(none)", "fill");
    row("SELECT value FROM r ORDER BY value", "value");
    row("SELECT value FROM r tz('Asia/Nowhere')", "Asia/Nowhere");
    row("SELECT value FROM r tz('../../../etc/passwd')", "../../../etc/passwd");
    row("SHOW SERIES", "SERIES");
    row("SHOW MEASUREMENTS GROUP BY sensor", "GROUP");
  }
  void unanswered_isRefusedByItsName() {
    QFETCH(QString, query);
    QFETCH(QString, name);
    const auto parsed = parsed_of(query.toStdString());
    QVERIFY(!parsed);
    const QString fault = QString::fromStdString(parsed.error().text);
    QVERIFY2(fault.contains(": '" + name + "'; allowed: "), qPrintable(fault));
  }

  void series_isFilledAndWritten_asInfluxDBDoes() {
    const std::vector<SeriesRow> rows{
        {{1'000'000'000}, {1.5}}, {{2'000'000'000}, {std::nullopt}}, {{3'000'000'000}, {2.0}}};
    const std::string text = "SELECT last(value) FROM readings GROUP BY time(1s) fill(";
    const auto written = [&](const std::string& end, const std::string& epoch) {
      const Statement statement = one(text + end);
      return series_json(tags("s"), statement, shaped(rows, statement), epoch)["values"].dump();
    };
    QCOMPARE(written("null)", "ms"), std::string("[[1000,1.5],[2000,null],[3000,2.0]]"));
    QCOMPARE(written("none)", "s"), std::string("[[1,1.5],[3,2.0]]"));
    QCOMPARE(written("linear) LIMIT 1 OFFSET 1", "s"), std::string("[[2,1.75]]"));
    QCOMPARE(written("previous) ORDER BY time DESC LIMIT 2", "s"),
             std::string("[[3,2.0],[2,2.0]]"));
    QCOMPARE(written("-3) LIMIT 2", "s"), std::string("[[1,1.5],[2,-3.0]]"));
    QCOMPARE(written("0) LIMIT 1", ""), std::string("[[\"1970-01-01T00:00:01.000000000Z\",1.5]]"));
  }
};

QTEST_GUILESS_MAIN(TstHistoryGateway)
#include "tst_history_gateway.moc"
