// PostgreSQL, and what speaks like it (TimescaleDB): COPY into a table of the session's own, and
// from there what is not known yet.
#include <fmt/format.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <map>
#include <mutex>
#include <optional>
#include <pqxx/pqxx>
#include <string>
#include <vector>

#include "sensors/forward/adapters/postgres_archive.h"
#include "sensors/forward/adapters/sinks.h"

namespace cohort::sensors {

namespace {

/// Made if they are absent; the table may be the user's own with more columns, or a hypertable.
/// Times are in nanoseconds: PostgreSQL's own have none, and two readings would be one.
constexpr const char* kTables = R"(
  CREATE TABLE IF NOT EXISTS sensors(
    name text PRIMARY KEY, station text NOT NULL, quantity text NOT NULL, unit text NOT NULL);
  CREATE TABLE IF NOT EXISTS readings(
    sensor text NOT NULL,
    time_ns bigint NOT NULL,
    time timestamptz GENERATED ALWAYS AS (to_timestamp(time_ns / 1e9)) STORED,
    time_error_ns bigint NOT NULL,
    plant_ms bigint NOT NULL,
    value double precision,
    value_error double precision,
    quality smallint NOT NULL,
    PRIMARY KEY(sensor, time_ns));
)";
constexpr const char* kStaging = R"(
  CREATE TEMPORARY TABLE arrived(
    sensor text, time_ns bigint, time_error_ns bigint, plant_ms bigint, value double precision,
    value_error double precision, quality smallint) ON COMMIT DELETE ROWS;
)";
constexpr const char* kColumns =
    "sensor, time_ns, time_error_ns, plant_ms, value, value_error, quality";

class PostgresSink final : public Sink {
 public:
  PostgresSink(const SinkSettings& settings, const std::string& password)
      : where_(fmt::format("PostgreSQL at {}:{}", settings.host, settings.port)),
        connection_text_(postgres_connection(settings, password)) {}
  ~PostgresSink() override { disconnect(); }

  Result<std::uint64_t> deliver(std::span<const ForwardedReading> readings) override {
    try {
      connect();
      pqxx::work work(*connection_);
      tell_sensors(work, readings);
      copy(work, readings);
      work.exec0(
          fmt::format("INSERT INTO readings({0}) SELECT {0} FROM arrived "
                      "ON CONFLICT DO NOTHING",
                      kColumns));
      work.commit();
      return std::uint64_t{0};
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
  static std::string first_line(const std::string& text) { return text.substr(0, text.find('\n')); }

  void connect() {
    if (connection_) return;
    connection_.emplace(connection_text_);
    {
      const std::scoped_lock lock(mutex_);
      socket_ = connection_->sock();
    }
    pqxx::work work(*connection_);
    work.exec0("SET client_min_messages = warning");
    work.exec0(kTables);
    work.exec0(kStaging);
    work.commit();
  }

  void disconnect() {
    {
      const std::scoped_lock lock(mutex_);
      socket_ = -1;
    }
    connection_.reset();
    told_.clear();
  }

  /// What a sensor is, once a connection and whenever it changes.
  void tell_sensors(pqxx::work& work, std::span<const ForwardedReading> readings) {
    for (const ForwardedReading& each : readings) {
      const SensorInfo& info = *each.sensor;
      const auto known = told_.find(info.name);
      if (known != told_.end() && known->second == info) continue;
      work.exec_params0(
          "INSERT INTO sensors VALUES($1, $2, $3, $4) ON CONFLICT(name) DO UPDATE SET "
          "station = excluded.station, quantity = excluded.quantity, unit = excluded.unit",
          info.name, info.station, info.quantity, info.unit);
      told_[info.name] = info;
    }
  }

  static void copy(pqxx::work& work, std::span<const ForwardedReading> readings) {
    pqxx::stream_to stream(work, "arrived");
    for (const auto& [sensor, reading] : readings) {
      // The shortest texts from which the same numbers are read again.
      const std::array<std::string, 6> numbers{
          fmt::format("{}", reading.time.ns),
          fmt::format("{}", reading.time_error_ns),
          fmt::format("{}", reading.plant_ms),
          fmt::format("{}", reading.value),
          fmt::format("{}", reading.value_error),
          fmt::format("{}", static_cast<int>(reading.quality))};
      std::array<const char*, 7> row{sensor->name.c_str()};
      std::ranges::transform(numbers, row.begin() + 1, &std::string::c_str);
      if (!reading.usable()) row[4] = row[5] = nullptr;
      stream << row;
    }
    stream.complete();
  }

  const std::string where_;
  const std::string connection_text_;
  std::optional<pqxx::connection> connection_;
  std::map<std::string, SensorInfo> told_;
  std::mutex mutex_;
  int socket_ = -1;  ///< under the mutex, for interrupt(); -1: no connection
};

}  // namespace

std::unique_ptr<Sink> make_postgres_sink(const SinkSettings& settings,
                                         const std::string& password) {
  return std::make_unique<PostgresSink>(settings, password);
}

}  // namespace cohort::sensors
