// Goal: what is answered from the chunks' headers is what a look at each reading gives.
// Method: random readings, late, bad and with gaps among them, in a store with small chunks and in
//   one that knows no chunks; the same random questions to both.
#include <QTemporaryDir>
#include <QTest>
#include <cmath>

#include "platform/base/rng.h"
#include "sensors/adapters/sqlite_store.h"
#include "sensors/api.h"
#include "sensors/store/limits.h"
#include "sensors/store/memory_store.h"

using namespace cohort;
using namespace cohort::sensors;

namespace {

const SensorInfo kFlow{"Ma.flow", "Ma", "flow", "l/min"};
constexpr std::int64_t kSecond = 1'000'000'000;
constexpr std::int64_t kBegin = 1'700'000'000 * kSecond;
constexpr std::size_t kReadingsPerChunk = 32;

/// Some come late, some are bad, and twice nothing comes for a while.
void fill(Store& store, std::uint64_t seed, bool is_clean) {
  Rng rng(seed);
  const SensorId id = store.declare(kFlow).value();
  std::int64_t time = kBegin;
  double value = 20;
  for (int i = 0; i < 4'000; ++i) {
    const std::int64_t before = time;
    time += 1 + static_cast<std::int64_t>(rng.below(2 * kSecond));
    if (i == 1'500 || i == 3'000) {
      time += 600 * kSecond;
      store.append_gap(id, {{before}, {time}, "down"}).value();
    }
    value += (static_cast<double>(rng.below(201)) - 100) / 100;
    Reading reading;
    reading.time.ns = !is_clean && rng.below(100) == 0 ? time - 50 * kSecond : time;
    reading.plant_ms = reading.time.ns / 1'000'000;
    reading.value = value;
    if (!is_clean && rng.below(200) == 0) reading.quality = static_cast<Quality>(1 + rng.below(2));
    if (reading.quality == Quality::kBad) reading.value = 0;
    store.append(id, reading).value();
    if (i % 40 == 39) store.flush().value();
  }
  store.flush().value();
}

bool is_near(double left, double right) {
  return std::abs(left - right) <= 1e-9 * (std::abs(left) + std::abs(right) + 1);
}

AggregateQuery random_question(Rng& rng) {
  AggregateQuery question;
  question.sensors = {kFlow.name};
  for (std::size_t i = 0; i < aggregate::kFunctions; ++i) {
    if (rng.below(2) == 0) question.functions.push_back(static_cast<aggregate::Function>(i));
  }
  question.functions.push_back(aggregate::Function::kTimeAverage2);
  question.from.ns = kBegin - 100 * kSecond + static_cast<std::int64_t>(rng.below(5'000 * kSecond));
  question.to.ns = question.from.ns + 1 + static_cast<std::int64_t>(rng.below(3'000 * kSecond));
  question.step_ns = 10 * kSecond + static_cast<std::int64_t>(rng.below(1'000 * kSecond));
  question.stepped = rng.below(2) == 0;
  question.any_quality = rng.below(3) == 0;
  return question;
}

/// Counts how many readings were not looked at.
class Counting final : public Store {
 public:
  explicit Counting(const Store& store) : store_(store) {}
  Result<SensorId> declare(const SensorInfo& /*info*/) override { return SensorId{}; }
  Result<void> append(SensorId /*id*/, const Reading& /*reading*/) override { return {}; }
  Result<void> append_event(const Event& /*event*/) override { return {}; }
  Result<void> append_progress(const std::map<SensorId, Progress>& /*all*/) override { return {}; }
  Result<void> withdraw(const Withdrawal& /*withdrawal*/) override { return {}; }
  std::int64_t withdrawn() const override { return 0; }
  std::future<Result<StoreDigest>> digest(HourPage /*page*/) override { return {}; }
  void adopt_horizon(DataClass /*which*/, WallTime /*horizon*/, std::uint64_t /*sum*/) override {}
  Result<void> flush() override { return {}; }
  SensorIds sensors_from(const std::string& first, std::size_t limit) const override {
    return store_.sensors_from(first, limit);
  }
  SensorState state(SensorId id) const override { return store_.state(id); }
  Result<void> visit_runs(SensorId id, WallTime from, WallTime to, const Offer& offer,
                          const Visitor& visitor) const override {
    const auto counted = [&](const ReadingRun& run) {
      const bool is_taken = offer(run);
      if (is_taken) in_runs += run.run.values.count;
      return is_taken;
    };
    return store_.visit_runs(id, from, to, offer ? Offer(counted) : offer, visitor);
  }
  Result<std::vector<Event>> events(WallTime from, WallTime to, const EventFilter& filter,
                                    std::size_t limit) const override {
    return store_.events(from, to, filter, limit);
  }
  mutable std::uint64_t in_runs = 0;

 private:
  const Store& store_;
};

}  // namespace

class TstSensorRuns : public QObject {
  Q_OBJECT
 private:
  QTemporaryDir folder_;
  std::unique_ptr<SqliteStore> filled(const char* name, std::uint64_t seed, bool is_clean) {
    auto store =
        SqliteStore::open({folder_.filePath(name).toStdString(), {}, kReadingsPerChunk}).value();
    fill(*store, seed, is_clean);
    return store;
  }

 private slots:
  void aggregatesAndPlots_fromHeaders_areThoseOfAllReadings_data() {
    QTest::addColumn<bool>("isClean");
    QTest::newRow("clean") << true;
    QTest::newRow("late and bad ones") << false;
  }
  void aggregatesAndPlots_fromHeaders_areThoseOfAllReadings() {
    QFETCH(bool, isClean);
    const auto store = filled(isClean ? "clean.db" : "dirty.db", 5, isClean);
    const Counting fast(*store);
    MemoryStore slow;
    fill(slow, 5, isClean);
    Rng rng(11);
    for (int round = 0; round < 300; ++round) {
      const AggregateQuery question = random_question(rng);
      const auto found = ask(fast, question).value().values;
      const auto expected = ask(slow, question).value().values;
      QCOMPARE(found.size(), expected.size());
      for (std::size_t i = 0; i < found.size(); ++i) {
        aggregate::Value same = found[i];
        same.value = expected[i].value;
        const auto function = question.functions[i % question.functions.size()];
        QVERIFY2(same == expected[i] && found[i].value.has_value() == same.value.has_value() &&
                     is_near(found[i].value.value_or(0), same.value.value_or(0)),
                 std::string(aggregate::name_of(function)).c_str());
      }
      const WindowQuery window{kFlow.name, question.to, question.to.ns - question.from.ns,
                               1 + rng.below(50)};
      QVERIFY(ask(fast, window).value().points == ask(slow, window).value().points);
    }
    QVERIFY(fast.in_runs > 100'000);
  }
};

QTEST_GUILESS_MAIN(TstSensorRuns)
#include "tst_sensor_runs.moc"
