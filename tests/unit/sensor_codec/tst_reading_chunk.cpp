// Goal: readings come back to the last bit, in few bytes, and damaged ones are refused.
// Method: signals as stations have them; numbers that are hard to keep; random and damaged bytes.
#include "sensors/store/chunk_codec.h"

#include <QtTest>
#include <bit>
#include <cmath>
#include <limits>

#include "platform/base/rng.h"
#include "sensors/store/chunk.h"
#include "sensors/store/columns.h"

using namespace cohort;
using namespace cohort::codec;
using sensors::Quality;
using sensors::Reading;

namespace {

constexpr std::int64_t kStart = 1'800'000'000'000'000'000;

template <typename Value, typename Put, typename Get>
bool comes_back(const std::vector<Value>& values, const Put& put, const Get& get) {
  BitWriter out;
  put(out, std::span<const Value>(values));
  const Bytes bytes = out.take();
  BitReader in(bytes);
  const auto again = get(in, values.size());
  return again && again->size() == values.size() &&
         (values.empty() ||
          std::memcmp(again->data(), values.data(), values.size() * sizeof(Value)) == 0);
}
bool integers(const std::vector<std::int64_t>& values) {
  return comes_back(values, put_integers, get_integers);
}
bool times(const std::vector<std::int64_t>& values) {
  return comes_back(values, put_times, get_times);
}
bool reals(const std::vector<double>& values) {
  return comes_back(values, put_reals, get_reals);
}

/// A walk in steps of 0.01, ten times a second, off the beat by up to a microsecond.
std::vector<Reading> walk(std::size_t count, std::int64_t jitter_ns) {
  Rng random(5);
  std::vector<Reading> readings;
  std::int64_t hundredths = 2'000;
  for (std::size_t i = 0; i < count; ++i) {
    hundredths += static_cast<std::int64_t>(random.below(7)) - 3;
    Reading reading;
    reading.time.ns = kStart + static_cast<std::int64_t>(i) * 100'000'000;
    if (jitter_ns > 0) {
      reading.time.ns += 1000 * static_cast<std::int64_t>(
                                    random.below(static_cast<std::uint64_t>(jitter_ns / 1000)));
    }
    reading.time_error_ns = 65'536;
    reading.plant_ms = static_cast<std::int64_t>(i) * 100;
    reading.value = static_cast<double>(hundredths) / 100;
    reading.value_error = 0.05;
    readings.push_back(reading);
  }
  return readings;
}

}  // namespace

class TstReadingChunk : public QObject {
  Q_OBJECT
 private slots:
  void wholeNumbers_comeBack_alsoTheLargestSteps() {
    constexpr auto kLeast = std::numeric_limits<std::int64_t>::min();
    constexpr auto kMost = std::numeric_limits<std::int64_t>::max();
    QVERIFY(integers({}) && integers({0}) && integers({kLeast, kMost, kLeast, 0, -1, 1}));
    QVERIFY(times({}) && times({kMost}) && times({kLeast, kMost, 7}) && times({5, 5, 5}));
    Rng random(1);
    for (int run = 0; run < 500; ++run) {
      std::vector<std::int64_t> values(random.below(400));
      const unsigned width = static_cast<unsigned>(random.below(64));
      for (auto& value : values) value = static_cast<std::int64_t>(random.next() >> width);
      QVERIFY(integers(values) && times(values));
    }
  }

  void numbersWithAPoint_comeBack_toTheLastBit() {
    const double none = std::numeric_limits<double>::quiet_NaN();
    const double most = std::numeric_limits<double>::infinity();
    QVERIFY(reals({}) && reals({0.1, 0.2, 0.3}) && reals({-0.0, 0.0}) && reals({none, -most, 1}));
    QVERIFY(
        reals({std::bit_cast<double>(0x7ff0000000000001ULL), 1e300, 5e-324, 9007199254740993.0}));
    Rng random(2);
    for (int run = 0; run < 500; ++run) {
      std::vector<double> values(random.below(300));
      const double step = std::pow(10, -static_cast<double>(random.below(12)));
      for (double& value : values) {
        value = run % 3 == 0 ? std::bit_cast<double>(random.next())
                             : std::round(random.unit() * 1e4) * step;
      }
      QVERIFY(reals(values));
    }
  }

  void converter_takesTheBitsOfItsCounts_noiseNoMoreThanItsOwn() {
    // 12 bits, times a factor that no binary number is; and full noise between 0 and 1.
    Rng random(3);
    std::vector<double> counts;
    std::vector<double> noise;
    for (int i = 0; i < 1'000; ++i) {
      counts.push_back(static_cast<double>(random.below(1U << 12)) * 0.0005);
      noise.push_back(random.unit());
    }
    QVERIFY(reals(counts) && reals(noise));
    BitWriter of_counts;
    BitWriter of_noise;
    put_reals(of_counts, counts);
    put_reals(of_noise, noise);
    QVERIFY2(of_counts.bits() < 12'400, qPrintable(QString::number(of_counts.bits())));
    QVERIFY2(of_noise.bits() < 56'000, qPrintable(QString::number(of_noise.bits())));
  }

  void walk_takesFewBytes_andComesBack() {
    const auto bytes_each = [](std::int64_t jitter_ns) {
      const auto readings = walk(kReadingsPerChunk, jitter_ns);
      const Bytes bytes = encode_chunk(readings);
      const auto again = decode_chunk(bytes);
      return again && *again == readings
                 ? static_cast<double>(bytes.size()) / static_cast<double>(readings.size())
                 : 1e9;
    };
    QVERIFY2(bytes_each(0) < 0.8, qPrintable(QString::number(bytes_each(0))));
    QVERIFY2(bytes_each(1'000'000) < 2.1, qPrintable(QString::number(bytes_each(1'000'000))));
  }

  void bits_arePackedMostSignificantFirst() {
    Rng random(4);
    for (int run = 0; run < 200; ++run) {
      BitWriter out;
      std::vector<std::pair<std::uint64_t, unsigned>> fields(random.below(40));
      Bytes expected;
      std::size_t bits = 0;
      for (auto& [value, width] : fields) {
        value = random.next();
        width = static_cast<unsigned>(random.below(65));
        out.put(value, width);
        if (width < 64) value &= (std::uint64_t{1} << width) - 1;
        for (unsigned bit = width; bit > 0; --bit, ++bits) {
          if (bits % 8 == 0) expected.push_back(0);
          expected.back() |= static_cast<std::uint8_t>((value >> (bit - 1) & 1) << (7 - bits % 8));
        }
      }
      QCOMPARE(out.bits(), bits);
      QVERIFY(out.take() == expected);
      BitReader in(expected);
      for (const auto& [value, width] : fields) QCOMPARE(in.get(width), value);
      QVERIFY(!in.failed());
      in.get(8);
      QVERIFY(in.failed());
    }
  }

  void header_describesTheReadings() {
    const sensors::DigestSeed seed = sensors::digest_seed("Ma.flow");
    auto readings = walk(3, 0);
    readings[0].value = 5;
    readings[1].value = -7;
    readings[2].value = 1;
    const aggregate::Run run = sensors::make_chunk(seed, readings).header.run.value().run;
    QVERIFY(run.values.least.value == -7 && run.values.most.value == 5 && run.values.sum == -1);
    QVERIFY(run.first.value == 5 && run.last.value == 1);

    readings[1].quality = Quality::kUncertain;
    readings[2].quality = Quality::kBad;
    readings[2].time_error_ns = 1'000'000'000;
    sensors::Chunk chunk = sensors::make_chunk(seed, readings);
    QVERIFY(chunk.header.count == 3 && chunk.header.bad == 1 && !chunk.header.run);
    QVERIFY(chunk.header.first == readings[0].time && chunk.header.last == readings[2].time);
    QCOMPARE(chunk.header.max_time_error_ns, 1'000'000'000);
    QVERIFY(sensors::verify_chunk(seed, chunk).value() == readings);
    QVERIFY(!sensors::verify_chunk(sensors::digest_seed("Mb.flow"), chunk));
    --chunk.header.last.ns;
    QVERIFY(!sensors::verify_chunk(seed, chunk));
  }

  void chunks_endWithTheHour_unlessReadingsAreRare() {
    const sensors::DigestSeed seed = sensors::digest_seed("Ma.flow");
    for (const std::int64_t per_hour : {1, 100, 5'000}) {
      auto readings = walk(10'000, 0);
      sensors::HourDigests expected;
      std::int64_t number = 0;
      for (Reading& reading : readings) {
        reading.time.ns = kStart + (number++ * sensors::kHourNs / per_hour);
        expected[sensors::hour_of(reading.time)] += sensors::digest_of(seed, reading);
      }
      sensors::HourDigests hours;
      const std::vector<sensors::Chunk> chunks = sensors::make_chunks(seed, readings);
      for (const sensors::Chunk& chunk : chunks) {
        sensors::add_hours(hours, sensors::hours_of(seed, chunk).value());
        QCOMPARE(chunk.header.is_within_one_hour(), per_hour > 1);
      }
      QVERIFY(hours == expected);
      QVERIFY(chunks.size() <= readings.size() / 40);
    }
  }

  void damagedChunk_isRefused_neverReadBeyondItsEnd() {
    Rng random(3);
    const Bytes good = encode_chunk(walk(200, 1'000'000));
    for (std::size_t at = 0; at < good.size(); ++at) {
      Bytes bad = good;
      bad[at] = static_cast<std::uint8_t>(bad[at] ^ (1 + random.below(255)));
      QCOMPARE(decode_chunk(bad).error().code, Errc::kCorrupt);
      QVERIFY(!decode_chunk(ByteView(good).first(at)));
    }
    for (int run = 0; run < 20'000; ++run) {  // the columns themselves, past the checksum
      Bytes noise(random.below(60));
      for (auto& byte : noise) byte = static_cast<std::uint8_t>(random.next());
      BitReader in(noise);
      const std::size_t count = random.below(4096);
      const auto values = get_reals(in, count);
      QVERIFY(!values || values->size() == count);
      BitReader again(noise);
      const auto runs = get_runs(again, count);
      QVERIFY(!runs || runs->size() == count);
    }
  }
};

QTEST_GUILESS_MAIN(TstReadingChunk)
#include "tst_reading_chunk.moc"
