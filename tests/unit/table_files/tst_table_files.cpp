// Goal: tables are written as other programs read them.
// Method: exact texts; tests/peers/tables reads all three formats with DuckDB.
#include <QtTest>
#include <sstream>

#include "sensors/export/table_writer.h"

using namespace cohort;
using namespace cohort::table;

namespace {

const std::vector<Column> kColumns{
    {"sensor", Type::kText}, {"time", Type::kTime}, {"value", Type::kReal}, {"n", Type::kInteger}};
const std::vector<Cell> kFull{std::string("a \"b\",\nc"), std::int64_t{1'763'894'773'250'000'000},
                              0.1, std::int64_t{-3}};
const std::vector<Cell> kEmpty(4);

std::string written(Format format, const std::vector<std::vector<Cell>>& rows) {
  std::ostringstream out;
  const auto writer = open_writer(format, out, kColumns);
  for (const auto& row : rows) writer->row(row);
  writer->finish();
  return out.str();
}

}  // namespace

class TstTableFiles : public QObject {
  Q_OBJECT
 private slots:
  void csv_hasTheMomentInWordsAndAsANumber() {
    QCOMPARE(written(Format::kCsv, {kFull, kEmpty}),
             std::string("sensor,time,time_ns,value,n\r\n"
                         "\"a \"\"b\"\",\nc\",2025-11-23T10:46:13.25+00:00,1763894773250000000,"
                         "0.1,-3\r\n,,,,\r\n"));
  }

  void csv_textWithSpacesAtItsEnds_keepsThem() {
    std::vector<Cell> row = kEmpty;
    row.front() = std::string(" a b ");
    QVERIFY(written(Format::kCsv, {row}).contains("\" a b \","));
  }

  void jsonLines_areObjects() {
    QCOMPARE(written(Format::kJsonLines, {kFull, kEmpty}),
             std::string("{\"sensor\":\"a \\\"b\\\",\\u000ac\",\"time\":\"2025-11-23T10:46:13.25"
                         "+00:00\",\"time_ns\":1763894773250000000,\"value\":0.1,\"n\":-3}\n"
                         "{\"sensor\":null,\"time\":null,\"time_ns\":null,\"value\":null,"
                         "\"n\":null}\n"));
  }

  void parquet_beginsAndEndsWithItsMark() {
    const std::string bytes = written(Format::kParquet, {kFull, kEmpty});
    QVERIFY(bytes.starts_with("PAR1") && bytes.ends_with("PAR1"));
  }

  void moment_inWords_isExact() {
    QCOMPARE(iso_text({0}), std::string("1970-01-01T00:00:00+00:00"));
    QCOMPARE(iso_text({951'782'400'000'000'001}),
             std::string("2000-02-29T00:00:00.000000001+00:00"));
  }

  void format_isSaidByTheName() {
    QCOMPARE(format_of("a.parquet").value(), Format::kParquet);
    QCOMPARE(format_of("a.xls").error().code, Errc::kInvalidArgument);
  }
};

QTEST_GUILESS_MAIN(TstTableFiles)
#include "tst_table_files.moc"
