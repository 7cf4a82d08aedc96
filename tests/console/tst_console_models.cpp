// Goal: tables keep their promises to views: rows hold still, ids keep their selection.
// Method: drive each model under QAbstractItemModelTester, also against a plain re-computation.
#include "console/models/common/sorted_index_model.h"

#include <QAbstractItemModelTester>
#include <QSignalSpy>
#include <QtTest/QTest>

#include "console/models/common/axis_ticks.h"
#include "console/models/common/moment_input.h"
#include "console/models/common/row_table.h"
#include "console/models/groups/group_rows.h"
#include "console/models/groups/service_matrix.h"
#include "console/models/news/news_table.h"
#include "console/plant_fixture.h"

using namespace cohort::console;
using namespace cohort::console::fixture;

namespace {

QList<Column> columns() {
  return {{QStringLiteral("Name"), QStringLiteral("name"), false, 8},
          {QStringLiteral("Size"), QStringLiteral("size"), true, 8}};
}

TableRow row(const QString& name, int size) {
  Cell left;
  left.text = name;
  Cell right;
  right.text = QString::number(size);
  right.sort = size;
  return {name, {left, right}};
}

QList<TableRow> rows(int count) {
  QList<TableRow> list;
  for (int at = 0; at < count; ++at) {
    list.append(row(QStringLiteral("r%1").arg(at), at * 7919 % 101));
  }
  return list;
}

}  // namespace

class TstConsoleModels : public QObject {
  Q_OBJECT

 private slots:
  void texts_sortByTheValueOfTheirNumbers() {
    RowTable table(columns());
    QList<TableRow> rows;
    for (const char* text : {"Wet, position 10", "Wet, position 2", "FUR10", "FUR9"}) {
      rows.append({QString::fromLatin1(text), {cellOf(QString::fromLatin1(text)), numberCell(1)}});
    }
    table.assign(rows);
    table.sort(0);
    QCOMPARE(table.idAt(0), QStringLiteral("FUR9"));
    QCOMPARE(table.idAt(2), QStringLiteral("Wet, position 2"));
  }

  void rowTable_followsItsRowsUnderTheTester() {
    RowTable table(columns());
    QAbstractItemModelTester tester(&table, QAbstractItemModelTester::FailureReportingMode::QtTest);
    table.assign(rows(50));
    table.sort(1, Qt::DescendingOrder);
    table.setFilter(QStringLiteral("r1"));
    table.assign(rows(30));
    table.setFilter({});
    QList<TableRow> half = rows(60);
    half.removeIf([](const TableRow& one) { return one.id.endsWith(QLatin1Char('3')); });
    table.assign(half);
    table.resort();
    QCOMPARE(table.rowCount(), half.size());
    for (int at = 1; at < table.rowCount(); ++at) {
      QVERIFY(table.cellAt(at - 1, 1).sort.toInt() >= table.cellAt(at, 1).sort.toInt());
    }
  }

  void changedRow_isAnnouncedAndStaysInPlace() {
    RowTable table(columns());
    table.assign(rows(10));
    table.sort(1);
    const int place = table.rowOf(QStringLiteral("r4"));
    QSignalSpy changed(&table, &QAbstractItemModel::dataChanged);
    QList<TableRow> next = rows(10);
    next[4] = row(QStringLiteral("r4"), 1'000);
    table.assign(next);
    QCOMPARE(changed.size(), 1);
    QCOMPARE(changed.first().at(0).toModelIndex().row(), place);
    QCOMPARE(table.rowOf(QStringLiteral("r4")), place);
    QVERIFY(table.orderIsHeld());
    table.resort();
    QCOMPARE(table.rowOf(QStringLiteral("r4")), 9);
  }

  void sort_keepsPersistentIndexesOnTheirIds() {
    RowTable table(columns());
    table.assign(rows(40));
    const QPersistentModelIndex kept(table.index(table.rowOf(QStringLiteral("r17")), 0));
    table.sort(1);
    QCOMPARE(table.idAt(kept.row()), QStringLiteral("r17"));
    table.sort(0, Qt::DescendingOrder);
    QCOMPARE(table.idAt(kept.row()), QStringLiteral("r17"));
  }

  void filter_data() {
    QTest::addColumn<QString>("text");
    QTest::addColumn<int>("shown");
    QTest::newRow("nothing") << QString() << 20;
    QTest::newRow("word") << QStringLiteral("r1") << 11;
    QTest::newRow("and") << QStringLiteral("r1 r10") << 1;
    QTest::newRow("not") << QStringLiteral("-r1") << 9;
    QTest::newRow("column") << QStringLiteral("name:r2") << 1;
  }
  void filter() {
    QFETCH(QString, text);
    QFETCH(int, shown);
    RowTable table(columns());
    table.assign(rows(20));
    QCOMPARE(table.setFilter(text), QString());
    QCOMPARE(table.rowCount(), shown);
    QCOMPARE(table.totalCount(), 20);
  }

  void wrongFilter_isExplainedAndTheLastOneStays() {
    RowTable table(columns());
    table.assign(rows(20));
    table.setFilter(QStringLiteral("name:r2"));
    const QString wrong = table.setFilter(QStringLiteral("colour:red"));
    QVERIFY(wrong.contains(QStringLiteral("colour")));
    QVERIFY(wrong.contains(QStringLiteral("name, size")));
    QCOMPARE(table.rowCount(), 1);
  }

  void numbers_areRightAlignedWithTheirHeader() {
    RowTable table(columns());
    table.assign(rows(1));
    const int cell = table.data(table.index(0, 1), Qt::TextAlignmentRole).toInt();
    const int header = table.headerData(1, Qt::Horizontal, Qt::TextAlignmentRole).toInt();
    QVERIFY(cell & Qt::AlignRight);
    QCOMPARE(header, cell);
  }

  void cells_speakTheirColumn() {
    RowTable table(columns());
    table.assign(rows(1));
    QCOMPARE(table.data(table.index(0, 0), Qt::AccessibleTextRole).toString(),
             QStringLiteral("Name: r0"));
  }

  void models_neverGiveAColour() {
    RowTable table(columns());
    table.assign(rows(1));
    QVERIFY(!table.data(table.index(0, 0), Qt::ForegroundRole).isValid());
    QVERIFY(!table.data(table.index(0, 0), Qt::BackgroundRole).isValid());
  }

  void matrix_followsThePlantUnderTheTester() {
    ServiceMatrix matrix;
    QAbstractItemModelTester tester(&matrix,
                                    QAbstractItemModelTester::FailureReportingMode::QtTest);
    QList<PlantEvent> events = healthy();
    matrix.setState(fold(events));
    QCOMPARE(matrix.rowCount(), 3);
    QCOMPARE(matrix.columnCount(), 1);
    QSignalSpy changed(&matrix, &QAbstractItemModel::dataChanged);
    events += heardAt(10, view(4, {QStringLiteral("1.1/1"), QStringLiteral("3.1/1")},
                               {{QStringLiteral("2.1/1"), Departure::kProcessFailed}}));
    matrix.setState(fold(events));
    QCOMPARE(changed.size(), 1);
    matrix.setOnlyAbnormal(true);
    QCOMPARE(matrix.shownCount(), 1);
    QCOMPARE(matrix.siteAt(0), 2);
    QCOMPARE(matrix.hostCount(), 3);
    QVERIFY(matrix.data(matrix.index(0, 0), Qt::AccessibleTextRole)
                .toString()
                .contains(QStringLiteral("emulsion on beta: failed")));
  }

  void news_followsUnderTheTester() {
    NewsTable table;
    QAbstractItemModelTester tester(&table, QAbstractItemModelTester::FailureReportingMode::QtTest);
    QList<NewsRow> list;
    for (quint64 number = 1; number <= 100; ++number) {
      NewsRow one;
      one.number = number;
      one.subject = QStringLiteral("lot.finished");
      list.append(one);
      table.assign(list);
    }
    QCOMPARE(table.rowCount(), 100);
    QCOMPARE(table.idAt(99), QStringLiteral("100"));
    table.assign(list.mid(40));
    QCOMPARE(table.rowCount(), 60);
    QCOMPARE(table.idAt(0), QStringLiteral("41"));
  }

  void members_areListedByRank() {
    const PlantStatePtr state = fold(healthy());
    const QList<TableRow> list =
        memberRows(*state, QStringLiteral("emulsion"), Zone::kUtc, kStartMs + 10);
    QCOMPARE(list.size(), 3);
    QCOMPARE(list.at(0).cells.at(0).text, QStringLiteral("0"));
    QVERIFY(list.at(0).cells.at(2).text.contains(QStringLiteral("oldest")));
    for (const TableRow& one : list) {
      for (const Cell& cell : one.cells) QVERIFY(!cell.text.contains(QStringLiteral("leader")));
    }
  }

  void timeAxis_hasRoundTimesAndTheDate() {
    const qint64 midnight = 1795478400LL * kNsPerSecond;
    const qint64 hour = 3'600 * kNsPerSecond;
    const QList<TimeTick> ticks =
        timeTicks({midnight - 3 * hour - 1, midnight + 2 * hour}, 6, Zone::kUtc);
    QCOMPARE(ticks.size(), 6);
    QCOMPARE(ticks.at(0).text, QStringLiteral("21:00"));
    QCOMPARE(ticks.at(3).text, QStringLiteral("24 Nov"));
    const QList<TimeTick> fine = timeTicks({midnight, midnight + 10 * kNsPerMs}, 10, Zone::kUtc);
    QCOMPARE(fine.first().text, QStringLiteral("00:00.001"));
  }

  void typedMoment_data() {
    QTest::addColumn<QString>("typed");
    QTest::addColumn<QString>("moment");
    QTest::newRow("time") << QStringLiteral("13:42") << QStringLiteral("2026-11-23 13:42:00 UTC");
    QTest::newRow("seconds") << QStringLiteral("9:00:05")
                             << QStringLiteral("2026-11-23 09:00:05 UTC");
    QTest::newRow("yesterday") << QStringLiteral("23:10")
                               << QStringLiteral("2026-11-22 23:10:00 UTC");
    QTest::newRow("date") << QStringLiteral("2025-01-31 03:10")
                          << QStringLiteral("2025-01-31 03:10:00 UTC");
    QTest::newRow("day") << QStringLiteral("21.11. 03:10")
                         << QStringLiteral("2026-11-21 03:10:00 UTC");
    QTest::newRow("last year") << QStringLiteral("24.12. 18:00")
                               << QStringLiteral("2025-12-24 18:00:00 UTC");
    QTest::newRow("bare date") << "2026-11-01" << "2026-11-01 00:00:00 UTC";
    QTest::newRow("offset") << "2026-11-01 12:00 +08:00" << "2026-11-01 04:00:00 UTC";
    QTest::newRow("ago") << QStringLiteral("2 h") << QStringLiteral("2026-11-23 12:02:11 UTC");
    QTest::newRow("nonsense") << QStringLiteral("soon") << QString();
    QTest::newRow("short unit") << "90m" << "2026-11-23 12:32:11 UTC";
    QTest::newRow("minus sign") << "- 2 H" << "2026-11-23 12:02:11 UTC";
    QTest::newRow("no such time") << QStringLiteral("25:00") << QString();
    QTest::newRow("no such day") << QStringLiteral("31.2. 10:00") << QString();
  }
  void typedMoment() {
    QFETCH(QString, typed);
    QFETCH(QString, moment);
    const auto found = momentFrom(typed, 1795442531LL * kNsPerSecond, Zone::kUtc);
    QCOMPARE(found ? dateTimeText(*found / kNsPerMs, Zone::kUtc) : QString(), moment);
  }

  void valueAxis_hasRoundValues() {
    const QList<ValueTick> ticks = valueTicks(0.93, 1.07, 3);
    QCOMPARE(ticks.size(), 3);
    QCOMPARE(ticks.first().text, QStringLiteral("0.95"));
    QCOMPARE(valueTicks(-10, 10, 4).at(2).text, QStringLiteral("0"));
  }

  void lowPlot_hasTwoValuesOnItsAxis() {
    for (int low = 0; low < 100; ++low) {
      for (int span = 1; span < 100; ++span) QVERIFY(valueTicks(low, low + span, 1).size() >= 2);
    }
  }

  void times_carryTheirZone() {
    QCOMPARE(timeText(1795442531482LL, Zone::kUtc, true), QStringLiteral("14:02:11.482 UTC"));
    QVERIFY(timeText(1795442531482LL, Zone::kLocal).size() > 8);
    QCOMPARE(ageText(72'000), QStringLiteral("1 min 12 s"));
    QCOMPARE(momentText(1795442531482'000'000LL, Zone::kUtc), QStringLiteral("14:02:11.482 UTC"));
    QCOMPARE(momentText(1795442531482'007'000LL, Zone::kUtc),
             QStringLiteral("14:02:11.482007 UTC"));
    QCOMPARE(plantTimeText(26LL * 3'600'000), QStringLiteral("plant 1 d 02:00"));
  }

  void news_tellsTimesOfThePlant_once() {
    NewsRow finished;
    finished.fields = {{QStringLiteral("lot"), QStringLiteral("W-7")},
                       {QStringLiteral("cycle_time_ms"), QStringLiteral("72000000")},
                       {QStringLiteral("plant_time_ms"), QStringLiteral("93600000")}};
    QCOMPARE(newsSummary(finished),
             QStringLiteral("lot W-7, cycle time 20.0 h, at plant 1 d 02:00"));
  }
};

QTEST_GUILESS_MAIN(TstConsoleModels)
#include "tst_console_models.moc"
