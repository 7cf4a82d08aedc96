// Goal: every system that readings are handed on to has each of them once, though it is killed and
//   started again in the midst of it, and one that is dead holds up nobody.
// Method: a store that is written all the while, and the real servers; their rows are compared with
//   what the store was given, by sensor and time.
#include <QTemporaryDir>
#include <QtTest>
#include <deque>
#include <future>

#include "lab/forwarding/old_broker.h"
#include "lab/forwarding/servers.h"
#include "lab/forwarding/sparkplug_host.h"
#include "platform/base/rng.h"
#include "platform/net/runtime.h"
#include "sensors/adapters/sqlite_store.h"
#include "sensors/api.h"
#include "sensors/forward/adapters/forwarder.h"
#include "sensors/forward/adapters/postgres_archive.h"
#include "sensors/forward/adapters/sinks.h"
#include "sensors/forward/batch_splitting.h"
#include "sensors/store/limits.h"
#include "services/running/gateways/adapters/http_server.h"

using namespace cohort;
using namespace cohort::sensors;
using lab::Stored;

namespace {

constexpr int kSensors = 20;
constexpr std::int64_t kMeasured_ns = 1'700'000'000'000'000'000;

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

  void forward(const SinkSettings& settings) { forward(make_sink(settings, "")); }
  void forward(std::unique_ptr<Sink> sink) {
    forwarder_.reset();
    const ForwarderOptions options{folder_.filePath("sensors.db").toStdString(), report_.mark};
    forwarder_ = std::make_unique<Forwarder>(runtime_, options, std::move(sink),
                                             [this](const SinkReport& report) {
                                               if (report.state != report_.state) ++state_changes_;
                                               report_ = report;
                                             });
  }
  int state_changes() const { return state_changes_; }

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

  /// Stores three measurements, still without their label.
  void measure() {
    const SensorId sensor = store_->declare({"Met.measured_film", "Met", "film", "nm"}).value();
    for (int value = 0; value < 3; ++value) {
      store_->append(sensor, {.time = {kMeasured_ns + value * 1'000}, .value = 10.0 + value})
          .value();
    }
    store_->flush().value();
  }
  void label_measurements() {
    store_
        ->append_event({.from = {kMeasured_ns},
                        .to = {kMeasured_ns + 2'000},
                        .sensor = "Met.measured_film",
                        .who = "scheduling",
                        .text = "lot A \"1\", step 6, job 12, slots 3 7x2"})
        .value();
  }
  void withdraw_one_sensor() {
    const ReadingRange range{names_[1], {0}, {sensors::limits::kTimeNs}};
    store_->withdraw({net::Runtime::wall_now().ns, {range}}).value();
    store_->flush().value();
  }

  bool flush() { return store_->flush().has_value(); }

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
  int state_changes_ = 0;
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

const SensorInfo kOven{"Oven.t", "Oven", "temperature", "°C"};

/// Returns a reading that is distinct for each value, and as many days old as specified.
ForwardedReading sample(const SensorInfo& sensor, int value, int age_days = 0) {
  static const WallTime kStart = net::Runtime::wall_now();
  Reading reading;
  reading.time.ns = kStart.ns + value - age_days * 86'400'000'000'000;
  reading.value = value;
  return {&sensor, reading};
}

/// Delivers the readings as the forwarder does. Returns "N rejected: REASON" or "failed: REASON".
QString send_to(Sink& sink, const std::vector<ForwardedReading>& readings) {
  const auto result =
      deliver_with_splitting(readings, [&sink](auto batch) { return sink.deliver(batch); });
  if (!result) return QString::fromStdString("failed: " + result.error().text);
  return QString::fromStdString(std::to_string(result->count) + " rejected: " + result->reason);
}

#define VERIFY_OUTCOME(outcome, pattern)                                        \
  do {                                                                          \
    const QString text = (outcome);                                             \
    QVERIFY2(text.contains(QRegularExpression("^" pattern)), qPrintable(text)); \
  } while (false)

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

  void sinkWithoutReadings_worksOnlyAfterALogin() {
    const auto check = [](SinkKind kind, lab::Server& server) {
      SinkSettings settings = settings_of(kind, server.port());
      Plant plant;
      QVERIFY(plant.flush());
      settings.database = "absent";
      plant.forward(settings);
      QVERIFY(plant.until([](const SinkReport& now) { return now.fault.contains("absent"); }));
      QCOMPARE(plant.state_changes(), 1);
      plant.forward(settings_of(kind, server.port()));
      QVERIFY(plant.until(
          [](const SinkReport& now) { return now.state == SinkReport::State::kWorking; }));
    };
    lab::PostgresServer postgres;
    check(SinkKind::kPostgresql, postgres);
    lab::InfluxServer influx;
    check(SinkKind::kInfluxdb, influx);
  }

  void postgresql_needsOnlyInsertPrivileges_andWorksBehindAPooler() {
    lab::PostgresServer server;
    server.sql("CREATE ROLE writer LOGIN; REVOKE TEMPORARY ON DATABASE plant FROM PUBLIC");
    SinkSettings settings = settings_of(SinkKind::kPostgresql, server.port());
    settings.user = "writer";
    const auto writer = make_sink(settings, "");
    VERIFY_OUTCOME(send_to(*writer, {sample(kOven, 1)}), "failed: .*grant INSERT");

    const lab::PostgresPooler pooler(server);
    const auto pooled = make_sink(settings_of(SinkKind::kPostgresql, pooler.port()), "");
    const SensorInfo moved{"Oven.t", "Oven2", "temperature", "°C"};
    VERIFY_OUTCOME(send_to(*pooled, {sample(kOven, 1)}), "0 rejected");
    VERIFY_OUTCOME(send_to(*pooled, {sample(moved, 2)}), "0 rejected");
    QCOMPARE(server.sql("SELECT station FROM sensors"), "Oven2\n");

    VERIFY_OUTCOME(send_to(*writer, {sample(kOven, 3)}), "failed: .*permission denied");
    server.sql("GRANT INSERT ON sensors, readings TO writer");
    VERIFY_OUTCOME(send_to(*writer, {sample(kOven, 2), sample(kOven, 3)}), "0 rejected");
    QCOMPARE(server.stored().size(), std::size_t{3});
  }

  void postgresql_skipsBadTextsAndRows_butKeepsReadingsIfTheSchemaIsWrong() {
    lab::PostgresServer server;
    const SensorInfo ohms{"NULL", "Probe", "resistance", "Ω"};
    const SensorInfo invalid{"Lab.t", "Lab", "temperature", "\260C"};
    const SensorInfo nul{std::string("Oven.t\0x", 8), "Lab", "temperature", "K"};
    SinkSettings settings = settings_of(SinkKind::kPostgresql, server.port());
    const auto sink = make_sink(settings, "");
    for (const QString encoding : {"UTF8", "LATIN1", "EUC_JP", "SQL_ASCII"}) {
      const QString database = encoding.toLower();
      server.sql(
          QString("CREATE DATABASE %1 TEMPLATE template0 LOCALE 'C' ENCODING '%1'").arg(database));
      settings.database = database.toStdString();
      const QString outcome =
          send_to(*make_sink(settings, ""),
                  {sample(ohms, 1), sample(invalid, 2), sample(kOven, 3), sample(nul, 4)});
      const bool has_omega = encoding != "LATIN1";
      QVERIFY2(outcome.startsWith(has_omega ? "2 rejected" : "3 rejected"), qPrintable(outcome));
      QCOMPARE(server.sql("SELECT unit FROM readings JOIN sensors ON name = sensor ORDER BY value",
                          database),
               QByteArray(has_omega ? "Ω\n°C\n" : "°C\n"));
    }

    VERIFY_OUTCOME(send_to(*sink, {sample(kOven, 1)}), "0 rejected");
    server.sql("ALTER TABLE readings ADD CHECK (value <> 3), ALTER value SET NOT NULL");
    ForwardedReading bad = sample(kOven, 5);
    bad.reading.quality = Quality::kBad;
    VERIFY_OUTCOME(send_to(*sink, {sample(kOven, 2), bad, sample(kOven, 3), sample(kOven, 4)}),
                   "2 rejected: sensor Oven.t: .*check constraint");
    QCOMPARE(server.stored().size(), std::size_t{3});
    server.sql("TRUNCATE readings; ALTER TABLE readings ADD site text NOT NULL");
    VERIFY_OUTCOME(send_to(*sink, {bad, sample(kOven, 6)}), "failed: .*site");
    server.sql(
        "ALTER TABLE readings RENAME TO plain; CREATE TABLE readings(LIKE plain) PARTITION BY "
        "RANGE(time_ns)");
    VERIFY_OUTCOME(send_to(*sink, {sample(kOven, 6)}), "failed: .*no partition");
  }

  void influxdb_skipsExpiredPointsAndBadNames_butKeepsReadingsWithoutADatabase() {
    lab::InfluxServer server;
    server.ask("CREATE RETENTION POLICY month ON plant DURATION 30d REPLICATION 1 DEFAULT");
    const auto sink = make_sink(settings_of(SinkKind::kInfluxdb, server.port()), "");
    const SensorInfo broken{"Chamber\npressure", "Etch", "pressure", "mbar"};
    VERIFY_OUTCOME(send_to(*sink, {sample(kOven, 1, 200), sample(kOven, 2)}),
                   "1 rejected: .*retention");
    VERIFY_OUTCOME(send_to(*sink, {sample(broken, 3), sample(kOven, 4)}), "1 rejected");
    ForwardedReading unparsable = sample(kOven, 5);
    unparsable.reading.value = std::numeric_limits<double>::infinity();
    VERIFY_OUTCOME(send_to(*sink, {unparsable, sample(kOven, 6)}), "1 rejected: .*unable to parse");
    QCOMPARE(server.stored().size(), std::size_t{3});
    server.ask("DROP DATABASE plant");
    VERIFY_OUTCOME(send_to(*sink, {sample(kOven, 7)}), "failed: .*database not found");
  }

  /// Debian does not package InfluxDB 2, so a web server replies with its error responses.
  void influxdb2_errorsAreClassified() {
    using namespace services::gateways;
    net::Runtime runtime;
    HttpResponse error;
    const auto server = HttpServer::open(
        runtime, {"127.0.0.1"},
        [&](const HttpRequest& request, const HttpServer::Respond& respond) {
          respond(request.body.contains("value=2,") ? error : HttpResponse{204, "", ""});
        });
    const auto sink = make_sink(settings_of(SinkKind::kInfluxdb, server.value()->port()), "");
    const auto send_with = [&](int status, const std::string& message) {
      error = {status, "application/json",
               "{\"code\":\"invalid\",\"message\":\"" + message + "\"}"};
      auto outcome = std::async(std::launch::async, [&] {
        return send_to(*sink, {sample(kOven, 1), sample(kOven, 2), sample(kOven, 3)});
      });
      while (outcome.wait_for(seconds(0)) != std::future_status::ready) {
        runtime.context().run_one_for(millis(10));
      }
      return outcome.get();
    };
    VERIFY_OUTCOME(send_with(422,
                             "failure writing points to database: partial write: dropped 2 points "
                             "outside retention policy dropped=2 for database: 1f"),
                   "2 rejected: failure");
    VERIFY_OUTCOME(send_with(400, "unable to parse " + std::string(9'000, 'x')), "1 rejected");
    VERIFY_OUTCOME(send_with(413, "points batch is too large"), "1 rejected");
    VERIFY_OUTCOME(send_with(404, "no dbrp mapping found"), "failed: .*404: no dbrp mapping found");
    VERIFY_OUTCOME(send_with(400, "missing db"), "failed");
  }

  void sparkplug_encodesReservedCharacters_andSkipsInvalidText() {
    lab::SparkplugHost host;
    const auto sink = make_sink(settings_of(SinkKind::kSparkplug, host.port()), "");
    const SensorInfo reserved{"a", "Etch #3/A+B 5%", "flow", ""};
    const SensorInfo lookalike{"b", "A%2FB", "flow", ""};
    const SensorInfo invalid{"c", "L\344b", "flow", ""};
    VERIFY_OUTCOME(send_to(*sink, {sample(invalid, 1), sample(reserved, 2), sample(lookalike, 3)}),
                   "1 rejected: sensor c");
    QVERIFY(lab::until([&] { return host.stored().size() == 2; }));
    QCOMPARE(host.count("DDATA/cohort/Etch %233%2FA%2BB 5%"), 1);
    QCOMPARE(host.count("DDATA/cohort/A%252FB"), 1);
  }

  void sparkplug_reportsDeviceDeaths_andRebirths() {
    lab::SparkplugHost host;
    const auto sink = make_sink(settings_of(SinkKind::kSparkplug, host.port()), "");
    const SensorInfo linked{"a", "Linked", "flow", ""};
    const SensorInfo derived{"b", "Derived", "flow", ""};
    const SensorInfo imported{"c", "Imported", "flow", ""};
    sink->set_connected_stations({"Oven", "Linked"});
    VERIFY_OUTCOME(send_to(*sink, {sample(kOven, 1), sample(linked, 2, 1), sample(derived, 3),
                                   sample(imported, 4, 1)}),
                   "0 rejected");
    sink->set_connected_stations({"Linked"});
    QVERIFY(lab::until([&] { return sink->idle() && host.count("DDEATH/cohort/Oven") > 0; }));
    sink->set_connected_stations({"Oven", "Linked"});
    VERIFY_OUTCOME(send_to(*sink, {sample(kOven, 5)}), "0 rejected");
    QVERIFY(lab::until([&] { return host.stored().size() == 5; }));
    QCOMPARE(host.count("DBIRTH/cohort/Oven"), 2);
    QCOMPARE(host.count("DDEATH/cohort/Oven"), 1);
    QCOMPARE(host.count("DDEATH/cohort/Imported"), 1);
    QCOMPARE(host.count("DDEATH/cohort/Linked") + host.count("DDEATH/cohort/Derived"), 0);
  }

  void sparkplug_ignoresOutdatedHostStates_andNoticesABriefOutage() {
    lab::SparkplugHost host;
    const auto sink = make_sink(settings_of(SinkKind::kSparkplug, host.port()), "");
    host.announce(R"({"online":true,"timestamp":20})");
    VERIFY_OUTCOME(send_to(*sink, {sample(kOven, 1)}), "0 rejected");
    host.announce(R"({"online":false,"timestamp":10})");
    host.announce("malformed");
    VERIFY_OUTCOME(send_to(*sink, {sample(kOven, 2)}), "0 rejected");
    host.announce(R"({"online":false,"timestamp":20})");
    host.announce(R"({"online":true,"timestamp":30})");
    VERIFY_OUTCOME(send_to(*sink, {sample(kOven, 3)}), "failed: .*not online");
    VERIFY_OUTCOME(send_to(*sink, {sample(kOven, 3)}), "0 rejected");
    QVERIFY(lab::until([&] { return host.count("NBIRTH/cohort") == 2; }));
  }

  void sinkThatAlwaysFailsAtTheSameReading_staysFailing() {
    struct StuckSink : Sink {
      std::shared_ptr<std::atomic<int>> failures = std::make_shared<std::atomic<int>>(0);
      Result<Rejections> deliver(std::span<const ForwardedReading> readings) override {
        if (std::ranges::none_of(readings,
                                 [](auto each) { return each.reading.plant_ms > 15'000; }))
          return Rejections{};
        ++*failures;
        return make_error(Errc::kIo, "denied");
      }
      void interrupt() override {}
      Duration in_doubt() const override { return seconds(600); }
    };
    Plant plant;
    plant.write(1'000);
    auto sink = std::make_unique<StuckSink>();
    const auto failures = sink->failures;
    QVERIFY(plant.flush());
    plant.forward(std::move(sink));
    QVERIFY(
        plant.until([&](const SinkReport& now) { return *failures >= 4 && !now.fault.empty(); }));
    QCOMPARE(plant.state_changes(), 2);
  }

  void sparkplug_fallsBackToMqtt311_andWaitsForALateState() {
    // A 3.1.1 acceptance, "unacceptable protocol version", the same in MQTT 5, and no reply.
    for (const char* reply : {"20020000", "20020001", "2003008400", ""}) {
      const lab::OldBroker broker(QByteArray::fromHex(reply));
      const auto sink = make_sink(settings_of(SinkKind::kSparkplug, broker.port()), "");
      auto sent =
          std::async(std::launch::async, [&] { return send_to(*sink, {sample(kOven, 1)}); });
      QVERIFY(lab::until([&] { return sent.wait_for(seconds(0)) == std::future_status::ready; }));
      VERIFY_OUTCOME(sent.get(), "0 rejected");
      QVERIFY2(broker.published().contains("DDATA/cohort/Oven"), reply);
    }
  }

  void sparkplug_staysWithMqtt5_ifTheBrokerSpeaksIt_data() {
    QTest::addColumn<QByteArray>("first_reply");
    QTest::addColumn<QByteArray>("levels");
    for (const char* reason : {"80", "87", "88", "89", "97", "9f"})
      QTest::newRow(reason) << QByteArray("200300") + reason + "00" << QByteArray("5");
    QTest::newRow("closed while starting") << QByteArray() << QByteArray("545");
  }
  void sparkplug_staysWithMqtt5_ifTheBrokerSpeaksIt() {
    QFETCH(QByteArray, first_reply);
    lab::OldBroker broker(QByteArray::fromHex(first_reply));
    broker.set_later_reply(QByteArray::fromHex("2003008900"));
    const auto sink = make_sink(settings_of(SinkKind::kSparkplug, broker.port()), "");
    auto sent = std::async(std::launch::async, [&] { return send_to(*sink, {sample(kOven, 1)}); });
    QVERIFY(lab::until([&] { return sent.wait_for(seconds(0)) == std::future_status::ready; }));
    VERIFY_OUTCOME(sent.get(), "failed: .*Connection Refused");
    QTEST(broker.levels(), "levels");
  }

  void sparkplug_ignoresARetainedCommand_andLeavesItsWill() {
    lab::SparkplugHost host;
    host.request_rebirth(/*is_retained=*/true);
    auto sink = make_sink(settings_of(SinkKind::kSparkplug, host.port()), "");
    for (int value = 1; value <= 3; ++value)
      VERIFY_OUTCOME(send_to(*sink, {sample(kOven, value)}), "0 rejected");
    QVERIFY(lab::until([&] { return host.stored().size() == 3; }));
    QCOMPARE(host.count("NBIRTH/cohort"), 1);
    host.request_rebirth(/*is_retained=*/false);
    QVERIFY(lab::until([&] { return sink->idle() && host.count("NBIRTH/cohort") == 2; }));
    const int deaths = host.count("NDEATH/cohort");
    sink.reset();
    // The broker publishes the will, in addition to the node's own NDEATH.
    QVERIFY(lab::until([&] { return host.count("NDEATH/cohort") == deaths + 2; }));
  }

  void sparkplug_reportsDenials_butAcceptsAWriteOnlyAccount() {
    lab::SparkplugHost host("message_size_limit 5000",
                            "topic write spBv1.0/plant/+/cohort\n"
                            "topic write spBv1.0/plant/+/cohort/Oven");
    SinkSettings settings = settings_of(SinkKind::kSparkplug, host.port());
    settings.user = "node";
    settings.host_application = "";
    const auto send = [&settings](const std::vector<ForwardedReading>& readings) {
      return send_to(*make_sink(settings, ""), readings);
    };
    VERIFY_OUTCOME(send({sample(kOven, 1)}), "0 rejected");
    settings.node = "other";
    VERIFY_OUTCOME(send({sample(kOven, 2)}), "failed: .*NDEATH/other.*Not authorized");
    settings.node = "cohort";
    settings.qos = 1;
    const SensorInfo denied{"a", "Denied", "flow", ""};
    VERIFY_OUTCOME(send({sample(denied, 3)}), "failed: .*DBIRTH/cohort/Denied.*Not authorized");
    std::vector<ForwardedReading> many(100);
    std::ranges::generate(many, [value = 10]() mutable { return sample(kOven, ++value); });
    VERIFY_OUTCOME(send(many), "failed: .*DDATA/cohort/Oven");
    settings.max_message_bytes = 5'000;
    VERIFY_OUTCOME(send(many), "0 rejected");
    QVERIFY(lab::until([&] { return host.stored().size() == 101; }));
  }

  void sparkplug_keepsToTheBrokersPacketLimit() {
    lab::SparkplugHost host("max_packet_size 2000");
    const auto sink = make_sink(settings_of(SinkKind::kSparkplug, host.port()), "");
    std::deque<SensorInfo> wide;
    std::vector<ForwardedReading> readings;
    readings.reserve(400);
    for (int value = 0; value < 200; ++value) {
      wide.push_back({"Wide.s" + std::to_string(value), "Wide", "flow", "l/min"});
      readings.push_back(sample(wide.back(), value));
      readings.push_back(sample(kOven, value));
    }
    const Rejections rejected = sink->deliver(readings).value();
    QVERIFY(rejected.count > 180 && rejected.count < 195 && rejected.reason.contains("2000 bytes"));
    QVERIFY(lab::until([&] { return host.stored().size() == 400 - rejected.count; }));
  }

  void postgresql_storesOrReportsCorrections_andReportsDefects() {
    lab::PostgresServer server;
    SinkSettings settings = settings_of(SinkKind::kPostgresql, server.port());
    const auto owner = make_sink(settings, "");
    ForwardedReading corrected = sample(kOven, 1);
    corrected.reading.value = 1'200;
    VERIFY_OUTCOME(send_to(*owner, {sample(kOven, 1), sample(kOven, 2)}), "0 rejected");
    VERIFY_OUTCOME(send_to(*owner, {corrected, sample(kOven, 2), sample(kOven, 3)}), "0 rejected");
    QCOMPARE(server.sql("SELECT value FROM readings ORDER BY time_ns"), "1200\n2\n3\n");
    QCOMPARE(owner->warning(), std::string());

    server.sql("CREATE ROLE writer LOGIN; GRANT INSERT ON sensors, readings TO writer");
    settings.user = "writer";
    Plant plant;
    plant.write(1);
    plant.forward(settings);
    QVERIFY(plant.until_all_is_there());
    plant.forward(settings);  // Resends the last readings.
    plant.write(1);
    QVERIFY(plant.until([&](const SinkReport&) { return server.stored().size() == 43; }));
    QVERIFY(plant.report().warning.empty() && plant.report().refused == 0);
    plant.measure();
    plant.label_measurements();
    QVERIFY(
        plant.until([](const SinkReport& now) { return now.warning.contains("wafer_values"); }));
    plant.withdraw_one_sensor();
    plant.write(1);
    QVERIFY(plant.until([](const SinkReport& now) { return now.warning.contains("corrections"); }));

    server.sql("GRANT SELECT ON readings TO writer");
    VERIFY_OUTCOME(send_to(*make_sink(settings, ""), {sample(kOven, 1), sample(kOven, 2)}),
                   "1 rejected: sensor Oven.t: cannot UPDATE.*permission denied");
    server.sql(
        "CREATE FUNCTION forbid() RETURNS trigger AS 'BEGIN RAISE $$append only$$; END' LANGUAGE "
        "plpgsql; CREATE TRIGGER forbid BEFORE UPDATE ON readings EXECUTE FUNCTION forbid()");
    VERIFY_OUTCOME(send_to(*owner, {sample(kOven, 1)}), "1 rejected: .*append only");
    const auto warning_after = [&](const char* statement) {
      server.sql(statement);
      const auto sink = make_sink(settings, "");
      const QString outcome = send_to(*sink, {sample(kOven, 2)});
      return outcome + QString::fromStdString(sink->warning());
    };
    VERIFY_OUTCOME(warning_after("ALTER TABLE readings DROP CONSTRAINT readings_pkey, ADD UNIQUE "
                                 "(time_ns, time, sensor) INCLUDE (value)"),
                   "0 rejected: $");
    VERIFY_OUTCOME(warning_after("ALTER TABLE readings ALTER value TYPE real"), "0 .*type real");
    VERIFY_OUTCOME(warning_after("ALTER TABLE readings DROP time, ADD id serial UNIQUE; GRANT ALL "
                                 "ON readings_id_seq TO writer"),
                   "0 .*readings lacks its key");
  }

  void measurements_arriveWithLotAndSlot_evenIfTheirLabelIsLate() {
    const auto forward_to = [](SinkKind kind, const lab::Server& server) {
      Plant plant;
      plant.measure();
      plant.forward(settings_of(kind, server.port()));
      plant.label_measurements();
      return plant.until([](const SinkReport& now) { return now.delivered == 3; });
    };
    lab::PostgresServer postgres;
    QVERIFY(forward_to(SinkKind::kPostgresql, postgres));
    QCOMPARE(postgres.sql("SELECT lot, step, slot, sample, value FROM wafer_values JOIN readings "
                          "USING (sensor, time_ns) ORDER BY time_ns"),
             "A \"1\"|6|3|1|10\nA \"1\"|6|7|1|11\nA \"1\"|6|7|2|12\n");
    lab::InfluxServer influx;
    QVERIFY(forward_to(SinkKind::kInfluxdb, influx));
    const QByteArray rows = influx.ask("SELECT lot, step, slot, sample, value FROM wafer_values");
    QVERIFY2(rows.contains("\"A \\\"1\\\"\",6,\"7\",\"2\",12]"), rows.constData());
    lab::SparkplugHost host;
    QVERIFY(forward_to(SinkKind::kSparkplug, host));
    QVERIFY(lab::until([&] { return host.last_wafer() == "A \"1\"/6/7#2"; }));
  }
};

QTEST_GUILESS_MAIN(TstForwarding)
#include "tst_forwarding.moc"
