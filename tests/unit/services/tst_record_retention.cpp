// Goal: packing changes no answer, the limits delete only the oldest chapters, notes outlive them,
// and every answer knows the horizon. Method: the real files and keeper, in memory and on disk.
#include <QMutex>
#include <QWaitCondition>
#include <QtTest>
#include <filesystem>

#include "memory_shelf.h"
#include "platform/base/rng.h"
#include "services/programs/app/record_shelf.h"
#include "services/running/recorder/keeper.h"

namespace {

using namespace cohort;
using namespace cohort::services::recorder;
using sensors::kDayNs;
using wire::Message;

constexpr WallTime record_day(std::int64_t day) {
  return {(20'000 + day) * kDayNs};
}

/// One member's files and keeper.
struct KeptRecord {
  RecordState state;
  std::vector<std::string> log;
  RecordFiles files;
  RecordKeeper keeper;

  KeptRecord(Shelf& shelf, RecordRetention retention)
      : files(
            shelf, [this](std::string_view text) { log.emplace_back(text); },
            [](const Error& error) { QFAIL(error.text.c_str()); }),
        keeper(shelf, files, retention, [this](std::string_view text) { log.emplace_back(text); }) {
    files.load();
    keeper.load();
  }

  void add(std::string subject, Message body, WallTime at) {
    const Added added = state.add(std::move(subject), std::move(body), at, at, 1);
    if (added.chapter && added.entry.number == 1) files.begin(*added.chapter);
    files.add(added.entry);
  }
  /// Records a note and a lot's event on each day, and ends the chapter early.
  void add_days(std::int64_t first, std::int64_t count) {
    for (std::int64_t day = first; day < first + count; ++day) {
      add(kShiftNote, Message().set("text", "day " + std::to_string(day)), record_day(day));
      add("lot.held", Message().set("lot", "L" + std::to_string(day)), {record_day(day).ns + 1});
      files.begin(state.to_item());
      keeper.poll();
    }
  }
  void tick(std::int64_t day, bool may_pack = true, Duration elapsed = {}) {
    keeper.tick({record_day(day), elapsed, state.moment().at(), may_pack});
  }
  Entries list(ListingQuery query, int* pages = nullptr) {
    Entries all{.more = true};
    while (all.more) {
      const Entries page = list_entries(files, query);
      all.entries.insert(all.entries.begin(), page.entries.begin(), page.entries.end());
      all.more = page.more;
      all.expired_before = page.expired_before;
      query.before = page.before;
      if (pages != nullptr) ++*pages;
    }
    return all;
  }
  Message at(WallTime time) {
    return answer_from(files, services::operators::to_question(PointInTimeQuery{.at = time}));
  }
  std::size_t chapters() const { return files.chapters().size(); }
};

/// Runs a real shelf's completions on the test's thread.
class ShelfLoop {
 public:
  store::SqliteStore::Post post() {
    return [this](std::function<void()> function) {
      const QMutexLocker lock(&mutex_);
      // NOLINTNEXTLINE(clang-analyzer-core.CallAndMessage): false positive in QMutexLocker
      queue_.push_back(std::move(function));
      posted_.wakeOne();
    };
  }
  void settle(const RecordKeeper& keeper) {
    while (keeper.is_busy()) {
      QMutexLocker lock(&mutex_);
      while (queue_.empty()) posted_.wait(&mutex_);
      const auto ready = std::exchange(queue_, {});
      lock.unlock();
      for (const auto& function : ready) function();
    }
  }

 private:
  QMutex mutex_;
  QWaitCondition posted_;
  std::vector<std::function<void()>> queue_;
};

}  // namespace

class TstRecordRetention : public QObject {
  Q_OBJECT
 private slots:
  void packing_changesNoAnswer() {
    test::MemoryShelf shelf;
    KeptRecord record(shelf, {});
    Rng random(1);
    const auto name = [&random](const char* kind) {
      return kind + std::to_string(random.below(300));
    };
    const std::vector<std::string> subjects{"lot.held", "lot.changed", "alarm.changed", "other"};
    for (std::int64_t number = 1; number <= 1'500; ++number) {
      Message body = Message().set("padding", std::string(1'000, 'x'));
      if (random.chance(0.5)) body.set("lot", name("L")).set("station", name("S"));
      body.set("changed", Message::List{Message().set("lot", name("L")).set("station", name("S"))});
      body.set("alarms", Message::List{Message().set("source", name("S"))});
      record.add(number % 400 == 0 ? "rare" : subjects[random.below(4)], body, {number});
      if (number % 500 == 0) record.files.begin(record.state.to_item());
    }
    std::vector<ListingQuery> queries{{}, {.subject = "rare"}, {.from = {490}, .to = {760}}};
    for (int i = 0; i < 20; ++i) {
      queries.push_back({.subject = i % 2 == 0 ? "*" : "lot.changed", .lot = name("L")});
      queries.push_back({.subject = subjects[random.below(4)], .station = name("S"), .limit = 2});
    }
    const auto answers = [&] {
      Message::List all{record.at({777})};
      for (const ListingQuery& query : queries) all.push_back(wire::to_message(record.list(query)));
      return all;
    };
    const Message::List before = answers();
    const std::int64_t bytes = record.files.bytes();
    record.tick(0, /*may_pack=*/false);
    QCOMPARE(shelf.chapters().size(), 4U);
    record.tick(0);
    QCOMPARE(shelf.chapters().size(), 1U);
    QVERIFY(record.files.bytes() < bytes / 5);
    record.files.load();
    QVERIFY(answers() == before);
  }

  void index_skipsOtherLotsChapters() {
    test::MemoryShelf shelf;
    KeptRecord record(shelf, {});
    record.tick(0);
    record.add_days(0, 600);
    shelf.damage(record.files.chapters()[7].name);  // In its block, which must not be read.
    int pages = 0;
    QCOMPARE(record.list({.lot = "L3"}, &pages).entries.size(), 1U);
    QCOMPARE(pages, 2);
    QCOMPARE(record.list({.lot = "L7"}).entries.at(0).subject, std::string(kHole));
    const auto reply = answer_from(
        record.files, services::operators::to_question(ChaptersQuery{.after = 3, .limit = 2}));
    QVERIFY(reply.flag("more") && reply.list("chapters").size() == 2);
    QCOMPARE(reply.list("chapters").at(0).integer("first"), 5);
  }

  void everyChangedOrMissingByte_isDetected() {
    test::MemoryShelf shelf;
    KeptRecord record(shelf, {});
    record.add_days(0, 1);
    const Bytes file = pack_chapter(*record.files.read(record.files.chapters()[0]).value()).value();
    const auto is_valid = [](ByteView bytes) {
      const auto packed = PackedChapter::open(memory_reader(bytes));
      return packed && packed->verify();
    };
    QVERIFY(is_valid(file));
    for (std::size_t position = 0; position < file.size(); ++position) {
      Bytes changed = file;
      changed[position] ^= 4U;
      QVERIFY(!is_valid(changed) && !is_valid(ByteView(file).first(position)));
    }
  }

  void missingChapter_staysVisible() {
    test::MemoryShelf shelf;
    KeptRecord record(shelf, {});
    record.tick(0);
    record.add_days(0, 4);
    shelf.set_aside(record.files.chapters()[1].name);
    record.files.load();
    const auto entries = record.list({.lot = "L1"}).entries;
    QCOMPARE(entries.size(), 1U);
    QVERIFY(entries[0].subject == kHole && entries[0].body.integer("to") == 4);
    QVERIFY(record.list({.from = record_day(2), .lot = "L1"}).entries.empty());
  }

  void lostOldestChapter_isToldFromExpiry_andNoticedOnce() {
    test::MemoryShelf shelf;
    const auto restart_notices_loss = [&shelf] {
      KeptRecord restarted(shelf, {});
      const bool is_noticed = restarted.keeper.notice_lost_chapters();
      restarted.tick(40);
      return is_noticed;
    };
    KeptRecord record(shelf, {.max_bytes = 10'000});
    record.tick(0);
    record.add_days(0, 40);
    QVERIFY(record.files.horizon().ns != 0);
    QVERIFY(!restart_notices_loss());
    shelf.set_aside(record.files.chapters().front().name);
    QVERIFY(restart_notices_loss());
    QVERIFY(!restart_notices_loss());
    shelf.remove_file(kNotesFile);
    QVERIFY(restart_notices_loss());
    QVERIFY(!restart_notices_loss());
  }

  void byteBudget_deletesTheOldest_andAnswersSaySo() {
    test::MemoryShelf shelf;
    KeptRecord record(shelf, {.max_bytes = 10'000});
    record.tick(0);
    record.add_days(0, 40);
    QVERIFY(record.files.bytes() <= 10'000 && record.files.bytes() > 8'000);
    const Entries all = record.list({});
    const WallTime horizon = all.expired_before;
    QCOMPARE(horizon.ns, all.entries.front().at.ns - kDayNs + 1);
    QCOMPARE(all.entries.back().number, 80U);
    QCOMPARE(record.list({.from = {horizon.ns + 1}}).expired_before.ns, 0);
    QCOMPARE(record.list({.to = record_day(1)}).expired_before.ns, horizon.ns);
    QCOMPARE(record.at(record_day(1)).text("cause"), std::string("record-expired"));
    QVERIFY(!record.at(horizon).has("error"));
    const RecordUsage usage = record.keeper.usage();
    QCOMPARE(usage.complete_from.ns, horizon.ns);
    QCOMPARE(usage.entries, std::ssize(all.entries));
    QVERIFY(std::abs(usage.bytes_per_day - record.files.chapters()[5].bytes) < 30);
  }

  void minChapters_areKept_whateverTheirSize() {
    test::MemoryShelf shelf;
    KeptRecord record(shelf, {.max_bytes = 1, .min_chapters = 100});
    record.add_days(0, 99);
    record.tick(99, /*may_pack=*/false);
    QCOMPARE(record.files.horizon().ns, 0);
    record.add_days(99, 1);
    QCOMPARE(record.chapters(), 100U);
  }

  void lowDisk_losesTwoChaptersForEachNewOne_butNoNotes() {
    test::MemoryShelf shelf;
    KeptRecord record(shelf, {});
    record.tick(0);
    record.add_days(0, 5);
    shelf.is_short = shelf.rejects_files = true;
    record.add_days(5, 1);
    QCOMPARE(record.chapters(), 5U);
    QCOMPARE(shelf.chapters().size(), 2U);  // The failed packing has kept the original.
    shelf.is_short = shelf.rejects_files = false;
    record.tick(5);
    QCOMPARE(shelf.chapters().size(), 1U);
    QCOMPARE(KeptRecord(shelf, {}).list({.subject = kShiftNote}).entries.size(), 6U);
  }

  void chapter_staysUntilItsNotesAreSaved() {
    test::MemoryShelf shelf;
    KeptRecord record(shelf, {.max_bytes = 1});
    record.add_days(0, 5);
    shelf.rejects_files = true;
    record.tick(4);
    QCOMPARE(record.chapters(), 6U);
    QCOMPARE(record.list({.subject = kShiftNote}).entries.size(), 5U);
    shelf.rejects_files = false;
    record.tick(4);
    QCOMPARE(record.chapters(), 2U);
    const Entries notes = KeptRecord(shelf, {}).list({.subject = kShiftNote, .limit = 2});
    QCOMPARE(notes.entries.size(), 5U);
    QCOMPARE(notes.expired_before.ns, 0);
    shelf.contents()[kNotesFile].back() ^= 1U;
    QCOMPARE(KeptRecord(shelf, {}).list({.subject = kShiftNote}).expired_before.ns,
             record.files.horizon().ns);
  }

  void ageLimits_ignoreAClockThatJumps() {
    test::MemoryShelf shelf;
    const RecordRetention limits{.max_days = 10, .note_max_days = 20};
    KeptRecord record(shelf, limits);
    record.add_days(0, 9);
    record.tick(5'000);  // A new clock starts at the record's time.
    KeptRecord restarted(shelf, limits);
    restarted.tick(5'000);
    QCOMPARE(restarted.chapters(), 10U);
    restarted.tick(13, true, Duration(5 * kDayNs));
    QCOMPARE(restarted.list({}).entries.front().at.ns, record_day(3).ns);
    QCOMPARE(restarted.list({.subject = kShiftNote}).entries.size(), 9U);
    restarted.tick(25, true, Duration(12 * kDayNs));
    const Entries notes = restarted.list({.subject = kShiftNote});
    QCOMPARE(notes.entries.size(), 4U);
    QCOMPARE(notes.expired_before.ns, record_day(4).ns);
  }

  void noteArchive_hasASizeLimit() {
    NoteArchive notes;
    for (std::int64_t number = 1; number <= 10; ++number) {
      notes.add({static_cast<std::uint64_t>(number), {number}, 0, kShiftNote, {}});
    }
    QVERIFY(notes.expire({}, 3 * notes.notes().at(1).entry.size()));
    QCOMPARE(notes.notes().size(), 3U);
    QCOMPARE(notes.coverage().horizon.ns, 7);
  }

  void copy_isRejected_ifCorruptOrFromAnotherHistory() {
    test::MemoryShelf shelf;
    test::MemoryShelf other_shelf;
    KeptRecord record(shelf, {});
    KeptRecord other(other_shelf, {});
    record.add_days(0, 2);
    other.add_days(7, 2);
    record.tick(1);
    other.tick(8);
    const ChapterName name = record.files.chapters()[0].name;
    const Bytes file = shelf.contents().at(packed_file_name(name));
    shelf.set_aside(name);
    record.files.load();
    using enum RecordKeeper::Adoption;
    QCOMPARE(record.keeper.adopt(name, other_shelf.contents().at(packed_file_name(name))),
             kUnusable);
    QCOMPARE(record.keeper.adopt(name, Bytes(file.begin(), file.end() - 1)), kUnusable);
    QCOMPARE(KeptRecord(shelf, {.max_bytes = 1}).keeper.adopt(name, file), kNoRoom);
    QCOMPARE(record.keeper.adopt(name, file), kStarted);
    QCOMPARE(record.files.horizon().ns, 0);
  }

  void realFiles_surviveAnInterruptedPacking_andACut() {
    namespace fs = std::filesystem;
    const QTemporaryDir directory;
    const fs::path folder = directory.path().toStdString();
    ShelfLoop loop;
    services::app::RecordShelf shelf(folder, loop.post(), folder / "space");
    {
      KeptRecord record(shelf, {});
      record.add_days(0, 2);
      const fs::path first = folder / "000000000001-0.db";
      fs::copy_file(first, folder / "original");
      fs::create_directories(folder / "partial.tmp" / "obstacle");
      record.tick(1);
      loop.settle(record.keeper);
      QVERIFY(fs::exists(first) && record.log.at(0).contains("cannot pack"));
      fs::remove_all(folder / "partial.tmp");
      record.tick(1);
      loop.settle(record.keeper);
      QCOMPARE(shelf.chapters().size(), 1U);
      fs::rename(folder / "original", first);  // As if killed before the deletion.
    }
    {
      KeptRecord record(shelf, {});
      QCOMPARE(shelf.chapters().size(), 1U);
      QCOMPARE(record.list({}).entries.size(), 4U);
      record.files.cut_after(3);  // This reopens a packed chapter.
    }
    KeptRecord record(shelf, {});
    QCOMPARE(record.files.last(), 3U);
    QCOMPARE(record.list({}).entries.size(), 3U);
  }
};

QTEST_GUILESS_MAIN(TstRecordRetention)
#include "tst_record_retention.moc"
