/// Reading the values of a track-out from a metrology tool's table.
#include <fmt/ranges.h>

#include <QTest>

#include "services/clients/result_file/result_file.h"

using namespace cohort;

namespace {

std::string read_results(const std::string& text, const sensors::Layout& layout = {}) {
  services::scheduling::LotDetail lot;
  lot.lot = "L7";
  lot.wafer_slots = {{1, "K-A"}, {2, "K-B"}};
  lot.next_step = {.values = {{"film", "µm"}}, .awaits_track_out = true};
  const auto results = services::results::read_result_file(
      table::TableFile::from_bytes(text, "f.csv").value(), layout, lot);
  return results ? fmt::format("{}", fmt::join(results->items(), " ")) : results.error().text;
}

}  // namespace

class TestResultFile : public QObject {
  Q_OBJECT
 private slots:
  void usualTables_needNoLayout() {
    QCOMPARE(read_results("Slot,Site,Film (um)\n1,2,1.5\n1,1,1.25\n2,1,2\n"),
             "film@1=1.25,1.5 film@2=2");
    QCOMPARE(read_results("Tool;E1\nLot:;l7\n\nWafer ID;Film\nk-b;1,5\nMean;1,5\n"), "film@2=1.5");
    QCOMPARE(read_results("Lot,Slot,film\nL6,1,9\nL7,1,3\nL7,2,n/a\n"), "film@1=3");
  }

  void layout_namesColumns() {
    QCOMPARE(read_results("No,T1,T2\n2,1,3\n",
                          {{"column", {"film=T1,C", "other=X"}}, {"wafer-column", {"A"}}}),
             "film@2=1,3");
    QCOMPARE(read_results("Slot,Item,Value,Unit\n1,THK,4,um\n1,GOF,0.99,\n",
                          {{"name-column", {"Item"}}, {"column", {"film=THK"}}}),
             "film@1=4");
    const sensors::Layout layout{{"column", {"film=T1,T2"}}, {"ignore-units", {"true"}}};
    const auto options = services::results::result_layout_options();
    QCOMPARE(
        sensors::parse_layout_file(sensors::format_layout_file(layout, options, "x"), "f", options)
            .value(),
        layout);
  }

  void doubtfulTables_areRefused_data() {
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("error");
    QTest::newRow("unit") << "Slot,Film (nm)\n1,1500\n" << "f.csv:2:B: the value is in nm";
    QTest::newRow("other lot") << "Lot: L8\nSlot,Film\n1,1\n" << "the file is for lot 'L8'";
    QTest::newRow("other wafer") << "Wafer,Film\nK-C,1\n" << "'K-C' is neither a wafer";
    QTest::newRow("site twice") << "Slot,Site,Film\n1,1,1\n1,1,2\n" << "occurs twice";
    QTest::newRow("missing site") << "Slot,Film\n1,1\n1,NaN\n"
                                  << "f.csv:3:B: a value of film is missing";
    QTest::newRow("no column") << "Slot,Thickness\n1,1\n" << "use --column 'film=COLUMN'";
    QTest::newRow("no rows") << "Lot,Film\nL8,1\n" << "no values for lot L7";
  }
  void doubtfulTables_areRefused() {
    QFETCH(QString, text);
    QFETCH(QString, error);
    const std::string result = read_results(text.toStdString());
    QVERIFY2(result.contains(error.toStdString()), result.c_str());
  }
};

QTEST_GUILESS_MAIN(TestResultFile)
#include "tst_result_file.moc"
