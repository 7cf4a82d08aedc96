// Goal: a stream returns each message as it was appended, however messages are packed into runs,
// freed or cut off.
// Method: appends messages to a Stream directly, and compares its entries with what was appended.
#include <QtTest/QtTest>
#include <algorithm>
#include <set>

#include "platform/core/stream.h"

using namespace cohort;

namespace {

constexpr std::size_t kStreamOrigin = 1;

Bytes numbered_payload(std::uint64_t number) {
  // NOLINTNEXTLINE(modernize-return-braced-init-list): braces would list the elements
  return Bytes(number % 100, static_cast<std::uint8_t>(number));
}

/// Appends messages with equal heads until the stream has `last` numbers.
void append_until(core::Stream& stream, std::uint64_t last, std::uint64_t epoch = 0) {
  while (stream.received() < last) {
    wire::MessageHead head;
    head.vector = {4, stream.received(), 9};
    Bytes payload = numbered_payload(stream.received() + 1);
    stream.append_message(epoch, head, payload);
  }
}

/// Returns true if every entry has its own payload and vector, and bytes() is their total cost.
bool is_intact(const core::Stream& stream) {
  std::size_t cost = 0;
  for (std::uint64_t number = stream.floor() + 1; number <= stream.received(); ++number) {
    const core::StreamEntry& entry = *stream.find(number);
    if (!std::ranges::equal(entry.payload, numbered_payload(number))) return false;
    if (stream.vector_of(number) != wire::SiteVector{4, number - 1, 9}) return false;
    cost += entry.cost();
  }
  return cost == stream.bytes();
}

}  // namespace

class TstStream : public QObject {
  Q_OBJECT

 private slots:
  void messages_withEqualHeads_shareFewRuns() {
    core::Stream stream(kStreamOrigin);
    append_until(stream, 5000);
    QVERIFY(is_intact(stream));
    std::set<const wire::MessageHead*> heads;
    for (std::uint64_t number = 1; number <= 5000; ++number)
      heads.insert(&stream.find(number)->head);
    QVERIFY(heads.size() < 50);
  }

  void message_ofANewEpoch_startsARun() {
    core::Stream stream(kStreamOrigin);
    append_until(stream, 20);
    append_until(stream, 21, 1);
    QCOMPARE(stream.find(20)->epoch, 0U);
    QCOMPARE(stream.find(21)->epoch, 1U);
  }

  void run_freedAndCutAnywhere_keepsItsOtherMessages() {
    for (std::uint64_t freed = 0; freed <= 40; ++freed) {
      for (std::uint64_t cut = freed; cut <= 40; ++cut) {
        core::Stream stream(kStreamOrigin);
        append_until(stream, 40);
        while (stream.done() < freed) stream.mark_done(true);
        stream.free_to(40);
        stream.truncate(cut);
        QCOMPARE(stream.floor(), freed);
        QCOMPARE(stream.received(), cut);
        append_until(stream, 60);
        QVERIFY(is_intact(stream));
      }
    }
  }
};

QTEST_GUILESS_MAIN(TstStream)
#include "tst_stream.moc"
