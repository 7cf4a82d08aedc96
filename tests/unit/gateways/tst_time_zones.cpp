// Goal: UTC offsets are correct in every time zone, and buckets align with local time.
// Method: compare offsets with those of the C library at random times up to 2099, and check daily
// and hourly buckets around clock changes.
#include <QTest>
#include <ctime>
#include <filesystem>

#include "platform/base/rng.h"
#include "sensors/zone/time_zone.h"
#include "services/running/gateways/history/buckets.h"

using namespace cohort;
using namespace cohort::services::gateways;

namespace {

constexpr std::int64_t kSecond = 1'000'000'000;
constexpr std::int64_t kHour = 3'600 * kSecond;

/// Returns the UTC offset according to the C library.
std::int64_t offset_by_system(std::int64_t seconds) {
  std::tm local{};
  const std::time_t time = seconds;
  localtime_r(&time, &local);
  return local.tm_gmtoff;
}

void use_zone(const std::string& name) {
  qputenv("TZ", QByteArray::fromStdString(":" + name));
  tzset();
}

std::vector<WallTime> edges(const influxql::Stretches& each, const TimeZone* zone,
                            std::int64_t from_s, std::int64_t to_s) {
  const auto all = edges_of(each, zone, {from_s * kSecond}, {to_s * kSecond});
  if (!all) qFatal("%s", all.error().text.c_str());
  return *all;
}

}  // namespace

class TstTimeZones : public QObject {
  Q_OBJECT
 private slots:
  void cleanup() { qunsetenv("TZ"), tzset(); }

  void offsets_matchTheCLibrary() {
    Rng random(8);
    int zones = 0;
    for (const char* const area : {"Europe", "Asia", "America", "Australia", "Africa", "Pacific"}) {
      for (const auto& file :
           std::filesystem::directory_iterator(std::filesystem::path(kZoneFolder) / area)) {
        const std::string name = std::string(area) + "/" + file.path().filename().string();
        const auto zone = find_zone(name);
        if (!zone) continue;
        ++zones;
        use_zone(name);
        for (int i = 0; i < 200; ++i) {
          const auto at = static_cast<std::int64_t>(random.below(4'099'680'000));
          if ((*zone)->offset_at(at) == offset_by_system(at)) continue;
          QFAIL(qPrintable(QString("%1 at %2: %3, the system has %4")
                               .arg(name.c_str())
                               .arg(at)
                               .arg((*zone)->offset_at(at))
                               .arg(offset_by_system(at))));
        }
      }
    }
    QVERIFY(zones > 300);
  }

  // In Berlin, 02:30 is skipped on 29 March 2026 and occurs twice on 25 October.
  void ambiguousLocalTime_mapsToFirstOccurrence() {
    const auto berlin = find_zone("Europe/Berlin").value();
    QCOMPARE(berlin->to_utc(1'774'751'400).first, 1'774'746'000);
    QCOMPARE(berlin->to_utc(1'792'895'400).first, 1'792'888'200);
    QCOMPARE(berlin->to_utc(1'782'864'000).first, 1'782'856'800);
  }

  void dayLength_followsClockChanges() {
    const auto zone = find_zone("Europe/Berlin").value();
    const TimeZone* const berlin = zone.get();
    const influxql::Stretches days{24 * kHour, 0};
    const influxql::Stretches shifts{24 * kHour, 6 * kHour};
    const auto lengths = [](const std::vector<WallTime>& all) {
      std::vector<std::int64_t> hours;
      for (std::size_t i = 1; i < all.size(); ++i)
        hours.push_back((all[i].ns - all[i - 1].ns) / kHour);
      return hours;
    };
    // The range starts on 28 March.
    const auto spring = edges(days, berlin, 1'774'652'400, 1'774'900'000);
    QCOMPARE(spring.front().ns, 1'774'652'400 * kSecond);
    QCOMPARE(lengths(spring), (std::vector<std::int64_t>{24, 23, 24}));
    QCOMPARE(lengths(edges(days, berlin, 1'792'792'800, 1'793'050'000)),
             (std::vector<std::int64_t>{24, 25, 24}));
    // In March 2050, the change comes from the zone's rule instead of its list of transitions.
    QCOMPARE(berlin->next_change(2'524'608'000).value(), 2'531'955'600);
    QCOMPARE(lengths(edges(shifts, berlin, 1'774'674'000, 1'774'900'000)),
             (std::vector<std::int64_t>{23, 24, 24}));
  }

  void buckets_coverTheRangeWithoutOverlap() {
    Rng random(9);
    for (const char* const name :
         {"Europe/Berlin", "Australia/Lord_Howe", "America/New_York", "UTC"}) {
      const auto zone = find_zone(name);
      for (int i = 0; i < 500; ++i) {
        influxql::Stretches each{static_cast<std::int64_t>(1 + random.below(200)) * kHour / 4, 0};
        each.offset_ns =
            static_cast<std::int64_t>(random.below(static_cast<std::uint64_t>(each.step_ns)));
        const auto from = 1'700'000'000 + static_cast<std::int64_t>(random.below(100'000'000));
        const auto to = from + static_cast<std::int64_t>(random.below(40 * 86'400));
        const auto all = edges(each, zone->get(), from, to);
        QVERIFY(all.size() >= 2 && all.front().ns <= from * kSecond && all[1].ns > from * kSecond);
        QVERIFY(all.back().ns > to * kSecond && all[all.size() - 2].ns <= to * kSecond);
        for (std::size_t j = 1; j < all.size(); ++j) {
          const std::int64_t length = all[j].ns - all[j - 1].ns;
          QVERIFY(length > 0 && length <= each.step_ns + kHour);
        }
        const auto parts = parts_of(all, {from * kSecond}, {to * kSecond});
        QCOMPARE(parts.front().from.ns, from * kSecond);
        QCOMPARE(parts.back().to.ns, to * kSecond + 1);
        for (std::size_t j = 1; j < parts.size(); ++j) QCOMPARE(parts[j].from, parts[j - 1].to);
      }
    }
  }

  void invalidName_isRefused() {
    QVERIFY(!find_zone("zone.tab") && !find_zone("Europe") && !find_zone("/etc/passwd"));
    QVERIFY(!find_zone("../zoneinfo/UTC"));
  }

  void tooManySteps_areRefused() {
    const influxql::Stretches each{kSecond, 0};
    const WallTime max{static_cast<std::int64_t>(kMaxBuckets) * kSecond - 1};
    QVERIFY(edges_of(each, nullptr, {0}, max));
    QVERIFY(!edges_of(each, nullptr, {0}, {max.ns + 1}));
  }
};

QTEST_GUILESS_MAIN(TstTimeZones)
#include "tst_time_zones.moc"
