/// Creates and checks the tables of a PostgreSQL sink. Private to this folder.
/// All functions throw the exceptions of libpqxx.
#pragma once

#include <pqxx/pqxx>
#include <string>

namespace cohort::sensors {

/// Runs one statement as its own transaction.
pqxx::result execute_statement(pqxx::connection& connection, const std::string& statement,
                               const auto&... parameters) {
  pqxx::nontransaction work(connection);
#if PQXX_VERSION_MAJOR * 100 + PQXX_VERSION_MINOR >= 710
  return work.exec(statement, pqxx::params{parameters...});
#else
  return work.exec_params(statement, parameters...);
#endif
}

struct PostgresSchema {
  bool can_update_sensors = false;
  bool can_read_readings = false;
  bool can_insert_wafer_values = false;
  std::string defect;  ///< Why the tables cannot hold an exact copy; empty if they can.
};

/// Creates the tables. Only wafer_values may remain missing, because forwarding works without it.
void create_missing_tables(pqxx::connection& connection);

/// Reads the system catalog, which needs no privileges.
PostgresSchema inspect_schema(pqxx::connection& connection);

}  // namespace cohort::sensors
