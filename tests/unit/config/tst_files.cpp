// Goal: the shared file functions handle size limits, pipes, devices that never reach EOF, and full
// disks.
// Method: use temporary files and Linux devices. tests/usability covers the common path mistakes.
#include "platform/config/files.h"

#include <unistd.h>

#include <QTemporaryDir>
#include <QTest>
#include <array>

#include "platform/config/output_file.h"

using namespace cohort;

class TstFiles : public QObject {
  Q_OBJECT
 private slots:
  void textFile_oneByteOverTheLimit_isRejected() {
    const QTemporaryDir folder;
    const std::string path = folder.filePath("text").toStdString();
    const std::string text(40'000, 'x');
    QVERIFY(config::write_file(path, text).has_value());
    QCOMPARE(config::read_text_file(path, {.max_bytes = text.size()}).value_or(""), text);
    const auto too_large = config::read_text_file(path, {.max_bytes = text.size() - 1});
    QVERIFY(!too_large && too_large.error().code == Errc::kLimit);
  }

  void outputFile_replacesTheTargetOnlyOnCommit_keepingLinksAndPermissions() {
    namespace fs = std::filesystem;
    const QTemporaryDir temporary;
    const fs::path folder = temporary.path().toStdString();
    const auto permissions = fs::perms::owner_read | fs::perms::owner_write | fs::perms::group_read;
    fs::create_symlink("target", folder / "link");
    QVERIFY(config::write_file(folder / "link", "old"));
    fs::permissions(folder / "target", permissions);
    QVERIFY(!config::write_file(folder / "target", "new", std::ios::noreplace));
    for (const bool commits : {false, true}) {
      auto file = config::OutputFile::create(folder / "link").value();
      file.stream() << "new" << std::flush;
      QCOMPARE(config::read_text_file(folder / "target").value(), "old");
      if (commits) QVERIFY(file.commit());
    }
    QCOMPARE(config::read_text_file(folder / "target").value(), "new");
    QVERIFY(fs::status(folder / "target").permissions() == permissions);
    QCOMPARE(std::ranges::distance(fs::directory_iterator(folder)), 2);
  }

  void pipe_isWrittenAndReadLikeAFile() {
    std::array<int, 2> ends{};
    QCOMPARE(::pipe(ends.data()), 0);
    QVERIFY(config::write_file("/dev/fd/" + std::to_string(ends[1]), "text"));
    ::close(ends[1]);
    const auto text = config::read_text_file("/dev/fd/" + std::to_string(ends[0]));
    ::close(ends[0]);
    QCOMPARE(text.value_or(""), std::string("text"));
  }

  void endlessDevice_isRejectedAsBinary() {
    const auto text = config::read_text_file("/dev/zero");
    QVERIFY(!text && text.error().text.contains("binary"));
  }

  void fullDisk_isReportedForSmallAndLargeWrites() {
    for (const std::size_t size : {1U, 100'000U}) {
      const auto written = config::write_file("/dev/full", std::string(size, 'x'));
      QVERIFY(!written && written.error().text.contains("No space left"));
    }
  }
};

QTEST_GUILESS_MAIN(TstFiles)
#include "tst_files.moc"
