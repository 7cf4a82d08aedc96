// Goal: a workstation needs a valid certificate, and can then only query the plant and send the
// commands of a logged-in user.
// Method: a plant of real processes, used through `cohort`, the client library and plain sockets.
#include <QtTest>
#include <csignal>
#include <filesystem>
#include <list>

#include "lab/free_port.h"
#include "lab/workstations/gateway_plant.h"
#include "platform/client/adapters/host.h"
#include "platform/config/files.h"
#include "platform/net/workstation_link.h"
#include "platform/tools/group_logs.h"
#include "platform/tools/group_rpc.h"
#include "program/paths.h"
#include "services/clients/operators/api.h"
#include "services/clients/operators/local_reads.h"
#include "services/running/gateways/workstation/limits.h"
#include "unit/net/drive.h"

using namespace cohort;
using namespace cohort::services::workstation;
namespace fs = std::filesystem;

namespace {

using Outcomes = std::map<std::string, Error>;

template <typename T>
Error error_of(const Result<T>& result) {
  return result ? Error() : result.error();
}

task::Task<Error> call(client::Process& process, std::string group, std::uint8_t entry,
                       wire::Message message) {
  const auto view = co_await process.look_up(group);
  if (!view) co_return view.error();
  client::Destinations to;
  to.groups.push_back(view->group);
  tools::CallOptions options;
  options.order = client::Order::kTotal;
  co_return error_of(co_await tools::call(process, to, entry, std::move(message), options));
}

task::Task<int> try_host_rights(client::Process& process, Outcomes& outcomes) {
  const tools::GroupLogs logs(process);
  if (!co_await process.connect()) co_return 1;
  const wire::Message empty;
  outcomes["join"] = error_of(co_await process.join_group("scheduling"));
  outcomes["create"] = error_of(co_await process.create_group("own"));
  outcomes["force a view"] = error_of(co_await process.force_form("test"));
  outcomes["change hosts"] = error_of(co_await process.change_plant(wire::PlantChange()));
  outcomes["read a log"] = error_of(co_await logs.read(
      process.id().life(), "operators", wire::LogQuestion::Kind::kRecords, GroupId()));
  outcomes["bypass operators"] = co_await call(process, "scheduling", 16, empty);
  outcomes["post news"] = co_await call(process, "news", 16, empty);
  co_return 0;
}

task::Task<int> force_view(client::Process& process, Error& outcome) {
  if (!co_await process.connect()) co_return 1;
  outcome = error_of(co_await process.force_form("test"));
  co_return 0;
}

task::Task<int> send_large_query(client::Process& process, Error& outcome) {
  if (!co_await process.connect()) co_return 1;
  wire::Message query;
  query.set("question", "users").set("padding", Bytes(3'000'000));
  outcome = co_await call(process, "operators", 19, std::move(query));
  co_return 0;
}

task::Task<int> read_users(client::Process& process) {
  if (!co_await process.connect()) co_return 1;
  const auto users = co_await services::operators::ask(process, services::operators::UsersQuery());
  co_return users ? 0 : 1;
}

/// A session at site 1, without the client library.
struct RawSession {
  RawSession(net::Runtime& runtime, const std::string& bundle, const wire::Endpoint& gateway)
      : link(net::connect_workstation(runtime, {bundle + "/tls", "lab", SiteId{1}, gateway})
                 .value()) {
    link->on_record = [this](ByteView record) {
      ++records;
      const wire::ClientEvent event = wire::decode_client_event(record).value();
      if (const auto* goodbye = std::get_if<wire::Goodbye>(&event)) end = goodbye->reason;
    };
    link->on_closed = [this](const std::string& reason) { end += "; " + reason; };
    link->send(wire::encode(wire::Hello{wire::kClientProtocolVersion, "test", 0}));
    net::drive(runtime, [this] { return records > 0 || !end.empty(); });
  }

  std::unique_ptr<wire::ClientLink> link;
  int records = 0;
  std::string end;  ///< Empty while the session is open.
};

}  // namespace

class TstWorkstations : public QObject {
  Q_OBJECT

 private slots:
  void initTestCase() { plant_.create_bundle("desk"); }

  void plantFile_withInvalidSettings_isRejected() {
    const std::string valid = config::read_text_file(plant_.file()).value();
    const std::string without_table = valid.substr(0, valid.find("[workstations]"));
    const auto site_port = config::read_plant_file(plant_.file())->sites.front().port;
    const std::map<std::string, std::string> cases = {
        {"port of workstation-gateway", without_table},
        {"has no effect", valid.substr(0, valid.rfind("[[services]]")) + "[workstations]\n"},
        {"already used", fmt::format("{}[workstations]\nport = {}", without_table, site_port)},
        {"not a valid host address", valid + "addresses.s1 = '0.0.0.0'"},
        {"workstations.addresses.s9", valid + "addresses.s9 = '127.0.0.9'"}};
    for (const auto& [expected, text] : cases) {
      const Error error = error_of(config::parse_plant_file(text, plant_.file()));
      QVERIFY2(error.text.contains(expected), (expected + ": " + error.text).c_str());
    }
  }

  void bundle_containsNoSecretOfTheHosts() {
    plant_.write_file("full.toml", config::read_text_file(plant_.file()).value() +
                                       "[gateways]\nurl = 'hidden'\n");
    plant_.certificates("workstation tls full.toml small");
    QVERIFY(!config::read_text_file(plant_.path("small/plant.toml")).value().contains("hidden"));
    QCOMPARE(QDir(plant_.path("small/tls").c_str()).entryList(QDir::Files | QDir::Hidden),
             QStringList({"authority.pem", "workstation.key", "workstation.pem"}));
    QCOMPARE(fs::status(plant_.path("small")).permissions(), fs::perms::owner_all);
  }

  void validCertificate_grantsNoRightsOfAHost() {
    const auto host = open("desk/plant.toml", "test");
    Outcomes outcomes;
    QCOMPARE(host->run(try_host_rights(host->process(), outcomes)), 0);
    for (const auto& [action, error] : outcomes) {
      QVERIFY2(error.code == Errc::kRefused && error.text.contains("workstation"),
               (action + ": " + error.text).c_str());
    }
  }

  void relayedSession_isNoOperatorOfTheDaemon() {
    for (const std::string program : {"local", "workstation:desk"}) {
      const auto host = open("plant.toml", program);
      Error outcome;
      QCOMPARE(host->run(force_view(host->process(), outcome)), 0);
      QCOMPARE(outcome.text.contains("not an operator"), program != "local");
    }
  }

  void commands_requireALogin_evenWithoutUsers() {
    expect("desk", "lots list", 0, "");
    expect("desk", "lots start A", 1, "the plant has no users");
    expect("desk", "users add eve --roles admin", 1, "the plant has no users");
    plant_.command({"users", "add", "anna", "--roles", "admin"}, lab::GatewayPlant::kPassword);
    expect("desk", "lots start A", 1, "login required");
    expect("desk", "login anna", 0, "anna");
    expect("desk", "lots start A --lot L1", 0, "L1");
    expect("desk", "--json audit", 0, "(desk)");
  }

  void previews_compareTheBundleWithTheRunningPlant() {
    expect("desk", "plant apply --yes", 0, "plant file applied");
    expect("desk", "plant apply --dry-run", 0, "Differences from the running plant: none");
    plant_.create_bundle("edited");
    QByteArray text = config::read_text_file(plant_.path("edited/plant.toml")).value().c_str();
    plant_.write_file("edited/plant.toml",
                      text.replace("minutes = 20", "minutes = 25").constData());
    expect("edited", "plant apply --yes", 0, "process time changed from 20 min to 25 min");
    const char* const undone = "recipe measure: process time changed from 25 min to 20 min";
    expect("desk", "plant apply --dry-run", 0, undone);
    expect("desk", "--json plant apply --dry-run", 0, undone);
    expect("desk", "approve", 0, "no pending requests");
    expect("desk", "approve 1 --dry-run", 1, "no approval request with number 1");
  }

  void largeMessage_isRelayed() {
    const auto host = open("desk/plant.toml", "test");
    Error outcome;
    QCOMPARE(host->run(send_large_query(host->process(), outcome)), 0);
    QVERIFY2(outcome.code == Errc::kOk, outcome.text.c_str());
  }

  void localRead_fallsBackToTheGroup_ifTheMemberIsHung() {
    for (const int signal : {SIGSTOP, SIGCONT}) {
      ::kill(static_cast<pid_t>(plant_.process("cohort-operators", 1).processId()), signal);
      const auto host = open("desk/plant.toml", "test");
      services::operators::prefer_local_reads(host->process());
      QCOMPARE(host->run(read_users(host->process())), 0);
    }
  }

  void missingOrSiteCertificate_isRefused() {
    // `cohort` would reject these itself. The input is a frame of one byte.
    plant_.write_file("connect", fmt::format("printf '\\1\\0\\0\\0\\1' | openssl s_client -quiet "
                                             "-connect 127.0.0.1:{} \"$@\" 2>&1",
                                             gateway_.port));
    QVERIFY(plant_.execute("sh", "connect").output.contains("certificate required"));
    QVERIFY(plant_.execute("sh", "connect -cert tls/site-2.pem -key tls/site-2.key")
                .output.contains("not for a workstation"));
  }

  void foreignCertificate_isRefused() {
    plant_.certificates("authority other lab");
    plant_.certificates("workstation other plant.toml foreign");
    expect("foreign", "sites", 3, "the peer's certificate was rejected");
    fs::copy(plant_.path("tls/authority.pem"), plant_.path("foreign/tls"),
             fs::copy_options::overwrite_existing);
    expect("foreign", "sites", 3, "this workstation's certificate was rejected");
  }

  void expiredCertificate_isRefused() {
    plant_.create_bundle("old");
    plant_.write_file("expired.txt", "");
    plant_.write_file(
        "expired.cnf",
        "[ca]\ndefault_ca = own\n[own]\ndatabase = expired.txt\ndefault_md = sha256\n"
        "rand_serial = yes\ncopy_extensions = copy\npolicy = any\n[any]\nCN = supplied\n");
    for (const char* line : {"req -new -key old/tls/workstation.key -subj /CN=old -out old.csr "
                             "-addext subjectAltName=URI:cohort:lab/workstation/old",
                             "ca -batch -config expired.cnf -cert tls/authority.pem -keyfile "
                             "tls/authority.key -outdir . "
                             "-startdate 200101000000Z -enddate 200201000000Z -in old.csr -out "
                             "old/tls/workstation.pem"}) {
      QCOMPARE(plant_.execute("openssl", line).exit_code, 0);
    }
    expect("old", "sites", 3, "certificate expired on 2020-02-01");
  }

  void bundle_reportsItsCertificate() {
    plant_.certificates("workstation tls plant.toml soon 29");
    expect("soon", "sites", 0, "request a new bundle");
    expect("desk", "--json sites", 0, R"("use":"workstation")");
    QCOMPARE(plant_.run_at("desk", "sites").errors, "");
    fs::remove_all(plant_.path("soon/tls"));
    expect("soon", "sites", 3, "this workstation's certificate");
  }

  void revokedCertificate_endsOnlyItsOwnSessions() {
    plant_.create_bundle("lost");
    fs::rename(plant_.path("lost"), plant_.path("lost-earlier"));
    plant_.create_bundle("lost");
    const RawSession other(runtime_, plant_.path("desk"), gateway_);
    const RawSession lost(runtime_, plant_.path("lost"), gateway_);
    QCOMPARE(lost.end, "");
    plant_.certificates("revoke tls lost");
    QVERIFY(net::drive(runtime_, [&] { return lost.end.contains("certificate revoked"); }));
    expect("lost", "--site 1 sites", 3, "certificate revoked");
    expect("lost-earlier", "--site 1 sites", 3, "certificate revoked");
    QVERIFY(net::is_certificate_rejection(RawSession(runtime_, plant_.path("lost"), gateway_).end));
    runtime_.context().poll();
    QCOMPARE(other.end, "");
    plant_.certificates("revoke tls lost");  // Repeating a revocation is not an error.
  }

  void gatewayOfAnotherSite_isRejected() {
    const RawSession session(runtime_, plant_.path("desk"), {"127.0.0.2", gateway_.port});
    QVERIFY2(session.end.contains("instead of 'cohort:lab/site/1'"), session.end.c_str());
  }

  void greedyWorkstation_isLimited_andOthersAreServed() {
    plant_.create_bundle("busy");
    std::list<RawSession> sessions;
    for (std::size_t i = 0; i <= kMaxSessionsPerWorkstation; ++i) {
      const RawSession& added = sessions.emplace_back(runtime_, plant_.path("busy"), gateway_);
      QCOMPARE(added.end.contains("close one"), i == kMaxSessionsPerWorkstation);
    }
    for (std::size_t i = 0; i < 4 * (kBurstUnits + kMaxQueuedRequests); ++i) {
      sessions.front().link->send(wire::encode(wire::Lookup{i, "news"}));
    }
    QVERIFY(net::drive(runtime_, [&] { return !sessions.front().end.empty(); }));
    expect("desk", "--site 1 lots list", 0, "");
  }

  void silentConnections_areLimitedAndClosed() {
    namespace ip = boost::asio::ip;
    std::list<ip::tcp::socket> sockets;
    for (std::size_t i = 0; i <= kMaxHandshakesPerAddress; ++i) {
      sockets.emplace_back(runtime_.context(), ip::tcp::endpoint(ip::make_address("127.0.0.9"), 0))
          .connect({ip::make_address("127.0.0.3"), gateway_.port});
    }
    QVERIFY(is_logged("too many connection attempts from 127.0.0.9", 3));
    expect("desk", "--site 3 lots list", 0, "");
    QVERIFY(is_logged("the handshake timed out", 3));
  }

  void command_usesAnotherSite_ifAGatewayIsDown() {
    plant_.kill("workstation-gateway", 2);
    expect("desk", "--site 2 sites", 3, "check that workstation-gateway is running");
    expect("desk", "why-left 1", 0, "s3");  // The site in question is tried last.
  }

  void siteWithoutQuorum_endsItsSessions() {
    const RawSession session(runtime_, plant_.path("desk"), gateway_);
    QCOMPARE(session.end, "");
    for (const int site : {2, 3}) {
      ::kill(static_cast<pid_t>(plant_.process("cohortd", site).processId()), SIGSTOP);
    }
    QVERIFY(net::drive(runtime_, [&] { return session.end.contains("no quorum"); }));
    expect("desk", "--site 1 sites", 3, "no quorum");
  }

 private:
  void expect(const std::string& workstation, const std::string& line, int exit_code,
              const char* text) const {
    const lab::CommandResult result = plant_.run_at(workstation, line);
    const QByteArray printed = result.output + result.errors;
    QVERIFY2(result.exit_code == exit_code && printed.contains(text),
             fmt::format("{}: exit {}: {}", line, result.exit_code, printed.constData()).c_str());
  }
  bool is_logged(const std::string& text, int site) const {
    const std::string log = plant_.site_path(site, "log/workstation-gateway.log");
    return lab::until([&] { return config::read_text_file(log).value_or("").contains(text); });
  }
  std::unique_ptr<client::Host> open(const std::string& file, const std::string& program) const {
    return client::Host::open({.program = program,
                               .plant = config::read_plant_file(plant_.path(file)).value(),
                               .site = SiteId{1},
                               .log_to_file = false,
                               .handle_signals = false})
        .value();
  }

  const wire::Endpoint gateway_{"127.0.0.1", test::free_port()};
  lab::GatewayPlant plant_{tests::source_path("deploy/certificates"),
                           fmt::format("port = {}", gateway_.port)};
  net::Runtime runtime_;
};

QTEST_GUILESS_MAIN(TstWorkstations)
#include "tst_workstations.moc"
