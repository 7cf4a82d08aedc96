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
#include "sensors/forward/adapters/postgres_schema.h"
#include "sensors/forward/adapters/sinks.h"

namespace cohort::sensors {

namespace {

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
/// The batch as a table, and the condition for a stored row that differs from it.
constexpr const char* kBatchRows = R"(
  unnest($1::text[], $2::bigint[], $3::bigint[], $4::bigint[], $5::float8[], $6::float8[],
         $7::smallint[]) AS batch(sensor, time_ns, time_error_ns, plant_ms, value, value_error, quality)
  WHERE readings.sensor = batch.sensor AND readings.time_ns = batch.time_ns
    AND (readings.value, readings.value_error, readings.quality)
        IS DISTINCT FROM (batch.value, batch.value_error, batch.quality))";
constexpr const char* kCountChanged = "SELECT count(*), min(batch.sensor) FROM readings,";
constexpr const char* kUpdateChanged = R"(
  UPDATE readings SET time_error_ns = batch.time_error_ns, plant_ms = batch.plant_ms,
    value = batch.value, value_error = batch.value_error, quality = batch.quality FROM)";
constexpr const char* kInsertWaferValues = R"(
  INSERT INTO wafer_values(sensor, time_ns, lot, step, slot, sample)
  SELECT * FROM unnest($1::text[], $2::bigint[], $3::text[], $4::integer[], $5::integer[],
                       $6::integer[])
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

/// Returns true if the database forbids an update, by a privilege, a trigger, a constraint or its
/// storage format. Retrying would block all later readings.
bool is_update_forbidden(const pqxx::sql_error& error) {
  // libpqxx 6 omits the SQLSTATE from this exception.
  if (dynamic_cast<const pqxx::insufficient_privilege*>(&error) != nullptr) return true;
  const std::string error_class = error.sqlstate().substr(0, 2);
  return error_class == "42" || error_class == "P0" || error_class == "0A" || error_class == "22" ||
         error_class == "23";
}

class PostgresSink final : public Sink {
 public:
  PostgresSink(const SinkSettings& settings, const std::string& password)
      : where_(fmt::format("PostgreSQL at {}:{}", settings.host, settings.port)),
        settings_(settings),
        password_(password) {}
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
      return fail(failure);
    }
  }

  /// Logs in and checks the tables, so that the state and the warning are true without readings.
  Result<void> idle() override {
    try {
      connect();
      return {};
    } catch (const std::exception& failure) {
      return fail(failure);
    }
  }

  std::string warning() const override {
    if (!schema_.defect.empty() || !has_dropped_wafer_values_) return schema_.defect;
    return "receives measurements without their lot and slot; create table wafer_values and grant "
           "INSERT on it";
  }

  bool ignores_corrections() const override { return !schema_.can_read_readings; }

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
  static constexpr Duration kSchemaCheckInterval = seconds(10);

  pqxx::result execute(const std::string& statement, const auto&... parameters) {
    return execute_statement(*connection_, statement, parameters...);
  }

  std::unexpected<Error> fail(const std::exception& failure) {
    const bool is_lost = connection_ && !connection_->is_open();
    disconnect();
    // After a lost connection, the library's message describes only its own state.
    const std::string why = is_lost ? "connection lost" : first_line(failure.what());
    return make_error(Errc::kIo, where_ + ": " + why);
  }

  /// Connects if necessary, and checks the tables when that is due.
  void connect() {
    if (!connection_) {
      connection_.emplace(postgres_connection(settings_, password_));
      {
        const std::scoped_lock lock(mutex_);
        socket_ = connection_->sock();
      }
      create_missing_tables(*connection_);
    } else if (net::Runtime::now() < next_schema_check_) {
      return;
    }
    schema_ = inspect_schema(*connection_);
    next_schema_check_ = net::Runtime::now() + kSchemaCheckInterval;
    if (schema_.can_insert_wafer_values) has_dropped_wafer_values_ = false;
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
      if (result.affected_rows() == 0 && schema_.can_update_sensors) {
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
    for (const auto& [sensor, reading, wafer] : readings) {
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
    const auto execute_on_batch = [&](const std::string& statement) {
      return execute(statement, names.text(), times.text(), time_errors.text(), plant_times.text(),
                     values.text(), value_errors.text(), qualities.text());
    };
    try {
      insert_wafer_values(readings);
      const auto inserted =
          static_cast<std::size_t>(execute_on_batch(kInsertReadings).affected_rows());
      if (inserted == readings.size() || !schema_.can_read_readings) return Rejections{};
    } catch (const pqxx::sql_error& error) {
      if (!is_row_error(error, has_nulls)) throw;
      return make_error(Errc::kRefused, first_line(error.what()));
    }
    return update_changed(execute_on_batch);
  }

  /// Replaces stored values that the plant has corrected. Counts them first, because most
  /// conflicts are resent readings, which must not need the UPDATE privilege.
  static Rejections update_changed(const auto& execute_on_batch) {
    const pqxx::result changed = execute_on_batch(std::string(kCountChanged) + kBatchRows);
    const auto count = changed[0][0].as<std::uint64_t>();
    if (count == 0) return {};
    try {
      execute_on_batch(std::string(kUpdateChanged) + kBatchRows);
      return {};
    } catch (const pqxx::sql_error& error) {
      if (!is_update_forbidden(error)) throw;
      return {count,
              fmt::format("sensor {}: cannot UPDATE the old value of a corrected reading: {}",
                          changed[0][1].c_str(), first_line(error.what()))};
    }
  }

  void insert_wafer_values(std::span<const ForwardedReading> readings) {
    ArrayLiteral names, times, lots, steps, wafer_slots, samples;
    bool has_rows = false;
    for (const auto& [sensor, reading, wafer] : readings) {
      if (wafer == nullptr) continue;
      has_rows = true;
      names.add_text(sensor->name);
      times.add_number(reading.time.ns);
      wafer->lot.empty() ? lots.add_null() : lots.add_text(wafer->lot);
      steps.add_number(wafer->step);
      wafer->slot == 0 ? wafer_slots.add_null() : wafer_slots.add_number(wafer->slot);
      samples.add_number(wafer->sample);
    }
    if (!has_rows) return;
    has_dropped_wafer_values_ = !schema_.can_insert_wafer_values;
    if (has_dropped_wafer_values_) return;
    execute(kInsertWaferValues, names.text(), times.text(), lots.text(), steps.text(),
            wafer_slots.text(), samples.text());
  }

  const std::string where_;
  const SinkSettings settings_;
  const std::string password_;
  std::optional<pqxx::connection> connection_;
  std::map<std::string, KnownSensor> sensors_;  ///< Sensors sent on this connection, by name.
  PostgresSchema schema_;
  MonotonicTime next_schema_check_;
  bool has_dropped_wafer_values_ = false;
  std::mutex mutex_;
  int socket_ = -1;  ///< under the mutex, for interrupt(); -1: no connection
};

}  // namespace

std::unique_ptr<Sink> make_postgres_sink(const SinkSettings& settings,
                                         const std::string& password) {
  return std::make_unique<PostgresSink>(settings, password);
}

}  // namespace cohort::sensors
