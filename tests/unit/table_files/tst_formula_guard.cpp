// Goal: CSV output never contains text that a spreadsheet evaluates, and the guard is reversible.
// Method: exact output, and all short strings over the characters that matter.
#include "sensors/export/formula_guard.h"

#include <QTest>
#include <sstream>

#include "sensors/export/table_writer.h"

using namespace cohort::table;

class TstFormulaGuard : public QObject {
  Q_OBJECT
 private slots:
  void csv_guardsHeadingsAndText_unlessRaw() {
    const auto write = [](Format format, CsvOptions options) {
      std::ostringstream out;
      const auto writer = open_writer(format, out, {{"@a"}, {"b", Type::kReal}}, options);
      for (const char* text : {"=A(1,2)", "-15V", "-", "'a=1"}) {
        writer->row(std::vector<Cell>{text, -1.5});
      }
      writer->finish();
      return out.str();
    };
    QCOMPARE(write(Format::kCsv, {}),
             "'@a,b\r\n\"'=A(1,2)\",-1.5\r\n'-15V,-1.5\r\n-,-1.5\r\n'a=1,-1.5\r\n");
    QCOMPARE(write(Format::kCsv, {.raw = true}),
             "@a,b\r\n\"=A(1,2)\",-1.5\r\n-15V,-1.5\r\n-,-1.5\r\n'a=1,-1.5\r\n");
    QVERIFY(write(Format::kJsonLines, {}).starts_with("{\"@a\":\"=A(1,2)\""));
  }

  void csv_countsOnlyChangedCells() {
    const std::vector<std::string> cells{"=1", "'=1", "-", "a,b", "'a"};
    std::int64_t count = 0;
    csv_line(cells, {.raw = true, .guarded_cells = &count});
    QCOMPARE(count, 0);
    csv_line(cells, {.guarded_cells = &count});
    QCOMPARE(count, 2);
  }

  void guard_isSafeAndReversible() {
    std::vector<std::string> texts{""};
    for (std::size_t i = 0; texts[i].size() < 4; ++i) {
      for (const char next : std::string_view("=+-@\t\r'a1")) texts.push_back(texts[i] + next);
    }
    for (const std::string& text : texts) {
      const std::string cell = guard_formula(text);
      QCOMPARE(std::string(unguard_formula(cell)), text);
      QVERIFY(cell.size() < 2 || cell.find_first_of("=+-@\t\r") != 0);
    }
  }
};

QTEST_GUILESS_MAIN(TstFormulaGuard)
#include "tst_formula_guard.moc"
