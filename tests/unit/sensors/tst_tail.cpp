// Goal: a tail returns exactly the readings that it was given, in the order of their times.
// Method: random appends and merges, compared with a sorted vector.
#include "sensors/adapters/tail.h"

#include <QtTest>
#include <algorithm>
#include <cmath>
#include <map>
#include <ranges>

#include "platform/base/rng.h"

using namespace cohort;
using namespace cohort::sensors;

namespace {

/// Returns a reading whose quality and errors are usually, but not always, the default ones.
Reading random_reading(Rng& rng, std::int64_t time_ns) {
  Reading reading{.time = {time_ns}, .plant_ms = 3 * time_ns, .value = rng.unit()};
  if (rng.unit() < 0.1) reading.time_error_ns = time_ns;
  if (rng.unit() < 0.1) reading.value_error = rng.unit();
  if (rng.unit() < 0.1) reading.quality = Quality::kBad;
  return reading;
}

}  // namespace

class TstTail : public QObject {
  Q_OBJECT

 private slots:
  void appendsAndMerges_keepEveryField() {
    Rng rng(1);
    Tail tail;
    std::vector<Reading> expected;
    for (std::int64_t time = 100; time < 3'000; time += 10) {
      tail.append(expected.emplace_back(random_reading(rng, time)));
      if (time % 100 != 0) continue;
      const std::vector late{random_reading(rng, time - 95), random_reading(rng, time - 5)};
      tail.merge(late);
      expected.insert(expected.end(), late.begin(), late.end());
    }
    std::ranges::sort(expected, {}, &Reading::time);
    QVERIFY(tail.read_all() == expected);
    for (auto first = expected.begin(); first + 3 < expected.end(); ++first) {
      QVERIFY(tail.read(first->time, first[2].time) == std::vector(first, first + 3));
      QVERIFY(tail.overlaps(first->time, first->time));
      QVERIFY(!tail.overlaps({first->time.ns + 1}, {first[1].time.ns - 1}));
    }
    QVERIFY(tail.read({200}, {100}).empty());
  }

  void mergesOfAnySizeAndPlace_keepEveryReading() {
    Rng rng(2);
    Tail tail;
    std::map<std::int64_t, Reading> by_time;
    for (int round = 0; round < 60; ++round) {
      const auto first = static_cast<std::int64_t>(rng.unit() * 20'000);
      const double density = rng.unit();
      std::vector<Reading> added;
      for (std::int64_t time = first; time < first + (1 << (round % 14)); ++time) {
        if (by_time.contains(time) || rng.unit() > density) continue;
        added.push_back(by_time[time] = random_reading(rng, time));
      }
      tail.merge(added);
      QCOMPARE(tail.size(), by_time.size());
      QVERIFY(std::ranges::equal(tail.read_all(), std::views::values(by_time)));
    }
    for (std::int64_t time = 0; time < 30'000; time += 7) {
      QCOMPARE(tail.overlaps({time}, {time}), by_time.contains(time));
      QCOMPARE(tail.ends_before({time}), by_time.rbegin()->first < time);
    }
  }

  void negativeZero_keepsItsSign() {
    Tail tail;
    for (std::int64_t time = 0; time < 200; ++time) {
      const double zero = time == 5 ? -0.0 : 0.0;
      tail.append({.time = {time}, .value = zero, .value_error = zero});
    }
    const std::vector<Reading> all = tail.read_all();
    QVERIFY(std::signbit(all[5].value) && std::signbit(all[5].value_error));
    QVERIFY(!std::signbit(all[4].value) && !std::signbit(all[6].value_error));
  }
};

QTEST_GUILESS_MAIN(TstTail)
#include "tst_tail.moc"
