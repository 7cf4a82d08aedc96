// Goal: a host tells its program why it stops, ends it in time, and leaves a readable history.
// Method: a real Unix socket whose daemon's end is played by the test, in the same event loop.
#include "platform/client/adapters/host.h"

#include <unistd.h>

#include <QTemporaryDir>
#include <QtTest>
#include <array>
#include <fstream>
#include <thread>

#include "platform/client/adapters/history_file.h"
#include "platform/client/adapters/lines.h"
#include "platform/client/tooling.h"
#include "platform/net/client_server.h"
#include "platform/net/runtime.h"
#include "platform/wire/history_notes.h"
#include "platform/wire/record_stream.h"

using namespace cohort;
using namespace cohort::client;

namespace {

const ProcessId kSelf = ProcessId::make({SiteId{1}, Incarnation{3}}, 5);

task::Task<int> wait_then(Host& host, int code, std::vector<std::string>* steps) {
  co_await host.until_stopped();
  steps->push_back("stopped");
  co_return code;
}

task::Task<int> never(Host& host) {
  co_await host.scheduler().sleep_until(kNever);
  co_return 7;
}

task::Task<int> read_lines(Host& host, int descriptor, std::vector<std::string>* lines) {
  Lines input(host, descriptor);
  for (auto line = co_await input.next(); line; line = co_await input.next()) {
    lines->push_back(*line);
  }
  co_return 0;
}

task::Task<int> connect_and_stop(Host& host) {
  const auto connected = co_await host.process().connect();
  host.request_stop();
  co_return connected ? 0 : 1;
}

wire::HistoryRecord record(wire::HistoryKind kind, std::uint64_t sequence) {
  wire::HistoryRecord made;
  made.kind = kind;
  made.process = kSelf;
  made.sequence = sequence;
  return made;
}

std::vector<wire::HistoryRecord> read_history(const std::filesystem::path& path) {
  std::vector<wire::HistoryRecord> records;
  std::ifstream stream(path);
  for (std::string line; std::getline(stream, line);) {
    auto parsed = wire::parse_history_line(line);
    if (parsed) records.push_back(*parsed);
  }
  return records;
}

}  // namespace

class TstHost : public QObject {
  Q_OBJECT

 private slots:
  void init();
  void requestStop_resumesTheMain_itsCodeCounts();
  void daemonGone_endsWithItsCode();
  void mainThatDoesNotEnd_isEndedAfterTheGrace();
  void noDaemon_isAnErrorThatSaysWhatToDo();
  void unknownSite_isAnInvalidArgument();
  void connectedProcess_leavesAHistoryWithBeginAndEnd();
  void history_isRecordedAsTheProgramSays_elseAsThePlantFileDoes();
  void lines_comeOneByOne_theLastWithoutItsEnd();
  void line_atItsLimit_isRead_aboveIt_endsTheInput();
  void lines_ofAHostThatStops_end();
  void historyFile_sendsAndRequestsAreWrittenAtOnce_othersAtFlush();
  void historyFile_afterItsEnd_takesNoSecondEnd();
  void historyFile_ofNoProcess_isNotMade();
  void historyFile_atItsLimit_endsWithANote_andGrowsNoMore();
  void historyFile_thatWasRemovedOrEmptied_isLeftAlone_data();
  void historyFile_thatWasRemovedOrEmptied_isLeftAlone();

 private:
  std::unique_ptr<Host> open(std::uint16_t site = 1) {
    HostOptions options;
    options.program = "tst";
    options.plant = plant_;
    options.site = SiteId{site};
    options.log_to_file = false;
    options.handle_signals = false;
    auto host = Host::open(std::move(options));
    if (host) return std::move(*host);
    failure_ = host.error();
    return nullptr;
  }
  /// What a program reads of a pipe with that text, which ends; or else the program is stopped.
  std::vector<std::string> lines_of(const std::string& text, bool ends);
  /// Plays the daemon on the host's own loop: answers the hello with a welcome.
  std::unique_ptr<net::ClientServer> serve(net::Runtime& runtime) {
    net::ClientServer::Handlers handlers;
    handlers.on_opened = [](net::ClientServer::Client, std::uint32_t) {};
    handlers.on_records = [this](net::ClientServer::Client client, const Bytes&) {
      wire::Welcome welcome;
      welcome.process = kSelf;
      welcome.sites = {1, {kSelf.life()}};
      server_->send(client, wire::framed(wire::encode(wire::ClientEvent(welcome))));
    };
    handlers.on_gone = [](net::ClientServer::Client, const std::string&) {};
    auto server = std::make_unique<net::ClientServer>(runtime, handlers);
    std::filesystem::create_directories(config::site_directory(plant_, SiteId{1}));
    if (!server->listen(config::socket_path(plant_, SiteId{1}))) return nullptr;
    return server;
  }

  std::unique_ptr<QTemporaryDir> folder_;
  config::PlantFile plant_;
  std::unique_ptr<net::Runtime> server_runtime_;
  std::unique_ptr<net::ClientServer> server_;
  Error failure_;
};

void TstHost::init() {
  server_.reset();
  server_runtime_ = std::make_unique<net::Runtime>();
  folder_ = std::make_unique<QTemporaryDir>();
  plant_ = {};
  plant_.plant = {"alone", 1, folder_->path().toStdString()};
  plant_.sites = {{SiteId{1}, "alpha", "127.0.0.1", 1}};
  failure_ = {};
}

void TstHost::requestStop_resumesTheMain_itsCodeCounts() {
  server_ = serve(*server_runtime_);
  const auto host = open();
  QVERIFY2(host, failure_.text.c_str());
  std::vector<std::string> steps;
  host->post([&] { host->request_stop(); });
  QCOMPARE(host->run(wait_then(*host, 9, &steps)), 9);
  QCOMPARE(steps.size(), std::size_t{1});
}

void TstHost::daemonGone_endsWithItsCode() {
  server_ = serve(*server_runtime_);
  const auto host = open();
  QVERIFY(host);
  std::vector<std::string> steps;
  host->post([this] { server_.reset(); });
  server_runtime_->context().poll();
  QCOMPARE(host->run(wait_then(*host, 0, &steps)), int{kExitDaemonGone});
  QVERIFY(host->stopping());
}

void TstHost::mainThatDoesNotEnd_isEndedAfterTheGrace() {
  server_ = serve(*server_runtime_);
  const auto host = open();
  QVERIFY(host);
  host->post([&] { host->request_stop(); });
  QCOMPARE(host->run(never(*host)), int{kExitOk});
}

void TstHost::noDaemon_isAnErrorThatSaysWhatToDo() {
  QVERIFY(!open());
  QVERIFY(failure_.code == Errc::kClosed);
  QVERIFY(failure_.text.find("start cohortd") != std::string::npos);
}

void TstHost::unknownSite_isAnInvalidArgument() {
  QVERIFY(!open(9));
  QVERIFY(failure_.code == Errc::kInvalidArgument);
}

/// The first release recorded always, which filled the disks of plants that nobody checks.
void TstHost::history_isRecordedAsTheProgramSays_elseAsThePlantFileDoes() {
  HostOptions options;
  QVERIFY(!options.record_history.in(plant_));
  plant_.plant.histories = true;
  QVERIFY(options.record_history.in(plant_));
  options.record_history = false;
  QVERIFY(!options.record_history.in(plant_));
  plant_.plant.histories = false;
  options.record_history = true;
  QVERIFY(options.record_history.in(plant_) && options.record_history);
}

void TstHost::historyFile_atItsLimit_endsWithANote_andGrowsNoMore() {
  const std::filesystem::path folder = folder_->path().toStdString();
  constexpr std::size_t kMost = 10'000;
  HistoryFile file(folder, "tst", kMost);
  std::string failure;
  file.on_failure = [&failure](const std::string& why) { failure = why; };
  for (std::uint64_t i = 1; i <= 1'000; ++i) file.add(record(wire::HistoryKind::kSend, i));
  file.end("stopped", MonotonicTime{});
  const auto records = read_history(folder / "tst-1.3.5.history");
  QCOMPARE(records.back().text, std::string(wire::kHistoryFull));
  QCOMPARE(records.back().sequence, records.size());
  const auto size = std::filesystem::file_size(folder / "tst-1.3.5.history");
  QVERIFY(size > kMost && size < kMost + 500);
  QVERIFY2(failure.contains("MB per process was reached"), failure.c_str());
}

void TstHost::historyFile_thatWasRemovedOrEmptied_isLeftAlone_data() {
  QTest::addColumn<bool>("removed");
  QTest::newRow("removed") << true;
  QTest::newRow("emptied") << false;
}

void TstHost::historyFile_thatWasRemovedOrEmptied_isLeftAlone() {
  QFETCH(const bool, removed);
  const std::filesystem::path folder = folder_->path().toStdString();
  HistoryFile file(folder, "tst");
  std::string failure;
  file.on_failure = [&failure](const std::string& why) { failure = why; };
  file.add(record(wire::HistoryKind::kSend, 1));
  const std::filesystem::path path = folder / "tst-1.3.5.history";
  removed ? void(std::filesystem::remove(path)) : std::filesystem::resize_file(path, 0);
  file.add(record(wire::HistoryKind::kSend, 2));
  QVERIFY2(failure.contains("free disk space"), failure.c_str());
  file.end("stopped", MonotonicTime{});
  QVERIFY(removed ? !std::filesystem::exists(path) : std::filesystem::is_empty(path));
}

void TstHost::connectedProcess_leavesAHistoryWithBeginAndEnd() {
  plant_.plant.histories = true;
  server_ = serve(*server_runtime_);
  std::thread daemon([this] { server_runtime_->run(); });
  auto host = open();
  QVERIFY(host);
  const int code = host->run(connect_and_stop(*host));
  // As a service does, which lives as long as the process.
  client::Tooling tooling(host->process());
  tooling.shared("service") =
      std::shared_ptr<void>(nullptr, [tooling](void*) { tooling.note("farewell"); });
  host.reset();
  server_runtime_->stop(0);
  daemon.join();
  QCOMPARE(code, 0);
  const auto path = config::history_directory(plant_, SiteId{1}) / "tst-1.3.5.history";
  const auto records = read_history(path);
  QVERIFY(records.size() >= 2);
  QVERIFY(records.front().kind == wire::HistoryKind::kBegin);
  QVERIFY(records.back().kind == wire::HistoryKind::kEnd);
  QCOMPARE(records[records.size() - 2].text, std::string("farewell"));
  QCOMPARE(records.back().text, std::string("stopped"));
  QCOMPARE(records.back().sequence, records.size());
}

std::vector<std::string> TstHost::lines_of(const std::string& text, bool ends) {
  server_.reset();
  server_ = serve(*server_runtime_);
  const auto host = open();
  std::array<int, 2> ends_of_pipe{};
  if (!host || pipe(ends_of_pipe.data()) != 0) return {"no host or no pipe"};
  std::vector<std::string> lines;
  std::thread writer([&] {
    const auto written = write(ends_of_pipe[1], text.data(), text.size());
    if (written != static_cast<ssize_t>(text.size())) lines.push_back("not all was written");
    if (ends) close(ends_of_pipe[1]);
    if (!ends) host->post([&] { host->request_stop(); });
  });
  host->run(read_lines(*host, ends_of_pipe[0], &lines));
  writer.join();
  close(ends_of_pipe[0]);
  if (!ends) close(ends_of_pipe[1]);
  return lines;
}

void TstHost::lines_comeOneByOne_theLastWithoutItsEnd() {
  QCOMPARE(lines_of("one\n\nthree", true), (std::vector<std::string>{"one", "", "three"}));
}

void TstHost::line_atItsLimit_isRead_aboveIt_endsTheInput() {
  const std::string longest(Lines::kLineBytes - 1, 'x');
  QCOMPARE(lines_of(longest + "\n", true), std::vector<std::string>{longest});
  QVERIFY(lines_of(longest + "x\n", true).empty());
}

void TstHost::lines_ofAHostThatStops_end() {
  const std::vector<std::string> lines = lines_of("one\ntwo", false);
  QVERIFY(lines.size() <= 1);
}

void TstHost::historyFile_sendsAndRequestsAreWrittenAtOnce_othersAtFlush() {
  const std::filesystem::path folder = folder_->path().toStdString();
  const std::filesystem::path path = folder / "tst-1.3.5.history";
  HistoryFile file(folder, "tst");
  file.add(record(wire::HistoryKind::kBegin, 1));
  QVERIFY(file.waiting());
  QVERIFY(read_history(path).empty());
  file.add(record(wire::HistoryKind::kSend, 2));
  QVERIFY(!file.waiting());
  QCOMPARE(read_history(path).size(), std::size_t{2});
  file.add(record(wire::HistoryKind::kDeliver, 3));
  QCOMPARE(read_history(path).size(), std::size_t{2});
  file.flush();
  QCOMPARE(read_history(path).size(), std::size_t{3});
  file.add(record(wire::HistoryKind::kAsk, 4));
  QCOMPARE(read_history(path).size(), std::size_t{4});
}

void TstHost::historyFile_afterItsEnd_takesNoSecondEnd() {
  const std::filesystem::path folder = folder_->path().toStdString();
  HistoryFile file(folder, "tst");
  file.add(record(wire::HistoryKind::kBegin, 1));
  file.end("stopped", MonotonicTime{});
  file.end("stopped", MonotonicTime{});
  const auto records = read_history(folder / "tst-1.3.5.history");
  QCOMPARE(records.size(), std::size_t{2});
  QVERIFY(records[1].kind == wire::HistoryKind::kEnd);
  QCOMPARE(records[1].sequence, std::uint64_t{2});
}

void TstHost::historyFile_ofNoProcess_isNotMade() {
  const std::filesystem::path folder = folder_->filePath("history").toStdString();
  HistoryFile file(folder, "tst");
  wire::HistoryRecord end = record(wire::HistoryKind::kEnd, 1);
  end.process = {};
  file.add(end);
  file.flush();
  QVERIFY(!std::filesystem::exists(folder));
}

QTEST_GUILESS_MAIN(TstHost)
#include "tst_host.moc"
