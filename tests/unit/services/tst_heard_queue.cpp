// Goal: readings that cannot be forwarded are reported as gaps. Method: fill the queue directly.
#include <QTest>

#include "services/running/station_service/pending_readings.h"

using namespace cohort;
using sensors::ForwardedReadings;
using sensors::LostReadings;
using sensors::StationReading;
using services::station_service::PendingReadings;

namespace {

/// Returns readings spaced one nanosecond apart.
std::vector<StationReading> readings(const std::string& sensor, std::int64_t from,
                                     std::size_t count) {
  std::vector<StationReading> all(count);
  for (StationReading& each : all) {
    each.station = "T1";
    each.sensor = sensor;
    each.time = WallTime{from++};
    each.time_error_ns = 1;
  }
  return all;
}

ForwardedReadings taken(PendingReadings& queue) {
  ForwardedReadings batch;
  queue.take(batch);
  return batch;
}

}  // namespace

class TstPendingReadings : public QObject {
  Q_OBJECT
 private slots:
  void overlongUnit_isReportedAsLost_andTheRestIsDecodable() {
    std::vector<StationReading> all = readings("flow", 1, 3);
    all[0].unit.assign(sensors::limits::kUnitBytes, 'u');
    all[1].unit.assign(sensors::limits::kUnitBytes + 1, 'u');
    PendingReadings queue;
    queue.add(all);
    const auto batch = wire::from_message<ForwardedReadings>(wire::to_message(taken(queue)));
    QVERIFY(batch.has_value());
    QVERIFY(batch->readings == (std::vector{all[0], all[2]}));
    QCOMPARE(batch->lost.at(0).from.ns, 2);
  }

  void readings_areBatchedInOrder() {
    PendingReadings queue;
    queue.add(readings("flow", 1, sensors::limits::kBatchReadings + 5));
    const ForwardedReadings first = taken(queue);
    QCOMPARE(first.readings.size(), sensors::limits::kBatchReadings);
    QCOMPARE(first.readings.front().time.ns, std::int64_t{1});
    QVERIFY(first.lost.empty() && !queue.empty());
    QCOMPARE(taken(queue).readings.size(), std::size_t{5});
    QVERIFY(queue.empty());
    QCOMPARE(queue.lost(), std::uint64_t{0});
  }

  void overflow_dropsOldestAndReportsOneGap() {
    PendingReadings queue;
    queue.add(readings("flow", 1, 2));
    queue.add(readings("heat", 3, 1));
    queue.add(readings("flow", 4, PendingReadings::kMaxReadings));
    QCOMPARE(queue.lost(), std::uint64_t{3});
    const std::vector<LostReadings> expected{{"T1", "flow", WallTime{1}, WallTime{2}},
                                             {"T1", "heat", WallTime{3}, WallTime{3}}};
    const ForwardedReadings batch = taken(queue);
    QVERIFY(batch.lost == expected);
    QCOMPARE(batch.readings.front().time.ns, std::int64_t{4});
    QVERIFY(taken(queue).lost.empty());
  }

  void unsentBatch_isReportedAsGap() {
    PendingReadings queue;
    queue.add(readings("flow", 1, 3));
    const ForwardedReadings unsent = taken(queue);
    queue.mark_lost(unsent);
    queue.add(readings("flow", 9, 1));
    const ForwardedReadings batch = taken(queue);
    QVERIFY(batch.lost == (std::vector<LostReadings>{{"T1", "flow", WallTime{1}, WallTime{3}}}));
    QCOMPARE(queue.lost(), std::uint64_t{3});
  }

  void message_isReadBack() {
    PendingReadings queue;
    queue.add(readings("flow", 1, PendingReadings::kMaxReadings + 1));
    ForwardedReadings batch = taken(queue);
    batch.stations = {"T1"};
    const auto read = wire::from_message<ForwardedReadings>(wire::to_message(batch));
    QVERIFY(read.has_value());
    QVERIFY(*read == batch);
  }
};

QTEST_GUILESS_MAIN(TstPendingReadings)
#include "tst_heard_queue.moc"
