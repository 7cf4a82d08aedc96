// Goal: listings and lookups return each sensor once, under its current name, and their cost does
//   not depend on how many other sensors the plant has.
// Method: generated stores with renamed, rescaled and removed sensors, behind a view that counts
//   the names it returns.
#include <QTest>

#include "platform/base/rng.h"
#include "sensors/app/query_service.h"
#include "sensors/store/limits.h"
#include "sensors/store/memory_store.h"

using namespace cohort;
using namespace cohort::sensors;

namespace {

/// A view of a store that counts the sensor names copied out of it.
class NameCounter final : public StoreView {
 public:
  explicit NameCounter(const StoreView& store) : store_(store) {}

  SensorIds sensors_from(const std::string& first, std::size_t limit) const override {
    SensorIds sensors = store_.sensors_from(first, limit);
    count_ += sensors.size();
    return sensors;
  }
  SensorState state(SensorId sensor) const override { return store_.state(sensor); }
  Result<void> visit_runs(SensorId sensor, WallTime from, WallTime to, const Offer& offer,
                          const Visitor& visitor) const override {
    return store_.visit_runs(sensor, from, to, offer, visitor);
  }
  Result<std::vector<Event>> events(WallTime from, WallTime to, const EventFilter& filter,
                                    std::size_t limit) const override {
    return store_.events(from, to, filter, limit);
  }

  std::size_t count() const { return count_; }

 private:
  const StoreView& store_;
  mutable std::size_t count_ = 0;
};

SensorInfo rig_sensor(std::uint64_t number) {
  return {"Rig.c" + std::to_string(number), "Rig", "flow", "sccm"};
}

/// Reads all pages of the listing, as a client does.
std::vector<std::string> list_names(const StoreView& store) {
  std::vector<std::string> names;
  ListingQuery query;
  for (bool more = true; more;) {
    const ListAnswer page = ask(store, query).value();
    for (const ListedSensor& sensor : page.sensors) names.push_back(sensor.info.name);
    more = query.go_on(page);
  }
  return names;
}

/// Renames, rescales and removes some of the first `count` rig sensors. New names are taken from
/// twice that range, so that some of them displace another sensor's name.
void change_sensors(Intake& intake, std::uint64_t count, Rng& random) {
  SensorRegister changes;
  std::vector<std::string> removed;
  for (std::uint64_t number = 0; number < count; ++number) {
    const SensorInfo sensor = rig_sensor(number);
    if (random.chance(0.1)) {
      // The register refuses a name that it has already assigned.
      static_cast<void>(changes.rename(sensor, rig_sensor(random.below(2 * count)).name));
    } else if (random.chance(0.1)) {
      changes.rescale(sensor, {.from = {1}, .stored_as = {}, .unit = "slm"}).value();
    } else if (random.chance(0.3)) {
      removed.push_back(sensor.name);
    }
  }
  for (const auto& [source, sensor] : changes.sensors()) {
    intake.know(sensor.stored(sensor.scales.back())).value();
  }
  intake.set_register(std::move(changes));
  intake.remove_sensors(removed);
}

}  // namespace

class TstSensorListing : public QObject {
  Q_OBJECT

 private slots:
  void changedSensors_areListedAndFoundUnderTheirCurrentNames() {
    constexpr std::uint64_t kCount = 3 * sensors::limits::kSensorsPerPage;
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
      Rng random(seed);
      MemoryStore store;
      Intake intake(store);
      for (std::uint64_t i = 0; i < kCount; ++i) intake.know(rig_sensor(i)).value();
      change_sensors(intake, kCount, random);

      SensorIds expected;
      for (const auto& [stored_as, id] : store.sensors()) {
        if (!intake.is_removed(stored_as))
          expected[intake.sensor_register().name_of(stored_as)] = id;
      }
      QVERIFY(expected.size() < store.sensors().size());
      const CalledStore called(store, intake);
      QVERIFY(called.sensors() == expected);
      std::vector<std::string> names;
      for (const auto& [name, id] : expected) {
        names.push_back(name);
        QVERIFY2(called.find(name).value() == id, name.c_str());
      }
      QVERIFY(list_names(called) == names);
      for (const auto& [name, id] : store.sensors()) {
        QCOMPARE(called.find(name).has_value(), expected.contains(name));
      }
    }
  }

  void largePlant_isListedInLinearTime_andALookupReadsOneName() {
    constexpr std::size_t kCount = 16 * sensors::limits::kSensorsPerPage;
    MemoryStore store;
    Intake intake(store);
    intake.use_revised_texts();
    for (std::size_t i = 0; i < kCount; ++i) intake.know(rig_sensor(i)).value();
    const NameCounter counter(store);
    const CalledStore called(counter, intake);

    QVERIFY(called.find("Rig.c1000").has_value());
    QCOMPARE(counter.count(), std::size_t{1});
    QCOMPARE(list_names(called).size(), kCount);
    QCOMPARE_LT(counter.count(), 2 * kCount);
  }
};

QTEST_GUILESS_MAIN(TstSensorListing)
#include "tst_sensor_listing.moc"
