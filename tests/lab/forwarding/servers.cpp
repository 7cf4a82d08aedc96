#include "lab/forwarding/servers.h"

#include <fmt/format.h>
#include <signal.h>
#include <unistd.h>

#include <QDir>
#include <QFile>
#include <QNetworkAccessManager>
#include <QNetworkReply>
#include <QTcpSocket>
#include <QUrlQuery>
#include <QtTest>
#include <fstream>
#include <nlohmann/json.hpp>

#include "lab/free_port.h"

namespace cohort::lab {
namespace {

constexpr int kPatience_ms = 30'000;

/// Returns the path of a program from the newest installed PostgreSQL version.
QString postgres_program(const QString& name) {
  const QDir root("/usr/lib/postgresql");
  const QStringList versions =
      root.entryList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name | QDir::Reversed);
  return root.filePath(versions.value(0) + "/bin/" + name);
}

/// Drops root privileges, because PostgreSQL and PgBouncer refuse to run as root.
QStringList as_its_user(const QStringList& command) {
  if (geteuid() != 0) return command;
  return QStringList{"setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"} + command;
}

QByteArray run(const QStringList& command) {
  QProcess process;
  process.start(command.front(), command.mid(1));
  if (!process.waitForFinished(kPatience_ms) || process.exitCode() != 0) return {};
  return process.readAllStandardOutput();
}

}  // namespace

Server::Server() : port_(test::free_port()) {}

Server::~Server() {
  process_.kill();
  process_.waitForFinished();
}

void Server::start() {
  const QStringList words = command();
  process_.setProcessChannelMode(QProcess::MergedChannels);
  process_.setStandardOutputFile(path("log"), QIODevice::Append);
  const bool started = until([&] {
    // One that was killed may leave something behind that holds up the next one for a moment.
    if (process_.state() == QProcess::NotRunning) {
      process_.start(words.front(), words.mid(1));
      if (!process_.waitForStarted()) {
        qFatal("%s does not start: deploy/setup", qPrintable(words.join(' ')));
      }
    }
    return answers();
  });
  if (started) return;
  QFile log(path("log"));
  static_cast<void>(log.open(QIODevice::ReadOnly));
  qFatal("%s does not answer: %s", qPrintable(words.join(' ')), log.readAll().constData());
}

void Server::kill() {
  process_.kill();
  process_.waitForFinished();
}

void Server::stand_still(bool so) {
  ::kill(static_cast<pid_t>(process_.processId()), so ? SIGSTOP : SIGCONT);
}

bool Server::answers() {
  QTcpSocket socket;
  socket.connectToHost("127.0.0.1", port());
  return socket.waitForConnected(100);
}

PostgresServer::PostgresServer() {
  const QString folder = path("");
  if (geteuid() == 0) run({"chown", "postgres", folder});
  const QByteArray made = run(as_its_user({postgres_program("initdb"), "--no-sync", "--auth=trust",
                                           "-U", "cohort", "-E", "UTF8", "-D", path("data")}));
  if (made.isEmpty()) qFatal("PostgreSQL's initdb fails, or is not there: deploy/setup");
  start();
  sql("CREATE DATABASE plant", "postgres");
}

QStringList PostgresServer::command() {
  return as_its_user({postgres_program("postgres"), "-D", path("data"), "-h", "127.0.0.1", "-p",
                      QString::number(port()), "-k", "", "-c", "fsync=off"});
}

bool PostgresServer::answers() {
  return !run({"psql", "-h", "127.0.0.1", "-p", QString::number(port()), "-U", "cohort", "-c",
               "SELECT 1", "postgres"})
              .isEmpty();
}

QByteArray PostgresServer::sql(const QString& statement, const QString& database) {
  return run({"psql", "-h", "127.0.0.1", "-p", QString::number(port()), "-U", "cohort", "-At", "-c",
              statement, "client_encoding=UTF8 dbname=" + database});
}

Stored PostgresServer::stored() {
  Stored all;
  const QByteArray rows = sql(
      "SELECT sensor, time_ns, time_error_ns, plant_ms, value, value_error, quality FROM readings");
  for (const QByteArray& row : rows.split('\n')) {
    const QList<QByteArray> parts = row.split('|');
    if (parts.size() != 7) continue;
    sensors::Reading reading;
    reading.time.ns = parts[1].toLongLong();
    reading.time_error_ns = parts[2].toLongLong();
    reading.plant_ms = parts[3].toLongLong();
    reading.value = parts[4].toDouble();  // of no text, as where there is no value, it is 0
    reading.value_error = parts[5].toDouble();
    reading.quality = static_cast<sensors::Quality>(parts[6].toInt());
    if (!all.emplace(std::pair(parts[0].toStdString(), reading.time.ns), reading).second) {
      qFatal("a reading is there twice: %s", row.constData());
    }
  }
  return all;
}

PostgresPooler::PostgresPooler(const PostgresServer& server) {
  std::ofstream(path("pgbouncer.ini").toStdString()) << fmt::format(
      "[databases]\nplant = host=127.0.0.1 port={} user=cohort\n"
      "[pgbouncer]\nlisten_addr = 127.0.0.1\nlisten_port = {}\nunix_socket_dir =\n"
      "auth_type = any\npool_mode = statement\nserver_reset_query_always = 1\n",
      server.port(), port());
  if (geteuid() == 0) run({"chown", "-R", "postgres", path("")});
  start();
}

QStringList PostgresPooler::command() {
  return as_its_user({"/usr/sbin/pgbouncer", path("pgbouncer.ini")});
}

InfluxServer::InfluxServer() {
  std::ofstream(path("influxdb.conf").toStdString()) << fmt::format(
      "reporting-disabled = true\nbind-address = \"127.0.0.1:{}\"\n"
      "[meta]\ndir = \"{}\"\n[data]\ndir = \"{}\"\nwal-dir = \"{}\"\n"
      "[http]\nbind-address = \"127.0.0.1:{}\"\nlog-enabled = false\n",
      test::free_port(), path("meta").toStdString(), path("data").toStdString(),
      path("wal").toStdString(), port());
  start();
  ask("CREATE DATABASE plant");
}

InfluxServer::~InfluxServer() = default;

QStringList InfluxServer::command() {
  // InfluxDB 1.6 corrupts its log when it appends to a segment that a kill has torn, and loses
  // those writes at the next kill. An empty last segment makes it start a new one.
  for (const QFileInfo& shard :
       QDir(path("wal/plant/autogen")).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot)) {
    const QStringList segments = QDir(shard.filePath()).entryList({"_*.wal"});
    if (segments.isEmpty()) continue;
    const int next = segments.last().mid(1, 5).toInt() + 1;
    const std::ofstream empty(fmt::format("{}/_{:05}.wal", shard.filePath().toStdString(), next));
  }
  return {"influxd", "-config", path("influxdb.conf")};
}

bool InfluxServer::answers() {
  return !ask("SHOW DATABASES").isEmpty();
}

QByteArray InfluxServer::ask(const QString& question) {
  QNetworkAccessManager network;
  QUrl url(QString("http://127.0.0.1:%1/query").arg(port()));
  url.setQuery(QUrlQuery{{"db", "plant"}, {"epoch", "ns"}, {"q", question}});
  QNetworkRequest request(url);
  request.setHeader(QNetworkRequest::ContentTypeHeader, "application/x-www-form-urlencoded");
  const std::unique_ptr<QNetworkReply> reply(network.post(request, QByteArray()));
  until([&] { return reply->isFinished(); });
  return reply->readAll();
}

Stored InfluxServer::stored() {
  Stored all;
  const auto answer = nlohmann::json::parse(
      ask("SELECT sensor, time_error_ns, plant_ms, value, value_error, quality FROM readings")
          .toStdString());
  const auto& result = answer.at("results").at(0);
  if (!result.contains("series")) return all;
  for (const auto& row : result["series"][0]["values"]) {
    const auto number = [&](std::size_t at) {
      return row[at].is_null() ? 0 : row[at].get<double>();
    };
    sensors::Reading reading;
    reading.time.ns = row[0].get<std::int64_t>();
    reading.time_error_ns = row[2].get<std::int64_t>();
    reading.plant_ms = row[3].get<std::int64_t>();
    reading.value = number(4);
    reading.value_error = number(5);
    reading.quality = static_cast<sensors::Quality>(row[6].get<int>());
    if (!all.emplace(std::pair(row[1].get<std::string>(), reading.time.ns), reading).second) {
      qFatal("a reading is there twice");
    }
  }
  return all;
}

}  // namespace cohort::lab
