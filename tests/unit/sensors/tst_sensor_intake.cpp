// Goal: what comes from stations is checked, counted, and interruptions become gaps.
// Method: one member of the group: its outbox, its intake, its store in memory; fed by hand.
#include "sensors/intake/intake.h"

#include <QTest>
#include <cmath>
#include <limits>

#include "sensors/intake/outbox.h"
#include "sensors/store/limits.h"
#include "sensors/store/memory_store.h"
#include "sensors/store/reading.h"

using namespace cohort;
using namespace cohort::sensors;

namespace {

const SensorInfo kFlow{"Ma.flow", "Ma", "flow", "l/min"};
const WallTime kNow{1'000'000'000'000};

Reading reading(std::int64_t time, double value = 1) {
  Reading made;
  made.time = WallTime{time};
  made.value = value;
  return made;
}

std::vector<Gap> all_gaps(const Store& store, const SensorInfo& info) {
  const SensorId id = store.sensors().at(info.name);
  return store.gaps(id, WallTime{0}, WallTime{sensors::limits::kTimeNs}, 100).value();
}

/// What is collected goes through the outbox and a batch's bytes, as it does in the group.
struct Member {
  explicit Member(Store& store) : intake(store) {
    intake.add_stations({"Ma", "Mb"});
    intake.take_view({self}).value();
    connected("Ma");
    connected("Mb");
  }
  void connected(const std::string& station) {
    outbox.connected(station);
    send();
  }
  void disconnected(const std::string& station) {
    outbox.disconnected(station, "the link to " + station + " was down");
    send();
  }
  Result<void> receive(const SensorInfo& info, const Reading& reading, WallTime now) {
    auto added = outbox.add(info, reading, now);
    send();
    return added;
  }
  void send() {
    while (!outbox.empty()) {
      intake.take(self, wire::unpack<Batch>(wire::pack(outbox.take(kNow))).value()).value();
    }
  }

  ProcessId self = ProcessId::make({SiteId{1}, Incarnation{1}}, 1);
  Outbox outbox;
  Intake intake;
};

}  // namespace

class TstSensorIntake : public QObject {
  Q_OBJECT
 private slots:
  void wording_changesOnlyWhenMarked_andJoinersAgree() {
    for (const bool marked : {false, true}) {
      MemoryStore store;
      Member first(store);
      QVERIFY(first.receive(kFlow, reading(5), kNow));
      const ProcessId second = ProcessId::make({SiteId{2}, Incarnation{1}}, 1);
      QVERIFY(first.intake.take_view({first.self, second}));
      if (marked) first.intake.use_revised_texts();
      MemoryStore joiner_store;
      Intake joiner(joiner_store);
      QVERIFY(joiner.decode_state(first.intake.encode_state()));

      Batch batch{WallTime{kNow.ns + 1}};
      batch.links.push_back({"Ma", true});
      batch.readings.push_back({kFlow.name, {reading(6)}});
      for (Intake* const intake : {&first.intake, &joiner}) {
        QVERIFY(intake->take_view({second}));
        QVERIFY(intake->take(second, batch));
      }
      QVERIFY(joiner.encode_state() == first.intake.encode_state());
      using Texts = std::set<std::string>;
      const Texts current{"the member at site 2 joined", "the member at site 1 left",
                          "the collector at site 1 was lost"};
      const Texts legacy{"the member at site 2 has come", "the member at site 1 has gone",
                         "the member at site 1 has gone that collected it"};
      for (const MemoryStore* const each : {&store, &joiner_store}) {
        Texts found{all_gaps(*each, kFlow).at(0).reason};
        const auto events = each->events(kNow, WallTime{kNow.ns + 2}, {}, 10).value();
        for (const Event& event : events) {
          if (event.to == batch.sent) found.insert(event.text);
        }
        QVERIFY(found == (marked ? current : legacy));
      }
    }
  }

  void reading_valueIsNoNumber_isKeptAsBadAndCounted_data() {
    QTest::addColumn<double>("value");
    QTest::addColumn<double>("error");
    const double nan = std::numeric_limits<double>::quiet_NaN();
    const double infinite = std::numeric_limits<double>::infinity();
    QTest::newRow("not a number") << nan << 0.0;
    QTest::newRow("infinite") << infinite << 0.0;
    QTest::newRow("negative infinite") << -infinite << 0.0;
    QTest::newRow("error not a number") << 1.0 << nan;
    QTest::newRow("error infinite") << 1.0 << infinite;
    QTest::newRow("error negative") << 1.0 << -0.1;
  }
  void reading_valueIsNoNumber_isKeptAsBadAndCounted() {
    QFETCH(double, value);
    QFETCH(double, error);
    MemoryStore store;
    Member member(store);
    Reading bad = reading(5, value);
    bad.value_error = error;
    QVERIFY(member.receive(kFlow, bad, kNow).has_value());
    QCOMPARE(member.outbox.counters().bad, 1u);
    const SensorState state = store.state(store.sensors().at(kFlow.name));
    QCOMPARE(state.bad, 1u);
    QCOMPARE(state.newest->quality, Quality::kBad);
    QVERIFY(std::isfinite(state.newest->value) && std::isfinite(state.newest->value_error));
  }

  void reading_timeOrErrorAbsurd_isRefusedAndCounted_data() {
    QTest::addColumn<qint64>("time");
    QTest::addColumn<qint64>("error");
    QTest::addColumn<bool>("accepted");
    const qint64 latest = sensors::limits::kTimeNs;
    const qint64 widest = sensors::limits::kTimeErrorNs;
    QTest::newRow("1970") << qint64{0} << qint64{0} << true;
    QTest::newRow("before 1970") << qint64{-1} << qint64{0} << false;
    QTest::newRow("2100") << latest << qint64{0} << true;
    QTest::newRow("after 2100") << latest + 1 << qint64{0} << false;
    QTest::newRow("largest error") << qint64{5} << widest << true;
    QTest::newRow("larger error") << qint64{5} << widest + 1 << false;
    QTest::newRow("negative error") << qint64{5} << qint64{-1} << false;
  }
  void reading_timeOrErrorAbsurd_isRefusedAndCounted() {
    QFETCH(qint64, time);
    QFETCH(qint64, error);
    QFETCH(bool, accepted);
    MemoryStore store;
    Member member(store);
    Reading odd = reading(time);
    odd.time_error_ns = error;
    const auto received = member.receive(kFlow, odd, kNow);
    QCOMPARE(received.has_value(), accepted);
    if (!accepted) QCOMPARE(received.error().code, Errc::kInvalidArgument);
    QCOMPARE(member.outbox.counters().refused, accepted ? 0u : 1u);
  }

  void reading_twiceTheSame_isSentOnce() {
    MemoryStore store;
    Member member(store);
    for (int times = 0; times < 2; ++times) {
      QVERIFY(member.receive(kFlow, reading(5), kNow).has_value());
    }
    const SensorState state = store.state(store.sensors().at(kFlow.name));
    QCOMPARE(state.readings, 1u);
    QCOMPARE(state.duplicates, 0u);
    QCOMPARE(member.outbox.counters().refused, 0u);
  }

  /// Members that were there have the first one: one that missed it must not get the second.
  void secondValue_ofOneMoment_isRefusedByWhoeverCollects() {
    MemoryStore store;
    MemoryStore store_of_a_late_member;
    Member member(store);
    Member late(store_of_a_late_member);
    QVERIFY(member.receive(kFlow, reading(5, 1.0), kNow).has_value());
    const auto second = member.outbox.add(kFlow, reading(5, 2.0), kNow);
    QVERIFY(!second);
    QCOMPARE(second.error().code, Errc::kInvalidArgument);
    QCOMPARE(member.outbox.counters().refused, 1u);
    late.intake.take(member.self, member.outbox.take(kNow)).value();
    QVERIFY(!store_of_a_late_member.sensors().contains(kFlow.name));
  }

  void equipment_thatSaysAnotherUnit_leavesAGapAndAnEvent() {
    MemoryStore store;
    Member member(store);
    SensorInfo other = kFlow;
    other.unit = "l/h";
    member.receive(kFlow, reading(5), kNow).value();
    member.receive(other, reading(6), kNow).value();
    member.receive(other, reading(7), kNow).value();
    QCOMPARE(all_gaps(store, kFlow),
             (std::vector<Gap>{{{5}, {6}, "the equipment says l/h now, not l/min"}}));
    const EventFilter filter{.kinds = {EventKind::kUnitChange}};
    QCOMPARE(store.events({0}, {sensors::limits::kTimeNs}, filter, 9).value().size(),
             std::size_t{1});
  }

  void reading_outOfOrder_isSortedInAndCounted() {
    MemoryStore store;
    Member member(store);
    for (std::int64_t time : {10, 30, 20}) {
      QVERIFY(member.receive(kFlow, reading(time), kNow).has_value());
    }
    QCOMPARE(member.intake.counters().late, 1u);
    std::vector<std::int64_t> times;
    const SensorId id = store.sensors().at(kFlow.name);
    store
        .visit(id, WallTime{0}, WallTime{100},
               [&](const Reading& each) {
                 times.push_back(each.time.ns);
                 return true;
               })
        .value();
    QCOMPARE(times, (std::vector<std::int64_t>{10, 20, 30}));
    QCOMPARE(store.state(id).newest->time.ns, 30);
  }

  void reading_clockAhead_isKeptAndCounted() {
    MemoryStore store;
    Member member(store);
    QVERIFY(member.receive(kFlow, reading(kNow.ns + sensors::limits::kAheadNs), kNow).has_value());
    QCOMPARE(member.outbox.counters().ahead, 0u);
    QVERIFY(
        member.receive(kFlow, reading(kNow.ns + sensors::limits::kAheadNs + 1), kNow).has_value());
    QCOMPARE(member.outbox.counters().ahead, 1u);
  }

  void link_downAndUpAgain_leavesOneGap() {
    MemoryStore store;
    Member member(store);
    member.connected("Ma");
    QVERIFY(member.intake.is_connected("Ma"));
    QVERIFY(member.receive(kFlow, reading(10), kNow).has_value());
    member.disconnected("Ma");
    member.disconnected("Ma");
    QVERIFY(!member.intake.is_connected("Ma"));
    member.connected("Ma");
    QVERIFY(member.receive(kFlow, reading(50), kNow).has_value());
    QVERIFY(member.receive(kFlow, reading(60), kNow).has_value());
    const std::vector<Gap> gaps = all_gaps(store, kFlow);
    QCOMPARE(gaps.size(), 1u);
    QCOMPARE(gaps.front().from.ns, 10);
    QCOMPARE(gaps.front().to.ns, 50);
    QVERIFY(gaps.front().reason.find("Ma") != std::string::npos);
  }

  void link_ofAnotherStation_leavesNoGap() {
    MemoryStore store;
    Member member(store);
    member.connected("Ma");
    member.connected("Mb");
    QVERIFY(member.receive(kFlow, reading(10), kNow).has_value());
    member.disconnected("Mb");
    member.connected("Mb");
    QVERIFY(member.receive(kFlow, reading(20), kNow).has_value());
    QVERIFY(all_gaps(store, kFlow).empty());
  }

  void program_startedAgain_recordsWhatItMissed() {
    MemoryStore store;
    {
      Member first(store);
      QVERIFY(first.receive(kFlow, reading(10), kNow).has_value());
    }
    Member second(store);
    QVERIFY(second.receive(kFlow, reading(90), kNow).has_value());
    const std::vector<Gap> gaps = all_gaps(store, kFlow);
    QCOMPARE(gaps.size(), 1u);
    QCOMPARE(gaps.front().from.ns, 10);
    QCOMPARE(gaps.front().to.ns, 90);
  }

  void manySensors_needLevel4_andAllFollowTheirStation() {
    MemoryStore store;
    Member member(store);
    for (int i = 0; i < 1024; ++i) {
      member.outbox.add({"s" + std::to_string(i), "Ma", "flow", "l/min"}, reading(1), kNow).value();
    }
    while (!member.outbox.empty()) member.send();
    QCOMPARE(member.intake.know(kFlow).error().code, Errc::kLimit);
    member.intake.use_revised_texts();
    QVERIFY(member.intake.know(kFlow).has_value());
    member.outbox.disconnected("Ma", "cable");
    member.send();
    for (const auto& [name, id] : store.sensors()) {
      const auto [mark, halted, newest] = store.state(id).progress.value();
      QCOMPARE(halted, "cable");
    }
  }

  void sensors_beyondTheLimit_areRefusedAndTheOthersGoOn() {
    MemoryStore store;
    Member member(store);
    member.intake.use_revised_texts();
    for (std::size_t i = 0; i < sensors::limits::kSensors; ++i) {
      const SensorInfo info{"s" + std::to_string(i), "Ma", "flow", "l/min"};
      QVERIFY(member.outbox.add(info, reading(1), kNow).has_value());
    }
    while (!member.outbox.empty()) member.send();
    QVERIFY(!member.receive(kFlow, reading(1), kNow));
    QCOMPARE(member.outbox.counters().refused, 1u);
    // Another member, which collects no more than this one sensor, does not know that.
    Member other(store);
    QVERIFY(other.receive(kFlow, reading(1), kNow).has_value());
    QCOMPARE(other.intake.counters().refused, 1u);
    QVERIFY(!store.sensors().contains(kFlow.name));
    const SensorInfo known{"s0", "Ma", "flow", "l/min"};
    QVERIFY(member.receive(known, reading(2), kNow).has_value());
  }

  void description_malformed_isRefused() {
    SensorInfo info = kFlow;
    QVERIFY(check_info(info).has_value());
    info.unit = std::string(sensors::limits::kUnitBytes, 'u');
    QVERIFY(check_info(info).has_value());
    info.unit += 'u';
    QVERIFY(!check_info(info));
    info = kFlow;
    info.name.clear();
    QVERIFY(!check_info(info));
    info.name = std::string(65, 'n');
    QVERIFY(!check_info(info));
  }

  void reason_tooLong_isCutBetweenCharacters() {
    const std::string cut = clipped_reason("x" + std::string(40, '\xc2') + std::string(40, '\xb0'));
    QVERIFY(cut.size() <= sensors::limits::kReasonBytes);
    std::string degrees;
    for (int i = 0; i < 60; ++i) degrees += "°";
    QCOMPARE(clipped_reason("x" + degrees).size(), sensors::limits::kReasonBytes - 1);
    QCOMPARE(clipped_reason("short"), std::string("short"));
  }
};

QTEST_GUILESS_MAIN(TstSensorIntake)
#include "tst_sensor_intake.moc"
