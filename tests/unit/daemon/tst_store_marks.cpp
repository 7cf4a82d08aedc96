// Goal: a site's store never starts as if it were whole after it has lost or changed a record.
// Method: real files in a temporary folder, replaced by older copies or changed in one bit.
#include <QTemporaryDir>
#include <QtTest>
#include <fstream>
#include <future>
#include <random>

#include "platform/config/restore_marker.h"
#include "platform/daemon/site_store.h"
#include "platform/sqlite/connection.h"

using namespace cohort;

namespace {

namespace fs = std::filesystem;

class MarkedSite {
 public:
  explicit MarkedSite(bool has_peers) : has_peers_(has_peers) {
    plant_.path = fs::path(folder_.path().toStdString()) / "plant.toml";
    plant_.plant.data_directory = plant_.path.parent_path() / "data";
    plant_.sites.resize(1);
    fs::create_directories(store().parent_path());
  }

  fs::path store() const { return config::database_path(plant_, kSite); }

  /// Starts the site, and returns the number of records and what the start has found. Then appends
  /// `count` records, and stops the site.
  std::string run(int count = 0) {
    const auto before = config::read_restore_marker(plant_, kSite).value();
    const auto log = LogFile::open("cohortd", plant_.path.parent_path() / "log", false);
    const auto opened = daemon::open_site_store(
        plant_, {kSite, has_peers_, [](const std::function<void()>& done) { done(); }, {}}, **log);
    if (!opened) return "refused";
    const auto records = (*opened)->read_log("group").value();
    for (const Bytes& record : records) {
      if (record != kRecord) return "wrong data";
    }
    for (int i = 0; i < count; ++i) {
      (*opened)->append(kRecord, [](const Result<void>&) {});
      std::promise<void> written;
      (*opened)->append_to("group", kRecord, [&](const Result<void>&) { written.set_value(); });
      written.get_future().wait();
    }
    const bool is_loss = config::read_restore_marker(plant_, kSite)->id != before.id;
    return std::to_string(records.size()) + (is_loss ? " after a loss" : " whole");
  }

  void mark_restored() const { config::write_restore_marker(plant_, kSite, {.id = 7}).value(); }

 private:
  static constexpr SiteId kSite{1};
  const Bytes kRecord = Bytes(300, 0x5a);
  QTemporaryDir folder_;
  config::PlantFile plant_;
  bool has_peers_;
};

std::string read_bytes(const fs::path& path) {
  std::ifstream file(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(file), {}};
}

void write_bytes(const fs::path& path, const std::string& bytes) {
  std::ofstream(path, std::ios::binary) << bytes;
}

}  // namespace

class TstStoreMarks : public QObject {
  Q_OBJECT
 private slots:
  void olderStore_startsAsARestore_orEmptyIfTheSiteHasPeers() {
    for (const bool has_peers : {false, true}) {
      MarkedSite site(has_peers);
      QCOMPARE(site.run(2), "0 whole");
      const std::string older = read_bytes(site.store());
      QCOMPARE(site.run(1), "2 whole");
      write_bytes(site.store(), older);
      QCOMPARE(site.run(), has_peers ? "0 after a loss" : "2 after a loss");
      QCOMPARE(site.run(), has_peers ? "0 whole" : "2 whole");
    }
  }

  void declaredRestore_keepsTheOlderStoreOfASiteWithPeers() {
    MarkedSite site(/*has_peers=*/true);
    site.run(2);
    const std::string older = read_bytes(site.store());
    site.run(1);
    write_bytes(site.store(), older);
    site.mark_restored();
    QCOMPARE(site.run(), "2 whole");
  }

  void storeWithAnotherHistory_isALoss_evenIfItHasMoreCommits() {
    MarkedSite site(/*has_peers=*/false);
    MarkedSite other(/*has_peers=*/false);
    site.run(1);
    other.run(5);
    write_bytes(site.store(), read_bytes(other.store()));
    QCOMPARE(site.run(), "5 after a loss");
  }

  void writesOfAnEarlierRelease_keepTheChecksumsRight() {
    MarkedSite site(/*has_peers=*/false);
    site.run(3);
    {
      sqlite::Connection database;
      QVERIFY(database.open(site.store(), sqlite::Access::kReadWrite).has_value());
      QVERIFY(database
                  .run("UPDATE log_records SET log = 'other' WHERE number = 1;"
                       "DELETE FROM log_records WHERE number = 2")
                  .has_value());
    }
    QCOMPARE(site.run(), "1 whole");
  }

  void changedBit_isHarmlessOrReported() {
    MarkedSite original(/*has_peers=*/false);
    original.run(12);
    const std::string bytes = read_bytes(original.store());
    const std::string mark = read_bytes(original.store().replace_extension("mark"));
    std::mt19937 random(1);
    int refusals = 0;
    for (int flips = 0; flips < 150;) {
      std::string changed = bytes;
      char& byte = changed[random() % bytes.size()];
      // Skip most padding and payload, to reach SQLite's own structures.
      if ((byte == 0 || byte == 0x5a) && random() % 50 != 0) continue;
      byte = static_cast<char>(byte ^ (1 << (flips++ % 8)));
      MarkedSite site(/*has_peers=*/false);
      write_bytes(site.store(), changed);
      write_bytes(site.store().replace_extension("mark"), mark);
      const std::string outcome = site.run();
      QVERIFY2(outcome == "refused" || outcome.starts_with("12 "), outcome.c_str());
      refusals += outcome == "refused" ? 1 : 0;
    }
    QVERIFY(refusals > 30);
  }
};

QTEST_GUILESS_MAIN(TstStoreMarks)
#include "tst_store_marks.moc"
