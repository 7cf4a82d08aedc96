// Goal: InfluxQL queries on the plant's store return the same results as InfluxDB.
// Method: query an in-memory store that contains readings of every quality, and compare with
// precomputed results. tests/peers/influxql compares against a real InfluxDB.
#include <QTest>
#include <nlohmann/json.hpp>

#include "platform/task/scheduler.h"
#include "sensors/store/memory_store.h"
#include "sensors/zone/time_zone.h"
#include "services/running/gateways/history/answers.h"

using namespace cohort;
using namespace cohort::services::gateways;
using nlohmann::json;
using sensors::Quality;

namespace {

constexpr std::int64_t kSecond = 1'000'000'000;
constexpr std::int64_t kTen = 1'780'308'000;  ///< 2026-06-01T10:00:00Z
constexpr WallTime kNow{(kTen + 86'400) * kSecond};

class Gateway {
 public:
  void add(const char* sensor, std::int64_t seconds, double value, Quality quality = Quality::kGood,
           const char* unit = "C") {
    const sensors::SensorId id = store_->declare({sensor, "Ma", "temperature", unit}).value();
    sensors::Reading reading;
    reading.time.ns = seconds * kSecond;
    reading.value = value;
    reading.quality = quality;
    store_->append(id, reading).value();
  }

  void expire(std::int64_t seconds) {
    store_->adopt_horizon(sensors::DataClass::kReadings, {seconds * kSecond}, 0);
  }
  /// Returns the horizon that the last query reported, in seconds.
  std::int64_t horizon() const { return horizon_.ns / kSecond; }

  /// Returns the series, with times in seconds, or the error text.
  json ask(const std::string& text) {
    auto parsed =
        influxql::parse(text, kNow, [](const std::string& name) { return find_zone(name); });
    if (!parsed) return parsed.error().text;
    sensors::ClientOptions options;
    options.store = store_;
    const HistoryAnswers answers(sensors::Client(nullptr, std::move(options)), [] { return kNow; });
    task::Scheduler scheduler;
    scheduler.spawn(take(answers, std::move(parsed->front())));
    scheduler.run({});
    return answered_;
  }
  /// Returns the rows of the first series as JSON text.
  std::string rows(const std::string& text) {
    const json series = ask(text);
    if (!series.is_array()) return series.dump();
    return series.empty() ? "no series" : series[0]["values"].dump();
  }

 private:
  task::Task<void> take(const HistoryAnswers& answers, influxql::Statement statement) {
    horizon_ = {};
    const auto series = co_await answers.answer(std::move(statement), "s", &horizon_);
    answered_ = series ? *series : json(series.error().text);
  }

  std::shared_ptr<sensors::MemoryStore> store_ = std::make_shared<sensors::MemoryStore>();
  json answered_;
  WallTime horizon_;
};

std::string at(std::int64_t seconds, const char* values) {
  return "[" + std::to_string(kTen + seconds) + "," + values + "]";
}

}  // namespace

class TstHistoryAnswers : public QObject {
  Q_OBJECT
 private slots:
  void uncertainReadings_areAggregated() {
    Gateway gateway;
    gateway.add("u", kTen, 20, Quality::kUncertain);
    gateway.add("u", kTen + 600, 21, Quality::kUncertain);
    gateway.add("u", kTen + 900, 0, Quality::kBad);
    const std::string hour = " FROM readings WHERE sensor = 'u' GROUP BY time(1h) LIMIT 1";
    QCOMPARE(gateway.rows("SELECT mean(value), count(value), last(value), sum(value)" + hour),
             "[" + at(0, "20.5,2.0,21.0,41.0") + "]");
    QCOMPARE(gateway.rows("SELECT median(value), count(quality)" + hour),
             "[" + at(0, "20.5,3.0") + "]");
  }

  void transforms_skipBadReadingsAndLookBeforeTheRange() {
    Gateway gateway;
    gateway.add("s", kTen - 60, 1);
    gateway.add("s", kTen, 4);
    gateway.add("s", kTen + 60, 0, Quality::kBad);
    gateway.add("s", kTen + 120, 10);
    const std::string from = " FROM readings WHERE time >= " + std::to_string(kTen) + "s";
    QCOMPARE(gateway.rows("SELECT difference(value)" + from + " LIMIT 1"),
             "[" + at(120, "6.0") + "]");
    QCOMPARE(gateway.rows("SELECT derivative(value, 1m)" + from), "[" + at(120, "3.0") + "]");
    QCOMPARE(gateway.rows("SELECT moving_average(max(value), 2)" + from + " GROUP BY time(1m)"),
             "[" + at(0, "2.5") + "," + at(120, "7.0") + "]");
  }

  void singleSelector_returnsTheReadingTime() {
    Gateway gateway;
    for (int i = 0; i < 6; ++i) gateway.add("s", kTen + 600 * i, i == 4 ? -1 : 10 + i % 3);
    const std::string from =
        " FROM readings WHERE sensor = 's' AND time >= " + std::to_string(kTen - 5) + "s";
    QCOMPARE(gateway.rows("SELECT first(value)" + from), "[" + at(0, "10.0") + "]");
    QCOMPARE(gateway.rows("SELECT last(value) * 2" + from), "[" + at(3'000, "24.0") + "]");
    QCOMPARE(gateway.rows("SELECT max(value)" + from), "[" + at(1'200, "12.0") + "]");
    QCOMPARE(gateway.rows("SELECT min(value)" + from), "[" + at(2'400, "-1.0") + "]");
    QCOMPARE(gateway.rows("SELECT min(value), max(value)" + from), "[" + at(-5, "-1.0,12.0") + "]");
    QCOMPARE(gateway.rows("SELECT mean(value)" + from + " AND value > 0"),
             "[" + at(-5, "11.0") + "]");
  }

  void firstBucket_isClippedToTheRange() {
    Gateway gateway;
    for (int i = 0; i < 12; ++i) gateway.add("m", kTen + 600 * i, 1);
    const auto ask = [&gateway](const std::string& function) {
      return gateway.rows("SELECT " + function +
                          " FROM readings WHERE time >= " + std::to_string(kTen + 1'800) +
                          "s AND time < " + std::to_string(kTen + 5'400) + "s GROUP BY time(1h)");
    };
    const std::string expected = "[" + at(0, "3.0") + "," + at(3'600, "3.0") + "]";
    QCOMPARE(ask("count(value)"), expected);
    QCOMPARE(ask("count(quality)"), expected);  // This result is computed from raw readings.
  }

  void dailyBuckets_honorOffsetAndZone() {
    Gateway gateway;
    for (int hour = 0; hour < 48; ++hour) gateway.add("n", kTen + 3'600 * hour, 1);
    const std::string days =
        "SELECT count(value) FROM readings WHERE time >= " + std::to_string(kTen) +
        "s AND time < " + std::to_string(kTen + 172'800) + "s GROUP BY time(1d";
    QCOMPARE(gateway.rows(days + ", 6h)"),
             "[" + at(-14'400, "20.0") + "," + at(72'000, "24.0") + "," + at(158'400, "4.0") + "]");
    QCOMPARE(gateway.rows(days + ") tz('Asia/Taipei')"),
             "[" + at(-64'800, "6.0") + "," + at(21'600, "24.0") + "," + at(108'000, "18.0") + "]");
  }

  void newestRow_isFoundInALargeSeries() {
    Gateway gateway;
    for (int i = 0; i < 100'001; ++i) gateway.add("k", kTen + i, i);
    const std::string all = "SELECT value FROM readings WHERE sensor = 'k'";
    QCOMPARE(gateway.rows(all + " ORDER BY time DESC LIMIT 1"),
             "[" + at(100'000, "100000.0") + "]");
    QCOMPARE(gateway.rows(all + " ORDER BY time DESC LIMIT 1 OFFSET 5000"),
             "[" + at(95'000, "95000.0") + "]");
    QCOMPARE(gateway.rows(all + " LIMIT 1 OFFSET 2"), "[" + at(2, "2.0") + "]");
    QVERIFY(gateway.rows(all).contains("more than 100000 readings"));
  }

  void series_areFilteredAndLimited() {
    Gateway gateway;
    gateway.add("a", kTen, 1);
    gateway.add("b", kTen, 2, Quality::kGood, "Pa");
    gateway.add("c", kTen, 3);
    gateway.add("d", kTen, 0, Quality::kBad);
    const auto names = [&gateway](const std::string& end) {
      std::string all;
      for (const json& each : gateway.ask("SELECT value FROM readings" + end)) {
        all += each["tags"]["sensor"].get<std::string>();
      }
      return all;
    };
    QCOMPARE(names(""), std::string("abc"));
    QCOMPARE(names(" SLIMIT 1 SOFFSET 1"), std::string("b"));
    QCOMPARE(names(" WHERE unit = 'C'"), std::string("ac"));
    QCOMPARE(names(" WHERE value >= 2 OR sensor = 'a'"), std::string("abc"));
    QCOMPARE(names(" WHERE time > 2000000000s"), std::string());
  }

  void expiredBuckets_areNeitherFilledNorCounted() {
    Gateway gateway;
    gateway.add("s", kTen, 1);
    gateway.add("s", kTen + 120, 5);
    gateway.expire(kTen + 120);
    const auto range = [](std::int64_t from) {
      return " FROM readings WHERE time >= " + std::to_string(kTen + from) + "s AND time < " +
             std::to_string(kTen + 180) + "s GROUP BY time(1m)";
    };
    for (const std::string fill : {"", " fill(0)", " fill(previous)", " fill(linear)"}) {
      for (const std::string function : {"mean", "median"}) {
        QCOMPARE(
            gateway.rows("SELECT count(value), " + function + "(value)" + range(0) + fill),
            "[" + at(0, "1.0,1.0") + "," + at(60, "null,null") + "," + at(120, "1.0,5.0") + "]");
        QCOMPARE(gateway.horizon(), kTen + 120);
      }
    }
    QCOMPARE(gateway.rows("SELECT difference(value) FROM readings"), std::string("no series"));
    gateway.ask("SELECT mean(value)" + range(120));
    QCOMPARE(gateway.horizon(), 0);
    gateway.ask("SELECT value FROM readings ORDER BY time DESC LIMIT 1");
    QCOMPARE(gateway.horizon(), 0);
  }

  void showStatements_listExistingNames() {
    Gateway gateway;
    gateway.add("a", kTen, 1);
    gateway.add("b", kTen, 1);
    QCOMPARE(gateway.rows("SHOW TAG VALUES WITH KEY = \"sensor\" LIMIT 1 OFFSET 1"),
             std::string("[[\"sensor\",\"b\"]]"));
    QCOMPARE(gateway.rows("SHOW TAG VALUES WITH KEY =~ /^s/ WHERE sensor != 'b'"),
             std::string("[[\"sensor\",\"a\"],[\"station\",\"Ma\"]]"));
    QCOMPARE(gateway.rows("SHOW MEASUREMENTS WITH MEASUREMENT =~ /read/"),
             std::string("[[\"readings\"]]"));
    QCOMPARE(gateway.rows("SHOW MEASUREMENTS WITH MEASUREMENT =~ /cpu/"), std::string("no series"));
    QCOMPARE(gateway.rows("SHOW MEASUREMENTS WHERE sensor = 'c'"), std::string("no series"));
    QCOMPARE(gateway.rows("SELECT value FROM cpu"), std::string("no series"));
  }
};

QTEST_GUILESS_MAIN(TstHistoryAnswers)
#include "tst_history_answers.moc"
