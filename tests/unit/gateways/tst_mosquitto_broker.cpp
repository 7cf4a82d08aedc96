// Goal: over TLS the gateway talks to a broker of the authority that it trusts alone, and says what
// is wrong with another one. Method: mosquitto itself, with certificates that the test makes.
#include "services/gateways/adapters/mosquitto_broker.h"

#include <QProcess>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QtTest>
#include <fstream>

#include "lab/free_port.h"
#include "unit/net/certificates.h"

using namespace cohort;
using namespace cohort::services::gateways;

namespace {

constexpr int kPatience_ms = 20'000;

std::string file_in(const QTemporaryDir& folder, const char* name) {
  return folder.filePath(name).toStdString();
}

/// A broker that speaks TLS only, and only with clients that its authority has signed.
class TlsMosquitto {
 public:
  explicit TlsMosquitto(const QTemporaryDir& folder) : port_(test::free_port()) {
    std::ofstream(file_in(folder, "broker.conf"))
        << "listener " << port_ << " 127.0.0.1\nallow_anonymous true\nrequire_certificate true\n"
        << "user root\n"  // else it gives up its rights before it has read the files
        << "cafile " << file_in(folder, "authority.pem") << "\ncertfile "
        << file_in(folder, "site-1.pem") << "\nkeyfile " << file_in(folder, "site-1.key") << "\n";
    const QString program =
        QFile::exists("/usr/sbin/mosquitto") ? "/usr/sbin/mosquitto" : "mosquitto";
    process_.start(program, {"-c", folder.filePath("broker.conf")});
    if (!process_.waitForStarted()) qFatal("mosquitto does not start: deploy/setup");
    const auto listens = [this] {
      QTcpSocket socket;
      socket.connectToHost("127.0.0.1", port_);
      return socket.waitForConnected(100);
    };
    if (!QTest::qWaitFor(listens, kPatience_ms)) qFatal("mosquitto does not listen");
  }
  ~TlsMosquitto() {
    process_.kill();
    process_.waitForFinished();
  }
  std::uint16_t port() const { return port_; }

 private:
  std::uint16_t port_;
  QProcess process_;
};

/// What came of the first attempt to connect: "up", or why not.
std::string attempt(const MosquittoOptions& options) {
  net::Runtime runtime;
  MosquittoBroker broker(runtime, options);
  std::string outcome;
  Broker::Handlers handlers;
  handlers.on_up = [&] { outcome = "up"; };
  handlers.on_down = [&](const std::string& why) { outcome = why; };
  handlers.on_confirmed = [] {};
  handlers.on_message = [](const std::string&, const std::string&) {};
  broker.open(handlers);
  const auto ended = [&] {
    runtime.context().restart();
    runtime.context().poll();
    return !outcome.empty();
  };
  return QTest::qWaitFor(ended, kPatience_ms) ? outcome : "nothing";
}

}  // namespace

class TstMosquittoBroker : public QObject {
  Q_OBJECT

 private slots:
  void tlsBroker_isTrustedByItsAuthorityAlone_andWantsTheClientsCertificate() {
    QTemporaryDir own;
    QTemporaryDir other;
    net::Authority plant("the plant");
    plant.write(own.path().toStdString(), 1, "IP:127.0.0.1");
    plant.write(own.path().toStdString(), 2, "cohort:plant/gateway");
    net::Authority("somebody else").write(other.path().toStdString(), 1, "IP:127.0.0.1");
    const TlsMosquitto broker(own);
    MosquittoOptions options;
    options.host = "127.0.0.1";
    options.port = broker.port();
    options.client_id = "test";
    options.will_topic = "test/status";
    options.will = "gone";
    options.authority = file_in(own, "authority.pem");
    options.certificate = file_in(own, "site-2.pem");
    options.key = file_in(own, "site-2.key");
    const std::string trusted = attempt(options);
    QVERIFY2(trusted == "up", trusted.c_str());

    MosquittoOptions wrong = options;
    wrong.authority = file_in(other, "authority.pem");
    const std::string untrusted = attempt(wrong);
    QVERIFY2(untrusted.find("certificate verify failed") != std::string::npos, untrusted.c_str());
    wrong = options;
    wrong.host = "localhost";  // its certificate is for another name
    const std::string misnamed = attempt(wrong);
    QVERIFY2(misnamed.starts_with("TLS: "), misnamed.c_str());
    wrong = options;
    wrong.certificate.clear();
    wrong.key.clear();
    const std::string nameless = attempt(wrong);
    QVERIFY2(nameless != "up" && !nameless.empty(), nameless.c_str());
    qInfo("untrusted: %s; for another name: %s; without its own: %s", untrusted.c_str(),
          misnamed.c_str(), nameless.c_str());
  }
};

QTEST_GUILESS_MAIN(TstMosquittoBroker)
#include "tst_mosquitto_broker.moc"
