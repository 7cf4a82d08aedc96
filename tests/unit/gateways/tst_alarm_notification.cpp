// Goal: every alarm that matches a rule is told until it is delivered or acknowledged, by notices
// that any member can send again; what does not go out is an error. Method: the table under told
// times; the ways out with a real web server and real programs.
#include <QTcpServer>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QtTest>
#include <fstream>
#include <future>
#include <iterator>

#include "lab/free_port.h"
#include "services/running/gateways/adapters/http_server.h"
#include "services/running/gateways/adapters/world_messenger.h"
#include "services/running/gateways/notification/notice_table.h"
#include "services/running/gateways/notification/notice_text.h"
#include "unit/net/certificates.h"

using namespace cohort;
using namespace cohort::services::gateways;

namespace {

constexpr WallTime at(std::int64_t minute) {
  return WallTime{minute * 60'000'000'000};
}

NoticedAlarm alarm(const std::string& name, std::uint8_t priority = 2) {
  return {name, "TRK1", "is hot", priority, at(0)};
}

NotificationRule rule(const std::string& alarms = "*", Duration repeat = Duration{0}) {
  NotificationRule made;
  made.name = "r";
  made.alarms = alarms;
  made.repeat = repeat;
  return made;
}

task::Task<void> send(WorldMessenger* messenger, NotificationRule by, std::string body,
                      std::optional<Result<void>>* end) {
  Letter letter{"key 1", std::move(body)};
  *end = co_await messenger->send(std::move(by), std::move(letter));
}

}  // namespace

class TstAlarmNotification : public QObject {
  Q_OBJECT

  /// With the loop and the scheduler running, as client::Loop does.
  static Result<void> deliver(net::Runtime& runtime, const NotificationRule& by,
                              const std::string& body = "text") {
    task::Scheduler scheduler;
    WorldMessenger messenger(runtime, scheduler);
    std::optional<Result<void>> end;
    scheduler.spawn(send(&messenger, by, body, &end));
    const MonotonicTime limit = net::Runtime::now() + seconds(15);
    while (!end && net::Runtime::now() < limit) {
      scheduler.run(net::Runtime::now());
      runtime.context().run_one_for(std::chrono::milliseconds(10));
    }
    return end.value_or(make_error(Errc::kTimedOut, "no end"));
  }

 private slots:
  void alarm_isDue_onceOrAgain_asItsRuleSays() {
    NoticeTable table;
    const std::vector<NoticedAlarm> open{alarm("station.T.1"), alarm("lot.L.held", 3)};
    QCOMPARE(table.due(rule(), open, at(0)).size(), std::size_t{1});  // urgent enough
    QVERIFY(table.due(rule("lot.*"), open, at(0)).empty());
    QVERIFY(table.begin("r", {open[0]}, {}).has_value());
    QVERIFY(table.due(rule(), open, at(0)).empty());  // one at a time
    QCOMPARE(table.begin("r", {open[0]}, {}).error().code, Errc::kRefused);
    table.end("r", 2, at(0));  // none of this number
    QVERIFY(table.pending("r") != nullptr);
    table.end("r", 1, at(0));
    QVERIFY(table.due(rule(), open, at(1000)).empty());
    const auto again = rule("*", std::chrono::minutes(15));
    QVERIFY(table.due(again, open, at(14)).empty());
    QCOMPARE(table.due(again, open, at(15)).size(), std::size_t{1});
    QCOMPARE(table.due(again, open, at(-60)).size(), std::size_t{1});  // the clock was set back
    // Acknowledged, and come again: told at once.
    QVERIFY(table.settled({}) == std::vector<std::string>{"station.T.1"});
    table.forget("station.T.1");
    QCOMPARE(table.due(rule(), open, at(1)).size(), std::size_t{1});
  }

  void notice_sentAgain_hasTheSameKey_theNextOneAnother() {
    NoticeTable table;
    QVERIFY(table.begin("r", {alarm("a")}, {}).has_value());
    NoticeTable other;
    QVERIFY(other.decode(table.encode()).has_value());
    QVERIFY(other == table);
    const std::string key = key_of("bay", "r", *table.pending("r"));
    QCOMPARE(key_of("bay", "r", *other.pending("r")), key);
    table.end("r", 1, at(1));
    QVERIFY(table.begin("r", {alarm("a")}, {}).has_value());
    QVERIFY(key_of("bay", "r", *table.pending("r")) != key);
    QVERIFY(!other.decode(ByteView(table.encode()).first(9)).has_value());
    QVERIFY(format_notice("bay", rule(), *table.pending("r"))
                .find("[2] TRK1 is hot (since 1970-01-01 00:00:00 UTC; a)") != std::string::npos);
  }

  void alarmsAboveTheLimit_waitForTheNextNotice_rulesAreRefused() {
    NoticeTable table;
    std::vector<NoticedAlarm> open;
    for (std::size_t i = 0; i <= NoticeTable::kAlarmsPerNotice; ++i) {
      open.push_back(alarm("a" + std::to_string(i)));
    }
    const auto due = table.due(rule(), open, at(0));
    QCOMPARE(due.size(), NoticeTable::kAlarmsPerNotice);
    QCOMPARE(table.begin("r", open, {}).error().code, Errc::kInvalidArgument);
    QVERIFY(table.begin("r", due, {}).has_value());
    table.end("r", 1, at(0));
    QCOMPARE(table.due(rule(), open, at(0)).size(), std::size_t{1});
    for (std::size_t i = 1; i < NoticeTable::kRules; ++i) {
      QVERIFY(table.begin("r" + std::to_string(i), {alarm("a")}, {}).has_value());
    }
    std::set<std::string> rules{"one more"};
    for (std::size_t i = 1; i < NoticeTable::kRules; ++i) rules.insert("r" + std::to_string(i));
    rules.insert("r");
    QCOMPARE(table.begin("one more", {alarm("a")}, rules).error().code, Errc::kLimit);
    rules.erase("r");  // the plant file has it no longer
    QVERIFY(table.begin("one more", {alarm("a")}, rules).has_value());
  }

  void webhook_isDelivered_onlyByAnAnswerThatSaysSo() {
    net::Runtime runtime;
    std::vector<HttpRequest> received;
    int status = 503;
    HttpServerOptions options;
    options.address = "127.0.0.1";
    const auto server = HttpServer::open(
        runtime, options, [&](HttpRequest request, const HttpServer::Respond& respond) {
          received.push_back(std::move(request));
          respond({status, "text/plain", ""});
        });
    QVERIFY(server.has_value());
    QTemporaryDir folder;
    NotificationRule by = rule();
    by.webhook = "http://127.0.0.1:" + std::to_string((*server)->port()) + "/hook";
    const Result<void> refused = deliver(runtime, by);
    QVERIFY(!refused && refused.error().text.ends_with("status 503"));
    status = 204;
    by.token_file = folder.filePath("token").toStdString();
    QCOMPARE(deliver(runtime, by).error().code, Errc::kIo);  // there is none
    std::ofstream(by.token_file) << "secret\n";
    std::filesystem::permissions(by.token_file, std::filesystem::perms(0644));
    const Result<void> read_by_others = deliver(runtime, by);
    QVERIFY2(read_by_others.error().text.find("chmod 600") != std::string::npos,
             read_by_others.error().text.c_str());
    std::filesystem::permissions(by.token_file, std::filesystem::perms(0600));
    QVERIFY(deliver(runtime, by).has_value());
    QCOMPARE(received.size(), std::size_t{2});
    QVERIFY(received[1].key == "key 1" && received[1].token == "secret");
    QVERIFY(received[1].body == "text" && received[1].method == "POST");
    by.webhook = "http://127.0.0.1:1/";
    QCOMPARE(deliver(runtime, by).error().code, Errc::kIo);
  }

  void webhookOverTls_isDelivered_onlyToWhoseCertificateIsFromTheAuthority() {
    net::Runtime runtime;
    QTemporaryDir own;
    QTemporaryDir other;
    net::Authority("the plant").write(own.path().toStdString(), 1, "IP:127.0.0.1");
    net::Authority("somebody else").write(other.path().toStdString(), 1, "IP:127.0.0.1");
    int received = 0;
    HttpServerOptions options;
    options.address = "127.0.0.1";
    options.certificate = own.filePath("site-1.pem").toStdString();
    options.key = own.filePath("site-1.key").toStdString();
    const auto server =
        HttpServer::open(runtime, options, [&](const HttpRequest&, const HttpServer::Respond& to) {
          ++received;
          to({204, "text/plain", ""});
        });
    QVERIFY2(server.has_value(), server ? "" : server.error().text.c_str());
    NotificationRule by = rule();
    by.webhook = "https://127.0.0.1:" + std::to_string((*server)->port()) + "/hook";
    for (const std::string& trusted :
         {std::string(), other.filePath("authority.pem").toStdString()}) {
      by.authority = trusted;
      const Result<void> refused = deliver(runtime, by);
      QVERIFY(!refused);
      QVERIFY2(refused.error().text.find("certificate") != std::string::npos,
               refused.error().text.c_str());
    }
    QCOMPARE(received, 0);
    by.authority = own.filePath("authority.pem").toStdString();
    const Result<void> taken = deliver(runtime, by);
    QVERIFY2(taken.has_value(), taken ? "" : taken.error().text.c_str());
    QCOMPARE(received, 1);
    by.webhook = "https://localhost:" + std::to_string((*server)->port()) + "/hook";
    QVERIFY(!deliver(runtime, by));  // it is for another name
  }

  void command_getsTheText_andItsExitCodeCounts() {
    net::Runtime runtime;
    QTemporaryDir folder;
    const std::string file = folder.filePath("letter").toStdString();
    NotificationRule by = rule();
    by.command = {"/bin/sh", "-c", "(cat; echo \" $COHORT_NOTICE\") > " + file};
    QVERIFY(deliver(runtime, by).has_value());
    std::ifstream letter(file);
    const std::string text{std::istreambuf_iterator<char>(letter), {}};
    QCOMPARE(text, std::string("text key 1\n"));
    by.command = {"/bin/sh", "-c", "exit 3"};
    QVERIFY(deliver(runtime, by).error().text.ends_with("exited with code 3"));
    by.command = {"/nowhere"};
    QVERIFY(deliver(runtime, by).error().text.starts_with("/nowhere: "));
  }

  void chatFormats_matchEachService_andDisableMentions() {
    Notice notice{1, {alarm("a")}};
    notice.alarms[0].text = "<!channel> <users/all> & ```";
    const auto body = [&](NoticeFormat format) {
      NotificationRule by = rule();
      by.format = format;
      return QJsonDocument::fromJson(QByteArray::fromStdString(format_notice("bay", by, notice)));
    };
    const QJsonDocument slack = body(NoticeFormat::kSlack);
    QVERIFY(slack["text"].toString().contains("&lt;!channel&gt; &lt;users/all&gt; &amp;"));
    QCOMPARE(slack["mrkdwn"], QJsonValue(false));
    const QJsonDocument google = body(NoticeFormat::kGoogleChat);
    QCOMPARE(google.object().keys(), QStringList{"text"});
    QVERIFY(google["text"].toString().contains("<\u200busers/all>"));
    const QJsonDocument discord = body(NoticeFormat::kDiscord);
    QCOMPARE(discord["content"].toString().count("```"), 2);
    QCOMPARE(discord["allowed_mentions"]["parse"], QJsonValue(QJsonArray()));
    const QJsonDocument teams = body(NoticeFormat::kTeams);
    const QJsonValue card = teams["attachments"][0];
    QCOMPARE(teams["type"].toString(), "message");
    QCOMPARE(card["contentType"].toString(), "application/vnd.microsoft.card.adaptive");
    QVERIFY(card["content"]["body"][1]["inlines"][0]["text"].toString().contains("<!channel>"));
  }

  void webhookError_quotesTheResponse_butNotTheSecretUrl() {
    net::Runtime runtime;
    int status = 0;
    const auto server = HttpServer::open(
        runtime, {"127.0.0.1"}, [&](const HttpRequest&, const HttpServer::Respond& respond) {
          respond({status, "text/plain", "too\r\n long \260" + std::string(9'000, ' ') + "end"});
        });
    const std::string address = "127.0.0.1:" + std::to_string(server.value()->port());
    NotificationRule by = rule();
    by.webhook = "HTTP://user:secret@" + address + "/secret?key=secret";
    const std::map<int, std::string> advice{{401, " (check the webhook's URL and token)"},
                                            {404, " (check the webhook's URL)"}};
    for (const int each : {400, 413, 422, 401, 404, 429, 500}) {
      status = each;
      const Error error = deliver(runtime, by).error();
      QCOMPARE(error.code,
               status == 400 || status == 413 || status == 422 ? Errc::kRefused : Errc::kIo);
      QCOMPARE(error.text, address + " returned HTTP status " + std::to_string(status) +
                               (advice.contains(status) ? advice.at(status) : "") +
                               ": too long \ufffd");
    }
  }

  void webhook_usesItsProxy_andReportsRetryAfter() {
    const auto restore = qScopeGuard([old = qgetenv("no_proxy")] { qputenv("no_proxy", old); });
    qputenv("no_proxy", "*");
    QTcpServer proxy;
    QVERIFY(proxy.listen(QHostAddress::LocalHost));
    const std::string address = "127.0.0.1:" + std::to_string(proxy.serverPort());
    NotificationRule by = rule();
    by.webhook = "http://127.0.0.1:" + std::to_string(test::free_port()) + "/hook";
    by.proxy = "http://user:secret@" + address;
    QByteArray request;
    const auto post = [&](const QByteArray& retry_after) {
      const std::atomic<bool> stopping = false;
      auto sent = std::async(std::launch::async, [&] { return post_webhook(by, {}, stopping); });
      QTcpSocket* const socket =
          proxy.waitForNewConnection(10'000) ? proxy.nextPendingConnection() : nullptr;
      if (socket != nullptr && socket->waitForReadyRead()) {
        request = socket->readAll();
        socket->write("HTTP/1.1 429 Busy\r\nContent-Length: 0\r\nRetry-After: " + retry_after +
                      "\r\n\r\n");
        socket->waitForBytesWritten();
      }
      return sent.get().error();
    };
    const SendError busy = post("30");
    QVERIFY(request.startsWith(("POST " + by.webhook + " ").c_str()));
    QVERIFY(request.contains("Proxy-Authorization: Basic " + QByteArray("user:secret").toBase64()));
    QVERIFY2(
        busy.text.ends_with("proxy " + address + " returned HTTP status 429 (retry after 30 s)"),
        busy.text.c_str());
    QVERIFY(busy.code == Errc::kIo && busy.retry_after == seconds(30));
    QVERIFY(post("Fri, 01 Jan 2100 00:00:00 GMT").retry_after == WorldMessenger::kMaxRetryAfter);
    QVERIFY(post("Sat, 01 Jan 2000 00:00:00 GMT").retry_after == seconds(0));
    QVERIFY(post("soon").retry_after == seconds(0));
  }

  void webhook_explainsAPlainPort_andARefusedTunnel() {
    QTcpServer server;
    QVERIFY(server.listen(QHostAddress::LocalHost));
    const std::string address = "127.0.0.1:" + std::to_string(server.serverPort());
    NotificationRule by = rule();
    by.webhook = "https://" + address + "/hook";
    const auto post = [&] {
      const std::atomic<bool> stopping = false;
      auto sent = std::async(std::launch::async, [&] { return post_webhook(by, {}, stopping); });
      QTcpSocket* const socket =
          server.waitForNewConnection(10'000) ? server.nextPendingConnection() : nullptr;
      if (socket != nullptr && socket->waitForReadyRead()) {
        socket->write("HTTP/1.1 407 No\r\nContent-Length: 0\r\n\r\n");
        socket->waitForBytesWritten();
      }
      return sent.get().error().text;
    };
    const std::string plain = post();
    QVERIFY2(plain.contains("use http://"), plain.c_str());
    by.proxy = "http://" + address;
    const std::string refused = post();
    QVERIFY2(refused.contains("password in the proxy's URL"), refused.c_str());
  }

  void command_runsInAUtf8Locale_andItsErrorIsQuoted() {
    const auto restore = qScopeGuard([before = qgetenv("LC_ALL")] { qputenv("LC_ALL", before); });
    qputenv("LC_ALL", "C");
    net::Runtime runtime;
    NotificationRule by = rule();
    by.command = {"/bin/sh", "-c", "locale charmap >&2; exit 65"};
    const Error error = deliver(runtime, by).error();
    QCOMPARE(error.code, Errc::kRefused);
    QCOMPARE(error.text, std::string("/bin/sh exited with code 65: UTF-8"));
  }

  void email_reachesAnSmtpServer_withoutNewPrivileges() {
    const std::uint16_t port = test::free_port();
    QProcess server;
    server.start("/usr/bin/python3",
                 {"-u", "-Xutf8", "-m", "aiosmtpd", "-n", "-l", QString("127.0.0.1:%1").arg(port)});
    const auto stop = qScopeGuard([&] {
      server.kill();
      server.waitForFinished();
    });
    const auto is_listening = [port] {
      QTcpSocket socket;
      socket.connectToHost("127.0.0.1", port);
      return socket.waitForConnected(100);
    };
    QVERIFY2(QTest::qWaitFor(is_listening, 30'000), "aiosmtpd did not start; run deploy/setup");
    NotificationRule by = rule();
    by.format = NoticeFormat::kEmail;
    by.command = {"/usr/bin/setpriv",
                  "--no-new-privs",
                  "/usr/bin/msmtp",
                  "--host=127.0.0.1",
                  "--port=" + std::to_string(port),
                  "--from=plant@localhost",
                  "on-call@localhost"};
    Notice notice{1, {alarm("a")}};
    notice.alarms[0].text = "is at 90 °C";
    net::Runtime runtime;
    const Result<void> sent = deliver(runtime, by, format_notice("bay", by, notice));
    QVERIFY2(sent, sent ? "" : sent.error().text.c_str());
    QByteArray mail;
    QTRY_VERIFY((mail += server.readAllStandardOutput()).contains("TRK1 is at 90 °C"));
    const QByteArray headers = mail.left(mail.indexOf("\n\nPlant bay"));
    QVERIFY(headers.contains("\nSubject: Plant bay: an alarm") &&
            headers.contains("charset=UTF-8"));
  }
};

QTEST_GUILESS_MAIN(TstAlarmNotification)
#include "tst_alarm_notification.moc"
