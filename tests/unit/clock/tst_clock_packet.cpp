// Goal: what members of the clock send each other is read as it was meant, and nothing else is
// believed. Method: both kinds of packet there and back; each at its limits and one above.
#include <QtTest>

#include "services/running/clock/packet.h"

using namespace cohort;
using cohort::clock::Answer;
using cohort::clock::Question;
using cohort::services::clock::decode_packet;
using cohort::services::clock::encode;
using cohort::services::clock::kPacketBytes;
using cohort::services::clock::Packet;

namespace {

constexpr std::int64_t kDay = std::int64_t{86'400} * 1'000'000'000;

bool is_taken(const Packet& packet) {
  return decode_packet(encode(packet)).has_value();
}

}  // namespace

class TstClockPacket : public QObject {
  Q_OBJECT
 private slots:
  void packets_areReadAsTheyWereWritten() {
    const auto question = decode_packet(encode({SiteId{300}, Question{77, 1'000}}));
    QVERIFY(question);
    QCOMPARE(question->from, SiteId{300});
    QCOMPARE(std::get<Question>(question->what).number, std::uint64_t{77});
    QCOMPARE(std::get<Question>(question->what).half_width_ns, std::int64_t{1'000});
    const auto answer = decode_packet(encode({SiteId{1}, Answer{78, true, {5, 9}, 3}}));
    QVERIFY(answer);
    QVERIFY(std::get<Answer>(answer->what).has_time);
    QCOMPARE(std::get<Answer>(answer->what).time, (cohort::clock::TimeInterval{5, 9}));
    QCOMPARE(std::get<Answer>(answer->what).doubt_ns, std::int64_t{3});
    const auto none = decode_packet(encode({SiteId{1}, Answer{78, false, {5, 9}, 3}}));
    QVERIFY(none && !std::get<Answer>(none->what).has_time);
  }

  void questionsAndAnswers_areEquallyLong() {
    QCOMPARE(encode({SiteId{1}, Question{}}).size(), kPacketBytes);
    QCOMPARE(encode({SiteId{1}, Answer{1, true, {5, 9}, 3}}).size(), kPacketBytes);
  }

  void nonsense_isRefused() {
    const auto answer = [](std::int64_t low, std::int64_t high, std::int64_t doubt) {
      return Packet{SiteId{1}, Answer{1, true, {low, high}, doubt}};
    };
    QVERIFY(is_taken(answer(0, kDay, kDay)));
    QVERIFY(!is_taken(answer(0, kDay + 1, 0)));
    QVERIFY(!is_taken(answer(0, 0, kDay + 1)));
    QVERIFY(!is_taken(answer(0, 0, -1)));
    QVERIFY(!is_taken(answer(-1, 0, 0)));
    QVERIFY(!is_taken(answer(10, 9, 0)));
    QVERIFY(!is_taken({SiteId{1}, Question{1, kDay + 1}}));
    const Bytes good = encode({SiteId{1}, Question{1, 1}});
    for (const std::size_t place : {0U, 3U, 4U}) {  // who we are, and the kind
      Bytes bad = good;
      bad[place] ^= 0x40U;
      QVERIFY(!decode_packet(bad));
    }
    for (std::size_t length = 0; length < good.size(); ++length) {
      QVERIFY(!decode_packet(ByteView(good).first(length)));
    }
    Bytes longer = good;
    longer.push_back(0);
    QVERIFY(!decode_packet(longer));
  }
};

QTEST_GUILESS_MAIN(TstClockPacket)
#include "tst_clock_packet.moc"
