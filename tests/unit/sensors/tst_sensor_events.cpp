// Goal: events are in one line of time with the readings, whichever store keeps them.
// Method: the same rounds with the store in memory and with SQLite files in a temporary folder.
#include <QTemporaryDir>
#include <QTest>
#include <cmath>

#include "sensors/adapters/sqlite_store.h"
#include "sensors/store/limits.h"
#include "sensors/store/memory_store.h"

using namespace cohort;
using namespace cohort::sensors;

namespace {

const SensorInfo kFlow{"Ma.flow", "Ma", "flow", "l/min"};
const SensorInfo kPressure{"Mb.pressure", "Mb", "pressure", "Pa"};

Event event_of(std::int64_t from, std::int64_t to, EventKind kind, const char* sensor,
               const char* text) {
  Event made{{from}, {to}, kind};
  made.sensor = sensor;
  made.text = text;
  return made;
}

std::vector<std::string> texts(const Store& store, std::int64_t from, std::int64_t to,
                               const EventFilter& filter = {}, std::size_t limit = 100) {
  std::vector<std::string> found;
  for (const Event& each : store.events({from}, {to}, filter, limit).value()) {
    found.push_back(each.text);
  }
  return found;
}

using Texts = std::vector<std::string>;

}  // namespace

class TstSensorEvents : public QObject {
  Q_OBJECT
 private:
  QTemporaryDir folder_;
  std::unique_ptr<Store> open(bool on_disk) const {
    if (!on_disk) return std::make_unique<MemoryStore>();
    static int files = 0;
    const QString name = QString("events%1.db").arg(++files);
    return SqliteStore::open({folder_.filePath(name).toStdString()}).value();
  }
  static void both() {
    QTest::addColumn<bool>("onDisk");
    QTest::newRow("memory") << false;
    QTest::newRow("SQLite") << true;
  }

 private slots:
  void events_areFoundByTimeKindStationAndSensor_data() { both(); }
  void events_areFoundByTimeKindStationAndSensor() {
    QFETCH(bool, onDisk);
    const auto store = open(onDisk);
    store->declare(kFlow).value();
    const SensorId pressure = store->declare(kPressure).value();
    store->append_event(event_of(50, 60, EventKind::kAlarm, "Ma.flow", "high")).value();
    store->append_event(event_of(10, 90, EventKind::kAnnotation, "", "a visit")).value();
    store->append_event(event_of(50, 50, EventKind::kAnnotation, "Ma.flow", "cleaned")).value();
    Event of_station = event_of(70, 70, EventKind::kAnnotation, "", "door open");
    of_station.station = "Mb";
    store->append_event(of_station).value();
    store->append_gap(pressure, {{20}, {30}, "down"}).value();
    store->flush().value();

    QVERIFY((texts(*store, 0, 100) == Texts{"a visit", "down", "high", "cleaned", "door open"}));
    QVERIFY((texts(*store, 0, 100, {}, 2) == Texts{"a visit", "down"}));
    QVERIFY((texts(*store, 60, 69) == Texts{"a visit", "high"}));
    QVERIFY((texts(*store, 91, 100) == Texts{}));
    const std::vector<EventKind> kinds{EventKind::kAlarm, EventKind::kGap};
    QVERIFY((texts(*store, 0, 100, {.kinds = kinds}) == Texts{"down", "high"}));
    QVERIFY((texts(*store, 0, 100, {.station = "Mb"}) == Texts{"down", "door open"}));
    QVERIFY((texts(*store, 0, 100, {.sensor = "Ma.flow"}) == Texts{"high", "cleaned"}));
    QVERIFY((texts(*store, 0, 100, {.sensor = "nobody"}) == Texts{}));
    QVERIFY(
        (store->gaps(pressure, {0}, {100}, 5).value() == std::vector<Gap>{{{20}, {30}, "down"}}));
  }

  void eventWithMinusZero_isKeptAsZeroByEveryStore_data() { both(); }
  void eventWithMinusZero_isKeptAsZeroByEveryStore() {
    QFETCH(bool, onDisk);
    const auto store = open(onDisk);
    store->declare(kFlow).value();
    Event correction = event_of(5, 5, EventKind::kCorrection, "Ma.flow", "the valve was shut");
    correction.value = -0.0;
    store->append_event(correction).value();
    store->flush().value();
    const auto kept = store->events({0}, {10}, {}, 5).value();
    QCOMPARE(kept.size(), std::size_t{1});
    QVERIFY(!std::signbit(kept.front().value.value_or(-1)));
  }

  void event_addedAgain_isThereOnce_data() { both(); }
  void event_addedAgain_isThereOnce() {
    QFETCH(bool, onDisk);
    const auto store = open(onDisk);
    store->declare(kFlow).value();
    Event correction = event_of(5, 5, EventKind::kCorrection, "Ma.flow", "the valve was shut");
    correction.who = "anna";
    correction.value = 0.5;
    for (int i = 0; i < 3; ++i) store->append_event(correction).value();
    store->append_event(event_of(5, 5, EventKind::kAnnotation, "", "once")).value();
    store->append_event(event_of(5, 5, EventKind::kAnnotation, "", "once")).value();
    store->flush().value();
    const auto found = store->events({0}, {10}, {}, 10).value();
    QCOMPARE(found.size(), std::size_t{2});
    correction.station = "Ma";  // of its sensor
    QVERIFY(found[0] == correction);
    correction.value = 0.25;
    store->append_event(correction).value();
    store->flush().value();
    QCOMPARE(store->events({0}, {10}, {}, 10).value().size(), std::size_t{3});
  }

  void event_thatMakesNoSense_isRefused_data() { both(); }
  void event_thatMakesNoSense_isRefused() {
    QFETCH(bool, onDisk);
    const auto store = open(onDisk);
    store->declare(kFlow).value();
    const auto refused = [&](const Event& wrong) {
      const auto added = store->append_event(wrong);
      return !added && added.error().code == Errc::kInvalidArgument;
    };
    const EventKind note = EventKind::kAnnotation;
    QVERIFY(refused(event_of(10, 9, note, "", "ends before it begins")));
    QVERIFY(refused(event_of(-1, 9, note, "", "before 1970")));
    QVERIFY(refused(event_of(1, sensors::limits::kTimeNs + 1, note, "", "after 2100")));
    QVERIFY(refused(event_of(1, 2, note, "Ma.none", "of no sensor that there is")));
    QVERIFY(refused(event_of(1, 2, EventKind::kGap, "", "a gap of no sensor")));
    QVERIFY(refused(event_of(1, 2, static_cast<EventKind>(kEventKinds), "", "an unknown kind")));
    Event wrong = event_of(1, 2, note, "", "a value that is none");
    wrong.value = std::numeric_limits<double>::quiet_NaN();
    QVERIFY(refused(wrong));
    const std::string longest(sensors::limits::kEventTextBytes, 'x');
    QVERIFY(store->append_event(event_of(1, 2, note, "", longest.c_str())).has_value());
    QVERIFY(refused(event_of(1, 2, note, "", (longest + "x").c_str())));
  }

  void eventsBeyondTheLimit_expireOldestFirst_andExpiredGapsStayIncomplete() {
    SqliteOptions options{folder_.filePath("full.db").toStdString()};
    options.limits.results.max_items = 100;
    const auto store = SqliteStore::open(options).value();
    const SensorId flow = store->declare(kFlow).value();
    for (std::int64_t hour = 300; hour > 0; --hour) {
      const Result<void> added =
          store->append_gap(flow, {{hour * kHourNs}, {hour * kHourNs}, "down"});
      QVERIFY(!is_broken(added));
    }
    store->flush().value();
    const auto gaps = store->gaps(flow, {0}, {sensors::limits::kTimeNs}, 1'000).value();
    const std::int64_t kept = std::ssize(gaps) - 1;
    QVERIFY(kept >= 80 && kept <= 100);
    QCOMPARE(gaps.at(1).from.ns, (301 - kept) * kHourNs);
    QCOMPARE(gaps.front().reason, std::string(kExpiredReason));
    QVERIFY(gaps.front().to.ns > (300 - kept) * kHourNs);
  }

  void kinds_haveNamesOfTheirOwn() {
    for (std::size_t i = 0; i < kEventKinds; ++i) {
      const auto kind = static_cast<EventKind>(i);
      QVERIFY(event_kind_of(to_string(kind)) == kind);
    }
    QVERIFY(!event_kind_of("party"));
  }
};

QTEST_GUILESS_MAIN(TstSensorEvents)
#include "tst_sensor_events.moc"
