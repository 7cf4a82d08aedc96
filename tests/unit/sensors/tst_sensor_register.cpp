// Goal: each sensor has one name for people and one for the store, whatever is renamed in which
//   order, and readings are stored by the scale of their time.
// Method: changes of a register by hand; batches as the equipment sends them.
#include "sensors/catalogue/sensor_register.h"

#include <QTest>

#include "sensors/store/limits.h"

using namespace cohort;
using namespace cohort::sensors;

namespace {

SensorInfo info(const std::string& name, const std::string& unit = "°C") {
  return {name, "Ma", "temperature", unit};
}

Scale scale(std::int64_t from, const std::string& unit, double factor = 1, double offset = 0) {
  return {{from}, "", unit, factor, offset};
}

Batch batch_of(const std::string& sensor, const std::vector<std::int64_t>& times) {
  Batch batch{WallTime{100}};
  batch.readings.push_back({sensor, {}});
  for (const std::int64_t time : times) {
    Reading& reading = batch.readings.back().readings.emplace_back();
    reading.time.ns = time;
    reading.value = 20;
    reading.value_error = 0.5;
  }
  return batch;
}

bool is_refused(const Result<void>& done) {
  return !done && done.error().code == Errc::kInvalidArgument;
}

}  // namespace

class TstSensorRegister : public QObject {
  Q_OBJECT
 private slots:
  void names_thatAreSwapped_areEachFound() {
    SensorRegister sensors;
    sensors.rename(info("a"), "x").value();
    sensors.rename(info("b"), "a").value();
    QVERIFY(is_refused(sensors.rename(info("x"), "a")));
    sensors.rename(info("x"), "b").value();
    QCOMPARE(sensors.stored_as("a"), std::string("b"));
    QCOMPARE(sensors.stored_as("b"), std::string("a"));
    QCOMPARE(sensors.name_of("a"), std::string("b"));
    QCOMPARE(sensors.name_of("b"), std::string("a"));
  }

  void equipment_thatComesWithAGivenName_isMarked_andCanBeRenamed() {
    SensorRegister sensors;
    sensors.rename(info("a"), "b").value();
    QCOMPARE(sensors.name_of("b"), std::string("b [equipment]"));
    QCOMPARE(sensors.stored_as("b [equipment]"), std::string("b"));
    sensors.rename(info("b [equipment]"), "c").value();
    QCOMPARE(sensors.name_of("b"), std::string("c"));
    QCOMPARE(sensors.stored_as("b"), std::string("a"));
  }

  void scale_countsFromItsMoment_andAnotherUnitIsAnotherSensorOfTheStore() {
    SensorRegister sensors;
    sensors.rescale(info("t"), scale(10, "K", 1, 273)).value();
    sensors.rescale(info("t"), scale(20, "K", 2, 273)).value();
    sensors.rescale(info("t"), scale(30, "°C")).value();
    const Batch stored = sensors.stored(batch_of("t", {9, 10, 20, 30}));
    QCOMPARE(stored.readings.size(), std::size_t{3});
    QCOMPARE(stored.readings[0].sensor, std::string("t"));
    QCOMPARE(stored.readings[1].sensor, std::string("t [K]"));
    QCOMPARE(stored.readings[1].readings[0].value, 293.0);
    QCOMPARE(stored.readings[1].readings[1].value, 313.0);
    QCOMPARE(stored.readings[1].readings[1].value_error, 1.0);
    QCOMPARE(stored.readings[2].sensor, std::string("t"));
    QCOMPARE(sensors.stored_as("t", WallTime{25}), std::string("t [K]"));
    QCOMPARE(sensors.name_of("t [K]"), std::string("t [K]"));
    QCOMPARE(sensors.stored_in("t", "K"), std::string("t [K]"));
    QVERIFY(is_refused(sensors.rename(info("t [K]"), "u")));
    QVERIFY(is_refused(sensors.rescale(info("t"), scale(40, "K", 0))));
  }

  void scale_ofAClockThatWasAhead_countsAllTheSame() {
    constexpr std::int64_t kHour = 3'600'000'000'000;
    SensorRegister sensors;
    sensors.rescale(info("t"), scale(2 * kHour, "K", 1, 273)).value();
    // The clock has been set right: what comes is dated before the change, and sent before it.
    QCOMPARE(sensors.stored(batch_of("t", {50})).readings[0].sensor, std::string("t [K]"));
    // From the next change on both have their place.
    sensors.rescale(info("t"), scale(60, "K", 2, 273)).value();
    const Batch stored = sensors.stored(batch_of("t", {59, 61}));
    QCOMPARE(stored.readings.front().sensor, std::string("t"));
    QCOMPARE(stored.readings.back().readings.back().value, 313.0);
    QCOMPARE(sensors.stored_as("t", WallTime{61}), std::string("t [K]"));
  }

  void sensor_thatIsRetired_isNotStored_butKeepsItsName() {
    SensorRegister sensors;
    sensors.retire(info("t"), true).value();
    QVERIFY(sensors.stored(batch_of("t", {1})).readings.empty());
    QVERIFY(is_refused(sensors.add(info("t"))));
    sensors.retire(info("t"), false).value();
    QCOMPARE(sensors.stored(batch_of("t", {1})), batch_of("t", {1}));
  }

  void limits_areKept_andOneMoreIsRefused() {
    SensorRegister sensors;
    const std::string longest(sensors::limits::kGivenNameBytes, 'n');
    sensors.rename(info("t"), longest).value();
    QVERIFY(is_refused(sensors.rename(info("t"), longest + "n")));
    QVERIFY(is_refused(sensors.rename(info("t"), "")));
    // So many scales of few units: the oldest go. So many units: no other one is taken.
    for (std::int64_t i = 1; i <= 100; ++i) {
      sensors.rescale(info("t"), scale(i, i % 2 == 0 ? "K" : "F")).value();
    }
    QCOMPARE(sensors.find("t")->scales.size(), sensors::limits::kScales);
    for (std::size_t i = 3; i < sensors::limits::kScales; ++i) {
      sensors.rescale(info("t"), scale(200, "u" + std::to_string(i))).value();
    }
    QCOMPARE(sensors.rescale(info("t"), scale(200, "one more")).error().code, Errc::kLimit);
    QCOMPARE(sensors.stored_in(longest, "°C"), std::string("t"));
    for (std::size_t i = 1; i < sensors::limits::kMaxRegisteredSensors; ++i) {
      sensors.add(info("s" + std::to_string(i))).value();
    }
    QCOMPARE(sensors.add(info("one more")).error().code, Errc::kLimit);
  }

  void register_asBytes_isTheSame() {
    SensorRegister sensors;
    sensors.rename(info("t"), "u").value();
    sensors.rescale(info("u"), scale(10, "K", 1, 273)).value();
    sensors.retire(info("v"), true).value();
    const Derivation mean{Derivation::Function::kMean, {{"t [K]", 1}, {"v", 1}}};
    sensors.add(info("m"), mean).value();
    const auto read = wire::unpack<SensorRegister>(wire::pack(sensors)).value();
    QVERIFY(read.sensors() == sensors.sensors());
    QCOMPARE(read.stored_as("u"), std::string("t [K]"));
    QCOMPARE(read.derived_from("t [K]").size(), std::size_t{1});
  }
};

QTEST_GUILESS_MAIN(TstSensorRegister)
#include "tst_sensor_register.moc"
