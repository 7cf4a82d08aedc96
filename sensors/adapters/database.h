/// Opens the sensor store's SQLite files and validates their schema. Private to this folder.
#pragma once

#include <cstdint>
#include <filesystem>

#include "platform/base/result.h"
#include "platform/sqlite/connection.h"

namespace cohort::sensors {

using Database = sqlite::Connection;
using sqlite::Statement;

/// Opens a file. Errors, also of all later operations: kIo, kCorrupt.
Result<Database> open_database(const std::filesystem::path& path, sqlite::Access access);

struct Schema {
  std::int64_t application_id = 0;
  std::int64_t version = 0;
  const char* layout = "";  ///< Pragmas that must precede the first table.
  const char* tables = "";  ///< statements that create them
};

/// Creates the tables if the file is new.
/// Errors: kCorrupt (another kind of file), kVersion (another version), kIo.
Result<void> prepare(const Database& database, const Schema& schema);
/// Checks an existing file without changing it. Errors: as for prepare().
Result<void> check_schema(const Database& database, const Schema& schema);

/// Makes all committed transactions survive a power failure.
Result<void> sync_log(const Database& database);
/// Deletes a database with its write-ahead log. Errors are ignored.
void remove_database(const std::filesystem::path& path);

/// Runs `steps` in a write transaction, which is rolled back if they fail.
template <typename Steps>
Result<void> in_transaction(const Database& database, const Steps& steps) {
  if (auto ok = database.run("BEGIN IMMEDIATE"); !ok) return ok;
  Result<void> done = steps();
  if (done) done = database.run("COMMIT");
  if (!done) static_cast<void>(database.run("ROLLBACK"));  // SQLite may already have done so.
  return done;
}

/// Adapts a result for the caller that needs only its error.
template <typename T>
Result<void> status_of(const Result<T>& result) {
  if (result) return {};
  return std::unexpected(result.error());
}

/// Converts an unsigned value for an INTEGER column and back, keeping all bits.
inline std::int64_t to_column(std::uint64_t value) {
  return static_cast<std::int64_t>(value);
}
inline std::uint64_t unsigned_at(const Statement& row, int column) {
  return static_cast<std::uint64_t>(row.integer(column));
}

}  // namespace cohort::sensors
