// Goal: every system that readings are handed on to has each of them once, though it is killed and
//   started again in the midst of it, and one that is dead holds up nobody.
// Method: a store that is written all the while, and the real servers; their rows are compared with
//   what the store was given, by sensor and time.
#include <QTemporaryDir>
#include <QtTest>

#include "lab/forwarding/servers.h"
#include "lab/forwarding/sparkplug_host.h"
#include "platform/base/rng.h"
#include "platform/net/runtime.h"
#include "sensors/adapters/sqlite_store.h"
#include "sensors/api.h"
#include "sensors/forward/adapters/forwarder.h"
#include "sensors/forward/adapters/postgres_archive.h"
#include "sensors/forward/adapters/sinks.h"
#include "sensors/store/limits.h"

using namespace cohort;
using namespace cohort::sensors;
using lab::Stored;

namespace {

constexpr int kSensors = 20;

/// A store and one forwarder of it.
class Plant {
 public:
  Plant() {
    SqliteOptions options;
    options.path = folder_.filePath("sensors.db").toStdString();
    options.sealed_at = 500;
    store_ = SqliteStore::open(options).value();
    for (int i = 0; i < kSensors; ++i) {
      // Among them a name that has a meaning for every protocol.
      const std::string name = i == 0 ? "M a.x=1,\\\"'!" : "Ma.s" + std::to_string(i);
      names_.push_back(name);
      ids_.push_back(store_->declare({name, "Ma", "tem pe,ra=ture", "°C \"\\"}).value());
    }
  }

  void forward(const SinkSettings& settings) {
    forwarder_.reset();
    const ForwarderOptions options{folder_.filePath("sensors.db").toStdString(), report_.mark};
    forwarder_ =
        std::make_unique<Forwarder>(runtime_, options, make_sink(settings, ""),
                                    [this](const SinkReport& report) { report_ = report; });
  }

  /// New readings of all sensors, a few of them late or without a value.
  void write(int rounds) {
    for (; rounds > 0; --rounds) {
      for (std::size_t i = 0; i < ids_.size(); ++i) {
        Reading reading;
        reading.time.ns = 1'700'000'000'000'000'000 + 1'000'001 * ++last_;
        if (random_.chance(0.02)) reading.time.ns -= 3'000'000'000;
        reading.time_error_ns = static_cast<std::int64_t>(random_.below(1'000));
        reading.plant_ms = last_;
        reading.value = random_.unit() * 1e3 - 500;
        reading.value_error = 0.1;
        reading.quality = static_cast<Quality>(random_.below(3));
        if (!reading.usable()) reading.value = reading.value_error = 0;
        store_->append(ids_[i], reading).value();
        given_.emplace(std::pair(names_[i], reading.time.ns), reading);
      }
    }
  }

  /// False: half a minute was not enough.
  bool until(const std::function<bool(const SinkReport&)>& so) {
    return lab::until([&] {
      runtime_.context().poll();
      return so(report_);
    });
  }
  bool until_all_is_there() {
    store_->flush().value();
    const auto before = report_.delivered;
    return until([&](const SinkReport& now) {
      return now.has_all && (now.delivered > before || now.delivered >= given_.size());
    });
  }

  const Stored& given() const { return given_; }
  const Store& store() const { return *store_; }
  const SinkReport& report() const { return report_; }

 private:
  QTemporaryDir folder_;
  net::Runtime runtime_;
  std::unique_ptr<SqliteStore> store_;
  std::vector<std::string> names_;
  std::vector<SensorId> ids_;
  Stored given_;
  std::int64_t last_ = 0;
  Rng random_{17};
  SinkReport report_;
  std::unique_ptr<Forwarder> forwarder_;
};

SinkSettings settings_of(SinkKind kind, std::uint16_t port) {
  SinkSettings settings;
  settings.name = "test";
  settings.kind = kind;
  settings.host = "127.0.0.1";
  settings.port = port;
  settings.database = "plant";
  settings.group = "plant";
  settings.node = "cohort";
  settings.host_application = kind == SinkKind::kSparkplug ? "test" : "";
  settings.user = kind == SinkKind::kPostgresql ? "cohort" : "";
  return settings;
}

/// Kills the server in the midst of the stream, several times, and the forwarder once.
template <typename Server>
void kill_and_compare(SinkKind kind) {
  Server server;
  Plant plant;
  plant.write(1'000);
  plant.forward(settings_of(kind, server.port()));
  for (int kill = 0; kill < 3; ++kill) {
    const std::uint64_t before = plant.report().delivered;
    QVERIFY(plant.until([&](const SinkReport& now) {
      plant.write(5);
      return now.delivered > before + 5'000;
    }));
    server.kill();
    QVERIFY(plant.until([&](const SinkReport& now) {
      plant.write(1);
      return now.state == SinkReport::State::kFailing;
    }));
    QVERIFY(!plant.report().fault.empty());
    if (kill == 1) plant.forward(settings_of(kind, server.port()));
    server.start();
  }
  QVERIFY(plant.until_all_is_there());
  Stored stored;  // a listener hears of it a little later
  const bool is_there = plant.until([&](const SinkReport&) {
    stored = server.stored();
    return stored.size() >= plant.given().size();
  });
  const QString found = QString("%1 of %2 readings are there, %3 were refused")
                            .arg(stored.size())
                            .arg(plant.given().size())
                            .arg(plant.report().refused);
  QVERIFY2(is_there, qPrintable(found));
  QVERIFY(stored == plant.given());
  QCOMPARE(plant.report().refused, std::uint64_t{0});
}

}  // namespace

class TstForwarding : public QObject {
  Q_OBJECT
 private slots:
  void postgresql_killedInTheMidstOfIt_hasEachReadingOnce() {
    kill_and_compare<lab::PostgresServer>(SinkKind::kPostgresql);
  }
  void postgresql_answersWhatThePlantsOwnStoreAnswers() {
    lab::PostgresServer server;
    const SinkSettings settings = settings_of(SinkKind::kPostgresql, server.port());
    Plant plant;
    plant.write(6'000);  // of each sensor more than is fetched at once
    plant.forward(settings);
    QVERIFY(plant.until_all_is_there());
    const auto archive = open_postgres_archive(settings, "");
    QVERIFY2(archive.has_value(), archive ? "" : archive.error().text.c_str());
    const StoreView& asked = **archive;
    Stored found;
    AggregateQuery question;
    for (const auto& [name, id] : asked.sensors()) {
      question.sensors.push_back(name);
      const auto note = [&found, &sensor = name](const Reading& reading) {
        return found.emplace(std::pair(sensor, reading.time.ns), reading).second;
      };
      QVERIFY(asked.visit(id, WallTime{0}, WallTime{sensors::limits::kTimeNs}, note).has_value());
    }
    QVERIFY(found == plant.given());
    question.functions = {aggregate::Function::kCount, aggregate::Function::kMaximum};
    question.from.ns = found.begin()->first.second;
    question.to.ns = question.from.ns + 5'000'000'000;
    question.step_ns = 1'000'000'000;
    const auto of_archive = ask(asked, question);
    const auto of_plant = ask(plant.store(), question);
    QVERIFY(of_archive && of_plant && of_archive->values == of_plant->values);
  }
  void postgresql_thatCannotBeReached_isNamed() {
    const auto archive = open_postgres_archive(settings_of(SinkKind::kPostgresql, 1), "");
    QVERIFY(!archive);
    QVERIFY(archive.error().text.starts_with("PostgreSQL at 127.0.0.1:1: "));
  }
  void influxdb_killedInTheMidstOfIt_hasEachReadingOnce() {
    kill_and_compare<lab::InfluxServer>(SinkKind::kInfluxdb);
  }
  void sparkplugHost_whoseBrokerIsKilled_isToldOfBirthsFirst_andOfEachReading() {
    kill_and_compare<lab::SparkplugHost>(SinkKind::kSparkplug);
  }
};

QTEST_GUILESS_MAIN(TstForwarding)
#include "tst_forwarding.moc"
