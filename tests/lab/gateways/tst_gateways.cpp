// Goal: each gateway talks to a real peer, and goes on where its member is killed: no lot twice, no
// news lost, no alarm forgotten. Method: a plant of real processes; a client of HTTP, the broker
// mosquitto with its own reader, a web server and a command as receivers.
#include <mosquitto.h>

#include <QNetworkAccessManager>
#include <QNetworkReply>
#include <QTcpServer>
#include <QTcpSocket>
#include <QtTest>
#include <algorithm>
#include <fstream>
#include <nlohmann/json.hpp>
#include <set>

#include "lab/free_port.h"
#include "lab/service_plant.h"
#include "lab/site_tables.h"
#include "program/paths.h"
#include "unit/sensors/modbus_server.h"

using cohort::lab::ServicePlant;
using cohort::lab::until;
using nlohmann::json;

namespace {

struct Answer {
  int status = 0;
  json body;
};

/// One program of the peer's, started anew or ended as the test wants it.
class Program {
 public:
  void start(const QString& program, const QStringList& arguments) {
    process_.start(program, arguments);
    if (!process_.waitForStarted()) qFatal("%s does not start: deploy/setup", qPrintable(program));
  }
  void kill() {
    process_.kill();
    process_.waitForFinished();
  }
  bool has_exited() const { return process_.state() == QProcess::NotRunning; }
  QList<QByteArray> lines() {
    text_ += process_.readAllStandardOutput();
    return text_.left(text_.lastIndexOf('\n') + 1).split('\n');
  }
  ~Program() { kill(); }

 private:
  QProcess process_;
  QByteArray text_;
};

bool has(Program& program, const QByteArray& text) {
  return program.lines().join('\n').contains(text);
}

/// Starts Mosquitto and waits until it accepts connections.
void start_broker(Program& broker, const ServicePlant& plant, const QString& port) {
  const std::string settings = plant.path("mosquitto.conf");
  std::ofstream(settings) << "listener " << port.toStdString()
                          << " 127.0.0.1\nallow_anonymous true\n";
  broker.start(QFile::exists("/usr/sbin/mosquitto") ? "/usr/sbin/mosquitto" : "mosquitto",
               {"-c", QString::fromStdString(settings)});
  QVERIFY(until([&] {
    QTcpSocket socket;
    socket.connectToHost("127.0.0.1", port.toUShort());
    return socket.waitForConnected(100);
  }));
}

bool log_contains(const ServicePlant& plant, const std::string& service, const char* text) {
  QFile log(QString::fromStdString(plant.site_path(1, "log/" + service + ".log")));
  return log.open(QIODevice::ReadOnly) && log.readAll().contains(text);
}

/// A web server that takes what it is sent, or refuses it.
class Receiver {
 public:
  Receiver() {
    if (!server_.listen(QHostAddress::LocalHost)) qFatal("no port");
    QObject::connect(&server_, &QTcpServer::newConnection, &server_, [this] {
      QTcpSocket* const socket = server_.nextPendingConnection();
      QObject::connect(socket, &QTcpSocket::readyRead, socket, [this, socket] { read(socket); });
    });
  }
  quint16 port() const { return server_.serverPort(); }
  int status = 200;
  std::vector<std::pair<QByteArray, json>> letters;  ///< key and body, also of refused ones

 private:
  void read(QTcpSocket* socket) {
    QByteArray& all = texts_[socket];
    all += socket->readAll();
    const qsizetype head = all.indexOf("\r\n\r\n");
    const json body = json::parse(all.mid(head + 4).toStdString(), nullptr, false);
    if (head < 0 || body.is_discarded()) return;  // not all is there
    const QByteArray name = "Idempotency-Key: ";
    const qsizetype key = all.indexOf(name) + name.size();
    letters.emplace_back(all.mid(key, all.indexOf("\r\n", key) - key), body);
    socket->write("HTTP/1.1 " + QByteArray::number(status) +
                  " so\r\nContent-Length: 0\r\nConnection: close\r\n\r\n");
    socket->disconnectFromHost();
  }

  QTcpServer server_;
  std::map<QTcpSocket*, QByteArray> texts_;
};

}  // namespace

class TstGateways : public QObject {
  Q_OBJECT

  QNetworkAccessManager network_;

  Answer ask(int site, quint16 port, const QString& path, const QByteArray& token,
             const QByteArray& body = {}, const QByteArray& key = {}) {
    QNetworkRequest request(QUrl(QString("http://%1:%2%3")
                                     .arg(QString::fromStdString(cohort::lab::site_address(site)))
                                     .arg(port)
                                     .arg(path)));
    request.setRawHeader("Authorization", "Bearer " + token);
    request.setHeader(QNetworkRequest::ContentTypeHeader, "application/json");
    if (!key.isEmpty()) request.setRawHeader("Idempotency-Key", key);
    const std::unique_ptr<QNetworkReply> reply(body.isEmpty() ? network_.get(request)
                                                              : network_.post(request, body));
    until([&] { return reply->isFinished(); });
    return {reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt(),
            json::parse(reply->readAll().toStdString(), nullptr, false)};
  }

 private slots:
  void mes_releasesALotOnce_thoughTheMemberThatItAskedIsKilled() {
    const quint16 port = cohort::test::free_port();
    ServicePlant plant("[gateways.mes]\nport = " + std::to_string(port) + "\n");
    QProcess accounts;
    accounts.start(cohort::tests::source_path("deploy/accounts"),
                   {"add", QString::fromStdString(plant.path("mes-accounts")), "host", "operator"});
    QVERIFY(accounts.waitForFinished() && accounts.exitCode() == 0);
    const QByteArray token = accounts.readAllStandardOutput().trimmed();
    for (int site = 1; site <= 2; ++site) plant.start("mes-gateway", site);
    for (int site = 1; site <= 2; ++site) {
      QVERIFY(until([&] { return ask(site, port, "/v1/health", "").status == 200; }));
    }
    const QByteArray body = R"({"product": "A"})";
    const Answer first = ask(1, port, "/v1/lots", token, body, "4711");
    QCOMPARE(first.status, 201);
    plant.kill("mes-gateway", 1);
    const Answer again = ask(2, port, "/v1/lots", token, body, "4711");
    QCOMPARE(again.status, 200);
    QVERIFY(again.body.at("lot") == first.body.at("lot"));
    QCOMPARE(ask(2, port, "/v1/lots", token).body.at("total").get<int>(), 1);
    QCOMPARE(ask(2, port, "/v1/lots", "guessed").status, 401);
  }

  void mqtt_readerMissesNoNews_thoughThePublisherIsKilled_andTheBrokerForgets() {
    const QString port = QString::number(cohort::test::free_port());
    ServicePlant plant("[gateways.mqtt]\nhost = \"127.0.0.1\"\nport = " + port.toStdString() +
                       "\n");
    const QStringList everything{"-h", "127.0.0.1", "-p",           port, "-q",
                                 "1",  "-t",        "cohort/lab/#", "-F", "%r %t %p"};
    auto broker = std::make_unique<Program>();
    start_broker(*broker, plant, port);
    plant.start("mqtt-gateway", 1);
    plant.start("mqtt-gateway", 2);
    Program reader;
    QVERIFY(until([&] {
      // The subscriber exits if the broker is not listening yet.
      if (reader.has_exited()) reader.start("mosquitto_sub", everything);
      return reader.lines().size() > 1;
    }));
    plant.command({"lots", "release", "A", "--lot", "L0"});  // the vehicle is for this one
    plant.command({"lots", "release", "A", "--lot", "L1"});
    QVERIFY(until([&] { return has(reader, R"(cohort/lab/lots/L1 {"lot":"L1")"); }));

    plant.kill("mqtt-gateway", 1);
    plant.command({"lots", "release", "A", "--lot", "L2"});
    plant.command({"lots", "hold", "L2", "--reason", "look"});
    QVERIFY(until([&] { return has(reader, R"({"state":"offline"})"); }));
    QVERIFY(until([&] { return has(reader, R"({"state":"online","site":2})"); }));
    QVERIFY(until([&] { return has(reader, "alarms/lot.L2.held"); }));
    QVERIFY(until([&] { return has(reader, "news/lot/held"); }));
    std::set<int> numbers;
    for (const QByteArray& line : reader.lines()) {
      if (!line.contains("cohort/lab/news/")) continue;
      const json news = json::parse(line.mid(line.indexOf('{')).toStdString());
      QVERIFY2(!news.contains("missed"), line.constData());
      numbers.insert(news.at("number").get<int>());
    }
    QVERIFY(numbers.size() > 2);
    QCOMPARE(static_cast<int>(numbers.size()), *numbers.rbegin() - *numbers.begin() + 1);

    // The broker goes with all that it retained, and comes back with nothing.
    broker->kill();
    plant.command({"lots", "release", "A", "--lot", "L3"});
    plant.command({"lots", "cancel", "L1", "--reason", "look"});
    start_broker(*broker, plant, port);
    Program late;
    QVERIFY(until([&] {
      // With --retained-only, the subscriber exits at the first live message and is started again.
      if (late.has_exited())
        late.start("mosquitto_sub", everything + QStringList{"--retained-only"});
      return has(late, "1 cohort/lab/lots/L3") && has(late, "1 cohort/lab/lots/L2");
    }));
    QVERIFY(!has(late, "lots/L1"));
  }

  void httpGateway_waitsForAPortThatIsInUse() {
    const quint16 port = cohort::test::free_port();
    ServicePlant plant("[gateways.mes]\nport = " + std::to_string(port) + "\n");
    QTcpServer other;
    QVERIFY(other.listen(QHostAddress(QString::fromStdString(cohort::lab::site_address(1))), port));
    plant.launch("cohort-mes-gateway", 1);
    QVERIFY(until([&] { return log_contains(plant, "mes-gateway", "waiting for the port"); }));
    QVERIFY(!log_contains(plant, "mes-gateway", "joined '"));
    other.close();
    QVERIFY(until([&] { return ask(1, port, "/v1/health", "").status == 200; }));
  }

  void mqtt_comesOnlineWithManyRetainedTopics_andReportsASharedPrefix() {
    const QString port = QString::number(cohort::test::free_port());
    ServicePlant plant("[gateways.mqtt]\nhost = '127.0.0.1'\nport = " + port.toStdString() + "\n");
    Program broker;
    start_broker(broker, plant, port);
    mosquitto_lib_init();
    const std::unique_ptr<mosquitto, void (*)(mosquitto*)> other(
        mosquitto_new("other", true, nullptr), mosquitto_destroy);
    QCOMPARE(mosquitto_connect(other.get(), "127.0.0.1", port.toInt(), 60), MOSQ_ERR_SUCCESS);
    for (int lot = 1; lot <= 1'500; ++lot) {
      const std::string topic = "cohort/lab/lots/old" + std::to_string(lot);
      mosquitto_publish(other.get(), nullptr, topic.c_str(), 2, "{}", /*qos=*/1, /*retain=*/true);
    }
    Program reader;
    reader.start("mosquitto_sub", {"-h", "127.0.0.1", "-p", port, "-t", "cohort/lab/lots/old1500",
                                   "-F", "%l bytes"});
    QVERIFY(until([&] {
      mosquitto_loop(other.get(), 0, 1);
      return has(reader, "2 bytes");
    }));
    plant.start("mqtt-gateway", 1);
    QVERIFY(until([&] { return has(reader, "0 bytes"); }));  // The gateway has removed the lot.
    QVERIFY(!log_contains(plant, "mqtt-gateway", "another gateway"));
    mosquitto_publish(other.get(), nullptr, "cohort/lab/gateway/echo", 1, "x", 0, false);
    QVERIFY(until([&] { return log_contains(plant, "mqtt-gateway", "another gateway"); }));
  }

  void forwarding_raisesAnAlarmForRejectedReadings_andReportsALostDevice() {
    auto device = std::make_unique<cohort::test::ModbusServer>();
    device->start();
    const QString port = QString::number(cohort::test::free_port());
    const QString tables = QString(
                               "[[services]]\nname = 'sensors'\nsites = [1, 2, 3]\n"
                               "[[modbus]]\nname = 'C1'\naddress = '127.0.0.1'\nport = %1\n"
                               "[[modbus.registers]]\nsensor = 'good'\nunit = 'K'\naddress = 0\n"
                               "[[modbus.registers]]\nsensor = 'bad'\nunit = 'K\t'\naddress = 1\n"
                               "[[gateways.forwarding.sinks]]\nname = 'scada'\nto = 'sparkplug'\n"
                               "host = '127.0.0.1'\nport = %2\n")
                               .arg(device->port())
                               .arg(port);
    ServicePlant plant(tables.toStdString(), {"news", "scheduling", "alarms", "sensors"});
    Program broker;
    start_broker(broker, plant, port);
    Program reader;
    reader.start("mosquitto_sub", {"-h", "127.0.0.1", "-p", port, "-t", "spBv1.0/#", "-F", "%t"});
    // The member at site 1 forwards, although it is not the oldest.
    for (const int site : {2, 1}) plant.start("history-forwarding", site);
    QVERIFY(until([&] { return reader.lines().count("spBv1.0/lab/DDATA/cohort/C1") >= 6; }));
    QVERIFY(until([&] { return plant.command({"alarms"}).contains("forwarding.scada.rejected"); }));
    QVERIFY(plant.command({"alarms", "--json"}).contains("rejected readings: sensor C1.bad"));
    QVERIFY(!has(reader, "DDEATH"));
    device.reset();
    QVERIFY(until([&] { return has(reader, "DDEATH/cohort/C1"); }));
  }

  void notice_arrivesAndIsRepeated_untilSomebodyAcknowledges_thoughTheTellerIsKilled() {
    Receiver receiver;
    receiver.status = 503;
    QTemporaryDir mail;
    const std::string letter = mail.filePath("letter").toStdString();
    ServicePlant plant(
        "[[gateways.notification.rules]]\nname = \"web\"\npriority = 3\n"
        "repeat_minutes = 0.05\nwebhook = \"http://127.0.0.1:" +
        std::to_string(receiver.port()) +
        "/alarm\"\n[[gateways.notification.rules]]\nname = \"mail\"\npriority = 3\n"
        "command = [\"/bin/sh\", \"-c\", \"cat >> " +
        letter + "\"]\n");
    plant.start("alarm-notification", 1);
    plant.start("alarm-notification", 2);
    plant.command({"lots", "release", "A", "--lot", "L0"});  // the vehicle is for this one
    plant.command({"lots", "release", "A", "--lot", "L1"});
    plant.command({"lots", "hold", "L1", "--reason", "dust"});
    // Refused twice: by then the mail has been sent, and that is known.
    QVERIFY(until([&] { return receiver.letters.size() >= 2; }));
    plant.kill("alarm-notification", 1);
    const std::size_t before = receiver.letters.size();
    QVERIFY(until([&] { return receiver.letters.size() > before; }));
    const auto first = receiver.letters.front();
    QCOMPARE(receiver.letters.back().first, first.first);  // the same notice
    QVERIFY(receiver.letters.back().second == first.second);
    QVERIFY(first.second.at("alarms").at(0).at("alarm") == "lot.L1.held");

    receiver.status = 200;
    const auto keys = [&] {
      std::set<QByteArray> all;
      for (const auto& [key, body] : receiver.letters) all.insert(key);
      return all.size();
    };
    QVERIFY(until([&] { return keys() >= 3; }));  // it is repeated
    QVERIFY(plant.command({"alarms"}).contains("manual hold"));
    plant.command({"alarms", "acknowledge", "lot.L1.held", "--by", "A. Meier"});
    std::ifstream text(letter);
    const std::string all{std::istreambuf_iterator<char>(text), {}};
    QVERIFY2(all.find("L1 is held: dust") != std::string::npos, all.c_str());
    QCOMPARE(all.find("needs attention"), all.rfind("needs attention"));  // told once

    // A rule sends its notices in order. While a later alarm is sent three times, the acknowledged
    // one would be due again.
    plant.command({"lots", "release", "A", "--lot", "L2"});
    plant.command({"lots", "hold", "L2", "--reason", "scratch"});
    const auto names_lot = [](const char* lot) {
      return [alarm = std::string("lot.") + lot + ".held"](const auto& notice) {
        return notice.second.dump().contains(alarm);
      };
    };
    QVERIFY(until([&] { return std::ranges::count_if(receiver.letters, names_lot("L2")) >= 3; }));
    const auto later = std::ranges::find_if(receiver.letters, names_lot("L2"));
    QVERIFY(std::none_of(later, receiver.letters.end(), names_lot("L1")));
  }
};

QTEST_GUILESS_MAIN(TstGateways)
#include "tst_gateways.moc"
