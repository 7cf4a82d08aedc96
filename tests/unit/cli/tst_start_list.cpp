// Goal: a list of starts is read exactly, or refused with the location of the first error.
// Method: examples, and seeded random damage to a valid list.
#include <QtTest>

#include "platform/base/rng.h"
#include "services/programs/cli/simulate/start_list.h"

class TstStartList : public QObject {
  Q_OBJECT

  static constexpr const char* kList =
      "lot,product,start_hours,step,wafers,priority,due_hours\n"
      "late,A,1.500,7,12,super-hot,1\n"
      "early,B,0.25,,,,\n";

 private slots:
  void validList_isSortedByTime() {
    const auto starts = cohort::cli::parse_start_list(kList, "lots.csv");
    QVERIFY(starts);
    QCOMPARE(starts->size(), 2U);
    using Options = cohort::services::dispatch::ReleaseLots::Options;
    QCOMPARE(starts->front().command.lot, "early");
    QCOMPARE(starts->front().command.options, Options());
    QCOMPARE(starts->back().at_ms, 5'400'000);
    QCOMPARE(starts->back().command.options, Options(12, -1'800'000, 7));
    QCOMPARE(starts->back().command.priority, cohort::services::dispatch::Priority::kSuperHot);
  }

  void invalidList_namesTheCell_data() {
    QTest::addColumn<QString>("valid");
    QTest::addColumn<QString>("invalid");
    QTest::addColumn<QString>("error");
    QTest::newRow("column") << "wafers" << "size" << "lots.csv:1:E: unknown";
    QTest::newRow("name") << "early" << "" << "lots.csv:3:A: invalid lot";
    QTest::newRow("unit") << "0.25" << "15 min" << "lots.csv:3:C: invalid start_hours";
    QTest::newRow("wafers") << "12" << "26" << "lots.csv:2:E: invalid wafers";
    QTest::newRow("priority") << "super-hot" << "warm" << "lots.csv:2:F: invalid priority";
  }
  void invalidList_namesTheCell() {
    QFETCH(QString, valid);
    QFETCH(QString, invalid);
    QFETCH(QString, error);
    const auto starts = cohort::cli::parse_start_list(
        QString(kList).replace(valid, invalid).toStdString(), "lots.csv");
    QVERIFY(!starts);
    QCOMPARE(QString::fromStdString(starts.error().text).left(error.size()), error);
  }

  void damagedList_isReadOrRefused() {
    constexpr std::string_view kLetters = ",\n\"-.e9x";
    cohort::Rng random(1);
    for (int run = 0; run < 1'000; ++run) {
      std::string text = kList;
      for (int i = 0; i < 2; ++i)
        text[random.below(text.size())] = kLetters[random.below(kLetters.size())];
      const auto starts = cohort::cli::parse_start_list(text, "lots.csv");
      QVERIFY2(starts || starts.error().text.starts_with("lots.csv"), text.c_str());
    }
  }
};

QTEST_GUILESS_MAIN(TstStartList)
#include "tst_start_list.moc"
