// Goal: after a full restart, a log of any size is transferred to all members despite failures, and
// the journal can store a book of any size.
// Method: simulated members apply the same calls to logs of random sizes. An in-memory disk
// enforces the real record size limit.
#include "services/running/scheduling/state/log_comparison.h"

#include <QtTest>

#include "drills/large_book.h"
#include "platform/base/rng.h"
#include "platform/store/memory_store.h"
#include "services/running/scheduling/state/legacy_journal.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
using services::scheduling::LegacyJournal;
using services::scheduling::LogComparison;
using services::scheduling::SchedulingState;
namespace dispatch = services::dispatch;

namespace {

constexpr std::size_t kMiB = 1024 * 1024;

ProcessId member(std::uint16_t site) {
  return ProcessId::make({SiteId{site}, Incarnation{1}}, 7);
}

Bytes log_of(std::size_t bytes) {
  Bytes log(bytes);
  for (std::size_t i = 0; i < bytes; ++i) log[i] = static_cast<std::uint8_t>(i * 7 + i / 4099);
  return log;
}

/// Three members that apply the same calls in the same order.
struct Group {
  std::vector<LogComparison> members = std::vector<LogComparison>(3);

  void each(const std::function<void(LogComparison&)>& act) {
    for (LogComparison& one : members) act(one);
  }
  /// Sends the parts in [from, to) and returns the first member's last result.
  Result<std::optional<Bytes>> offer(ProcessId donor, ByteView log, std::uint64_t from,
                                     std::uint64_t to) {
    Result<std::optional<Bytes>> last;
    const std::uint64_t parts = LogComparison::parts_of(log.size());
    for (std::uint64_t part = from; part < to; ++part) {
      for (std::size_t i = members.size(); i-- > 0;) {
        last = members[i].take(donor, part, parts, LogComparison::part_of(log, part));
        if (!last) return last;
      }
    }
    return last;
  }
};

using Disk = store::MemoryStore::Disk;

/// A journal whose store callbacks run immediately.
struct Log {
  explicit Log(std::shared_ptr<Disk> its_disk)
      : disk(std::move(its_disk)),
        store(disk, [](const std::function<void()>& function) { function(); }),
        journal(store, scheduler) {}

  std::shared_ptr<Disk> disk;
  task::Scheduler scheduler;
  store::MemoryStore store;
  LegacyJournal journal;
};

SchedulingState state_of(dispatch::PlantBook book) {
  return SchedulingState(std::move(book));
}

dispatch::PlantBook empty_book() {
  return {test::mini_fab(), dispatch::Policy::kFifo};
}

}  // namespace

class TstLogComparison : public QObject {
  Q_OBJECT

 private slots:
  void logOfAnySize_isReassembled() {
    Rng random(11);
    std::vector<std::size_t> lengths = {1, LogComparison::kPartBytes - 1, LogComparison::kPartBytes,
                                        LogComparison::kPartBytes + 1, 100 * kMiB};
    for (int i = 0; i < 30; ++i) lengths.push_back(1 + random.below(2 * kMiB));
    for (const std::size_t length : lengths) {
      const Bytes log = log_of(length);
      Group group;
      group.each([](LogComparison& one) { one.elect(member(2)); });
      const auto whole = group.offer(member(2), log, 0, LogComparison::parts_of(length));
      QVERIFY(whole.has_value() && whole->has_value());
      QVERIFY2(**whole == log, qPrintable(QString::number(length)));
    }
  }

  void donorFailure_restartsTheTransfer() {
    Rng random(12);
    for (int i = 0; i < 30; ++i) {
      const Bytes log = log_of(1 + random.below(2 * kMiB));
      const std::uint64_t parts = LogComparison::parts_of(log.size());
      Group group;
      group.each([](LogComparison& one) {
        for (std::uint16_t site = 1; site <= 3; ++site) one.report(member(site), {4, 500});
        one.elect(member(2));
      });
      QVERIFY(group.offer(member(2), log, 0, random.below(parts)).has_value());
      group.each([](LogComparison& one) { one.keep_members({member(1), member(3)}); });
      QVERIFY(!group.members[0].donor().valid());
      QCOMPARE(group.members[0].reports().size(), std::size_t{2});
      group.each([](LogComparison& one) { one.elect(member(3)); });
      const auto whole = group.offer(member(3), log, 0, parts);
      QVERIFY(whole.has_value() && whole->has_value());
      QVERIFY(**whole == log);
    }
  }

  void unexpectedParts_areRefused() {
    const Bytes log = log_of(3 * LogComparison::kPartBytes);
    Group group;
    QVERIFY(!group.offer(member(1), log, 0, 1).has_value());  // No donor is elected.
    group.each([](LogComparison& one) { one.elect(member(1)); });
    QVERIFY(!group.offer(member(2), log, 0, 1).has_value());
    QVERIFY(!group.offer(member(1), log, 1, 2).has_value());
    QVERIFY(group.offer(member(1), log, 0, 2).has_value());
    QVERIFY(!group.offer(member(1), log, 1, 2).has_value());
    QVERIFY(group.offer(member(1), log, 2, 3).value().has_value());
  }

  void joinerDuringTransfer_receivesRemainingParts() {
    const Bytes log = log_of(5 * LogComparison::kPartBytes + 17);
    for (std::uint64_t joins_at = 0; joins_at < 6; ++joins_at) {
      Group group;
      group.each([](LogComparison& one) { one.elect(member(1)); });
      QVERIFY(group.offer(member(1), log, 0, joins_at).has_value());
      wire::Encoder out;
      wire::ByteWriter writer(out);
      LogComparison::describe(writer, std::as_const(group.members[1]));
      const Bytes state = out.take();
      wire::Decoder in(state);
      wire::ByteReader reader(in);
      group.members[0] = LogComparison();
      LogComparison::describe(reader, group.members[0]);
      QVERIFY(in.finish().has_value());
      const auto whole = group.offer(member(1), log, joins_at, 6);
      QVERIFY(whole.has_value() && whole->has_value());
      QVERIFY(**whole == log);
    }
  }

  void status_describesProgress() {
    const std::vector<SiteId> places = {SiteId{1}, SiteId{2}, SiteId{3}};
    Group group;
    LogComparison& one = group.members[0];
    one.report(member(2), {1, 1});
    QVERIFY(one.waits_for(places).find("sites 1, 3") != std::string::npos);
    group.each([](LogComparison& each) { each.elect(member(2)); });
    const Bytes log = log_of(64 * kMiB);
    QVERIFY(group.offer(member(2), log, 0, LogComparison::parts_of(log.size()) / 2).has_value());
    const std::string said = one.waits_for(places);
    QVERIFY2(said.find("site 2 (32 of 64 MiB)") != std::string::npos, said.c_str());
  }

  void multiRecordSnapshot_isRestored() {
    const auto disk = std::make_shared<Disk>();
    const dispatch::PlantBook book = test::large_book(test::mini_fab(), 40 * kMiB);
    Log(disk).journal.checkpoint(state_of(book));
    QVERIFY(!disk->broken);
    QVERIFY(disk->records.size() > 2);
    SchedulingState again = state_of(empty_book());
    const auto loaded = Log(disk).journal.load(again);
    QVERIFY2(loaded.has_value(), loaded ? "" : loaded.error().text.c_str());
    QVERIFY(again.book().book() == book.book());
    // A snapshot without its last part is invalid.
    disk->records.pop_back();
    QVERIFY(!Log(disk).journal.load(again).has_value());
  }

  void singleRecordSnapshot_matchesTheReleaseFormat() {
    const auto disk = std::make_shared<Disk>();
    const SchedulingState state = state_of(test::large_book(test::mini_fab(), 15 * kMiB));
    Log(disk).journal.checkpoint(state);
    QCOMPARE(disk->records.size(), std::size_t{1});
    const Bytes snapshot = state.encode_snapshot();
    QCOMPARE(int{disk->records[0][0]}, 1);
    QVERIFY(std::ranges::equal(ByteView(disk->records[0]).subspan(1), snapshot));
  }

  void largeBook_getsFewSnapshots_andLosesNoCommand() {
    const auto disk = std::make_shared<Disk>();
    SchedulingState state = state_of(test::large_book(test::mini_fab(), 4 * kMiB));
    Log log(disk);
    log.journal.checkpoint(state);
    for (int i = 0; i < 1500; ++i) {
      state.apply(dispatch::Tick{}, i);
      log.journal.append(state, dispatch::Tick{}, i);
    }
    QCOMPARE(disk->records.size(), std::size_t{1501});
    SchedulingState again = state_of(empty_book());
    QVERIFY(Log(disk).journal.load(again).has_value());
    QCOMPARE(again.position().position, std::uint64_t{1500});
    QVERIFY(again.book().book() == state.book().book());
  }
};

QTEST_GUILESS_MAIN(TstLogComparison)
#include "tst_log_comparison.moc"
