#include "sensors/forward/adapters/postgres_archive.h"

#include <fmt/format.h>

#include <pqxx/pqxx>
#include <utility>

#include "platform/base/assert.h"
#include "platform/net/certificate_loader.h"

namespace cohort::sensors {

namespace {

constexpr const char* kColumns = "time_ns, time_error_ns, plant_ms, value, value_error, quality";
constexpr int kColumnsBefore = 4;  ///< of a sensor, before those of its newest reading
constexpr std::int64_t kPage = 5'000;

/// From the column `first` on they are kColumns.
Reading reading_of(const pqxx::row& row, int first) {
  Reading reading;
  reading.time.ns = row[first].as<std::int64_t>();
  reading.time_error_ns = row[first + 1].as<std::int64_t>();
  reading.plant_ms = row[first + 2].as<std::int64_t>();
  reading.value = row[first + 3].as<double>(0);
  reading.value_error = row[first + 4].as<double>(0);
  const int quality = row[first + 5].as<int>();
  const bool is_known = quality >= 0 && quality <= static_cast<int>(Quality::kBad);
  reading.quality = is_known ? static_cast<Quality>(quality) : Quality::kBad;
  return reading;
}

class PostgresArchive final : public StoreView {
 public:
  PostgresArchive(std::string where, const std::string& connection)
      : where_(std::move(where)), connection_(connection) {}

  /// Throws what pqxx throws.
  void load() {
    pqxx::read_transaction work(connection_);
    const pqxx::result rows = work.exec(
        fmt::format("SELECT name, station, quantity, unit, newest.* FROM sensors LEFT JOIN LATERAL "
                    "(SELECT {} FROM readings WHERE sensor = name ORDER BY time_ns DESC LIMIT 1) "
                    "newest ON true",
                    kColumns));
    for (const pqxx::row& row : rows) {
      const SensorId id{static_cast<std::uint32_t>(states_.size() + 1)};
      SensorState& state = states_[id];
      state.info = {row[0].as<std::string>(), row[1].as<std::string>(), row[2].as<std::string>(),
                    row[3].as<std::string>()};
      // Its greatest error would have to be looked for in all its readings.
      state.time_error_max_ns = limits::kTimeErrorNs;
      state.progress = Progress{WallTime{}, "completeness is unknown for an archive"};
      if (!row[kColumnsBefore].is_null()) state.newest = reading_of(row, kColumnsBefore);
      names_[state.info.name] = id;
    }
  }

  SensorIds sensors_from(const std::string& first, std::size_t limit) const override {
    return copy_range(names_, first, limit);
  }

  SensorState state(SensorId sensor) const override {
    const auto found = states_.find(sensor);
    COHORT_ASSERT(found != states_.end(), "the sensor must have been declared");
    return found->second;
  }

  Result<void> visit_runs(SensorId sensor, WallTime from, WallTime to, const Offer& /*offer*/,
                          const Visitor& visitor) const override {
    const std::string& name = states_.at(sensor).info.name;
    try {
      std::int64_t begin = from.ns;
      while (true) {
        pqxx::read_transaction work(connection_);
        const pqxx::result rows = work.exec(
            fmt::format("SELECT {} FROM readings WHERE sensor = {} AND time_ns BETWEEN {} AND {} "
                        "ORDER BY time_ns LIMIT {}",
                        kColumns, work.quote(name), begin, to.ns, kPage));
        for (const pqxx::row& row : rows) {
          if (!visitor(reading_of(row, 0))) return {};
        }
        if (std::ssize(rows) < kPage) return {};
        begin = rows.back()[0].as<std::int64_t>() + 1;
      }
    } catch (const std::exception& failure) {
      return make_error(Errc::kIo, where_ + ": " + failure.what());
    }
  }

  Result<std::vector<Event>> events(WallTime /*from*/, WallTime /*to*/,
                                    const EventFilter& /*filter*/,
                                    std::size_t /*limit*/) const override {
    return std::vector<Event>();
  }

 private:
  const std::string where_;
  mutable pqxx::connection connection_;
  std::map<std::string, SensorId> names_;
  std::map<SensorId, SensorState> states_;
};

/// libpq's way to write a value that may have anything in it.
std::string setting(const char* name, const std::string& value) {
  std::string quoted = fmt::format(" {}='", name);
  for (const char c : value) {
    if (c == '\'' || c == '\\') quoted += '\\';
    quoted += c;
  }
  return quoted + "'";
}

}  // namespace

Result<std::unique_ptr<StoreView>> open_postgres_archive(const SinkSettings& settings,
                                                         const std::string& password) {
  const std::string where = fmt::format("PostgreSQL at {}:{}", settings.host, settings.port);
  try {
    auto archive =
        std::make_unique<PostgresArchive>(where, postgres_connection(settings, password));
    archive->load();
    return archive;
  } catch (const std::exception& failure) {
    return make_error(Errc::kIo, where + ": " + failure.what());
  }
}

std::string postgres_connection(const SinkSettings& settings, const std::string& password) {
  // A host that is gone is noticed; a server that is there and silent is interrupted.
  std::string text =
      "application_name=cohort client_encoding=UTF8 connect_timeout=5 keepalives_idle=5 "
      "keepalives_interval=2 keepalives_count=3 tcp_user_timeout=10000";
  text += setting("host", settings.host) + setting("port", std::to_string(settings.port));
  text += setting("dbname", settings.database) + setting("user", settings.user);
  if (!password.empty()) text += setting("password", password);
  const net::CertificateFiles tls =
      net::verified_copies({settings.authority, settings.certificate, settings.key});
  text += tls.authority.empty()
              ? " sslmode=prefer"
              : " sslmode=verify-full" + setting("sslrootcert", tls.authority.string());
  if (!tls.certificate.empty()) {
    text += setting("sslcert", tls.certificate.string());
    text += setting("sslkey", tls.key.string());
  }
  return text;
}

}  // namespace cohort::sensors
