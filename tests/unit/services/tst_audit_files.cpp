// Goal: a site's files hold every record once, in order, whatever happens to the program that
// writes them; what somebody did to a file stays to be seen. Method: files in a folder of their
// own.
#include <QTemporaryDir>
#include <QtTest>
#include <fstream>
#include <sstream>

#include "services/programs/app/audit_files.h"

using namespace cohort;
using services::app::AuditFiles;
using services::operators::ChainCheck;
using services::operators::Event;
using services::operators::Trail;
namespace fs = std::filesystem;

namespace {

void append(Trail& trail, std::uint64_t records) {
  Event event;
  event.event = "asked";
  for (std::uint64_t i = 0; i < records; ++i) trail.append(event, WallTime{5});
}

std::vector<fs::path> files_of(const fs::path& folder) {
  std::vector<fs::path> files;
  for (const auto& entry : fs::directory_iterator(folder)) files.push_back(entry.path());
  std::ranges::sort(files);
  return files;
}

/// "1 to 7", or what is wrong.
std::string contents(const std::vector<fs::path>& files) {
  ChainCheck check;
  for (const fs::path& path : files) {
    std::ifstream file(path);
    for (std::string line; std::getline(file, line);) {
      if (const auto sound = check.next(line); !sound) return sound.error().text;
    }
  }
  return std::to_string(check.last() - check.records() + 1) + " to " + std::to_string(check.last());
}

/// Reads all pages from record `from`, and describes them like contents().
std::string read_pages(AuditFiles& files, std::uint64_t from) {
  ChainCheck check;
  for (auto page = files.read(from); page.first != 0; page = files.read(check.last() + 1)) {
    std::istringstream lines(std::string(page.lines.begin(), page.lines.end()));
    for (std::string line; std::getline(lines, line);) {
      if (const auto sound = check.next(line); !sound) return sound.error().text;
    }
  }
  return std::to_string(check.last() - check.records() + 1) + " to " + std::to_string(check.last());
}

}  // namespace

class TstAuditFiles : public QObject {
  Q_OBJECT
 private slots:
  void records_areWrittenOnce_overRestarts() {
    const QTemporaryDir folder;
    const fs::path path = folder.filePath("audit").toStdString();
    Trail trail;
    append(trail, 3);
    for (int life = 0; life < 3; ++life) {
      AuditFiles files(path);
      QVERIFY(files.keep(trail).has_value());
      append(trail, 2);
      QVERIFY(files.keep(trail).has_value());
    }
    QCOMPARE(files_of(path).size(), std::size_t{1});
    QCOMPARE(contents(files_of(path)), std::string("1 to 9"));
  }

  void pages_followTheTrailThatWasWrittenLast() {
    const QTemporaryDir folder;
    const fs::path path = folder.path().toStdString();
    AuditFiles files(path);
    Trail trail;
    Trail restored;
    for (int i = 0; i < 4; ++i) {
      append(trail, 3'000);
      QVERIFY(files.keep(trail).has_value());
      if (i == 1) restored = trail;
    }
    QCOMPARE(read_pages(files, 1), std::string("1 to 12000"));
    for (const fs::path& file : files_of(path))
      fs::last_write_time(file, fs::last_write_time(file) - std::chrono::hours(1));
    for (int i = 0; i < 2; ++i) {
      QVERIFY(files.keep(restored).has_value());
      for (int more = 0; more < 3'500; ++more) restored.append(Event(), WallTime{6});
    }
    QVERIFY(files.keep(restored).has_value());
    QCOMPARE(read_pages(files, 1), std::string("1 to 13000"));
    fs::remove(files_of(path).front());
    QCOMPARE(read_pages(files, 1), std::string("1001 to 13000"));
  }

  void fullFile_isFollowedByAnother() {
    const QTemporaryDir folder;
    const fs::path path = folder.path().toStdString();
    AuditFiles files(path);
    Trail trail;
    for (int i = 0; i < 5; ++i) {
      append(trail, AuditFiles::kRecordsPerFile / 4);
      QVERIFY(files.keep(trail).has_value());
    }
    QCOMPARE(files_of(path).size(), std::size_t{2});
    QCOMPARE(files_of(path).back().filename().string(), std::string("audit-0000010001.jsonl"));
    QCOMPARE(contents(files_of(path)), std::string("1 to 12500"));
  }

  void lineThatWasCutOff_staysAsItIs_andANewFileGoesOn() {
    const QTemporaryDir folder;
    const fs::path path = folder.path().toStdString();
    Trail trail;
    append(trail, 3);
    QVERIFY(AuditFiles(path).keep(trail).has_value());
    const fs::path first = files_of(path).front();
    fs::resize_file(first, fs::file_size(first) - 10);
    append(trail, 1);
    QVERIFY(AuditFiles(path).keep(trail).has_value());
    QCOMPARE(files_of(path).size(), std::size_t{2});
    QCOMPARE(contents({files_of(path).back()}), std::string("3 to 4"));
  }

  void folderThatCannotBeWritten_isAnError_andTriedAgain() {
    const QTemporaryDir folder;
    const fs::path path = folder.filePath("audit").toStdString();
    {
      std::ofstream in_the_way(path);
    }
    AuditFiles files(path);
    Trail trail;
    append(trail, 2);
    QCOMPARE(files.keep(trail).error().code, Errc::kIo);
    fs::remove(path);
    QVERIFY(files.keep(trail).has_value());
    QCOMPARE(contents(files_of(path)), std::string("1 to 2"));
  }
};

QTEST_GUILESS_MAIN(TstAuditFiles)
#include "tst_audit_files.moc"
