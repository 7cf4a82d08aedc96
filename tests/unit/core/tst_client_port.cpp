// Goal: what a client may not do ends its own session, with the reason, and nobody else's; every
// window that a client has to keep to is held by the daemon, at the limit and one above.
// Method: one or two sites of real protocols processes (plant.h); clients that send records as no
// client library would.
#include <QtTest/QtTest>

#include "platform/base/limits.h"
#include "platform/base/rng.h"
#include "platform/wire/client_limits.h"
#include "platform/wire/record_stream.h"
#include "unit/core/plant.h"

using namespace cohort;
using core::ClientHandle;
using core::test::all;
using core::test::Plant;

namespace {

wire::Multicast message(wire::Order order, std::vector<GroupId> groups) {
  wire::Multicast multicast;
  multicast.token = 7;
  multicast.order = order;
  for (GroupId group : groups) multicast.destinations.groups.push_back(group);
  multicast.entry = 16;
  multicast.payload = {1};
  return multicast;
}

constexpr std::uint32_t kAnybody = 1000;  ///< a user who is no operator

/// A plant of one site with two groups; `client` is a member of the first.
struct Cell {
  Plant plant{1};
  ClientHandle other;
  ClientHandle client;
  GroupId group;
  GroupId second;

  Cell() {
    plant.start(1);
    plant.run(seconds(3));
    other = plant.client(1);
    client = plant.client(1);
    plant.run(millis(50));
    group = join(client, "g");
    second = join(other, "h");
  }
  GroupId join(ClientHandle who, const std::string& name) {
    plant.ask(1, who, wire::JoinGroup{1, name, true, {}});
    plant.run(millis(100));
    return all<wire::ChangeDone>(heard(who)).at(0).group;
  }
  /// Takes all places that are left.
  std::vector<ClientHandle> fill() {
    std::vector<ClientHandle> clients;
    while (clients.size() + 2 < limits::kClientsPerSite) {
      clients.push_back(plant.client(1, kAnybody));
    }
    plant.run(millis(50));
    return clients;
  }
  const std::vector<wire::ClientEvent>& heard(ClientHandle who) { return plant.heard(1, who); }
  ProcessId process(ClientHandle who) { return all<wire::Welcome>(heard(who)).at(0).process; }

  /// Why the daemon ended the session; nothing: it goes on.
  std::optional<wire::Goodbye> goodbye(ClientHandle who) {
    const auto found = all<wire::Goodbye>(heard(who));
    return found.empty() ? std::nullopt : std::optional(found.front());
  }
  bool ended(ClientHandle who, Errc code, const std::string& words) {
    plant.run(millis(100));
    const auto why = goodbye(who);
    return why && why->code == code && why->reason.find(words) != std::string::npos;
  }
  /// The client still gets an answer.
  bool served(ClientHandle who) {
    const std::size_t before = all<wire::LookupDone>(heard(who)).size();
    plant.ask(1, who, wire::Lookup{99, "g"});
    plant.run(millis(50));
    return all<wire::LookupDone>(heard(who)).size() == before + 1;
  }
};

using Make = std::function<wire::ClientRequest(const Cell&)>;

struct Illegal {
  const char* name;
  const char* words;
  Make make;
};

wire::Multicast durable(std::vector<GroupId> groups) {
  wire::Multicast multicast = message(wire::Order::kTotal, std::move(groups));
  multicast.safety = wire::Safety::kDurable;
  return multicast;
}

const std::vector<Illegal>& illegal_requests() {
  static const std::vector<Illegal> requests = {
      {"GBCAST to two groups", "exactly one group",
       [](const Cell& cell) { return message(wire::Order::kGlobal, {cell.group, cell.second}); }},
      {"GBCAST to a group and a process", "exactly one group",
       [](const Cell& cell) {
         wire::Multicast multicast = message(wire::Order::kGlobal, {cell.group});
         multicast.destinations.processes.push_back(
             ProcessId::make({SiteId{1}, Incarnation{1}}, 1));
         return multicast;
       }},
      {"large GBCAST", "the GBCAST exceeds the size limit",
       [](const Cell& cell) {
         wire::Multicast multicast = message(wire::Order::kGlobal, {cell.group});
         multicast.rest = 1;
         return multicast;
       }},
      {"durable CBCAST", "a durable multicast must be an ABCAST to exactly one group",
       [](const Cell& cell) {
         wire::Multicast multicast = durable({cell.group});
         multicast.order = wire::Order::kCausal;
         return multicast;
       }},
      {"durable multicast to two groups",
       "a durable multicast must be an ABCAST to exactly one group",
       [](const Cell& cell) { return durable({cell.group, cell.second}); }},
      {"durable multicast to a process too", "a durable multicast must be an ABCAST to exactly one",
       [](const Cell& cell) {
         wire::Multicast multicast = durable({cell.group});
         multicast.destinations.processes.push_back(
             ProcessId::make({SiteId{1}, Incarnation{1}}, 1));
         return multicast;
       }},
      {"group without a name created", "the group name must not be empty",
       [](const Cell&) { return wire::CreateGroup{7, ""}; }},
      {"group without a name joined", "the group name must not be empty",
       [](const Cell&) { return wire::JoinGroup{7, "", true, {}}; }},
      {"part of no multicast", "a part that does not match a multicast in progress",
       [](const Cell&) { return wire::MulticastPart{7, {1}}; }},
  };
  return requests;
}

/// The head of a large multicast: one byte, and `rest` follow.
wire::Multicast large(const Cell& cell, std::uint64_t rest) {
  wire::Multicast head = message(wire::Order::kCausal, {cell.group});
  head.rest = rest;
  return head;
}

}  // namespace

class TstClientPort : public QObject {
  Q_OBJECT

 private slots:
  void hello_ofAnotherVersion_isRefusedWithBothVersions() {
    Cell cell;
    const ClientHandle old = cell.plant.open(1);
    cell.plant.ask(1, old, wire::Hello{wire::kClientProtocolVersion + 1, "old", 1});
    QVERIFY(cell.ended(old, Errc::kVersion,
                       "version " + std::to_string(wire::kClientProtocolVersion + 1) +
                           ", but the daemon uses " +
                           std::to_string(wire::kClientProtocolVersion)));
    QVERIFY(cell.served(cell.client));
  }

  void request_beforeTheWelcome_endsTheSession() {
    // A site without a quorum has welcomed nobody; what it may be asked then is answered.
    Plant plant(3);
    plant.start(1);
    plant.run(millis(100));
    const ClientHandle early = plant.client(1);
    plant.ask(1, early, wire::Inspect{1, "sites", ""});
    QCOMPARE(all<wire::Inspection>(plant.heard(1, early)).size(), std::size_t{1});
    plant.ask(1, early, wire::JoinGroup{1, "g", true, {}});
    const auto goodbyes = all<wire::Goodbye>(plant.heard(1, early));
    QCOMPARE(goodbyes.size(), std::size_t{1});
    QCOMPARE(goodbyes.front().reason,
             std::string("request received before the handshake completed"));
  }

  void request_thatIsIllegal_endsTheSessionWithTheReason_data() {
    QTest::addColumn<std::size_t>("request");
    for (std::size_t i = 0; i < illegal_requests().size(); ++i) {
      QTest::newRow(illegal_requests()[i].name) << i;
    }
  }

  void request_thatIsIllegal_endsTheSessionWithTheReason() {
    QFETCH(std::size_t, request);
    Cell cell;
    const Illegal& illegal = illegal_requests()[request];
    cell.plant.ask(1, cell.client, illegal.make(cell));
    QVERIFY(cell.ended(cell.client, Errc::kMalformed, illegal.words));
    QVERIFY(cell.served(cell.other));
  }

  // Each multicast repeats the previous one or changes one field. Sizes lie on both sides of the
  // limit for packing, and the burst exceeds the limits for one request and for one run.
  void multicasts_inOneBurst_keepTheirOwnFields() {
    Cell cell;
    Rng rng(1);
    std::vector<wire::Multicast> sent;
    Bytes records;
    wire::Multicast next = message(wire::Order::kTotal, {cell.group});
    for (std::uint64_t token = 1; token <= 3000; ++token) {
      const bool varies = token > 1000;
      const std::uint64_t change = varies ? rng.below(20) : 20;
      if (change == 0) next.entry ^= 1U;
      if (change == 1) next.quiet = !next.quiet;
      if (change == 2) next.order = static_cast<wire::Order>(1 + rng.below(2));
      if (change == 3) next.destinations.processes.resize(rng.below(2), ProcessId{1});
      next.token = token;
      next.payload.assign(rng.below(varies ? 600 : 300), static_cast<std::uint8_t>(token));
      wire::append_record(records, wire::ClientRequest(next));
      sent.push_back(next);
    }
    cell.plant.forget();
    cell.plant.bring(1, cell.client, records);
    cell.plant.run(millis(100));

    const auto delivered = all<wire::Deliver>(cell.heard(cell.client));
    QCOMPARE(delivered.size(), sent.size());
    std::vector<std::uint64_t> wanted_tokens;
    for (std::size_t i = 0; i < sent.size(); ++i) {
      QCOMPARE(delivered[i].id.number, delivered[0].id.number + i);
      QCOMPARE(delivered[i].payload, sent[i].payload);
      QCOMPARE(delivered[i].entry, sent[i].entry);
      QCOMPARE(delivered[i].order, sent[i].order);
      QCOMPARE(delivered[i].destinations, sent[i].destinations);
      if (!sent[i].quiet) wanted_tokens.push_back(sent[i].token);
    }
    std::vector<std::uint64_t> tokens;
    for (const auto& answer : all<wire::Sent>(cell.heard(cell.client)))
      tokens.push_back(answer.token);
    QCOMPARE(tokens, wanted_tokens);
  }

  void credentials_oneByteTooLong_endTheSession() {
    Cell cell;
    cell.plant.ask(1, cell.client,
                   wire::JoinGroup{2, "k", true, Bytes(limits::kCredentialBytes, 1)});
    cell.plant.run(millis(100));
    const auto done = all<wire::ChangeDone>(cell.heard(cell.client));
    QCOMPARE(done.size(), std::size_t{2});
    QCOMPARE(done.back().code, Errc::kOk);
    cell.plant.ask(1, cell.client,
                   wire::JoinGroup{3, "l", true, Bytes(limits::kCredentialBytes + 1, 1)});
    QVERIFY(cell.ended(cell.client, Errc::kMalformed, "credentials are too long"));
  }

  void parts_thatDoNotFitTheirMulticast_endTheSession_data() {
    QTest::addColumn<qulonglong>("token");
    QTest::addColumn<qulonglong>("bytes");
    QTest::newRow("of another multicast") << qulonglong{8} << qulonglong{1};
    QTest::newRow("empty") << qulonglong{7} << qulonglong{0};
    QTest::newRow("longer than what is missing") << qulonglong{7} << qulonglong{11};
  }

  void parts_thatDoNotFitTheirMulticast_endTheSession() {
    QFETCH(qulonglong, token);
    QFETCH(qulonglong, bytes);
    Cell cell;
    cell.plant.ask(1, cell.client, large(cell, 10));
    cell.plant.ask(1, cell.client, wire::MulticastPart{token, Bytes(bytes, 1)});
    QVERIFY(cell.ended(cell.client, Errc::kMalformed,
                       "a part that does not match a multicast in progress"));
    QCOMPARE(all<wire::Deliver>(cell.heard(cell.client)).size(), std::size_t{0});
  }

  void request_betweenTheParts_endsTheSession() {
    Cell cell;
    cell.plant.ask(1, cell.client, large(cell, 10));
    cell.plant.ask(1, cell.client, wire::Flush{8});
    QVERIFY(cell.ended(cell.client, Errc::kMalformed, "between the parts of a multicast"));
  }

  void parts_beyondTheWindow_endTheSession_data() {
    QTest::addColumn<qulonglong>("above");
    QTest::newRow("at the limit") << qulonglong{0};
    QTest::newRow("one byte above") << qulonglong{1};
  }

  void parts_beyondTheWindow_endTheSession() {
    // In one portion, so that the daemon has taken none of it yet.
    QFETCH(qulonglong, above);
    Cell cell;
    const std::size_t most = limits::kUntakenPartsBytes + limits::kPartBytes;
    Bytes records;
    wire::append_record(records, large(cell, most));
    for (std::size_t left = most - 1 + above; left > 0;) {
      const std::size_t part = std::min(left, limits::kPartBytes);
      wire::append_record(records, wire::MulticastPart{7, Bytes(part, 1)});
      left -= part;
    }
    cell.plant.bring(1, cell.client, records);
    if (above > 0) {
      QVERIFY(cell.ended(cell.client, Errc::kLimit, "exceeded its window for multicast parts"));
      QVERIFY(cell.served(cell.other));
      return;
    }
    cell.plant.ask(1, cell.client, wire::MulticastPart{7, {1}});
    cell.plant.run(millis(100));
    QVERIFY(!cell.goodbye(cell.client));
    QCOMPARE(all<wire::Deliver>(cell.heard(cell.client)).size(), std::size_t{1});
  }

  void requests_beyondTheWindow_endTheSession_data() { parts_beyondTheWindow_endTheSession_data(); }

  void requests_beyondTheWindow_endTheSession() {
    QFETCH(qulonglong, above);
    Cell cell;
    const auto request = [&cell](std::size_t payload) {
      wire::Multicast multicast = message(wire::Order::kCausal, {cell.group});
      multicast.payload.assign(payload, 1);
      return multicast;
    };
    const std::size_t overhead = wire::encode(wire::ClientRequest(request(32'768))).size() - 32'768;
    Bytes records;
    std::size_t left = 2 * limits::kUnnumberedBytesPerClient + above;
    std::size_t sent = 0;
    for (; left > 0; ++sent) {
      // The last two share what is left, so that both are long enough for the same overhead.
      const std::size_t next = left > 2 * 40'000 ? 40'000 : left > 40'000 ? left - 20'000 : left;
      wire::append_record(records, request(next - overhead));
      left -= next;
    }
    cell.plant.bring(1, cell.client, records);
    if (above > 0) {
      QVERIFY(cell.ended(cell.client, Errc::kLimit, "the client exceeded its send window"));
      QVERIFY(cell.served(cell.other));
      return;
    }
    cell.plant.run(millis(100));
    QVERIFY(!cell.goodbye(cell.client));
    QCOMPARE(all<wire::Deliver>(cell.heard(cell.client)).size(), sent);
  }

  void clients_ofASite_areLimited_andOneThatGoesMakesRoom() {
    Cell cell;
    const std::vector<ClientHandle> clients = cell.fill();
    QVERIFY(cell.served(clients.back()));
    const ClientHandle beyond = cell.plant.client(1, kAnybody);
    QVERIFY(cell.ended(
        beyond, Errc::kLimit,
        "the site has reached its limit of 256 clients (256 of test); stop one of them"));
    QCOMPARE(all<wire::Welcome>(cell.heard(beyond)).size(), std::size_t{0});
    cell.plant.close_client(1, clients.front());
    cell.plant.run(millis(50));
    const ClientHandle next = cell.plant.client(1, kAnybody);
    cell.plant.run(millis(50));
    QVERIFY(cell.served(next));
  }

  void operators_findAPlaceWhereTheSiteIsFull_toItsLimit() {
    Cell cell;
    cell.fill();
    for (std::size_t i = 0; i < limits::kOperatorSlots; ++i) {
      const ClientHandle person = cell.plant.client(1);
      cell.plant.ask(1, person, wire::Inspect{1, "sites", ""});
      cell.plant.run(millis(50));
      QCOMPARE(all<wire::Welcome>(cell.heard(person)).size(), std::size_t{1});
      QCOMPARE(all<wire::Inspection>(cell.heard(person)).size(), std::size_t{1});
    }
    QVERIFY(cell.ended(cell.plant.client(1), Errc::kLimit,
                       "the site has reached its limit of 256 clients"));
  }

  void operatorsPlaces_areNoPlacesForServices() {
    // A service may run as an operator too: it is known by the group that it joins.
    Cell cell;
    const std::vector<ClientHandle> clients = cell.fill();
    const ClientHandle service = cell.plant.client(1);
    cell.plant.run(millis(50));
    cell.plant.ask(1, service, wire::JoinGroup{2, "g", true, {}});
    QVERIFY(cell.ended(service, Errc::kLimit, "the site has reached its limit of 256 clients"));
    const ClientHandle next = cell.plant.client(1);
    cell.plant.close_client(1, clients.front());
    cell.plant.run(millis(50));
    cell.join(next, "g");
    QVERIFY(cell.served(next));
  }

  void numbersOfProcesses_goRound_butForThoseThatAreNamed() {
    // A life of five numbers, all given. The first process has ended and its group still lists it;
    // the second one was in no group.
    Plant plant(2);
    plant.processes = {1, 5};
    for (std::uint16_t site : {std::uint16_t{1}, std::uint16_t{2}}) plant.start(site);
    plant.run(seconds(3));
    std::vector<ClientHandle> clients;
    const auto number_of_next = [&] {
      clients.push_back(plant.client(1));
      return all<wire::Welcome>(plant.heard(1, clients.back())).at(0).process.counter();
    };
    for (std::uint32_t number = 1; number <= 5; ++number) QCOMPARE(number_of_next(), number);
    plant.ask(1, clients[0], wire::JoinGroup{1, "g", true, {}});
    plant.run(millis(200));
    plant.close_client(1, clients[0]);
    plant.close_client(1, clients[1]);
    QCOMPARE(number_of_next(), 2u);
    plant.run(millis(200));
    QCOMPARE(number_of_next(), 1u);
  }

  void answer_thatNoRecordHolds_comesInParts_andItsAbsenceIsSaid() {
    // As many groups as a plant may have, with the longest names. A program of the first release
    // sees why it gets no list, and goes on; another one fetches it.
    Cell cell;
    std::vector<ClientHandle> makers;
    while (makers.size() < 64) makers.push_back(cell.plant.client(1));
    cell.plant.run(millis(50));
    const std::string filling(limits::kNameBytes - 4, 'x');
    for (std::size_t i = 2; i < limits::kGroupsPerPlant; ++i) {
      const std::string name = filling + std::to_string(i);
      cell.plant.ask(1, makers[i % makers.size()], wire::JoinGroup{i, name, true, {}});
    }
    cell.plant.run(seconds(20));
    cell.plant.ask(1, cell.client, wire::Inspect{9, "groups", ""});
    const wire::Message beginning = all<wire::Inspection>(cell.heard(cell.client)).back().answer;
    QVERIFY(beginning.text("error").starts_with("the reply is "));
    QCOMPARE(beginning.list("groups").front().text("name"), beginning.text("error"));
    QVERIFY(cell.served(cell.client));
    Bytes whole;
    while (whole.size() < static_cast<std::size_t>(beginning.integer(wire::kAnswerBytes))) {
      cell.plant.ask(
          1, cell.client,
          wire::Inspect{10, std::string(wire::kRestOfAnswer), "9 " + std::to_string(whole.size())});
      const auto& event = cell.heard(cell.client).back();
      QVERIFY(wire::encode(event).size() <= limits::kFrameBytes);
      const Bytes part = std::get<wire::Inspection>(event).answer.bytes(wire::kAnswerPart);
      QVERIFY(!part.empty());
      whole.insert(whole.end(), part.begin(), part.end());
    }
    const auto answer = wire::Message::decode(whole);
    QVERIFY(answer.has_value());
    QCOMPARE(answer->list("groups").size(), limits::kGroupsPerPlant);
    // It is not kept once it has been fetched.
    cell.plant.ask(1, cell.client, wire::Inspect{11, std::string(wire::kRestOfAnswer), "9 0"});
    const wire::Message gone = all<wire::Inspection>(cell.heard(cell.client)).back().answer;
    QVERIFY(gone.text("error").ends_with("repeat the query"));
  }

  void directBytes_beyondWhatMayWait_areDropped_andTakenOnesMakeRoom() {
    // The window at the receiver: bytes beyond it are lost, and no session ends.
    Cell cell;
    const ProcessId to = cell.process(cell.other);
    const auto came = [&cell] {
      std::size_t bytes = 0;
      for (const auto& direct : all<wire::Direct>(cell.heard(cell.other))) {
        bytes += direct.data.size();
      }
      return bytes;
    };
    const std::size_t part = 32'768;
    const auto send = [&](std::size_t bytes) {
      cell.plant.ask(1, cell.client, wire::Direct{to, 1, 0, Bytes(bytes, 1)});
    };
    for (std::size_t i = 0; i < limits::kDirectUntakenBytes / part; ++i) send(part);
    QCOMPARE(came(), limits::kDirectUntakenBytes);
    send(1);
    QCOMPARE(came(), limits::kDirectUntakenBytes);
    cell.plant.ask(1, cell.other, wire::Direct{cell.process(cell.client), 1, 2, {}});
    send(1);
    send(1);
    send(1);
    QCOMPARE(came(), limits::kDirectUntakenBytes + 2);
    QVERIFY(!cell.goodbye(cell.client) && !cell.goodbye(cell.other));
  }

  void directBytes_towardsASiteThatTakesNone_endTheSession() {
    // Limit: kDirectTowardsSiteBytes on their way; who sends on above it goes.
    Plant plant(2);
    for (std::uint16_t site : {std::uint16_t{1}, std::uint16_t{2}}) plant.start(site);
    plant.run(seconds(3));
    const ClientHandle from = plant.client(1);
    const ClientHandle to = plant.client(2);
    plant.run(millis(50));
    const ProcessId receiver = all<wire::Welcome>(plant.heard(2, to)).at(0).process;
    plant.cut(1, 2);
    const Bytes part(32'768, 1);
    std::size_t sent = 0;
    while (all<wire::Goodbye>(plant.heard(1, from)).empty() &&
           sent < 2 * limits::kDirectTowardsSiteBytes) {
      plant.ask(1, from, wire::Direct{receiver, 1, 0, part});
      sent += part.size();
    }
    // Headers count as well, so it is a little less payload; and one record more than the limit.
    QVERIFY(sent > limits::kDirectTowardsSiteBytes - limits::kDirectTowardsSiteBytes / 100);
    QVERIFY(sent <= limits::kDirectTowardsSiteBytes + 2 * part.size());
    QCOMPARE(all<wire::Goodbye>(plant.heard(1, from)).front().code, Errc::kLimit);
  }
};

QTEST_GUILESS_MAIN(TstClientPort)
#include "tst_client_port.moc"
