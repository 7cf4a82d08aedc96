// Goal: each gateway talks to a real peer, and goes on where its member is killed: no lot twice, no
// news lost, no alarm forgotten. Method: a plant of real processes; a client of HTTP, the broker
// mosquitto with its own reader, a web server and a command as receivers.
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
    accounts.start(COHORT_ACCOUNTS,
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
    const QString settings = QString::fromStdString(plant.path("mosquitto.conf"));
    std::ofstream(settings.toStdString())
        << "listener " << port.toStdString() << " 127.0.0.1\nallow_anonymous true\n";
    const auto start_broker = [&](Program& broker) {
      const QString program =
          QFile::exists("/usr/sbin/mosquitto") ? "/usr/sbin/mosquitto" : "mosquitto";
      broker.start(program, {"-c", settings});
    };
    const QStringList everything{"-h", "127.0.0.1", "-p",           port, "-q",
                                 "1",  "-t",        "cohort/lab/#", "-F", "%r %t %p"};
    auto broker = std::make_unique<Program>();
    start_broker(*broker);
    plant.start("mqtt-gateway", 1);
    plant.start("mqtt-gateway", 2);
    Program reader;
    QVERIFY(until([&] {
      // The subscriber exits if the broker is not listening yet.
      if (reader.has_exited()) reader.start("mosquitto_sub", everything);
      return reader.lines().size() > 1;
    }));
    const auto has = [](Program& who, const QByteArray& part) {
      for (const QByteArray& line : who.lines()) {
        if (line.contains(part)) return true;
      }
      return false;
    };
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
    start_broker(*broker);
    Program late;
    QVERIFY(until([&] {
      // With --retained-only, the subscriber exits at the first live message and is started again.
      if (late.has_exited())
        late.start("mosquitto_sub", everything + QStringList{"--retained-only"});
      return has(late, "1 cohort/lab/lots/L3") && has(late, "1 cohort/lab/lots/L2");
    }));
    QVERIFY(!has(late, "lots/L1"));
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
