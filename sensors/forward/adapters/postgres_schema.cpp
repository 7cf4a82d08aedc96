#include "sensors/forward/adapters/postgres_schema.h"

#include <fmt/format.h>

#include <array>
#include <stdexcept>

namespace cohort::sensors {
namespace {

struct TableDefinition {
  const char* name;
  const char* create;
  const char* key;
  bool is_required;
};

constexpr const char* kCreateSensors = R"(
  CREATE TABLE IF NOT EXISTS sensors(
    name text PRIMARY KEY, station text NOT NULL, quantity text NOT NULL, unit text NOT NULL))";
/// The key uses nanoseconds, because PostgreSQL's microsecond timestamps could merge two readings.
constexpr const char* kCreateReadings = R"(
  CREATE TABLE IF NOT EXISTS readings(
    sensor text NOT NULL,
    time_ns bigint NOT NULL,
    time timestamptz GENERATED ALWAYS AS (to_timestamp(time_ns / 1e9)) STORED,
    time_error_ns bigint NOT NULL,
    plant_ms bigint NOT NULL,
    value double precision,
    value_error double precision,
    quality smallint NOT NULL,
    PRIMARY KEY(sensor, time_ns)))";
constexpr const char* kCreateWaferValues = R"(
  CREATE TABLE IF NOT EXISTS wafer_values(
    sensor text NOT NULL, time_ns bigint NOT NULL, lot text, step integer NOT NULL, slot integer,
    sample integer NOT NULL, PRIMARY KEY(sensor, time_ns)))";

constexpr std::array<TableDefinition, 3> kTables{{
    {"sensors", kCreateSensors, "name", true},
    {"readings", kCreateReadings, "sensor, time_ns", true},
    {"wafer_values", kCreateWaferValues, "sensor, time_ns", false},
}};

/// Finds the table $1 if no unique index has the columns $2. The index may also include `time`, on
/// which a table can be partitioned. Views and foreign tables cannot be checked.
constexpr const char* kFindKeylessTable = R"(
  SELECT 1 FROM pg_class c WHERE c.oid = to_regclass($1) AND c.relkind IN ('r', 'p')
    AND NOT EXISTS (
      SELECT 1 FROM pg_index i,
        LATERAL (SELECT array_agg(attname::text) AS names FROM pg_attribute
                 WHERE attrelid = c.oid AND attname <> 'time'
                   AND attnum = ANY ((i.indkey::int2[])[0:i.indnkeyatts - 1])) k
      WHERE i.indrelid = c.oid AND i.indisunique AND i.indisvalid AND i.indpred IS NULL
        AND k.names @> string_to_array($2, ', ') AND k.names <@ string_to_array($2, ', ')))";

constexpr const char* kFindRoundingType = R"(
  SELECT format_type(atttypid, atttypmod) FROM pg_attribute
  WHERE attrelid = to_regclass('readings') AND attname = 'value' AND atttypid <> 'float8'::regtype
    AND format_type(atttypid, atttypmod) <> 'numeric')";

constexpr const char* kReadPrivileges = R"(
  SELECT has_table_privilege('sensors', 'SELECT') AND has_table_privilege('sensors', 'UPDATE'),
    has_table_privilege('readings', 'SELECT'),
    coalesce(has_table_privilege(to_regclass('wafer_values')::oid, 'INSERT'), false))";

std::string find_defect(pqxx::connection& connection) {
  for (const TableDefinition& table : kTables) {
    const std::string name = table.name;
    const std::string key = table.key;
    if (execute_statement(connection, kFindKeylessTable, name, key).empty()) continue;
    return fmt::format(
        "stores resent rows twice, because table {0} lacks its key; remove duplicates, then run "
        "ALTER TABLE {0} ADD UNIQUE ({1})",
        name, key);
  }
  const pqxx::result type = execute_statement(connection, kFindRoundingType);
  if (type.empty()) return {};
  return fmt::format("rounds values, because readings.value has type {}; use double precision",
                     type[0][0].c_str());
}

}  // namespace

void create_missing_tables(pqxx::connection& connection) {
  for (const TableDefinition& table : kTables) {
    // Look the table up first, because IF NOT EXISTS always requires the CREATE privilege.
    const std::string name = table.name;
    if (!execute_statement(connection, "SELECT to_regclass($1)", name)[0][0].is_null()) continue;
    try {
      execute_statement(connection, table.create);
    } catch (const pqxx::insufficient_privilege&) {
      if (!table.is_required) continue;
      throw std::runtime_error(
          fmt::format("permission denied to create table {}; make the user the database's owner, "
                      "or create the tables and grant INSERT",
                      name));
    }
  }
}

PostgresSchema inspect_schema(pqxx::connection& connection) {
  const pqxx::result granted = execute_statement(connection, kReadPrivileges);
  return {granted[0][0].as<bool>(), granted[0][1].as<bool>(), granted[0][2].as<bool>(),
          find_defect(connection)};
}

}  // namespace cohort::sensors
