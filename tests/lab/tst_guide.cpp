// Goal: the lessons of docs/guide/first-steps.md do what the page says. Method: each runs as a
// reader runs it, on three real sites; the lines that it must print are looked for.
#include <QProcess>
#include <QtTest>

#include "program/paths.h"

class TstGuide : public QObject {
  Q_OBJECT
 private slots:
  void lesson_printsWhatItsPageSays_data() {
    QTest::addColumn<QStringList>("lines");
    QTest::newRow("first_group") << QStringList{"3-member view: hello from"};
    QTest::newRow("request_and_reply")
        << QStringList{"1.1/1 replied 144", "2.1/1 replied 144", "3.1/1 replied 144"};
    QTest::newRow("replicated_data") << QStringList{"the sum is 1 here", "the sum is 3 here",
                                                    "the sum is 6 here", "read returned 6"};
    QTest::newRow("takeover") << QStringList{"crashing while baking", "taking over the baking",
                                             "order completed after 1 takeover"};
    QTest::newRow("state_transfer") << QStringList{"diary at join time: \n", " joined. "};
    QTest::newRow("recovery") << QStringList{"starting from step 0", "(killed and restarted)",
                                             "starting from step 5", "all 10 steps completed"};
  }

  void lesson_printsWhatItsPageSays() {
    QFETCH(QStringList, lines);
    QProcess run;
    run.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    run.start(cohort::tests::source_path("platform/examples/guide/run"),
              {"--built", cohort::tests::build_path(), QTest::currentDataTag()});
    QVERIFY2(run.waitForFinished(60'000), "the lesson comes to its end");
    const QString output = run.readAllStandardOutput();
    for (const QString& line : lines) {
      QVERIFY2(output.contains(line), qPrintable("no \"" + line + "\" in:\n" + output));
    }
    QCOMPARE(run.exitCode(), 0);
  }
};

QTEST_GUILESS_MAIN(TstGuide)
#include "tst_guide.moc"
