// Goal: every cell of a WIP list reaches the plant as it was meant, or is reported; and the IDs
// lead to their lots, also in the archive.
#include "services/programs/cli/wip/wip_sheet.h"

#include <fmt/ranges.h>

#include <QtTest>
#include <fstream>

#include "services/clients/scheduling/api.h"
#include "services/running/scheduling/adapters/lot_archive_file.h"
#include "services/running/scheduling/driver/requests.h"
#include "services/running/scheduling/queries/lot_lookup.h"
#include "unit/dispatch/manual_line.h"
#include "unit/table_files/sample_workbook.h"

using namespace cohort;

namespace {

using services::dispatch::ImportedLot;
using services::dispatch::ImportLots;

struct WipReading {
  std::vector<ImportedLot> lots;
  std::string error;
  table::ReadReport report;
};

WipReading read_wip_text(std::string text, const cli::WipSheetOptions& options = {.product = "P"}) {
  WipReading reading;
  const auto file = table::TableFile::from_bytes(std::move(text), "wip.csv").value();
  const auto lots = cli::read_wip_sheet(file, options, reading.report);
  if (lots) reading.lots = *lots;
  if (!lots) reading.error = lots.error().text;
  return reading;
}

/// Reads one lot with a single further cell.
WipReading read_wip_cell(const char* heading, const char* cell,
                         const cli::WipSheetOptions& options = {.product = "P"}) {
  return read_wip_text(fmt::format("Lot;Op;Slots;{}\nA;10;1;{}\n", heading, cell), options);
}

}  // namespace

class TstWipSheet : public QObject {
  Q_OBJECT

 private slots:
  void workbook_isReadAsDisplayed() {
    const auto cells = [](std::initializer_list<const char*> texts) {
      std::string xml;
      for (const char* text : texts)
        xml += fmt::format("<c t='inlineStr'><is><t>{}</t></is></c>", text);
      return xml;
    };
    const auto read = [&cells](const char* second_lot, bool is_release4_plant = false) {
      const table::SampleWorkbook book{
          .rows = fmt::format("<row>{}</row><row><c s='1'><v>2701.1</v></c>{}</row><row><c "
                              "s='1'><v>{}</v></c>{}</row>",
                              cells({"Lot", "Op", "Slots", "Hold"}), cells({"10", "1", "haze"}),
                              second_lot, cells({"10", "1"})),
          .styles = "<cellXfs><xf/><xf numFmtId='2'/></cellXfs>",
          .merged = "<mergeCells><mergeCell ref='D2:D3'/></mergeCells>"};
      return read_wip_text(book.bytes(), {.product = "P", .is_release4_plant = is_release4_plant});
    };
    const WipReading reading = read("2701.11");
    QCOMPARE(reading.error, "");
    QCOMPARE(reading.lots.at(0).lot, "2701.10");
    QCOMPARE(reading.lots.at(1).hold, "haze");
    QVERIFY(read("2701.111").error.contains("3:A: '2701.111' is displayed as 2701.11"));
    const WipReading old_plant = read("2701.111", /*is_release4_plant=*/true);
    QCOMPARE(old_plant.lots.at(1).lot, "2701.11");
    QVERIFY(old_plant.report.warnings.back().ends_with("It is imported as 2701.11"));
  }

  void everyColumn_reachesTheBookCommand() {
    const WipReading reading = read_wip_text(
        "WIP on Monday\n"
        "Lot ID,Part,Operation #,Cassette,Slot map,Qty,Scribes,Idle (min),Days in zone,On "
        "hold,Hold reason,Priority,Due date,Notes\n"
        "A-1,P2,20,B7,\"1-2, 6\",3,x;y;z,90,0.5,yes,streaks,Super hot,2027-01-15,thin\n");
    QCOMPARE(reading.error, "");
    const ImportedLot expected{.lot = "A-1",
                               .product = "P2",
                               .operation = "20",
                               .wafer_slots = {1, 2, 6},
                               .wafer_ids = "x\ny\nz",
                               .box = "B7",
                               .idle_ms = 90 * stations::kPlantMinute,
                               .in_zone_ms = 12 * stations::kPlantHour,
                               .hold = "streaks",
                               .priority = services::dispatch::Priority::kSuperHot,
                               .due_utc_ms = 1'800'057'599'000,
                               .comment = "thin"};
    QVERIFY(reading.lots == std::vector{expected});
    QVERIFY(reading.report.warnings.empty());
    const auto sent = services::scheduling::command_of(
        services::scheduling::message_of(ImportLots{{expected}, 7}));
    QVERIFY(std::get<ImportLots>(sent.value()).rows == reading.lots);
    QCOMPARE(std::get<ImportLots>(sent.value()).origin_utc_ms, 7);
  }

  void slotLists_areParsedOrRejected() {
    const auto read = [](const char* cell) {
      const WipReading reading = read_wip_text(fmt::format("Lot;Op;Slots\nA;10;{}\n", cell));
      return reading.lots.empty() ? reading.error.substr(reading.error.rfind("wip.csv:"), 11)
                                  : fmt::format("{}", fmt::join(reading.lots[0].wafer_slots, " "));
    };
    QCOMPARE(read("1-4, 6"), "1 2 3 4 6");
    QCOMPARE(read("25 3 - 4 7..8"), "25 3 4 7 8");
    for (const char* cell : {"", "0", "26", "257", "4-1", "1-", "1-3 2", "1.5", "one"}) {
      QCOMPARE(read(cell), "wip.csv:2:C");
    }
  }

  void ages_needAUnit_andZeroIsNotMissing() {
    QCOMPARE(read_wip_cell("Hours since last op", "1,5").lots.at(0).idle_ms, 5'400'000);
    QCOMPARE(read_wip_cell("Hours since last op", "20 min").lots.at(0).idle_ms, 1'200'000);
    QCOMPARE(read_wip_cell("Idle", "1 d 1 h").lots.at(0).idle_ms, 90'000'000);
    QCOMPARE(read_wip_cell("Idle (h)", "0").lots.at(0).idle_ms, 1);
    QCOMPARE(read_wip_cell("Idle (h)", "").lots.at(0).idle_ms, 0);
    for (const char* cell : {"-1", "1e30", "soon", "#REF!"}) {
      QVERIFY2(read_wip_cell("Idle (h)", cell).error.contains("wip.csv:2:D"), cell);
    }
    QVERIFY(read_wip_cell("Idle", "20").error.contains("time unit"));
  }

  void dates_areInThePlantsZone_unlessTheyHaveTheirOwn() {
    constexpr std::int64_t kEightUtc = 1'800'000'000'000;
    const cli::WipSheetOptions east{
        .product = "P",
        .calendar = services::catalog::Calendar::with_offset(std::chrono::hours(1))};
    QCOMPARE(read_wip_cell("Last move", "15.01.2027 09:00", east).lots.at(0).last_step_utc_ms,
             kEightUtc);
    QCOMPARE(read_wip_cell("Last move", "2027-01-15T10:00+02:00", east).lots.at(0).last_step_utc_ms,
             kEightUtc);
    QCOMPARE(read_wip_cell("Last move", "2027-01-15", east).report.warnings.size(), 1U);
    QVERIFY(read_wip_cell("Last move", "2027-01-15 09:00").error.contains("time zone"));
    QVERIFY(read_wip_cell("Last move", "03/04/2027", east).error.contains("--date-order"));
  }

  void holdColumn_takesAReasonOrAFlag() {
    QCOMPARE(read_wip_cell("Hold", "No").lots.at(0).hold, "");
    QCOMPARE(read_wip_cell("Hold", "unknown").lots.at(0).hold, "unknown");
    QCOMPARE(read_wip_cell("Hold", "X").lots.at(0).hold, "on hold when it was imported");
    QVERIFY(read_wip_cell("Hold;Hold reason", "no;scratch").error.contains("contradicts"));
    QCOMPARE(read_wip_cell("Hours on hold", "12").lots.at(0).hold, "");
  }

  void aHoldInAnyColumn_isNeverLost() {
    QCOMPARE(read_wip_cell("Status", "Waiting").lots.at(0).hold, "");
    QCOMPARE(read_wip_cell("Status;Remarks", "On hold;scratch").lots.at(0).hold,
             "On hold: scratch");
    QCOMPARE(read_wip_cell("Lot state", "Running").lots.at(0).hold, "Running");
    QCOMPARE(read_wip_cell("Notes", "HOLD for SEM").lots.at(0).hold, "HOLD for SEM");
    QCOMPARE(read_wip_cell("Notes", "hold released").lots.at(0).hold, "");
    QVERIFY(read_wip_cell("Status", "Scrapped").error.contains("remove the row"));
    QVERIFY(read_wip_cell("Flag", "QA hold").error.contains("wip.csv:2:D"));
    QVERIFY(read_wip_cell("Eng. hold", "yes").error.contains("wip.csv:2:D"));
    QCOMPARE(read_wip_cell("Flag", "QA hold", {.columns = {"ignore=Flag"}, .product = "P"}).error,
             "");
  }

  void ids_areHyphenated_orRefusedWithTheirCell() {
    QCOMPARE(read_wip_cell("Box", "Box #3").lots.at(0).box, "Box-3");
    QVERIFY(read_wip_cell("Box", "3?").error.contains("wip.csv:2:D"));
  }

  void unknownHeadings_areReported_andCanBeMapped() {
    const std::string text = "Los;Schritt;Anzahl;Sperre\nA;3;2;Kratzer\n";
    QVERIFY(read_wip_text(text).error.contains("--column"));
    cli::WipSheetOptions options{.columns = {"lot=Los", "step-number=schritt", "wafers=Anzahl"},
                                 .product = "P"};
    const WipReading partly = read_wip_text(text, options);
    QCOMPARE(partly.lots.at(0).step, 3);
    QCOMPARE(partly.report.warnings.size(), 2U);
    QVERIFY(partly.report.warnings[0].contains("Sperre"));
    options.columns.emplace_back("hold=Sperre");
    QCOMPARE(read_wip_text(text, options).lots.at(0).hold, "Kratzer");
    options.columns.emplace_back("box=Kiste");
    QVERIFY(read_wip_text(text, options).error.contains("kiste"));
    QVERIFY(read_wip_cell("Step", "Etch").error.contains("choose one"));
    QCOMPARE(read_wip_cell("Step", "Etch", {.columns = {"op=Op"}, .product = "P"}).error, "");
  }

  void tooManyRows_areRefused() {
    std::string text = "Lot,Op,Slots\n";
    for (std::size_t i = 0; i < ImportLots::kMaxLots; ++i) text += fmt::format("L{},10,1\n", i);
    QCOMPARE(read_wip_text(text).lots.size(), ImportLots::kMaxLots);
    QVERIFY(read_wip_text(text + "X,10,1\n").error.contains("at most 500"));
  }

  void pilotLineSheet_loadsUnedited() {
    std::ifstream in(qgetenv("COHORT_TEST_DATA").toStdString() + "/pilot-line/wip.csv");
    if (!in) QSKIP("set COHORT_TEST_DATA to a folder with the pilot-line data (tests/README.md)");
    const WipReading reading = read_wip_text({std::istreambuf_iterator<char>(in), {}}, {});
    QCOMPARE(reading.lots.size(), 6U);
    QVERIFY(reading.report.warnings.empty() && reading.report.omissions.empty());
  }

  void connectedTool_getsTheBoxId_whichThenCannotChange() {
    namespace dispatch = services::dispatch;
    stations::PlantModel model = dispatch::manual_line::manual_model();
    model.stations[0].is_manual = false;
    dispatch::manual_line::ManualLine line(model);
    QCOMPARE(line.apply(ImportLots{read_wip_text("Lot,Op,Box,Slots\nA,10,B1,1 3\n").lots}), "ok");
    QCOMPARE(line.track_in("A", "WET-1", "10"), "ok");
    const dispatch::Order& order = line.book().orders.at(line.lot("A").order);
    const auto carrier = services::scheduling::request_of(line.book(), order, "key").carriers.at(0);
    QCOMPARE(carrier.id, "B1");
    QCOMPARE(carrier.wafers, 0b101U);
    QCOMPARE(line.apply(dispatch::LabelLot{"A", "B2"}), "lot-busy");
  }

  void boxAndWaferIds_leadToTheirLot_evenInTheArchive() {
    namespace dispatch = services::dispatch;
    namespace scheduling = services::scheduling;
    const QTemporaryDir folder;
    const auto archive =
        scheduling::LotArchiveFile::open(folder.filePath("lots.db").toStdString()).value();
    dispatch::manual_line::ManualLine line;
    const auto apply = [&](const dispatch::Command& command) {
      const std::string outcome = line.apply(command);
      archive->add(line.last.archived).value();
      return outcome == "ok";
    };
    const auto locate = [&](const char* name) {
      const auto found = scheduling::locate_lot(line.book(), archive.get(), name);
      return found ? fmt::format("{} {} {}", found->kind, found->lot, found->slot) : "unknown";
    };
    QVERIFY(apply(dispatch::KeepArchive{{2, 2, 1'000 * stations::kPlantHour}}));
    QVERIFY(apply(ImportLots{read_wip_text("Lot,Op,Box,Slots,Wafer IDs\n"
                                           "A,30,B1,2 5,K2 K5\nB,30,B2,1,\nC,30,B3,1,\n")
                                 .lots}));
    const dispatch::Wafer fifth = line.lot("A").wafers.back();
    QCOMPARE(locate("B1"), "carrier A 0");
    QVERIFY(apply(dispatch::SplitLot{"A", 1, "A-1", "test"}));
    QCOMPARE(locate("K5"), "wafer A-1 5");
    for (const char* lot : {"A-1", "B", "C"}) {
      line.now += stations::kPlantMinute;
      QVERIFY(apply(dispatch::CancelLot{lot, "test"}) && apply(dispatch::Tick{}));
    }
    QVERIFY(line.book().lot("A-1") == nullptr);
    QCOMPARE(locate("B2"), "unknown");
    for (int pass = 0; pass < 2; ++pass) {
      QCOMPARE(locate("K5"), "wafer A-1 5");
      QCOMPARE(scheduling::WaferNames(line.book(), archive.get(), line.lot("A")).of(fifth), "K5");
      while (archive->update_index().value()) continue;
    }
    QVERIFY(apply(dispatch::LabelLot{"A", "", "2=K5"}));
    QCOMPARE(locate("K5"), "wafer A 2");
    QCOMPARE(locate("K2"), "unknown");
  }
};

QTEST_GUILESS_MAIN(TstWipSheet)
#include "tst_wip_sheet.moc"
