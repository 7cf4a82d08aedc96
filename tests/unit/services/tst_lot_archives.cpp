// Goal: all archives stay identical and complete when members or disks fail, even if an archive is
// ahead of the log.
// Method: run the scheduling service on three in-memory sites with real archive files. Start and
// close lots while injecting failures of members, disks and the whole plant.
#include <QtTest>

#include <sys/resource.h>

#include <csignal>

#include "platform/store/memory_store.h"
#include "service_plant.h"
#include "services/clients/scheduling/api.h"
#include "services/running/scheduling/adapters/lot_archive_file.h"
#include "services/running/scheduling/member/service.h"

using namespace cohort;
namespace dispatch = services::dispatch;
namespace scheduling = services::scheduling;
using scheduling::SchedulingService;
using services::scheduling::LotArchiveFile;
using test::Plant;
using SchedulingMember = test::Member<SchedulingService>;

namespace {

struct Person {
  test::App* app = nullptr;
  bool is_idle = false;
  Result<client::Message> answer;
};

task::Task<void> reach(std::shared_ptr<Person> person) {
  const auto connected = co_await person->app->process().connect();
  person->is_idle = connected.has_value();
}

task::Task<void> command(std::shared_ptr<Person> person, dispatch::Command given) {
  person->answer = co_await scheduling::command(person->app->process(), std::move(given));
  person->is_idle = true;
}

task::Task<void> list(std::shared_ptr<Person> person, scheduling::Lots::Question question) {
  const auto lots = co_await scheduling::ask_all_lots(person->app->process(), question);
  person->answer =
      lots ? Result<client::Message>(wire::to_message(*lots)) : std::unexpected(lots.error());
  person->is_idle = true;
}

/// Looks up the alarm site.1.archive in the scheduling service and, if it is listed, stores its
/// `text` field as the answer.
task::Task<void> find_archive_alarm(std::shared_ptr<Person> person) {
  std::map<ProcessId, services::news::Statement> known;
  const auto said =
      co_await services::news::ask_standing(person->app->process(), "scheduling", known);
  if (said) known = *said;
  person->answer = client::Message();
  for (const auto& [member, statement] : known) {
    for (const services::news::Standing& standing : statement.standing) {
      if (standing.body.text("alarm") == "site.1.archive") person->answer = standing.body;
    }
  }
  person->is_idle = true;
}

/// Runs SQL on a second connection. Returns the last number in the result, or -1 on error.
qint64 run_sql(const std::string& path, const std::string& sql) {
  sqlite3* handle = nullptr;
  sqlite3_open(path.c_str(), &handle);
  sqlite3_busy_timeout(handle, 10'000);
  qint64 result = 0;
  const auto keep = [](void* to, int, char** values, char**) {
    *static_cast<qint64*>(to) = QByteArray(values[0]).toLongLong();
    return 0;
  };
  if (sqlite3_exec(handle, sql.c_str(), keep, &result, nullptr) != SQLITE_OK) result = -1;
  sqlite3_close(handle);
  return result;
}

}  // namespace

class TstLotArchives : public QObject {
  Q_OBJECT

  using Disk = store::MemoryStore::Disk;
  std::unique_ptr<Plant> plant_;
  std::unique_ptr<QTemporaryDir> folder_;
  std::map<std::uint16_t, std::shared_ptr<Disk>> disks_;
  std::map<std::uint16_t, std::shared_ptr<SchedulingMember>> members_;
  std::map<std::uint16_t, std::shared_ptr<LotArchiveFile>> archives_;
  std::shared_ptr<Person> person_;
  int lots_ = 0;

  std::string path_of(std::uint16_t site) const {
    return folder_->filePath(QStringLiteral("lots-%1.db").arg(site)).toStdString();
  }
  /// Starts a new plant, or restarts the existing one after a total outage.
  void start(bool anew = true, std::uint32_t level = kNewestLevel) {
    person_.reset();
    members_.clear();
    archives_.clear();
    if (anew) {
      plant_ = std::make_unique<Plant>(std::uint16_t{3}, level);
      folder_ = std::make_unique<QTemporaryDir>();
      disks_.clear();
      lots_ = 0;
    } else {
      test::restart_daemons(*plant_);
    }
    for (std::uint16_t site = 1; site <= 3; ++site) add_member(site);
    person_ = std::make_shared<Person>();
    person_->app = &plant_->open(2, "person");
    person_->app->spawn(reach(person_));
    QVERIFY(plant_->run_until([this] { return person_->is_idle && all_open(); }, seconds(60)));
  }
  void add_member(std::uint16_t site) {
    const auto member = std::make_shared<SchedulingMember>();
    member->app = &plant_->open(site, "scheduling");
    auto& disk = disks_[site];
    if (!disk) disk = std::make_shared<Disk>();
    test::App* const app = member->app;
    const auto log = app->keep(std::make_shared<store::MemoryStore>(
        disk, [app](std::function<void()> function) { app->scheduler().post(function); }));
    archives_.erase(site);
    auto opened = LotArchiveFile::open(path_of(site));
    QVERIFY2(opened.has_value(), opened ? "" : opened.error().text.c_str());
    archives_[site] = app->keep(std::shared_ptr<LotArchiveFile>(std::move(*opened)));
    SchedulingService::Options options;
    options.member = test::options_of(member, *plant_, "scheduling", site);
    options.member.sites = {SiteId{1}, SiteId{2}, SiteId{3}};
    options.model = test::mini_fab();
    options.clock_factor = 1;
    options.min_checkpoint_records = 8;
    options.archive = {4, 4, dispatch::limits::kYear};
    member->service = app->keep(std::make_shared<SchedulingService>(
        app->process(), std::move(options), *log, archives_[site].get()));
    app->spawn(test::start_member(member));
    members_[site] = member;
  }
  bool all_open() const {
    return std::ranges::all_of(members_, [](const auto& entry) {
      const SchedulingMember& member = *entry.second;
      return !member.app->alive() || (member.up() && member.service->state().is_open());
    });
  }
  Result<client::Message> say(task::Task<void> words) {
    person_->is_idle = false;
    person_->app->spawn(std::move(words));
    const bool answered = plant_->run_until([this] { return person_->is_idle; }, seconds(60));
    return answered ? person_->answer : make_error(Errc::kTimedOut, "no answer");
  }
  /// Starts lots and cancels them immediately.
  void make_lots(int count) {
    for (int i = 0; i < count; ++i) {
      dispatch::ReleaseLots release;
      release.product = "Pa";
      release.lot = "L" + std::to_string(++lots_);
      QVERIFY(say(command(person_, release)).has_value());
      const dispatch::CancelLot cancel{release.lot, "trial"};
      const auto cancelled = say(command(person_, cancel));
      QVERIFY2(cancelled.has_value(), cancelled ? "" : cancelled.error().text.c_str());
    }
  }
  void take_out_the_vehicle() {
    QVERIFY(say(command(person_, dispatch::SetVehicleLevel{"T1", "respected"})).has_value());
  }
  const dispatch::Book& book() const { return members_.at(2)->service->state().book().book(); }
  std::vector<dispatch::ArchiveEntry> entries(std::uint16_t site) const {
    return archives_.at(site)
        ->entries_after(0, 1U << 30U)
        .value_or(std::vector<dispatch::ArchiveEntry>());
  }
  bool are_equal() const {
    const scheduling::ArchivePosition wanted{book().archive.entries, book().archive.digest};
    for (const auto& [site, member] : members_) {
      if (!member->app->alive()) continue;
      if (archives_.at(site)->position() != wanted || entries(site) != entries(2)) return false;
    }
    return true;
  }
  /// Checks that every lot is listed once, in start order.
  void check_lots() {
    QVERIFY(plant_->run_until([this] { return are_equal(); }, seconds(60)));
    const scheduling::Lots::Question every;
    const auto answer = say(list(person_, every));
    QVERIFY2(answer.has_value(), answer ? "" : answer.error().text.c_str());
    const client::Message::List rows = answer->list("lots");
    QCOMPARE(rows.size(), static_cast<std::size_t>(lots_));
    for (std::size_t i = 0; i < rows.size(); ++i) {
      QCOMPARE(rows[i].text("lot"), "L" + std::to_string(i + 1));
    }
  }

  std::string archive_alarm() {
    return say(find_archive_alarm(person_)).value_or(client::Message()).text("text");
  }
  void start_with_archived_lots() {
    start();
    take_out_the_vehicle();
    plant_->run(seconds(3));
    make_lots(12);
    check_lots();
  }
  void stop_member(std::uint16_t site) {
    plant_->kill(*members_.at(site)->app);
    members_.erase(site);
    archives_.erase(site);
  }

 private slots:
  void zeroedSector_isRepairedFromTheOthers_data() {
    QTest::addColumn<QString>("tree");
    for (const char* tree :
         {"entries", "entries_of_lots", "lots", "lots_by_state", "lots_by_name"}) {
      QTest::newRow(tree) << tree;
    }
  }
  void zeroedSector_isRepairedFromTheOthers() {
    QFETCH(QString, tree);
    start_with_archived_lots();
    stop_member(1);
    const qint64 offset = run_sql(
        path_of(1),
        "SELECT (rootpage - 1) * page_size FROM sqlite_schema, pragma_page_size WHERE name = '" +
            tree.toStdString() + "'");
    QFile file(QString::fromStdString(path_of(1)));
    QVERIFY(offset > 0 && file.open(QIODevice::ReadWrite) && file.seek(offset));
    file.write(QByteArray(512, '\0'));
    file.close();
    add_member(1);
    QVERIFY(plant_->run_until([this] { return all_open(); }, seconds(60)));
    check_lots();
    make_lots(6);
    check_lots();
    plant_->run(seconds(2));
    QVERIFY(archive_alarm().contains("lots.db.damaged"));
    QVERIFY(std::filesystem::exists(path_of(1) + ".damaged"));
  }

  void gap_isFilledWhenAMemberWithTheOlderEntriesReturns() {
    start_with_archived_lots();
    stop_member(2);
    stop_member(3);
    QCOMPARE(run_sql(path_of(1), "DELETE FROM entries WHERE number < 3"), 0);
    make_lots(3);
    add_member(2);
    QVERIFY(plant_->run_until([this] { return all_open(); }, seconds(60)));
    check_lots();
    plant_->run(seconds(3));
    QVERIFY(std::filesystem::exists(path_of(1) + ".other-1"));
    QVERIFY(!std::filesystem::exists(path_of(2) + ".other-1"));
  }

  void damageFoundByAQuestion_isAnsweredByAnotherMember() {
    start_with_archived_lots();
    for (const std::uint16_t site : {std::uint16_t{2}, std::uint16_t{1}}) {
      QCOMPARE(run_sql(path_of(site), "UPDATE entries SET content = zeroblob(9)"), 0);
      const scheduling::Lots::Question every;
      QVERIFY(say(list(person_, every)).has_value());
      check_lots();
      QVERIFY(std::filesystem::exists(path_of(site) + ".damaged-wal"));
      QVERIFY(run_sql(path_of(site) + ".damaged",
                      "SELECT count(*) FROM entries WHERE content = zeroblob(9)") > 0);
    }
    plant_->run(seconds(2));
    QVERIFY(!archive_alarm().empty());
    plant_->run(seconds(32));
    QCOMPARE(archive_alarm(), std::string());
  }

  void onlyCopy_staysInUseUntilAnotherMemberReturns() {
    start_with_archived_lots();
    stop_member(3);
    stop_member(2);
    plant_->run(seconds(1));
    QCOMPARE(run_sql(path_of(1), "UPDATE entries SET content = zeroblob(9) WHERE name = 'L1'"), 0);
    const scheduling::Lots::Question every;
    QVERIFY(!say(list(person_, every)).has_value());
    plant_->run(seconds(2));
    QVERIFY(archive_alarm().contains("no other site"));
    QVERIFY(!std::filesystem::exists(path_of(1) + ".damaged"));
    add_member(2);
    QVERIFY(plant_->run_until([this] { return all_open(); }, seconds(60)));
    check_lots();
  }

  void fullDisk_raisesTheAlarm_andKeepsTheFile() {
    start_with_archived_lots();
    rlimit normal{};
    QCOMPARE(getrlimit(RLIMIT_FSIZE, &normal), 0);
    const rlimit full{0, normal.rlim_max};
    QVERIFY(std::signal(SIGXFSZ, SIG_IGN) != SIG_ERR);
    QCOMPARE(setrlimit(RLIMIT_FSIZE, &full), 0);
    make_lots(6);
    plant_->run(seconds(2));
    const std::string alarm = archive_alarm();
    QCOMPARE(setrlimit(RLIMIT_FSIZE, &normal), 0);
    QVERIFY2(alarm.contains("cohort sites disk"), alarm.c_str());
    check_lots();
    plant_->run(seconds(2));
    QCOMPARE(archive_alarm(), std::string());
    QVERIFY(!std::filesystem::exists(path_of(1) + ".damaged"));
  }

  void powerFailure_whileTheDisksAreFull_losesNoLot() {
    start_with_archived_lots();
    rlimit normal{};
    QCOMPARE(getrlimit(RLIMIT_FSIZE, &normal), 0);
    const rlimit full{0, normal.rlim_max};
    QVERIFY(std::signal(SIGXFSZ, SIG_IGN) != SIG_ERR);
    QCOMPARE(setrlimit(RLIMIT_FSIZE, &full), 0);
    make_lots(12);
    plant_->run(seconds(5));
    QCOMPARE(setrlimit(RLIMIT_FSIZE, &normal), 0);
    QVERIFY(archives_.at(2)->position().number < book().archive.entries);
    start(false);
    check_lots();
  }

  void checkpointWithoutAWal_isNotDurable() {
    folder_ = std::make_unique<QTemporaryDir>();
    const auto archive = LotArchiveFile::open(path_of(1));
    QVERIFY(archive.has_value());
    // When the writer reopens the path, the file is no longer a valid database.
    QFile file(QString::fromStdString(path_of(1)));
    QVERIFY(file.remove() && QFile::remove(file.fileName() + "-wal") &&
            QFile::remove(file.fileName() + "-shm"));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(QByteArray(5000, 'x'));
    file.close();
    QTRY_VERIFY_WITH_TIMEOUT((*archive)->is_durable() || (*archive)->damage(), 60'000);
    QVERIFY(!(*archive)->is_durable());
  }

  void archives_ofAllMembers_areEqual_andHaveEveryLot() {
    start();
    take_out_the_vehicle();
    plant_->run(seconds(3));
    make_lots(15);
    QVERIFY(book().past.size() < 7);
    QVERIFY(book().archive.entries > 8);
    check_lots();
  }

  void index_isBuiltOnlyFromLevel5() {
    for (const std::uint32_t level : {4U, 5U}) {
      start(true, level);
      take_out_the_vehicle();
      plant_->run(seconds(3));
      make_lots(12);
      const auto is_indexed = [this] {
        plant_->run(seconds(2));
        return run_sql(path_of(1), "SELECT count(*) FROM job_summaries") > 0;
      };
      // Indexing waits for the background sync, which takes real time.
      if (level >= 5) QTRY_VERIFY_WITH_TIMEOUT(is_indexed(), 60'000);
      QCOMPARE(is_indexed(), level >= 5);
      QCOMPARE(run_sql(path_of(1), "PRAGMA user_version"), 1);
    }
  }

  void level1_keepsEveryLotInTheBook() {
    start(true, kFirstLevel);
    take_out_the_vehicle();
    plant_->run(seconds(3));
    make_lots(15);
    QCOMPARE(book().past.size(), std::size_t{15});
    QCOMPARE(book().archive, dispatch::ArchiveState());
  }

  void restartedMember_catchesUpWithOrWithoutItsDisk() {
    start();
    take_out_the_vehicle();
    plant_->run(seconds(3));
    for (const bool has_new_disk : {false, true}) {
      make_lots(10);
      plant_->kill(*members_.at(3)->app);
      make_lots(10);
      if (has_new_disk) {
        disks_.erase(3);
        archives_.erase(3);
        for (const char* part : {"", "-wal", "-shm"}) {
          QFile::remove(QString::fromStdString(path_of(3) + part));
        }
      }
      add_member(3);
      QVERIFY(plant_->run_until([this] { return all_open(); }, seconds(60)));
      check_lots();
    }
  }

  void wholePlant_stoppedAtAnyMoment_hasEveryLotAfterwards() {
    start();
    take_out_the_vehicle();
    for (int stop = 0; stop < 8; ++stop) {
      make_lots(3);
      plant_->run(millis(137 * stop));
      start(false);
      check_lots();
    }
  }

  /// The log was not yet durable, so the plant resumes from an earlier state.
  void archiveAheadOfTheLog_isTruncated() {
    start();
    take_out_the_vehicle();
    plant_->run(seconds(3));
    make_lots(12);
    plant_->run(seconds(2));
    std::map<std::uint16_t, wire::KeptLog> before;
    for (const auto& [site, disk] : disks_)
      before[site] = plant_->group_log(site, scheduling::kGroup);
    const int known = lots_;
    make_lots(9);
    plant_->run(seconds(2));
    for (const auto& [site, log] : before) plant_->group_log(site, scheduling::kGroup) = log;
    lots_ = known;
    start(false);
    check_lots();
    make_lots(9);
    check_lots();
  }
};

QTEST_GUILESS_MAIN(TstLotArchives)
#include "tst_lot_archives.moc"
