// Goal: a tool that connects to any member reaches the link owner, with its bytes in order.
// Method: run the station service on three sites in virtual time, with in-memory sockets.
#include <QtTest>

#include "service_plant.h"
#include "services/running/station_service/tool_relay.h"

using namespace cohort;
namespace station_service = services::station_service;
using station_service::ToolRelay;

namespace {

constexpr const char* kToolAddress = "192.0.2.7";
constexpr std::uint16_t kToolPort = 5000;

/// The tool's end of a connection.
struct ToolEnd {
  hsms::Stream::Handlers host;
  Bytes received;
  bool is_open = false;
};

struct MemoryStream : hsms::Stream {
  explicit MemoryStream(std::shared_ptr<ToolEnd> other) : end(std::move(other)) {
    end->is_open = true;
  }
  ~MemoryStream() override { end->is_open = false; }
  void start(Handlers handlers) override { end->host = std::move(handlers); }
  void send(const Bytes& bytes) override {
    end->received.insert(end->received.end(), bytes.begin(), bytes.end());
  }
  std::shared_ptr<ToolEnd> end;
};

/// The tool's port on one machine.
struct HostPort {
  std::shared_ptr<ToolEnd> dial(const std::string& from = kToolAddress) const {
    auto end = std::make_shared<ToolEnd>();
    if (accept && (peer.empty() || peer == from)) accept(std::make_unique<MemoryStream>(end));
    return end;
  }
  std::string peer;
  hsms::Io::OnAccepted accept;
};

struct MemoryIo : hsms::Io {
  struct BoundSocket : Socket {
    explicit BoundSocket(HostPort& at) : bound(at) {}
    ~BoundSocket() override { bound.accept = nullptr; }
    HostPort& bound;
  };
  struct VirtualTimer : TimerHandle {
    VirtualTimer(task::Scheduler& loop, std::function<void()> call)
        : scheduler(loop), on_expiry(std::move(call)) {}
    ~VirtualTimer() override { scheduler.cancel(id); }
    void set(MonotonicTime at) override {
      scheduler.cancel(std::exchange(id, scheduler.call_at(at, on_expiry)));
    }
    task::Scheduler& scheduler;
    std::function<void()> on_expiry;
    std::uint64_t id = 0;
  };

  MemoryIo(task::Scheduler& loop, HostPort& at) : scheduler(loop), host(at) {}
  MonotonicTime now() const override { return scheduler.now(); }
  WallTime wall_now() const override { return {}; }
  void post(std::function<void()> function) override { scheduler.post(std::move(function)); }
  std::unique_ptr<TimerHandle> make_timer(std::function<void()> on_expiry) override {
    return std::make_unique<VirtualTimer>(scheduler, std::move(on_expiry));
  }
  Result<std::unique_ptr<Socket>> connect(const std::string&, std::uint16_t, Duration,
                                          OnConnected) override {
    return make_error(Errc::kIo, "no route");
  }
  Result<std::unique_ptr<Socket>> listen(const std::string&, std::uint16_t, const std::string& peer,
                                         OnAccepted on_accepted) override {
    if (host.accept) return make_error(Errc::kIo, "address in use");
    host = {peer, std::move(on_accepted)};
    return std::make_unique<BoundSocket>(host);
  }
  task::Scheduler& scheduler;
  HostPort& host;
};

/// A station client that listens while it owns the link, and echoes what it receives.
struct EchoClient : test::MachineLink {
  using MachineLink::MachineLink;
  void keep_link(bool is_kept) override {
    streams.clear();
    socket.reset();
    if (!is_kept) return;
    auto opened = relay->listen("0.0.0.0", kToolPort, address, [this](auto accepted) {
      hsms::Stream* const stream = streams.emplace_back(std::move(accepted)).get();
      stream->start({[stream](ByteView bytes) { stream->send(Bytes(bytes.begin(), bytes.end())); },
                     [this](const std::string& reason) { close_reason = reason; }});
    });
    if (opened) socket = std::move(*opened);
  }
  std::string address = kToolAddress;
  std::shared_ptr<ToolRelay> relay;
  std::unique_ptr<hsms::Io::Socket> socket;
  std::vector<std::unique_ptr<hsms::Stream>> streams;
  std::string close_reason;
};

task::Task<void> send_from_outside(test::App* app, ProcessId member) {
  const auto connected = co_await app->process().connect();
  client::Destinations to;
  to.processes.push_back(member);
  client::Message open;
  open.set("open", "Me").set("connection", 1).set("to_owner", true);
  if (!connected ||
      !app->process().multicast(client::Order::kCausal, to, station_service::kRelayEntry, open))
    qFatal("not sent");
}

task::Task<void> order_job(test::App* app) {
  station_service::Order order;
  order.number = 1;
  order.key = "1-1";
  order.station = "Me";
  order.step = 3;
  order.product = "Pa";
  order.lots = {"Pa-001"};
  const auto view = co_await app->process().look_up("emulsion");
  static_cast<void>(co_await tools::call_cohort(app->process(), view->group,
                                                station_service::kOrderEntry, to_message(order)));
}

/// Three members. The one on site 1 owns the link at first.
struct RelayPlant {
  explicit RelayPlant(std::uint32_t level = kNewestLevel, bool shares_machine = false)
      : plant(3, level) {
    machines.add("Me");
    machines.profile.link.persistent = machines.profile.link.tool_connects = true;
    for (std::uint16_t site = 1; site <= 3; ++site) join(site, shares_machine ? 1 : site);
  }
  void join(std::uint16_t site, int machine) {
    const auto member = std::make_shared<test::StationMember>();
    test::App& app = plant.open(site, "emulsion");
    apps[site] = member->app = &app;
    station_service::StationService::Options options;
    options.member = test::options_of(member, plant, "emulsion", site);
    options.relay = std::make_shared<ToolRelay>(
        app.process(), std::make_shared<MemoryIo>(app.scheduler(), ports[machine]),
        options.member.log);
    options.relay->set_address("Me", kToolAddress, kToolPort);
    const auto client = std::make_shared<EchoClient>(app, machines, "Me");
    client->relay = options.relay;
    options.stations["Me"] = clients[site] = client.get();
    member->service = app.keep(
        std::make_shared<station_service::StationService>(app.process(), std::move(options)));
    app.keep(client);
    app.spawn(test::start_member(member));
    if (!plant.run_until([member] { return member->up(); })) qFatal("no member");
    plant.run(millis(1100));
  }
  bool echoes(const std::shared_ptr<ToolEnd>& tool, std::size_t size = 14) {
    if (!tool->is_open) return false;
    Bytes bytes(size);
    for (std::size_t i = 0; i < size; ++i) bytes[i] = static_cast<std::uint8_t>(i % 251);
    tool->host.on_bytes(bytes);
    return plant.run_until([&] { return tool->received == bytes; });
  }
  bool closes(const std::shared_ptr<ToolEnd>& tool) {
    return plant.run_until([&] { return !tool->is_open; });
  }
  bool owner_sees_close(const char* reason) {
    return plant.run_until([&] { return clients[1]->close_reason.contains(reason); });
  }

  std::map<int, HostPort> ports;
  test::Plant plant;
  test::Machines machines{plant, 6000.0};
  std::map<int, test::App*> apps;
  std::map<int, EchoClient*> clients;
};

}  // namespace

class TstToolRelay : public QObject {
  Q_OBJECT
 private slots:
  void tool_atAnyHost_reachesTheOwner() {
    RelayPlant scene;
    for (int host = 1; host <= 3; ++host) {
      QVERIFY(scene.echoes(scene.ports[host].dial()));
      QVERIFY(!scene.ports[host].dial("192.0.2.8")->is_open);
    }
    QCOMPARE(scene.clients[1]->streams.size(), 3U);
  }

  void toolWithOneAddress_afterItsMemberReturns_reachesTheNewOwner() {
    RelayPlant scene;
    scene.plant.kill(*scene.apps[1]);
    QVERIFY(!scene.ports[1].dial()->is_open);
    scene.join(1, 1);
    QVERIFY(scene.echoes(scene.ports[1].dial()));
    QCOMPARE(scene.clients[2]->streams.size(), 1U);
  }

  void connection_whenTheOwnerChanges_isClosed() {
    RelayPlant scene;
    const auto first = scene.ports[3].dial();
    QVERIFY(scene.echoes(first));
    scene.apps[1]->stop(true);  // A hung owner does not close its end.
    scene.apps[2]->spawn(order_job(scene.apps[2]));
    QVERIFY(scene.closes(first));
    scene.apps[1]->stop(false);
    const auto second = scene.ports[3].dial();
    QVERIFY(scene.echoes(second));
    QCOMPARE(scene.clients[2]->streams.size(), 1U);
    scene.plant.kill_site(2);
    QVERIFY(scene.closes(second));
  }

  void owner_whenTheToolOrTheForwarderGoes_isNotified() {
    RelayPlant scene;
    scene.ports[2].dial()->host.on_closed("reset");
    QVERIFY(scene.owner_sees_close("reset"));
    QVERIFY(scene.echoes(scene.ports[2].dial()));
    scene.plant.kill_site(2);
    QVERIFY(scene.owner_sees_close("site 2 has left"));
  }

  void close_withPendingBytes_deliversThemFirst() {
    RelayPlant scene;
    const auto tool = scene.ports[2].dial();
    QVERIFY(scene.echoes(tool, 1));
    scene.clients[1]->streams.front()->send(Bytes(1'000'000));
    scene.clients[1]->streams.clear();
    QVERIFY(scene.closes(tool));
    QCOMPARE(tool->received.size(), 1'000'001U);
  }

  void port_inUse_isRetried() {
    RelayPlant scene(kNewestLevel, true);
    scene.plant.kill_site(1);
    scene.ports[1].accept = [](auto) {};
    scene.plant.run(seconds(10));
    scene.ports[1].accept = nullptr;
    scene.plant.run(millis(1100));
    QVERIFY(scene.echoes(scene.ports[1].dial()));
  }

  void member_withoutQuorum_releasesTheTool() {
    RelayPlant scene;
    const auto tool = scene.ports[3].dial();
    QVERIFY(scene.echoes(tool));
    scene.plant.kill_site(1);
    scene.plant.kill_site(2);
    QVERIFY(scene.closes(tool));
    QVERIFY(!scene.ports[3].accept);
  }

  void address_whenChanged_replacesTheOldOne() {
    RelayPlant scene;
    const auto tool = scene.ports[2].dial();
    for (const auto& [site, client] : scene.clients) {
      client->address = "192.0.2.8";
      client->relay->set_address("Me", client->address, kToolPort);
    }
    QVERIFY(!tool->is_open);
    QVERIFY(!scene.ports[2].dial()->is_open);
    scene.clients[1]->keep_link(true);
    QVERIFY(scene.echoes(scene.ports[2].dial("192.0.2.8")));
  }

  void backlog_aboveTheLimit_closesBothEnds() {
    RelayPlant scene;
    const auto tool = scene.ports[2].dial();
    QVERIFY(scene.echoes(tool, ToolRelay::kMaxBacklogBytes));
    tool->host.on_bytes(Bytes(ToolRelay::kMaxBacklogBytes + 1));
    QVERIFY(!tool->is_open);
    QVERIFY(scene.owner_sees_close("waiting to be forwarded"));
  }

  void connections_aboveTheLimit_areRefused() {
    RelayPlant scene;
    for (std::size_t i = 0; i < ToolRelay::kMaxConnections; ++i)
      QVERIFY(scene.echoes(scene.ports[2].dial()));
    QVERIFY(!scene.ports[2].dial()->is_open);
    scene.clients[1]->streams.pop_back();
    scene.plant.run(millis(100));
    QVERIFY(scene.echoes(scene.ports[2].dial()));
  }

  void message_fromOutsideTheGroup_opensNothing() {
    RelayPlant scene;
    test::App& app = scene.plant.open(2);
    app.spawn(send_from_outside(&app, scene.apps[1]->id()));
    scene.plant.run(seconds(1));
    QVERIFY(scene.clients[1]->streams.empty());
  }

  void plant_belowLevel4_listensOnlyAtTheOwner() {
    RelayPlant scene(3);
    QVERIFY(scene.echoes(scene.ports[1].dial()));
    QVERIFY(!scene.ports[2].accept && !scene.ports[3].accept);
  }
};

QTEST_GUILESS_MAIN(TstToolRelay)
#include "tst_tool_relay.moc"
