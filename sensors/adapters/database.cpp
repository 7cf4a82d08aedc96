#include "sensors/adapters/database.h"

#include <fmt/format.h>

namespace cohort::sensors {

namespace {

Result<void> create(const Database& database, const Schema& schema) {
  // With a write-ahead log, readers never wait for the writer.
  const std::string layout = std::string(schema.layout) + "; PRAGMA journal_mode = WAL";
  if (auto ok = database.run(layout); !ok) return ok;
  const std::string sql =
      fmt::format("BEGIN; {}; PRAGMA application_id = {}; PRAGMA user_version = {}; COMMIT;",
                  schema.tables, schema.application_id, schema.version);
  return database.run(sql);
}

}  // namespace

Result<Database> open_database(const std::filesystem::path& path, sqlite::Access access) {
  constexpr int kBusyTimeoutMs = 5000;
  Database database([path](const sqlite::Failure& failure) {
    const char* const verb = failure.operation == sqlite::Operation::kOpen ? "cannot open " : "";
    return Error{failure.errc(),
                 fmt::format("{}the sensor store {}: {}", verb, path.string(), failure.message)};
  });
  if (auto ok = database.open(path, access, kBusyTimeoutMs); !ok)
    return std::unexpected(ok.error());
  return database;
}

Result<void> prepare(const Database& database, const Schema& schema) {
  const auto objects = database.integer("SELECT count(*) FROM sqlite_master");
  if (!objects) return std::unexpected(objects.error());
  if (*objects == 0) {
    if (auto ok = create(database, schema); !ok) return ok;
  }
  if (auto ok = check_schema(database, schema); !ok) return ok;
  // NORMAL: a loss of power may cost the last commits, never the file.
  return database.run("PRAGMA synchronous = NORMAL; PRAGMA journal_size_limit = 4194304");
}

Result<void> check_schema(const Database& database, const Schema& schema) {
  const auto id = database.integer("PRAGMA application_id");
  if (!id) return std::unexpected(id.error());
  if (*id != schema.application_id) {
    return make_error(Errc::kCorrupt, "the file is an SQLite database but not a sensor store");
  }
  const auto version = database.integer("PRAGMA user_version");
  if (!version) return std::unexpected(version.error());
  if (*version != schema.version) {
    return make_error(
        Errc::kVersion,
        fmt::format("the sensor store has version {}; this program supports version {}", *version,
                    schema.version));
  }
  return {};
}

Result<void> sync_log(const Database& database) {
  sqlite3_file* const log = database.journal_file();
  if (log == nullptr || log->pMethods->xSync(log, SQLITE_SYNC_NORMAL) == SQLITE_OK) return {};
  return make_error(Errc::kIo, "the sensor store cannot write its log to the disk");
}

void remove_database(const std::filesystem::path& path) {
  std::error_code ignored;  // The next start tries again.
  for (const char* suffix : {"-wal", "-shm", ""}) {
    std::filesystem::remove(path.string() + suffix, ignored);
  }
}

}  // namespace cohort::sensors
