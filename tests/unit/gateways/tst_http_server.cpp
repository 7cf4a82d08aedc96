// Goal: requests come in as they were sent, and what is too long, too many or no HTTP is refused.
// Method: a server on a free port, clients on the same event loop with bytes written by hand.
#include "services/running/gateways/adapters/http_server.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QtTest>
#include <atomic>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/read.hpp>
#include <boost/asio/ssl.hpp>
#include <boost/asio/write.hpp>
#include <fstream>
#include <thread>

#include "services/running/gateways/adapters/account_file.h"

using namespace cohort;
using namespace cohort::services::gateways;
using boost::asio::ip::tcp;

class TstHttpServer : public QObject {
  Q_OBJECT

  net::Runtime runtime_;
  std::unique_ptr<HttpServer> server_;
  std::vector<HttpRequest> requests_;

  void open(HttpServerOptions options = {}) {
    requests_.clear();
    options.address = "127.0.0.1";
    auto server = HttpServer::open(runtime_, std::move(options),
                                   [this](HttpRequest request, HttpServer::Respond respond) {
                                     requests_.push_back(std::move(request));
                                     respond({200, "text/plain", "done"});
                                   });
    QVERIFY2(server, server ? "" : server.error().text.c_str());
    server_ = std::move(*server);
  }
  tcp::endpoint place() const {
    return {boost::asio::ip::make_address("127.0.0.1"), server_->port()};
  }
  /// What the server says until it ends the connection.
  std::string exchange(const std::string& bytes) {
    tcp::socket socket(runtime_.context());
    socket.connect(place());
    boost::asio::write(socket, boost::asio::buffer(bytes));
    return read_all(socket);
  }
  std::string read_all(tcp::socket& socket) {
    std::string all;
    bool ended = false;
    boost::asio::async_read(
        socket, boost::asio::dynamic_buffer(all),
        [&ended](const boost::system::error_code&, std::size_t) { ended = true; });
    const MonotonicTime end = net::Runtime::now() + seconds(10);
    while (!ended && net::Runtime::now() < end) {
      runtime_.context().run_one_for(std::chrono::milliseconds(50));
    }
    if (!ended) qFatal("the connection has not ended");
    return all;
  }
  static std::string post(std::size_t body_bytes) {
    return "POST /v1/lots HTTP/1.1\r\nHost: a\r\nConnection: close\r\nContent-Length: " +
           std::to_string(body_bytes) + "\r\n\r\n" + std::string(body_bytes, 'x');
  }

 private slots:
  void request_comesInAsItWasSent() {
    open();
    const std::string answer = exchange(
        "POST /v1/lots/a%2Fb?state=on%20hold HTTP/1.1\r\nHost: a\r\nConnection: close\r\n"
        "authorization: Bearer secret\r\nIdempotency-Key: k 1\r\nContent-Length: 2\r\n\r\n{}");
    QVERIFY(answer.starts_with("HTTP/1.1 200 OK\r\n") && answer.ends_with("\r\n\r\ndone"));
    QCOMPARE(requests_.size(), std::size_t{1});
    const HttpRequest& request = requests_.front();
    QVERIFY(request.method == "POST" && request.body == "{}" && request.token == "secret");
    QVERIFY(request.path == (std::vector<std::string>{"v1", "lots", "a/b"}));
    QVERIFY(request.query.at("state") == "on hold" && request.key == "k 1");
  }

  void authorizationScheme_isCaseInsensitive() {
    open();
    for (const auto& [header, token] : std::map<std::string, std::string>{
             {"bearer Ab", "Ab"}, {"BEARER   Ab", "Ab"}, {"Bearer", ""}, {"Basic Ab", ""}}) {
      exchange("GET / HTTP/1.1\r\nConnection: close\r\nAuthorization: " + header + "\r\n\r\n");
      QCOMPARE(requests_.back().token, token);
    }
  }

  void expectContinue_isAnsweredBeforeTheBody_unlessTheBodyIsTooLarge() {
    open();
    const std::string headers = "Connection: close\r\nExpect: 100-Continue\r\nContent-Length: ";
    tcp::socket socket(runtime_.context());
    socket.connect(place());
    const std::string head = "POST / HTTP/1.1\r\n" + headers + "2\r\n\r\n";
    boost::asio::write(socket, boost::asio::buffer(head));
    QVERIFY(QTest::qWaitFor([&] {
      runtime_.context().poll();
      return socket.available() > 0;
    }));
    boost::asio::write(socket, boost::asio::buffer("{}", 2));
    QVERIFY(read_all(socket).starts_with("HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200"));
    QCOMPARE(requests_.back().body, std::string("{}"));
    QVERIFY(
        exchange("POST / HTTP/1.1\r\n" + headers + "99999\r\n\r\n").starts_with("HTTP/1.1 413"));
    QVERIFY(exchange("POST / HTTP/1.0\r\n" + headers + "2\r\n\r\n{}").starts_with("HTTP/1.1 200"));
  }

  void requests_followEachOther_onOneConnection() {
    open();
    const std::string one = "GET /a HTTP/1.1\r\nHost: a\r\n\r\n";
    const std::string last = "GET /b HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n";
    exchange(one + one + last);
    QCOMPARE(requests_.size(), std::size_t{3});
    QVERIFY(requests_.back().path == std::vector<std::string>{"b"});
  }

  void body_atTheLimit_isTaken_aboveIt_isRefused() {
    open();
    QVERIFY(exchange(post(HttpServer::kBodyBytes)).starts_with("HTTP/1.1 200"));
    QVERIFY(exchange(post(HttpServer::kBodyBytes + 1)).starts_with("HTTP/1.1 413"));
    QCOMPARE(requests_.size(), std::size_t{1});
  }

  void headers_aboveTheLimit_andWhatIsNoHttp_areRefused() {
    open();
    const std::string padding(HttpServer::kHeaderBytes, 'x');
    QVERIFY(exchange("GET / HTTP/1.1\r\nA: " + padding + "\r\n\r\n").starts_with("HTTP/1.1 431"));
    QVERIFY(exchange("no request at all\r\n\r\n").starts_with("HTTP/1.1 400"));
    QVERIFY(exchange("GET http://else/ HTTP/1.1\r\nConnection: close\r\n\r\n")
                .starts_with("HTTP/1.1 400"));
    QVERIFY(requests_.empty());
  }

  void connections_atTheLimit_areServed_oneMoreIsClosed() {
    open();
    std::vector<tcp::socket> held;
    for (std::size_t i = 0; i < HttpServer::kConnections; ++i) {
      held.emplace_back(runtime_.context()).connect(place());
      runtime_.context().poll();
    }
    QCOMPARE(exchange(""), std::string());  // ended by the server
    const std::string request = "GET / HTTP/1.1\r\nConnection: close\r\n\r\n";
    boost::asio::write(held.back(), boost::asio::buffer(request));
    QVERIFY(read_all(held.back()).starts_with("HTTP/1.1 200"));
    held.pop_back();
    const auto is_served = [&] { return exchange(request).starts_with("HTTP/1.1 200"); };
    QVERIFY(QTest::qWaitFor(is_served, 5'000));  // there is a place again
  }

  void takenPort_isAnErrorThatNamesIt() {
    open();
    HttpServerOptions options;
    options.address = "127.0.0.1";
    options.port = server_->port();
    const auto second = HttpServer::open(runtime_, options, {});
    QVERIFY(!second && second.error().text.find(std::to_string(options.port)) != std::string::npos);
  }

  void certificate_makesItTls() {
    QTemporaryDir folder;
    QProcess openssl;
    openssl.setWorkingDirectory(folder.path());
    openssl.start("openssl",
                  {"req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1",
                   "-nodes", "-keyout", "key.pem", "-out", "own.pem", "-subj", "/CN=plant",
                   "-addext", "subjectAltName=IP:127.0.0.1"});
    QVERIFY(openssl.waitForFinished() && openssl.exitCode() == 0);
    HttpServerOptions options;
    options.certificate = folder.filePath("own.pem").toStdString();
    options.key = folder.filePath("key.pem").toStdString();
    open(options);
    std::string answer;
    std::atomic<bool> done = false;
    std::thread client([&, port = server_->port()] {
      boost::asio::io_context context;
      boost::asio::ssl::context trust(boost::asio::ssl::context::tls_client);
      trust.load_verify_file(options.certificate.string());
      trust.set_verify_mode(boost::asio::ssl::verify_peer);
      boost::asio::ssl::stream<tcp::socket> stream(context, trust);
      boost::system::error_code error;
      stream.lowest_layer().connect({boost::asio::ip::make_address("127.0.0.1"), port}, error);
      stream.handshake(boost::asio::ssl::stream_base::client, error);
      // The second one takes several records of TLS.
      const std::string request = "GET / HTTP/1.1\r\n\r\n" + post(HttpServer::kBodyBytes);
      boost::asio::write(stream, boost::asio::buffer(request), error);
      boost::asio::read(stream, boost::asio::dynamic_buffer(answer), error);
      done = true;
    });
    const MonotonicTime end = net::Runtime::now() + seconds(10);
    while (!done && net::Runtime::now() < end) {
      runtime_.context().run_one_for(std::chrono::milliseconds(20));
    }
    client.join();
    QVERIFY2(answer.starts_with("HTTP/1.1 200"), answer.c_str());
    QCOMPARE(requests_.size(), std::size_t{2});
    QCOMPARE(requests_.back().body.size(), HttpServer::kBodyBytes);
    options.key = "/nowhere.pem";
    options.address = "127.0.0.1";
    QCOMPARE(HttpServer::open(runtime_, options, {}).error().code, Errc::kIo);
  }

  void accountFile_thatChanges_countsAnew_oneWithAFaultDoesNot() {
    QCOMPARE(hash_of("abc"),
             std::string("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad"));
    QTemporaryDir folder;
    const std::string path = folder.filePath("accounts").toStdString();
    std::vector<std::string> said;
    const auto log = [&said](std::string_view text) { said.emplace_back(text); };
    std::ofstream(path) << "mes operator " << hash_of("t") << "\n";
    AccountFile file(path, log);
    QVERIFY(file.current().find(hash_of("t")) != nullptr);
    std::ofstream(path) << "nonsense\n";
    QVERIFY(QTest::qWaitFor([&] { return file.current().size() == 1 && said.size() == 2; }, 5000));
    std::filesystem::remove(path);
    QVERIFY(QTest::qWaitFor([&] { return file.current().size() == 0; }, 5000));
  }
};

QTEST_GUILESS_MAIN(TstHttpServer)
#include "tst_http_server.moc"
