// Sink for PostgreSQL and TimescaleDB. Each statement is its own transaction and uses no session
// state, so the sink works behind a connection pooler in any mode.
#include <fmt/format.h>
#include <sys/socket.h>

#include <iterator>
#include <map>
#include <mutex>
#include <optional>
#include <pqxx/pqxx>
#include <string>

#include "platform/net/runtime.h"
#include "sensors/forward/adapters/postgres_archive.h"
#include "sensors/forward/adapters/sinks.h"

namespace cohort::sensors {

namespace {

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
constexpr const char* kInsertSensor =
    "INSERT INTO sensors(name, station, quantity, unit) VALUES($1, $2, $3, $4) ON CONFLICT DO "
    "NOTHING";
constexpr const char* kUpdateSensor =
    "UPDATE sensors SET station = $2, quantity = $3, unit = $4 WHERE name = $1";
/// Naming the conflict target would require the SELECT privilege.
constexpr const char* kInsertReadings = R"(
  INSERT INTO readings(sensor, time_ns, time_error_ns, plant_ms, value, value_error, quality)
  SELECT * FROM unnest($1::text[], $2::bigint[], $3::bigint[], $4::bigint[], $5::float8[],
                       $6::float8[], $7::smallint[])
  ON CONFLICT DO NOTHING)";

/// Builder for a PostgreSQL array literal.
class ArrayLiteral {
 public:
  void add_number(auto number) { fmt::format_to(std::back_inserter(elements_), ",{}", number); }
  void add_null() { elements_ += ",NULL"; }
  void add_text(const std::string& text) {
    elements_ += ",\"";
    for (const char c : text) {
      if (c == '"' || c == '\\') elements_ += '\\';
      elements_ += c;
    }
    elements_ += '"';
  }
  std::string text() const { return elements_.empty() ? "{}" : "{" + elements_.substr(1) + "}"; }

 private:
  std::string elements_;  ///< Elements, each preceded by a comma.
};

std::string first_line(const std::string& text) {
  return text.substr(0, text.find('\n'));
}

/// Returns true if a row's values caused the error. Any other error must not discard readings,
/// because they can be stored once the administrator has fixed the database.
bool is_row_error(const pqxx::sql_error& error, bool has_nulls) {
  constexpr std::string_view kDataExceptionClass = "22";
  constexpr std::string_view kNotNullViolation = "23502";
  constexpr std::string_view kForeignKeyViolation = "23503";
  constexpr std::string_view kCheckViolation = "23514";
  const std::string& state = error.sqlstate();
  if (state == kNotNullViolation) return has_nulls;
  // A missing partition has the same code. If the server's messages are translated, the two cannot
  // be distinguished, and the readings are kept.
  if (state == kCheckViolation) return first_line(error.what()).contains("check constraint");
  return state.starts_with(kDataExceptionClass) || state == kForeignKeyViolation;
}

class PostgresSink final : public Sink {
 public:
  PostgresSink(const SinkSettings& settings, const std::string& password)
      : where_(fmt::format("PostgreSQL at {}:{}", settings.host, settings.port)),
        connection_text_(postgres_connection(settings, password)) {}
  ~PostgresSink() override { disconnect(); }

  Result<Rejections> deliver(std::span<const ForwardedReading> readings) override {
    try {
      connect();
      for (const ForwardedReading& each : readings) {
        const auto& stored = store_sensor_once(*each.sensor);
        if (!stored) return std::unexpected(stored.error());
      }
      return insert(readings);
    } catch (const std::exception& failure) {
      const bool is_lost = connection_ && !connection_->is_open();
      disconnect();
      // What the library then says is about its own state.
      const std::string why = is_lost ? "connection lost" : first_line(failure.what());
      return make_error(Errc::kIo, where_ + ": " + why);
    }
  }

  void interrupt() override {
    const std::scoped_lock lock(mutex_);
    if (socket_ >= 0) ::shutdown(socket_, SHUT_RDWR);
  }

 private:
  struct KnownSensor {
    SensorInfo info;
    Result<void> stored;
    MonotonicTime retry_at = kNever;
  };
  static constexpr Duration kSensorRetryInterval = seconds(60);

  pqxx::result execute(const char* statement, const auto&... parameters) {
    pqxx::nontransaction work(*connection_);
#if PQXX_VERSION_MAJOR * 100 + PQXX_VERSION_MINOR >= 710
    return work.exec(statement, pqxx::params{parameters...});
#else
    return work.exec_params(statement, parameters...);
#endif
  }

  void connect() {
    if (connection_) return;
    connection_.emplace(connection_text_);
    {
      const std::scoped_lock lock(mutex_);
      socket_ = connection_->sock();
    }
    create_if_missing("sensors", kCreateSensors);
    create_if_missing("readings", kCreateReadings);
    can_update_sensors_ = execute(
                              "SELECT has_table_privilege('sensors', 'SELECT') AND "
                              "has_table_privilege('sensors', 'UPDATE')")[0][0]
                              .as<bool>();
  }

  /// Looks the table up first, because IF NOT EXISTS always requires the CREATE privilege.
  void create_if_missing(const std::string& table, const char* statement) {
    if (!execute("SELECT to_regclass($1)", table)[0][0].is_null()) return;
    try {
      execute(statement);
    } catch (const pqxx::insufficient_privilege&) {
      throw std::runtime_error(
          fmt::format("permission denied to create table {}; make the user the database's owner, "
                      "or create the tables and grant INSERT",
                      table));
    }
  }

  void disconnect() {
    {
      const std::scoped_lock lock(mutex_);
      socket_ = -1;
    }
    connection_.reset();
    sensors_.clear();
  }

  /// Caches the result of store_sensor(), so that a rejected sensor costs no request per reading.
  const Result<void>& store_sensor_once(const SensorInfo& info) {
    KnownSensor& known = sensors_[info.name];
    if (known.info != info || (!known.stored && net::Runtime::now() >= known.retry_at)) {
      known = {info, store_sensor(info), net::Runtime::now() + kSensorRetryInterval};
    }
    return known.stored;
  }

  Result<void> store_sensor(const SensorInfo& info) {
    // libpq would silently truncate the text.
    if ((info.name + info.station + info.quantity + info.unit).contains('\0')) {
      return make_error(Errc::kRefused, "PostgreSQL does not allow NUL characters in text");
    }
    try {
      const auto result = execute(kInsertSensor, info.name, info.station, info.quantity, info.unit);
      if (result.affected_rows() == 0 && can_update_sensors_) {
        execute(kUpdateSensor, info.name, info.station, info.quantity, info.unit);
      }
      return {};
    } catch (const pqxx::sql_error& error) {
      if (!is_row_error(error, /*has_nulls=*/false)) throw;
      return make_error(Errc::kRefused, first_line(error.what()));
    }
  }

  Result<Rejections> insert(std::span<const ForwardedReading> readings) {
    ArrayLiteral names, times, time_errors, plant_times, values, value_errors, qualities;
    bool has_nulls = false;
    for (const auto& [sensor, reading] : readings) {
      names.add_text(sensor->name);
      times.add_number(reading.time.ns);
      time_errors.add_number(reading.time_error_ns);
      plant_times.add_number(reading.plant_ms);
      qualities.add_number(static_cast<int>(reading.quality));
      if (reading.usable()) {
        values.add_number(reading.value);
        value_errors.add_number(reading.value_error);
      } else {
        values.add_null();
        value_errors.add_null();
        has_nulls = true;
      }
    }
    try {
      execute(kInsertReadings, names.text(), times.text(), time_errors.text(), plant_times.text(),
              values.text(), value_errors.text(), qualities.text());
      return Rejections{};
    } catch (const pqxx::sql_error& error) {
      if (!is_row_error(error, has_nulls)) throw;
      return make_error(Errc::kRefused, first_line(error.what()));
    }
  }

  const std::string where_;
  const std::string connection_text_;
  std::optional<pqxx::connection> connection_;
  std::map<std::string, KnownSensor> sensors_;  ///< Sensors sent on this connection, by name.
  bool can_update_sensors_ = false;
  std::mutex mutex_;
  int socket_ = -1;  ///< under the mutex, for interrupt(); -1: no connection
};

}  // namespace

std::unique_ptr<Sink> make_postgres_sink(const SinkSettings& settings,
                                         const std::string& password) {
  return std::make_unique<PostgresSink>(settings, password);
}

}  // namespace cohort::sensors
