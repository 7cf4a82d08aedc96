// Goal: memory is given back once after a time of traffic, seldom while it lasts, and never by a
// plant that only has heartbeats. Method: turns at given times; the last test asks the kernel.
#include <sys/resource.h>

#include <QtTest>
#include <fstream>
#include <memory>
#include <string>
#include <vector>

#include "platform/base/bytes.h"
#include "platform/base/heap_trim.h"
#include "platform/base/limits.h"

using namespace cohort;

namespace {

/// These sanitizers bring an allocator of their own, on which the C library's settings have no
/// effect.
constexpr bool kHeapIsSanitized =
    __has_feature(address_sanitizer) || __has_feature(thread_sanitizer);

/// Turns of ten inputs, evenly over so many seconds.
class Turns {
 public:
  explicit Turns(HeapTrim& trim) : trim_(trim) {}
  void pass(std::size_t inputs_a_second, int seconds_long) {
    const std::size_t turns = inputs_a_second / 10;
    for (std::size_t i = 0; i < turns * static_cast<std::size_t>(seconds_long); ++i) {
      now_ += seconds(1) / static_cast<std::int64_t>(turns);
      trim_.after_turn(now_, 10);
    }
  }

 private:
  HeapTrim& trim_;
  MonotonicTime now_{seconds(1)};
};

std::size_t resident_kilobytes() {
  std::ifstream file("/proc/self/statm");
  std::size_t size = 0;
  std::size_t resident = 0;
  file >> size >> resident;
  return resident * 4;
}

/// Of this process, those that needed no disk.
long page_faults() {
  rusage used{};
  ::getrusage(RUSAGE_SELF, &used);
  return used.ru_minflt;
}

/// Whether a program may ask for them.
bool has_large_pages() {
  std::ifstream file("/sys/kernel/mm/transparent_hugepage/enabled");
  std::string text;
  std::getline(file, text);
  return !text.empty() && text.find("[never]") == std::string::npos;
}

std::size_t kilobytes_in_large_pages() {
  std::ifstream file("/proc/self/smaps_rollup");
  std::string word;
  while (file >> word) {
    std::size_t kilobytes = 0;
    if (word == "AnonHugePages:" && file >> kilobytes) return kilobytes;
  }
  return 0;
}

std::uint8_t use_large_messages() {
  const std::vector<Bytes> messages(3, Bytes(limits::kPayloadBytes, 1));
  return messages.back().back();
}

}  // namespace

class TstHeapTrim : public QObject {
  Q_OBJECT

 private slots:
  void steadyTraffic_trimsTwiceAMinute() {
    int trims = 0;
    HeapTrim heap([&trims] { ++trims; });
    Turns(heap).pass(5000, 125);
    QCOMPARE(trims, 4);
  }

  void traffic_thatEnds_trimsOnce() {
    int trims = 0;
    HeapTrim heap([&trims] { ++trims; });
    Turns turns(heap);
    turns.pass(5000, 5);
    QCOMPARE(trims, 0);
    turns.pass(40, 60);
    QCOMPARE(trims, 1);
  }

  void traffic_thatComesAgain_trimsAgain() {
    int trims = 0;
    HeapTrim heap([&trims] { ++trims; });
    Turns turns(heap);
    for (int i = 0; i < 3; ++i) {
      turns.pass(5000, 3);
      turns.pass(40, 3);
    }
    QCOMPARE(trims, 3);
  }

  void traffic_thatWavers_isLeftAlone() {
    int trims = 0;
    HeapTrim heap([&trims] { ++trims; });
    Turns turns(heap);
    for (int i = 0; i < 7; ++i) {  // Ends before the periodic trim.
      turns.pass(5000, 2);
      turns.pass(1000, 2);
    }
    QCOMPARE(trims, 0);
  }

  void heartbeats_ofALargePlant_neverTrim() {
    int trims = 0;
    HeapTrim heap([&trims] { ++trims; });
    Turns turns(heap);
    turns.pass(640, 600);
    QCOMPARE(trims, 0);
  }

  void rests_whereNothingIsToBeGivenBack() {
    HeapTrim heap([] {});
    Turns turns(heap);
    QVERIFY(heap.rests());
    turns.pass(40, 3);
    QVERIFY(heap.rests());
    turns.pass(5000, 3);
    QVERIFY(!heap.rests());
    turns.pass(40, 3);
    QVERIFY(heap.rests());
  }

  void memoryOfALargeMessage_staysUntilItIsGivenBack() {
    // The second time no page of it is fetched anew. Method: the kernel's count of page faults.
    if (kHeapIsSanitized) QSKIP("the heap is the sanitizer's");
    keep_freed_memory();
    const std::size_t before = resident_kilobytes();
    QCOMPARE(use_large_messages(), std::uint8_t{1});
    const std::size_t kept = resident_kilobytes();
    QVERIFY2(kept > before + 40'000, qPrintable(QString::number(kept)));
    const long faults = page_faults();
    QCOMPARE(use_large_messages(), std::uint8_t{1});
    QVERIFY2(page_faults() - faults < 100, qPrintable(QString::number(page_faults() - faults)));
    release_free_memory();
    QVERIFY2(resident_kilobytes() + 40'000 < kept, qPrintable(QString::number(kept)));
  }

  void largeMessages_lieInLargePages_alsoAfterATrim() {
    if (kHeapIsSanitized) QSKIP("the heap is the sanitizer's");
    if (!has_large_pages()) QSKIP("enable transparent huge pages in the kernel");
    keep_freed_memory();
    for (int turn = 0; turn < 2; ++turn) {
      const std::vector<Bytes> messages(2, Bytes(limits::kPayloadBytes, 1));
      const std::size_t large = kilobytes_in_large_pages();
      QVERIFY2(large > 24'000, qPrintable(QString::number(large)));
      release_free_memory();
    }
  }

  void freeMemory_goesBackToTheHost() {
    if (kHeapIsSanitized) QSKIP("the heap is the sanitizer's");
    std::vector<std::unique_ptr<char[]>> blocks;
    for (int i = 0; i < 20000; ++i) {
      blocks.push_back(std::make_unique<char[]>(2000));
      blocks.back()[0] = 'x';
      blocks.back()[1999] = 'x';
    }
    // The last block stays, so that the heap cannot simply shrink from its end.
    blocks.erase(blocks.begin(), blocks.end() - 1);
    const std::size_t before = resident_kilobytes();
    release_free_memory();
    QVERIFY2(resident_kilobytes() + 20'000 < before, qPrintable(QString::number(before)));
  }
};

QTEST_GUILESS_MAIN(TstHeapTrim)
#include "tst_heap_trim.moc"
