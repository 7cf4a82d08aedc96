// Goal: plant time advances steadily despite clock steps and driver changes. Method: randomly step
// the host clocks of three members and change the driver.
#include "services/running/scheduling/driver/steady_time.h"

#include <QtTest>
#include <array>

#include "platform/base/rng.h"

using namespace cohort;
using namespace cohort::services::scheduling;
using stations::PlantClock;
using stations::PlantTime;

namespace {

constexpr std::int64_t kSecond = 1'000'000'000;
constexpr std::int64_t kStart = 1'800'000'000 * kSecond;

}  // namespace

class TstSteadyTime : public QObject {
  Q_OBJECT
 private slots:
  void time_advancesAcrossClockStepsAndFailovers() {
    for (std::uint64_t seed = 1; seed <= 100; ++seed) {
      Rng random(seed);
      const double factor = random.chance(0.5) ? 1 : 60;
      const PlantClock clock(WallTime{kStart}, 1'000, factor);
      std::array<SteadyTime, 3> members;
      std::array<std::int64_t, 3> off{};
      PlantTime book = 1'000;
      std::size_t leader = 0;
      for (int tick = 0; tick < 6'000; ++tick) {  // Simulate ten minutes.
        const std::int64_t local = tick * kSecond / 10;
        if (random.chance(0.002)) leader = random.below(3);
        // The driver's clock only jumps backward. The other clocks jump in either direction.
        if (random.chance(0.01)) {
          const std::size_t which = random.below(3);
          const auto by = static_cast<std::int64_t>(random.below(10'000)) * kSecond;
          off[which] += which == leader || random.chance(0.5) ? -by : by;
        }
        PlantTime handed_in = book;
        for (std::size_t i = 0; i < 3; ++i) {
          const SteadyTime::Readings readings{WallTime{kStart + local + off[i]},
                                              MonotonicTime(Duration(local)), book, i == leader};
          const PlantTime now = members[i].update(clock, readings);
          if (i == leader) handed_in = now;
        }
        if (tick % 10 == 0) book = std::max(book, handed_in);
        const double passed_s = static_cast<double>(book - 1'000) / 1'000 / factor;
        const double true_s = static_cast<double>(local) / static_cast<double>(kSecond);
        // Each failover may shift the time by up to the tolerated skew.
        QVERIFY2(std::abs(passed_s - true_s) < 60,
                 qPrintable(QString("seed %1, %2 s, not %3").arg(seed).arg(passed_s).arg(true_s)));
      }
    }
  }

  void reopenedPlant_usesItsNewClock() {
    SteadyTime time;
    const auto update = [&time](const PlantClock& clock, std::int64_t wall_s, std::int64_t now_s) {
      return time.update(clock,
                         {WallTime{wall_s * kSecond}, MonotonicTime(seconds(now_s)), 0, true});
    };
    const PlantClock first(WallTime{100 * kSecond}, 0, 1);
    QCOMPARE(update(first, 110, 10), PlantTime{10'000});
    QCOMPARE(update(first, 50, 11), PlantTime{11'000});
    QCOMPARE(time.at(first, WallTime{49 * kSecond}), PlantTime{10'000});
    const PlantClock second(WallTime{60 * kSecond}, 11'000, 1);
    QCOMPARE(update(second, 61, 21), PlantTime{12'000});
  }
};

QTEST_GUILESS_MAIN(TstSteadyTime)
#include "tst_steady_time.moc"
