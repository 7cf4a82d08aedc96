// Goal: archiving does not change any reply, keeps the book small, and produces the same archive on
// every member across restarts. Method: apply the same random commands with and without an archive,
// and compare every query about every lot.
#include <QtTest>

#include "services/plant_book/types/limits.h"
#include "services/running/scheduling/adapters/lot_archive_file.h"
#include "services/running/scheduling/queries/answers.h"
#include "unit/dispatch/random_plant.h"
#include "unit/stations/mini_fab.h"

using namespace cohort;
namespace dispatch = services::dispatch;
namespace scheduling = services::scheduling;
using services::scheduling::LotArchiveFile;

namespace {

constexpr dispatch::ArchiveRules kSmall{2, 2, 1000 * dispatch::limits::kYear};

scheduling::SchedulingState empty_plant(const stations::PlantModel& model) {
  return scheduling::SchedulingState(dispatch::PlantBook(model, dispatch::Policy::kFifo));
}

/// One member's book and archive.
struct Member {
  Member(const stations::PlantModel& model, const QString& path) : state(empty_plant(model)) {
    auto opened = LotArchiveFile::open(path.toStdString());
    if (opened) archive = std::move(*opened);
  }
  void apply(const dispatch::Command& command, dispatch::PlantTime at_ms) {
    state.apply(command, at_ms);
    std::ranges::move(state.take_archived(), std::back_inserter(waiting));
    if (waiting.size() > 200) write();
  }
  void write() { written = written && archive->add(std::exchange(waiting, {})).has_value(); }

  scheduling::SchedulingState state;
  std::unique_ptr<LotArchiveFile> archive;
  std::vector<dispatch::ArchiveEntry> waiting;
  bool written = true;
};

dispatch::Command release(std::uint32_t count, const std::string& name = {}) {
  dispatch::ReleaseLots release;
  release.product = "Pa";
  release.count = count;
  release.lot = name;
  return release;
}

wire::Message asked(const char* question, const std::string& lot = {}) {
  wire::Message message;
  message.set("question", question);
  if (!lot.empty()) message.set("lot", lot);
  return message;
}

std::string lots_text(const scheduling::SchedulingState& state, const LotArchiveFile* archive,
                      const std::string& of_state, int page) {
  std::string text;
  for (int offset = 0;; offset += page) {
    wire::Message question = asked("lots");
    question.set("offset", offset).set("limit", page).set("state", of_state);
    const wire::Message answer = scheduling::answer_from(state, question, archive);
    if (answer.list("lots").empty()) return text + std::to_string(answer.integer("total"));
    for (const wire::Message& lot : answer.list("lots")) text += lot.to_json() + "\n";
  }
}

/// Returns the first query whose replies differ, or an empty string.
std::string difference(const scheduling::SchedulingState& whole, const Member& member) {
  const LotArchiveFile* const archive = member.archive.get();
  for (const char* const of_state : {"", "cancelled", "finished", "merged", "waiting"}) {
    for (const int page : {7, 100}) {
      if (lots_text(whole, nullptr, of_state, page) !=
          lots_text(member.state, archive, of_state, page)) {
        return std::string("lots ") + of_state;
      }
    }
  }
  const auto same = [&](const wire::Message& question) {
    return scheduling::answer_from(whole, question) ==
           scheduling::answer_from(member.state, question, archive);
  };
  for (const char* question : {"report", "stations", "orders", "transport", "materials"}) {
    if (!same(asked(question))) return question;
  }
  const dispatch::Book& book = whole.book().book();
  for (const auto* lots : {&book.active, &book.past}) {
    for (const auto& [name, lot] : *lots) {
      if (!same(asked("lot", name)) || !same(asked("why", name))) return name;
    }
  }
  return {};
}

}  // namespace

class TstLotArchive : public QObject {
  Q_OBJECT
  QTemporaryDir folder_;
  int files_ = 0;
  QString new_file() { return folder_.filePath(QStringLiteral("lots-%1.db").arg(++files_)); }

 private slots:
  void archiving_doesNotChangeReplies_data() {
    QTest::addColumn<bool>("is_bay");
    QTest::addColumn<quint64>("seed");
    for (const quint64 seed : {quint64(1), quint64(2)}) {
      QTest::addRow("mini-fab %d", int(seed)) << false << seed;
      QTest::addRow("bay %d", int(seed)) << true << seed;
    }
  }
  void archiving_doesNotChangeReplies() {
    QFETCH(bool, is_bay);
    QFETCH(quint64, seed);
    const stations::PlantModel model = is_bay ? test::bay() : test::mini_fab();
    test::RandomPlant plant(model, seed);
    scheduling::SchedulingState whole = empty_plant(model);
    Member member(model, new_file());
    QVERIFY(member.archive != nullptr);
    member.apply(dispatch::KeepArchive{kSmall}, 0);
    for (int i = 0; i < 2000; ++i) {
      const dispatch::Command command = plant.next();
      const dispatch::Applied applied = plant.book.apply(command, plant.at);
      whole.apply(command, plant.at);
      member.apply(command, plant.at);
      QCOMPARE(member.state.book().book().orders, whole.book().book().orders);
      QVERIFY(member.state.book().book().past.size() <= kSmall.lots + applied.finished.size() + 24);
      if (i % 400 != 399) continue;
      member.write();
      QCOMPARE(difference(whole, member), std::string());
    }
    QVERIFY(member.written);
    QVERIFY(member.archive->count({}) > 0);
  }

  void longHistory_doesNotGrowTheBook() {
    const stations::PlantModel& model = test::mini_fab();
    Member member(model, new_file());
    member.apply(
        dispatch::KeepArchive{{100, dispatch::limits::kStepsKept, dispatch::limits::kYear}}, 0);
    member.apply(release(1), 0);
    const std::string name = member.state.book().book().active.begin()->first;
    member.apply(dispatch::HoldLot{name, "again", 5}, 0);
    std::size_t after_six = 0;
    std::size_t most = 0;
    std::size_t steps = 0;
    for (dispatch::PlantTime now = 1000; steps < 380; now += 1000) {
      const dispatch::Book& book = member.state.book().book();
      if (book.active.at(name).state == dispatch::LotState::kHeld) {
        member.apply(dispatch::ReworkLot{name, 1, "again"}, now);
        continue;
      }
      QVERIFY(!book.orders.empty());
      const dispatch::Order order = book.orders.begin()->second;
      member.apply(dispatch::OrderDone{order.id, now, now}, now);
      if (order.kind != dispatch::OrderKind::kStep) continue;
      const std::size_t size =
          dispatch::encode_content(dispatch::ArchivedLot{book.active.at(name)}).size();
      if (++steps == 6) after_six = size;
      most = std::max(most, size);
    }
    member.write();
    const dispatch::Lot& lot = member.state.book().book().active.begin()->second;
    QVERIFY2(lot.earlier.steps > 200, std::to_string(lot.earlier.steps).c_str());
    QVERIFY2(most <= after_six + 30, std::to_string(most - after_six).c_str());
    const auto earlier = member.archive->earlier_steps(lot.serial);
    QVERIFY(earlier.has_value());
    QCOMPARE(earlier->size(), std::size_t{lot.earlier.steps});
  }

  void archivedLotName_isNotReused() {
    Member member(test::mini_fab(), new_file());
    member.apply(dispatch::KeepArchive{{2, 4, dispatch::limits::kYear}}, 0);
    for (int i = 0; i < 9; ++i) {
      const std::string name = "L" + std::to_string(i);
      member.apply(release(1, name), i);
      member.apply(dispatch::HoldLot{name, "look"}, i);
      member.apply(dispatch::CancelLot{name, "over"}, i);
    }
    QVERIFY(!member.state.book().book().past.contains("L0"));
    const auto again = member.state.apply(release(1, "L0"), 20);
    QVERIFY(again.refused && again.refused->code == Errc::kAlreadyExists);
    const auto held = member.state.apply(dispatch::HoldLot{"L0", "look"}, 20);
    QVERIFY(held.refused && held.refused->code == Errc::kRefused);
    QVERIFY(!member.state.apply(release(1, "L9"), 20).refused);
  }

  void lotCount_isUnlimited_andBookStaysSmall() {
    Member member(test::mini_fab(), new_file());
    member.apply(dispatch::KeepArchive{{1000, 12, dispatch::limits::kYear}}, 0);
    for (int i = 0; i < 21'000; ++i) {
      const std::string name = "L" + std::to_string(i);
      const auto released = member.state.apply(release(1, name), i);
      QVERIFY(!released.refused);
      member.apply(dispatch::HoldLot{name, "look"}, i);
      member.apply(dispatch::CancelLot{name, "over"}, i);
      const dispatch::Book& book = member.state.book().book();
      if (!book.active.empty()) {  // The lot was already dispatched.
        const auto& order = *book.orders.begin();
        member.apply(dispatch::OrderFailed{order.first, true, "not now", ""}, i);
        member.apply(dispatch::CancelLot{name, "over"}, i);
      }
      QVERIFY(book.active.empty());
    }
    member.write();
    QVERIFY(member.state.book().book().past.size() <= 1001);
    QVERIFY(member.state.book().encode().size() < 1'000'000);
    QVERIFY(dispatch::PlantBook::decode(member.state.book().encode()).has_value());
    QVERIFY(member.archive->count(dispatch::LotState::kCancelled) > 19'000);
  }

  void highWip_warnsBeforeTheLimit() {
    scheduling::SchedulingState state = empty_plant(test::mini_fab());
    state.apply(dispatch::KeepArchive{kSmall}, 0);
    int warned = 0;
    for (int i = 0; i < 20; ++i) {
      const auto applied = state.apply(release(100), i);
      QVERIFY(!applied.refused);
      for (const auto& warning : applied.warned) {
        if (warning.kind == dispatch::Warning::Kind::kManyLots) warned = 100 * (i + 1);
      }
    }
    QCOMPARE(warned, 1800);
    const auto refused = state.apply(release(1), 30).refused;
    QVERIFY(refused && refused->code == Errc::kLimit);
  }

  void bottleNames_areUnlimitedAndUnique() {
    scheduling::SchedulingState state = empty_plant(test::bay());
    state.apply(dispatch::KeepArchive{kSmall}, 0);
    const std::string resist = state.book().book().model.resists.front().name;
    const auto name = [](int i) { return "b" + std::to_string(i); };
    for (int i = 0; i < 12'000; ++i) {
      QVERIFY(!state.apply(dispatch::AddBottle{name(i), resist, 1000}, i).refused);
      QVERIFY(!state.apply(dispatch::PlaceBottle{name(i), ""}, i).refused);
    }
    for (const int i : {0, 5000, 11'999}) {
      QVERIFY(state.apply(dispatch::AddBottle{name(i), resist, 1000}, 12'000).refused);
    }
    QVERIFY(dispatch::PlantBook::decode(state.book().encode()).has_value());
  }

  void changedBit_isNeverShownAsData() {
    const stations::PlantModel& model = test::bay();
    test::RandomPlant plant(model, 5);
    const QString path = new_file();
    std::map<std::string, dispatch::Lot> lots;
    {
      Member member(model, path);
      member.apply(dispatch::KeepArchive{{2, 2, dispatch::kKeptForEver}}, 0);
      for (int i = 0; i < 1500; ++i) {
        const dispatch::Command command = plant.next();
        plant.book.apply(command, plant.at);
        member.apply(command, plant.at);
      }
      member.write();
      for (const std::uint64_t serial : member.archive->serials({}, 0, 1000).value()) {
        const dispatch::Lot lot = *member.archive->lot(serial).value();
        lots[lot.id] = lot;
      }
    }
    QVERIFY(lots.size() > 5);
    QFile original(path);
    QVERIFY(original.open(QIODevice::ReadOnly));
    const QByteArray bytes = original.readAll();
    Rng random(1);
    for (int flips = 0; flips < 100;) {
      QByteArray changed = bytes;
      char& byte =
          changed[static_cast<qsizetype>(random.below(static_cast<std::size_t>(bytes.size())))];
      if (byte == 0) continue;
      byte = static_cast<char>(byte ^ (1 << (flips++ % 8)));
      QFile copy(new_file());
      QVERIFY(copy.open(QIODevice::WriteOnly) && copy.write(changed) > 0 && copy.flush());
      const auto archive = LotArchiveFile::open(copy.fileName().toStdString());
      if (!archive || (*archive)->was_damaged_at_open() || (*archive)->damage()) continue;
      for (const auto& [name, lot] : lots) {
        QCOMPARE((*archive)->find(name).value(), std::optional(lot.serial));
        QVERIFY((*archive)->lot(lot.serial).value() == lot);
      }
    }
  }

  void purge_removesOnlyExpiredLotsAndTheirSteps() {
    const stations::PlantModel& model = test::bay();
    test::RandomPlant plant(model, 5);
    Member member(model, new_file());
    const dispatch::PlantTime kept = 40 * 24 * stations::kPlantHour;
    member.apply(dispatch::KeepArchive{{2, 2, kept}}, 0);
    for (int i = 0; i < 3000; ++i) {
      const dispatch::Command command = plant.next();
      plant.book.apply(command, plant.at);
      member.apply(command, plant.at);
    }
    member.write();
    const auto over = [&plant](const std::string& name) {
      return plant.book.book().past.at(name).finished_ms;
    };
    const std::int64_t before = member.archive->count({});
    QVERIFY(before > 10);
    const dispatch::PlantTime later = plant.at + kept + dispatch::limits::kForgottenAtOnce;
    member.apply(dispatch::Tick{}, later);
    member.write();
    QVERIFY(member.written);
    for (const auto& [name, lot] : plant.book.book().past) {
      const auto found = member.archive->find(name);
      QVERIFY(found.has_value());
      if (*found) QVERIFY(over(name) >= member.state.book().book().archive.purged_ms);
    }
    QVERIFY(member.archive->count({}) < before);
    for (const auto& [name, lot] : member.state.book().book().active) {
      const auto steps = member.archive->earlier_steps(lot.serial);
      QVERIFY(steps.has_value());
      QCOMPARE(steps->size(), std::size_t{lot.earlier.steps});
    }
  }

  void durableEntries_surviveWithoutTheWal() {
    const QString path = new_file();
    Member member(test::mini_fab(), path);
    const Bytes content = dispatch::encode_content(dispatch::Purge{3});
    for (std::uint64_t number = 1; number <= 300; ++number) {
      QVERIFY(member.archive->add({{number, number, content}}).has_value());
      if (number % 100 == 0) QTRY_VERIFY(member.archive->is_durable());
    }
    QVERIFY(QFile::copy(path, path + QStringLiteral(".copy")));
    const Member copy(test::mini_fab(), path + QStringLiteral(".copy"));
    QCOMPARE(copy.archive->position().number, std::uint64_t{300});
    QVERIFY2(QFileInfo(path + QStringLiteral("-wal")).size() < 2'000'000, "it starts anew");
  }

  void damagedOrForeignFile_isSetAside() {
    const QString path = new_file();
    QFile file(path);
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(QByteArray(5000, 'x'));
    file.close();
    Member member(test::mini_fab(), path);
    QVERIFY(member.archive != nullptr);
    QVERIFY(QFile::exists(path + QStringLiteral(".damaged")));
    const dispatch::ArchiveEntry entry{1, 7, dispatch::encode_content(dispatch::Purge{3})};
    for (int times = 1; times <= 6; ++times) {
      QVERIFY(member.archive->add({entry}).has_value());
      QVERIFY(member.archive->cut(0).has_value());
      QCOMPARE(member.archive->position(), scheduling::ArchivePosition());
      // Only the four newest ".other-N" files are kept.
      QVERIFY(QFile::exists(path + QStringLiteral(".other-%1").arg(std::min(times, 4))));
      QVERIFY(!QFile::exists(path + QStringLiteral(".other-5")));
    }
  }
};

QTEST_GUILESS_MAIN(TstLotArchive)
#include "tst_lot_archive.moc"
