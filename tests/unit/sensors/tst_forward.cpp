// Goal: a sink that fails is tried again from a place where nothing can be missing, ever later; and
// a
//   reading is the line that InfluxDB's protocol wants.
// Method: told times; names with everything in them that has a meaning.
#include <QTest>

#include "platform/base/rng.h"
#include "sensors/forward/batch_splitting.h"
#include "sensors/forward/sink.h"
#include "sensors/forward/sink_progress.h"
#include "sensors/forward/wafer_label.h"

using namespace cohort;
using namespace cohort::sensors;

namespace {

constexpr TakenPlace batch(std::int64_t number) {
  return {1, number, 0};
}
constexpr MonotonicTime at(std::int64_t milliseconds) {
  return MonotonicTime{millis(milliseconds)};
}

}  // namespace

class TstForward : public QObject {
  Q_OBJECT
 private slots:
  void failure_isTriedAgain_everLater_untilSomethingArrives() {
    SinkProgress progress(batch(5), Duration::zero());
    QVERIFY(!progress.mark());
    QVERIFY(progress.failed(at(0)) == SinkProgress::kFirstPause);
    QVERIFY(progress.failed(at(0)) == 2 * SinkProgress::kFirstPause);
    for (int i = 0; i < 20; ++i) progress.failed(at(0));
    QVERIFY(progress.failed(at(0)) == SinkProgress::kLongestPause);
    QVERIFY(progress.next() == batch(5));
    progress.delivered(batch(6), ReadingKey{"s", WallTime{6}}, at(1));
    QVERIFY(progress.next() == batch(6) && progress.mark()->time.ns == 6);
    QVERIFY(progress.failed(at(2)) == SinkProgress::kFirstPause);
    QVERIFY(progress.next() == batch(6));
  }

  void whatIsInDoubt_isSentAgain() {
    SinkProgress progress(batch(0), seconds(10));
    for (std::int64_t second = 1; second <= 100; ++second) {
      progress.delivered(batch(second), ReadingKey{"s", WallTime{second}}, at(1000 * second));
    }
    QCOMPARE(progress.mark()->time.ns, 90);
    progress.failed(at(100'000));
    QVERIFY(progress.next() == batch(90));
    // Many small steps are remembered as few, and none of them too early.
    for (std::int64_t step = 1; step <= 100'000; ++step) {
      progress.delivered(batch(90 + step), std::nullopt, at(100'000 + step));
    }
    progress.failed(at(200'000));
    const std::int64_t again = progress.next().batch;
    QVERIFY2(again <= 90 + 90'000 && again > 90 + 89'000, qPrintable(QString::number(again)));
    QCOMPARE(progress.mark()->time.ns, 90);  // the last that was known
    progress.delivered(batch(200'000), std::nullopt, at(200'001));
    progress.settle(at(300'000));
    progress.failed(at(300'000));
    QVERIFY(progress.next() == batch(200'000));
  }

  void splitting_deliversEveryAcceptableReadingOnce_inOrder() {
    const std::vector<SensorInfo> sensors{{"b", "M", "q", ""}, {"a", "M", "q", ""}};
    for (std::uint64_t seed = 0; seed < 200; ++seed) {
      Rng random(seed);
      const double bad_share = random.unit();
      const std::size_t max_batch = 1 + random.below(80);
      std::vector<ForwardedReading> readings(1 + random.below(80));
      std::map<std::string, std::vector<double>> expected, stored;
      std::uint64_t bad = 0;
      for (auto& [sensor, reading, wafer] : readings) {
        sensor = &sensors[random.below(2)];
        reading.value = random.unit() - bad_share;
        if (reading.value < 0) ++bad;
        if (reading.value >= 0) expected[sensor->name].push_back(reading.value);
      }
      std::size_t requests = 0;
      const auto result = deliver_with_splitting(readings, [&](auto part) -> Result<Rejections> {
        ++requests;
        const auto is_bad = [](const ForwardedReading& each) { return each.reading.value < 0; };
        if (part.size() > max_batch || std::ranges::any_of(part, is_bad)) {
          return make_error(Errc::kRefused, "rejected");
        }
        for (const auto& [sensor, reading, wafer] : part)
          stored[sensor->name].push_back(reading.value);
        return Rejections{};
      });
      QCOMPARE(result.value().count, bad);
      QVERIFY(stored == expected && requests < 2 * readings.size());
    }
  }

  void line_hasWhatHasAMeaningEscaped() {
    const SensorInfo info{"a b,c=d\\", "M 1", "flow", "\"l\\min\""};
    Reading reading;
    reading.time.ns = 1'700'000'000'123'456'789;
    reading.time_error_ns = 5;
    reading.plant_ms = -7;
    reading.value = 0.1;
    reading.value_error = 1e-300;
    reading.quality = Quality::kUncertain;
    std::string lines;
    append_line({&info, reading}, lines);
    QCOMPARE(QString::fromStdString(lines),
             "readings,sensor=a\\ b\\,c\\=d\\_,station=M\\ 1 value=0.1,value_error=1e-300,"
             "quality=1i,time_error_ns=5i,plant_ms=-7i,unit=\"\\\"l\\\\min\\\"\" "
             "1700000000123456789\n");
    reading.quality = Quality::kBad;
    lines.clear();
    append_line({&info, reading}, lines);
    QVERIFY(lines.find("value=") == std::string::npos);
  }

  void waferLabel_assignsEachValue_andGuessesNoSlot() {
    const auto describe = [](const std::string& text, const char* who = "scheduling") {
      const auto label =
          WaferLabel::parse({.from = {500}, .to = {3'500}, .who = who, .text = text});
      if (!label) return QString("none");
      QStringList values;
      for (std::int64_t time = 500; label->covers({time}); time += 1'000) {
        const WaferValue value = label->value_at({time});
        values << QString("%1/%2/%3#%4")
                      .arg(value.lot.c_str())
                      .arg(value.step)
                      .arg(value.slot)
                      .arg(value.sample);
      }
      return values.join(' ');
    };
    QCOMPARE(describe("lot L, step 6, job 12, slots 3x2 ? 3"), "L/6/3#1 L/6/3#2 L/6/0#1 L/6/3#3");
    QCOMPARE(describe("unknown lot, step 1, job 2, slots ?x4"), "/1/0#1 /1/0#2 /1/0#3 /1/0#4");
    QVERIFY(describe("lot a, step 9, step 6, job 1, slots 5x4").startsWith("a, step 9/6/5#1"));
    QVERIFY(describe("lot L, step 6, job 12, slots 1 2 3 1…").startsWith("L/6/0#1"));
    QVERIFY(describe("lot L, step 6, job 12, slots 1 2").startsWith("L/6/0#1"));
    QCOMPARE(describe("lot L, step 6, job 12, slots 1x4", "a user"), "none");
    QCOMPARE(describe("probe replaced"), "none");
  }
};

QTEST_GUILESS_MAIN(TstForward)
#include "tst_forward.moc"
