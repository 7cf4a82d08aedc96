// Goal: time servers are understood, and believed as far as they are independent. Method: an answer
// as chrony 4.3 gave it, byte for byte; servers in memory, some of which follow others and lie.
#include <QtTest>
#include <algorithm>
#include <cmath>
#include <functional>

#include "services/running/clock/time_servers.h"

using namespace cohort;
using namespace cohort::clock;
using namespace cohort::services::clock;

namespace {

constexpr std::int64_t kSecond = 1'000'000'000;
constexpr std::int64_t kStart = 1'800'000'000 * kSecond;

struct Server {
  std::uint8_t stratum = 1;
  std::uint32_t follows = 0;
  std::int64_t off_ns = 0;
};

/// What the server says to the question at that moment, sure of it to a millisecond.
Bytes answer(const Server& server, const Bytes& question, std::int64_t time_ns) {
  Bytes bytes(kNtpBytes);
  const auto put = [&bytes](std::size_t at, std::uint64_t value, std::size_t length) {
    for (std::size_t i = 0; i < length; ++i) {
      bytes[at + i] = static_cast<std::uint8_t>(value >> (8 * (length - 1 - i)));
    }
  };
  bytes[0] = 4U << 3U | 4U;
  bytes[1] = server.stratum;
  put(8, 65, 4);
  put(12, server.follows, 4);
  std::copy_n(question.begin() + 40, 8, bytes.begin() + 24);
  const std::int64_t told = time_ns + server.off_ns;
  put(40, static_cast<std::uint64_t>(told / kSecond + 2'208'988'800), 4);
  put(44, (static_cast<std::uint64_t>(told % kSecond) << 32U) / 1'000'000'000U, 4);
  return bytes;
}

/// Asks all for ten seconds; returns what is known then.
Now ask(const std::vector<Server>& servers, const std::vector<std::uint32_t>& addresses) {
  TimeServers asked(addresses, Rng(1));
  ClusterClock reference(ClockSettings{});
  std::int64_t local = 0;
  for (; local < 12 * kSecond; local += kSecond) {
    for (const TimeServers::Asked& each : asked.tick({local, 0})) {
      const Bytes told = answer(servers[each.server], each.packet, kStart + local + 100'000);
      asked.take(each.server, told, {local + 200'000, 0}, reference);
    }
  }
  return reference.now({local - kSecond + 300'000, 0});
}

Bytes refusal(const Bytes& question, const std::string& code) {
  Bytes bytes = answer({}, question, kStart);
  bytes[1] = 0;
  std::ranges::copy(code, bytes.begin() + 12);
  return bytes;
}

/// When a server was asked within an hour, s; `reply` gives its answer to the question at a moment.
std::vector<double> questions(TimeServers& asked, ClusterClock& reference,
                              const std::function<Bytes(const Bytes&, std::int64_t)>& reply) {
  std::vector<double> moments;
  for (std::int64_t local = 0; local < 3'600 * kSecond; local += kSecond / 5) {
    for (const TimeServers::Asked& each : asked.tick({local, 0})) {
      moments.push_back(static_cast<double>(local) / static_cast<double>(kSecond));
      const Bytes told = reply(each.packet, local);
      if (!told.empty()) asked.take(each.server, told, {local + 200'000, 0}, reference);
    }
  }
  return moments;
}

}  // namespace

class TstTimeServers : public QObject {
  Q_OBJECT
 private slots:
  void serversThatAgree_tellTheTime() {
    const Now now = ask({{}, {}, {.off_ns = 5 * kSecond}}, {1, 2, 3});
    QCOMPARE(now.state, State::kSynchronised);
    QVERIFY(now.bounds.time.contains(kStart + 11 * kSecond + 300'000));
    QVERIFY(now.bounds.time.width() < 5'000'000);
  }

  void serversThatFollowOneAnother_countOnce() {
    const std::int64_t lie = 5 * kSecond;
    // The second and the third follow the first one, which lies.
    QVERIFY(!ask({{.off_ns = lie}, {2, 1, lie}, {2, 1, lie}, {}}, {1, 2, 3, 4}).has_time());
    // Two follow the same one, which is none of ours.
    QVERIFY(!ask({{2, 77, lie}, {2, 77, lie}, {}}, {1, 2, 3}).has_time());
    QVERIFY(ask({{2, 77, lie}, {2, 77, lie}, {}, {}}, {1, 2, 3, 4}).has_time());
  }

  void answers_areTakenOnce_andOnlyToTheirQuestion() {
    TimeServers asked({1}, Rng(1));
    ClusterClock reference(ClockSettings{});
    const auto questions = asked.tick({0, 0});
    QVERIFY(asked.tick({kSecond / 2, 0}).empty());
    Bytes other = questions.front().packet;
    other[45] ^= 1U;
    asked.take(0, answer({}, other, kStart), {1'000, 0}, reference);
    QVERIFY(!reference.now({2'000, 0}).has_time());
    asked.take(0, answer({}, questions.front().packet, kStart), {1'000, 0}, reference);
    QVERIFY(reference.now({2'000, 0}).has_time());
  }

  void server_isAskedInABurst_andThenSeldom() {
    TimeServers asked({1}, Rng(1));
    ClusterClock reference(ClockSettings{});
    std::int64_t last = 0;
    const auto moments = questions(asked, reference, [&](const Bytes& question, std::int64_t at) {
      if (at > 0 && reference.now({at, 0}).state != State::kSynchronised) last = at;
      return answer({}, question, kStart + at + 100'000);
    });
    QCOMPARE(last, std::int64_t{0});  // it is synchronised all the time
    for (std::size_t i = 1; i < moments.size(); ++i) {
      const double pause = moments[i] - moments[i - 1];
      QVERIFY(i < std::size_t{TimeServers::kBurst} ? pause >= 2 && pause < 3 : pause >= 16);
    }
    QVERIFY(moments.size() > 200);
  }

  /// Debian's ntpsec: a score that decays in 20 s; refused questions count too.
  void serverThatLimitsItsClients_goesOnAnswering() {
    TimeServers asked({1}, Rng(1));
    ClusterClock reference(ClockSettings{});
    double score = 0;
    std::int64_t before = 0;
    int refused = 0;
    // Three sites of one plant come from one address.
    const auto moments = questions(asked, reference, [&](const Bytes& question, std::int64_t at) {
      score *= std::exp(static_cast<double>(before - at) / 20e9);
      before = at;
      score += 3.0 / 20;
      if (score < 1) return answer({}, question, kStart + at + 100'000);
      ++refused;
      return refusal(question, "RATE");
    });
    QCOMPARE(refused, 0);
    QCOMPARE(reference.now({3'600 * kSecond, 0}).state, State::kSynchronised);
  }

  void serverThatSaysRate_isAskedLessOften_eachTime() {
    TimeServers asked({1}, Rng(1));
    ClusterClock reference(ClockSettings{});
    // It wants a minute between two questions.
    std::int64_t before = -3'600 * kSecond;
    const auto moments = questions(asked, reference, [&](const Bytes& question, std::int64_t at) {
      const bool is_soon = at - std::exchange(before, at) < 60 * kSecond;
      return is_soon ? refusal(question, "RATE") : answer({}, question, kStart + at + 100'000);
    });
    QVERIFY(moments.size() < 70);
    QCOMPARE(moments[moments.size() - 1] - moments[moments.size() - 2], 64.0);
    QVERIFY(reference.now({3'600 * kSecond, 0}).has_time());
    QCOMPARE(reference.now({3'600 * kSecond, 0}).state, State::kSynchronised);
  }

  void serverThatDenies_isNotAskedAgain() {
    TimeServers asked({1}, Rng(1));
    ClusterClock reference(ClockSettings{});
    const auto moments = questions(asked, reference, [](const Bytes& question, std::int64_t) {
      return refusal(question, "DENY");
    });
    QCOMPARE(moments.size(), std::size_t{1});
  }

  void refusalOfAStranger_changesNothing() {
    TimeServers asked({1}, Rng(1));
    ClusterClock reference(ClockSettings{});
    const auto moments = questions(asked, reference, [](const Bytes& question, std::int64_t at) {
      Bytes other = question;
      other[45] ^= 1U;
      return at % 2 == 0 && at > 0 ? refusal(other, "DENY") : answer({}, question, kStart + at);
    });
    QVERIFY(moments.size() > 100);
  }

  void serverThatIsSilent_isFoundOutSoon_andAskedAgain() {
    TimeServers asked({1}, Rng(1));
    ClusterClock reference(ClockSettings{});
    std::optional<std::int64_t> lost;
    const auto moments = questions(asked, reference, [&](const Bytes& question, std::int64_t at) {
      const bool is_away = at > 1'000 * kSecond && at < 2'000 * kSecond;
      if (is_away && !lost && reference.now({at, 0}).state == State::kHoldover) lost = at;
      return is_away ? Bytes() : answer({}, question, kStart + at + 100'000);
    });
    QVERIFY(lost && *lost < 1'080 * kSecond);
    const auto in_vain =
        std::ranges::count_if(moments, [](double at) { return at > 1'000 && at < 2'000; });
    QVERIFY(in_vain < 40);
    QCOMPARE(reference.now({3'600 * kSecond, 0}).state, State::kSynchronised);
  }

  void hostThatHasSlept_asksAtOnce() {
    TimeServers asked({1}, Rng(1));
    ClusterClock reference(ClockSettings{});
    questions(asked, reference, [](const Bytes& question, std::int64_t at) {
      return answer({}, question, kStart + at + 100'000);
    });
    const std::int64_t later = 3'600 * kSecond;
    const auto usual = asked.tick({later, 0});
    QVERIFY(usual.empty() || asked.tick({later + kSecond, 0}).empty());
    QCOMPARE(asked.tick({later + 2 * kSecond, 60 * kSecond}).size(), std::size_t{1});
  }

  void serversWithoutTime_areRefused() {
    const Bytes question = encode_ntp_question(7);
    const Bytes good = answer({}, question, kStart);
    QVERIFY(decode_ntp_answer(good));
    QCOMPARE(decode_ntp_answer(good)->number, std::uint64_t{7});
    const auto with = [&good](std::size_t at, std::uint8_t value) {
      Bytes bytes = good;
      bytes[at] = value;
      return decode_ntp_answer(bytes);
    };
    QCOMPARE(with(0, 0xe4).error().code, Errc::kRefused);  // not synchronised
    QCOMPARE(with(1, 0).error().code, Errc::kRefused);     // asked too often
    QCOMPARE(with(1, 16).error().code, Errc::kRefused);
    QVERIFY(with(9, 15));
    QCOMPARE(with(9, 16).error().code, Errc::kRefused);      // off by 16 s
    QCOMPARE(with(0, 0x23).error().code, Errc::kMalformed);  // a client
    QVERIFY(!decode_ntp_answer(ByteView(good).first(kNtpBytes - 1)));
  }

  void zeroTransmitTime_isDiscarded() {
    Bytes reply = answer({}, encode_ntp_question(7), kStart);
    std::fill(reply.begin() + 40, reply.end(), 0);
    QVERIFY(!decode_ntp_answer(reply));
  }

  void announcedLeapSecond_isRefusedOnlyAroundMidnight() {
    constexpr std::int64_t kNewYear2017 = 1'483'228'800;
    for (const std::int64_t offset_s : {-43'200, -3, -1, 0, 1, 3}) {
      Bytes reply = answer({}, encode_ntp_question(7), (kNewYear2017 + offset_s) * kSecond);
      QVERIFY(decode_ntp_answer(reply));
      for (const std::uint8_t header : Bytes{0x64, 0xa4}) {
        reply[0] = header;
        QCOMPARE(decode_ntp_answer(reply).has_value(), std::abs(offset_s) > 2);
      }
    }
  }

  void time_goesOn_in2036() {
    const std::int64_t later = std::int64_t{2'100'000'000} * kSecond;
    const auto told = decode_ntp_answer(answer({}, encode_ntp_question(7), later));
    QVERIFY(told && told->time.contains(later));
  }
};

QTEST_GUILESS_MAIN(TstTimeServers)
#include "tst_time_servers.moc"
