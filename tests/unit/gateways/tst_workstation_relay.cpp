// Goal: only permitted requests of a workstation reach the daemon, at a limited rate.
// Method: feeds records to a relay in virtual time and inspects its output.
#include <QtTest>
#include <numeric>

#include "platform/base/limits.h"
#include "platform/client/payload.h"
#include "services/running/gateways/workstation/relay.h"

using namespace cohort;
using namespace cohort::services::workstation;

namespace {

const GroupId kService = GroupId::make(7);
const ProcessId kMember = ProcessId::make({SiteId{1}, Incarnation{1}}, 3);

wire::Multicast make_call(int entry, const wire::Message& message = {},
                          client::PayloadKind kind = client::PayloadKind::kRequest) {
  wire::Multicast call;
  call.token = 5;
  call.order = wire::Order::kTotal;
  call.destinations.groups.push_back(kService);
  call.entry = static_cast<std::uint8_t>(entry);
  call.payload = client::encode_payload({kind, 1, {}, {}}, message);
  return call;
}

/// A session that has looked up one service.
struct RelayedSession {
  explicit RelayedSession(const std::string& service) {
    receive(wire::LookupDone{1, Errc::kOk, {kService, service, 1, {kMember}}});
  }
  /// Returns true if anything was forwarded.
  bool send(const wire::ClientRequest& request) {
    const std::size_t before = forwarded.size();
    relay.on_client_record(wire::encode(request));
    relay.poll(now);
    return forwarded.size() > before;
  }
  void receive(const wire::ClientEvent& event) {
    relay.on_daemon_record(wire::encode(event), now);
    relay.poll(now);
  }

  MonotonicTime now{seconds(100)};
  std::vector<wire::ClientRequest> forwarded;
  wire::ClientEvent last_reply;
  Errc failure = Errc::kOk;
  RateLimiter rate;
  Relay relay{
      "desk",
      rate,
      {[this](ByteView record) { last_reply = *wire::decode_client_event(record); },
       [this](const Bytes& record) { forwarded.push_back(*wire::decode_client_request(record)); },
       [](const std::string&) {}, [this](const Error& error) { failure = error.code; }}};
};

QList<int> reachable_entries(const std::string& service) {
  QList<int> entries;
  for (int entry = 0; entry < 256; ++entry) {
    RelayedSession session(service);
    wire::Multicast safe = make_call(entry);
    safe.safety = wire::Safety::kSafe;
    if (session.send(make_call(entry)) || session.send(safe) ||
        session.send(make_call(entry, {}, client::PayloadKind::kPlain))) {
      entries += entry;
    }
  }
  return entries;
}

}  // namespace

class TstWorkstationRelay : public QObject {
  Q_OBJECT

 private slots:
  void entries_outsideTheAllowList_areUnreachable() {
    QList<int> sensors(84);
    std::iota(sensors.begin(), sensors.end(), 16);
    const std::map<std::string, QList<int>> expected = {
        {"operators", {16, 19}},
        {"scheduling", {17, 19}},
        {"alarms", {17}},
        {"charts", {17}},
        {"recorder", {17}},
        {"clock", {17}},
        {"remote-execution", {19}},
        {"emulsion", {19, 21}},
        {"processing", {19, 21}},
        {"transport", {19}},
        {"news", {6, 17, 18, 19, 20}},
        {"history-forwarding", {17}},
        {"sensors", sensors + QList<int>{203, 206, 207}},
        {"alarm-notification", {}},
        {"custom", {}}};
    for (const auto& [service, entries] : expected) QCOMPARE(reachable_entries(service), entries);
  }

  void permittedEntry_usedInAnotherWay_isRefused() {
    const std::vector<std::function<void(wire::Multicast&)>> changes = {
        [](auto& call) { call.safety = wire::Safety::kDurable; },
        [](auto& call) { call.order = wire::Order::kGlobal; },
        [](auto& call) { call.reply = true; },
        [](auto& call) { call.destinations.groups.push_back(GroupId::make(8)); },
        [](auto& call) { call.destinations.groups = {GroupId::make(8)}; },
        [](auto& call) { call.destinations = {{}, {kMember}}; },
        [](auto& call) { call.payload = {0xff}; },
        [](auto& call) { call = make_call(21, {}, client::PayloadKind::kReply); },
        [](auto& call) { call = make_call(21, wire::Message().set("text", "a new recipe")); },
        [](auto& call) { call = make_call(21, wire::Message().set("carrier", "C1")); }};
    for (const auto& change : changes) {
      RelayedSession session("processing");
      wire::Multicast call = make_call(21, wire::Message().set("station", "Ma"));
      QVERIFY(session.send(call));
      change(call);
      QVERIFY(!session.send(call));
      QVERIFY(std::get<wire::Sent>(session.last_reply).code != Errc::kOk);
    }
  }

  void membershipAndAdministration_areNeverForwarded() {
    const std::vector<wire::ClientRequest> requests = {wire::CreateGroup{1, "own"},
                                                       wire::JoinGroup{1, "news", true, {}},
                                                       wire::LeaveGroup{1, kService},
                                                       wire::KillGroup{1, kService},
                                                       wire::ChangePlant{1, {1}},
                                                       wire::ForceForm{1, "test"},
                                                       wire::BeginLog{1, kService},
                                                       wire::Checkpoint{1, kService, false, {1}},
                                                       wire::Direct{kMember, 2, 0, {1}},
                                                       wire::Inspect{1, "other", {}},
                                                       wire::Monitor{GroupId::make(8), true},
                                                       wire::Consumed{1},
                                                       wire::MulticastPart{1, {1}},
                                                       wire::Flush{1}};
    for (const auto& request : requests) QVERIFY(!RelayedSession("news").send(request));
  }

  void sessionAndCommands_carryTheCertifiedName() {
    RelayedSession session("operators");
    QVERIFY(session.send(wire::Hello{wire::kClientProtocolVersion, "scheduling", 1}));
    QCOMPARE(std::get<wire::Hello>(session.forwarded.back()).program, "workstation:desk");
    wire::Multicast command = make_call(16);
    command.safety = wire::Safety::kSafe;
    QVERIFY(session.send(command));
    const Bytes payload = std::get<wire::Multicast>(session.forwarded.back()).payload;
    QCOMPARE(client::decode_payload(payload)->message.text("workstation"), "desk");
    command.payload = make_call(16, wire::Message().set("workstation", "other")).payload;
    QVERIFY(!session.send(command));
  }

  void subscriptions_areLimited() {
    RelayedSession session("news");
    const auto numbered = [](std::size_t n) { return wire::Message().set("subscription", n); };
    for (std::size_t n = 0; n <= kMaxSubscriptions; ++n) {
      QCOMPARE(session.send(make_call(17, numbered(n))), n < kMaxSubscriptions);
    }
    QVERIFY(session.send(make_call(18, numbered(0), client::PayloadKind::kPlain)));
    QVERIFY(session.send(make_call(17, numbered(9))));
  }

  void flood_isDelayedAndThenDisconnected() {
    RelayedSession session("news");
    const wire::Lookup lookup{1, "news"};
    for (std::size_t i = 0; i <= kBurstUnits + kMaxQueuedRequests; ++i) session.send(lookup);
    QCOMPARE(session.forwarded.size(), kBurstUnits + 1);
    session.now += seconds(1);
    QCOMPARE(session.relay.poll(session.now), session.now + millis(2));
    QCOMPARE(session.forwarded.size(), kBurstUnits + 1 + kUnitsPerSecond);
    for (std::size_t i = 0; i < kUnitsPerSecond; ++i) session.send(lookup);
    QCOMPARE(session.failure, Errc::kOk);
    session.send(lookup);
    QCOMPARE(session.failure, Errc::kLimit);
  }

  void pendingCalls_areLimitedUntilAnsweredOrExpired() {
    RelayedSession session("alarms");
    for (std::size_t i = 0; i < kMaxPendingCalls + 2; ++i) session.send(make_call(17));
    QCOMPARE(session.forwarded.size(), kMaxPendingCalls);
    wire::Deliver reply;
    reply.payload = make_call(1, {}, client::PayloadKind::kReply).payload;
    session.receive(reply);
    QCOMPARE(session.forwarded.size(), kMaxPendingCalls + 1);
    session.relay.poll(session.relay.poll(session.now));
    QCOMPARE(session.forwarded.size(), kMaxPendingCalls + 2);
  }

  void slowClient_neverDelaysTheDaemon() {
    RelayedSession session("scheduling");
    wire::Multicast incomplete = make_call(19);
    incomplete.rest = 2;
    QVERIFY(!session.send(incomplete));
    QVERIFY(!session.send(wire::MulticastPart{incomplete.token, {1}}));
    for (int i = 0; i < 32; ++i) session.receive(wire::DeliverPart{Bytes(limits::kPartBytes)});
    QVERIFY(!session.forwarded.empty());
    QVERIFY(std::holds_alternative<wire::Consumed>(session.forwarded.back()));
  }

  void oversizedMessage_isRefusedAtItsFirstPart() {
    for (const std::size_t excess : {0U, 1U}) {
      RelayedSession session("scheduling");
      wire::Multicast call = make_call(19);
      call.rest = kMaxMessageBytes - call.payload.size() + excess;
      session.send(call);
      QCOMPARE(session.failure, excess == 0 ? Errc::kOk : Errc::kLimit);
    }
  }
};

QTEST_GUILESS_MAIN(TstWorkstationRelay)
#include "tst_workstation_relay.moc"
