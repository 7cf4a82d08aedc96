/// Generates the sensor data of tests/bench/history, as a store or as CSV files, and prints the
/// digests of a store.
#include <fmt/chrono.h>
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <numbers>
#include <string>
#include <vector>

#include "platform/base/rng.h"
#include "sensors/adapters/sqlite_store.h"
#include "sensors/store/limits.h"

namespace {

using namespace cohort;
using namespace cohort::sensors;

constexpr std::size_t kSensorsPerTool = 50;
/// Number of rows after which the values repeat. It exceeds the length of any compressed block.
constexpr std::size_t kPeriodRows = 18'000;
constexpr std::size_t kReadingsPerFile = 180'000;

struct Settings {
  std::filesystem::path path;
  std::size_t sensors = 300;
  std::size_t rows = 3'600;
  std::int64_t begin_s = 1'700'000'000;
  std::int64_t interval_s = 1;
  bool is_csv = false;
  bool is_killed = false;
  bool prints_digests = false;
  bool verifies = false;
};

/// An equal mix of random walks, 12-bit ADC values, discrete states and noise, with four decimals.
/// A reading depends only on its sensor and its row, so a smaller data set is part of a larger one.
class Signals {
 public:
  explicit Signals(const Settings& settings)
      : settings_(settings), values_(kPeriodRows * kSensorsPerTool) {
    Rng rng(1);
    for (std::size_t column = 0; column < kSensorsPerTool; ++column) {
      double level = 500;
      for (std::size_t row = 0; row < kPeriodRows; ++row) {
        level = next_level(rng, column, level);
        values_[row * kSensorsPerTool + column] = std::round(level * 1e4) / 1e4;
      }
    }
  }

  /// Returns the time of a row, which has up to 3 ms of jitter.
  WallTime time(std::size_t row) const {
    const std::int64_t second =
        settings_.begin_s + static_cast<std::int64_t>(row) * settings_.interval_s;
    const auto jitter_ms = static_cast<std::int64_t>(Rng(row).below(4));
    return {second * 1'000'000'000 + jitter_ms * 1'000'000};
  }

  double value(std::size_t sensor, std::size_t row) const {
    const std::size_t shifted = (row + 277 * (sensor / kSensorsPerTool)) % kPeriodRows;
    return values_[shifted * kSensorsPerTool + sensor % kSensorsPerTool];
  }

 private:
  static double next_level(Rng& rng, std::size_t column, double level) {
    switch (column % 4) {
      case 0:
        return level + (static_cast<double>(rng.below(3)) - 1) * 0.01;
      case 1:
        return static_cast<double>(2'040 + rng.below(17)) * 0.025;
      case 2:
        return rng.unit() < 0.005 ? static_cast<double>(rng.below(6)) : level;
      default: {
        const double radius = std::sqrt(-2 * std::log(1 - rng.unit()));
        return 100 + radius * std::cos(2 * std::numbers::pi * rng.unit());
      }
    }
  }

  Settings settings_;
  std::vector<double> values_;
};

/// Adds the rows [first_row, end_row). Returns the open store.
std::unique_ptr<SqliteStore> append_rows(const Settings& settings, const Signals& signals,
                                         const SqliteOptions& options, std::size_t first_row,
                                         std::size_t end_row) {
  auto store = SqliteStore::open(options).value();
  std::vector<SensorId> ids;
  ids.reserve(settings.sensors);
  for (std::size_t sensor = 0; sensor < settings.sensors; ++sensor) {
    const std::string tool = fmt::format("Tool{}", sensor / kSensorsPerTool);
    const std::string quantity = fmt::format("s{}", sensor % kSensorsPerTool);
    ids.push_back(
        store->declare({fmt::format("{}.{}", tool, quantity), tool, quantity, "V"}).value());
  }
  const std::size_t rows_per_flush =
      sensors::limits::kQueuedReadings / 2 / std::max<std::size_t>(1, settings.sensors);
  for (std::size_t row = first_row; row < end_row; ++row) {
    const WallTime time = signals.time(row);
    for (std::size_t sensor = 0; sensor < settings.sensors; ++sensor) {
      store->append(ids[sensor], {.time = time, .value = signals.value(sensor, row)}).value();
    }
    if ((row + 1) % rows_per_flush == 0) store->flush().value();
  }
  store->flush().value();
  return store;
}

void write_sealed(const Settings& settings, const Signals& signals) {
  append_rows(settings, signals, {.path = settings.path}, 0, settings.rows - 1);
  // Closing a store does not seal its journal, so the last row does that.
  append_rows(settings, signals, {.path = settings.path, .sealed_at = 1}, settings.rows - 1,
              settings.rows);
}

[[noreturn]] void write_journal(const Settings& settings, const Signals& signals) {
  SqliteOptions options{.path = settings.path};
  options.on_work = [](StoreWork work) {
    if (work != StoreWork::kSealing) return;
    fmt::print(stderr, "the readings do not fit into the store's journal; use fewer rows\n");
    std::_Exit(1);
  };
  [[maybe_unused]] const auto store = append_rows(settings, signals, options, 0, settings.rows);
  std::_Exit(0);
}

/// Formats the rows [first_row, end_row) of the tool whose sensors start at `first_sensor`.
std::string format_table(const Settings& settings, const Signals& signals, std::size_t first_sensor,
                         std::size_t first_row, std::size_t end_row) {
  const std::size_t width = std::min(kSensorsPerTool, settings.sensors - first_sensor);
  std::string text = "time";
  const auto out = std::back_inserter(text);
  for (std::size_t column = 0; column < width; ++column) fmt::format_to(out, ",s{} [V]", column);
  for (std::size_t row = first_row; row < end_row; ++row) {
    const std::int64_t ms = signals.time(row).ns / 1'000'000;
    fmt::format_to(out, "\n{:%FT%T}.{:03}Z", fmt::gmtime(std::time_t{ms / 1'000}), ms % 1'000);
    for (std::size_t column = 0; column < width; ++column) {
      fmt::format_to(out, ",{}", signals.value(first_sensor + column, row));
    }
  }
  return text + '\n';
}

/// Writes the files NUMBER-TOOL.csv, whose names sort by time.
void write_tables(const Settings& settings, const Signals& signals) {
  const std::size_t rows_per_file = kReadingsPerFile / std::min(kSensorsPerTool, settings.sensors);
  for (std::size_t row = 0; row < settings.rows; row += rows_per_file) {
    const std::size_t end_row = std::min(row + rows_per_file, settings.rows);
    for (std::size_t sensor = 0; sensor < settings.sensors; sensor += kSensorsPerTool) {
      std::ofstream file;
      file.exceptions(std::ios::failbit | std::ios::badbit);
      file.open(settings.path / fmt::format("{:010}-Tool{}.csv", row, sensor / kSensorsPerTool));
      file << format_table(settings, signals, sensor, row, end_row);
      file.close();
    }
  }
}

/// Decodes every reading. Returns whether the readings add up to the stored digests.
bool matches_readings(const Store& store, const StoreDigest& digest) {
  HourDigests hours;
  for (const auto& [name, sensor] : store.sensors()) {
    const DigestSeed seed = digest_seed(name);
    const auto add = [&](const Reading& reading) {
      hours.try_emplace(hours.end(), hour_of(reading.time))->second += digest_of(seed, reading);
      return true;
    };
    store.visit(sensor, {}, {sensors::limits::kTimeNs}, add).value();
  }
  const auto add_event = [&hours](Event& event) {
    hours[hour_of(event.from)] += digest_of(event);
    return true;
  };
  store.visit_events({}, {sensors::limits::kTimeNs}, {}, add_event).value();
  return hours == digest.hours;
}

/// Prints the readings' horizon and each hour's digest as JSON. Returns the exit status.
int print_digests(const Settings& settings) {
  SqliteOptions options;
  options.path = settings.path;
  const auto store = SqliteStore::open(options).value();
  const StoreDigest digest = store->digest().get().value();
  fmt::print(R"({{"horizon_ns": {}, "hours": {{)", digest.usage.readings.complete_from.ns);
  const char* separator = "";
  for (const auto& [hour, each] : digest.hours) {
    fmt::print(R"({}"{}": [{}, {}, {}])", separator, hour, each.readings, each.events, each.sum);
    separator = ", ";
  }
  fmt::print("}}}}\n");
  if (digest.damaged_from || (settings.verifies && !matches_readings(*store, digest))) {
    fmt::print(stderr, "{}: the stored data does not match its digests\n", settings.path.string());
    return 1;
  }
  return 0;
}

}  // namespace

int main(int argc, char** argv) {
  Settings settings;
  CLI::App app("Generates the sensor data of tests/bench/history");
  app.add_option("PATH", settings.path, "the store to add to, such as site-1/sensors/sensors.db")
      ->required();
  app.add_option("--sensors", settings.sensors, "number of sensors (default 300)")
      ->check(CLI::Range(1, 10'000));
  app.add_option("--rows", settings.rows, "readings per sensor (default 3600)")
      ->check(CLI::PositiveNumber);
  app.add_option("--begin", settings.begin_s, "time of the first row, in seconds since 1970");
  app.add_option("--interval", settings.interval_s, "seconds between rows (default 1)")
      ->check(CLI::PositiveNumber);
  app.add_flag("--kill", settings.is_killed,
               "leave the rows in the journal, as a killed member does");
  app.add_flag("--csv", settings.is_csv, "write CSV files into the folder PATH instead");
  app.add_flag("--digests", settings.prints_digests, "print the store's hourly digests instead");
  app.add_flag("--verify", settings.verifies, "check the digests against the decoded readings")
      ->needs("--digests");
  CLI11_PARSE(app, argc, argv);
  if (settings.prints_digests) return print_digests(settings);
  const Signals signals(settings);
  if (settings.is_csv) {
    write_tables(settings, signals);
  } else if (settings.is_killed) {
    write_journal(settings, signals);
  } else {
    write_sealed(settings, signals);
  }
  return 0;
}
