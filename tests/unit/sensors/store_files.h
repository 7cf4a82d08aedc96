/// Helpers for tests that inspect or damage the files of a sensor store.
#pragma once

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <string>
#include <string_view>
#include <vector>

#include "platform/sqlite/connection.h"
#include "sensors/adapters/sqlite_store.h"
#include "sensors/store/limits.h"

namespace cohort::sensors {

/// Returns limits that restrict only the number of readings. Zero means no limit.
inline PerClass<RetentionLimits> max_readings(std::int64_t count) {
  return {.readings = {.max_items = count}};
}

inline std::vector<Reading> all_readings(const StoreView& store, SensorId sensor) {
  std::vector<Reading> readings;
  const auto add = [&readings](const Reading& reading) {
    readings.push_back(reading);
    return true;
  };
  store.visit(sensor, {0}, {limits::kTimeNs}, add).value();
  return readings;
}

/// Opens an SQLite file directly, and creates it if it is missing.
inline sqlite::Connection open_sqlite(const std::filesystem::path& file) {
  sqlite::Connection database;
  database.open(file, sqlite::Access::kCreate, 5'000).value();
  return database;
}

/// Returns the store's database files whose names start with `prefix`, sorted by name.
inline std::vector<std::filesystem::path> store_files(const std::filesystem::path& store,
                                                      std::string_view prefix) {
  std::vector<std::filesystem::path> files;
  for (const auto& entry : std::filesystem::directory_iterator(store_folder(store))) {
    const std::string name = entry.path().filename().string();
    if (name.starts_with(prefix) && name.ends_with(".db")) files.push_back(entry.path());
  }
  std::ranges::sort(files);
  return files;
}

/// Overwrites the chunks of a volume that match an SQL condition. Returns their number.
inline std::int64_t corrupt_chunks(const std::filesystem::path& volume,
                                   const std::string& condition) {
  const sqlite::Connection database = open_sqlite(volume);
  database.run("UPDATE chunk SET bytes = x'0102030405060708' WHERE " + condition).value();
  return database.total_changes();
}

inline void remove_sqlite(const std::filesystem::path& file) {
  for (const char* suffix : {"", "-wal", "-shm"}) std::filesystem::remove(file.string() + suffix);
}

/// Replaces an SQLite file with one that is no database.
inline void garble_sqlite(const std::filesystem::path& file) {
  remove_sqlite(file);
  std::ofstream(file) << std::string(8'192, 'x');
}

}  // namespace cohort::sensors
