// Conversion of a line's spreadsheets to a plant file, and updates of that file. The test of the
// published CMOS flow needs COHORT_TEST_DATA.
#include <QtTest>
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>

#include "program/paths.h"
#include "unit/stations/sheet_outcome.h"
#include "unit/table_files/sample_workbook.h"

namespace {

using namespace cohort;
using namespace cohort::test_sheets;

SheetFiles load_sheet_folder(const std::filesystem::path& folder) {
  SheetFiles files;
  for (const auto& entry : std::filesystem::directory_iterator(folder)) {
    std::ifstream in(entry.path(), std::ios::binary);
    files[entry.path().filename().string()].assign(std::istreambuf_iterator<char>(in), {});
  }
  return files;
}

SheetFiles example_sheets() {
  return load_sheet_folder(tests::source_path("deploy/config/diode-line"));
}

void replace_first(std::string& text, std::string_view from, std::string_view to) {
  text.replace(text.find(from), from.size(), to);
}

std::string worksheet_rows(const std::vector<Texts>& rows) {
  std::string xml;
  for (const Texts& row : rows) {
    xml += "<row>";
    for (const std::string& cell : row) xml += "<c t='inlineStr'><is><t>" + cell + "</t></is></c>";
    xml += "</row>";
  }
  return xml;
}

}  // namespace

class PlantSheetsTest : public QObject {
  Q_OBJECT

 private slots:
  void converts_the_example() {
    const SheetOutcome line = convert_files(example_sheets());
    VERIFY_CONVERTED(line);
    QCOMPARE(line.warnings, QString());
    QVERIFY(line.model.has_manual_transport && line.model.reviews_quality_holds);
    QVERIFY(std::ranges::all_of(line.model.stations, &stations::Station::is_manual));
    QCOMPARE(line.model.stations.size(), 14U);
    QCOMPARE(line.route().steps.size(), 24U);
    QCOMPARE(line.model.station("CLEAN-1")->family, line.model.station("CLEAN-2")->family);
    QCOMPARE(line.model.families[line.recipe(2).family].lots_most, 4U);
    QVERIFY(line.route().queue_limits.front() == (stations::QueueLimit{1, 2, 4 * 3'600'000}));
    QCOMPARE(line.spec(4).materials, Texts{"Resist"});
    QCOMPARE(line.spec(5).mask, "DIODE-ANODE");
    QVERIFY(line.spec(3).measures.at(0) ==
            (stations::PlannedMeasurement{{"thickness", "nm", 470, 530}, 500, 2, 3}));
    QVERIFY(!line.spec(24).measures.at(1).quantity.low_limit());
    QCOMPARE(line.model.products.at(0).weekly_lots, 3U);
    VERIFY_MENTIONS(line.notes, "wip.csv: not used here");
    VERIFY_MENTIONS(line.notes, "B 'Description': not used");
  }

  void converts_the_published_flow_unedited() {
    const std::filesystem::path folder = qgetenv("COHORT_TEST_DATA").toStdString() + "/pilot-line";
    if (!std::filesystem::exists(folder)) {
      QSKIP("set COHORT_TEST_DATA to a folder with pilot-line (tests/README.md)");
    }
    const SheetOutcome line = convert_files(load_sheet_folder(folder));
    VERIFY_CONVERTED(line);
    QCOMPARE(line.warnings, QString());
    QVERIFY(!line.notes.contains("becomes"));
    QCOMPARE(line.model.stations.size(), 36U);
    QCOMPARE(line.model.recipes.size(), 78U);
    QCOMPARE(line.route().steps.size(), 243U);
    std::size_t measurements = 0;
    std::size_t masks = 0;
    for (std::uint16_t step = 1; step <= 243; ++step) {
      QCOMPARE(std::string(line.route().operation_at(step)), std::to_string(10 * step));
      QVERIFY(!line.spec(step).instructions.empty() && !line.spec(step).module.empty());
      measurements += line.spec(step).measures.size();
      masks += line.spec(step).mask.empty() ? 0U : 1U;
    }
    QCOMPARE(measurements, 42U);
    QCOMPARE(masks, 20U);
  }

  void reads_a_run_sheet_with_its_limits() {
    const SheetOutcome line =
        convert_files({{"MOS cap.csv",
                        "Run sheet, revision 3\n\n"
                        "Operation,Step,Equipment,Minutes,Check,Spec\n"
                        ",GATE STACK,,,,\n"
                        "Clean,10,WB 1 or WB 2,30,,\n"
                        "Oxidize,20,4 inch tube,120,Oxide thickness,25 ± 10% \n"
                        ",,,,Haze,pass/fail\n"
                        ",,,,Particles @ edge,< 5\n"
                        "Rinse,30,wb 2,5,Resistivity (MΩ cm),15-18.2\n"
                        "Total,,,155,,\n"}});
    VERIFY_CONVERTED(line);
    QCOMPARE(line.route().name, "MOS-cap");
    QCOMPARE(line.route().operations, (Texts{"10", "20", "30"}));
    QCOMPARE(line.spec(3).module, "GATE STACK");
    QCOMPARE(line.spec(2).instructions, "Oxidize\nTool: 4 inch tube\nStep time: 120 minutes");
    QCOMPARE(line.recipe(2).name, "T4-inch-tube.20");
    QCOMPARE(line.recipe(2).process_ms, 120 * 60'000);
    QCOMPARE(line.recipe(1).qualified_tools, Texts{});
    QCOMPARE(line.recipe(3).qualified_tools, Texts{"WB-2"});
    const auto& measures = line.spec(2).measures;
    QCOMPARE(measures.size(), 3U);
    QVERIFY(measures[0].quantity == (stations::Measurement{"Oxide thickness", "", 22.5, 27.5}));
    QVERIFY(measures[1].quantity.is_pass_fail());
    QCOMPARE(measures[2].quantity.name, "Particles edge");
    QVERIFY(measures[2].quantity.high == 5 && !measures[2].quantity.low_limit());
    QVERIFY(line.spec(3).measures.at(0).quantity ==
            (stations::Measurement{"Resistivity", "MΩ cm", 15, 18.2}));
    VERIFY_MENTIONS(line.notes, "'4 inch tube' is not a valid name, and becomes T4-inch-tube");
    VERIFY_MENTIONS(line.notes, "no recipe");
    VERIFY_MENTIONS(line.notes, "there is no tool sheet");
  }

  void maps_foreign_headings_with_options() {
    const SheetFiles files{{"Ablauf.csv",
                            "Nr;Anlage;Dauer;Temperatur;Liegezeit;Kommentar\n"
                            "20;Ofen Süd;1,5;950;0,5;x\n30;;0,25;;;\n10;Becken;0,5;;;\n"}};
    VERIFY_MENTIONS(convert_files(files).errors, "--column 'routes.Tool=HEADING'");
    SheetOptions options{.columns = {"routes.Tool=Anlage", "routes.Time=dauer",
                                     "routes.Instructions=Temperatur", "routes.Sequence=Nr",
                                     "routes.max-wait-before=Liegezeit"}};
    const QString errors = convert_files(files, options).errors;
    VERIFY_MENTIONS(errors, "Ablauf.csv:2:E: MaxWaitBefore has no known unit of time; add --unit");
    VERIFY_MENTIONS(errors, "Ablauf.csv:3:B: the operation has no tool");
    options.units = {"routes.Time=h", "routes.MaxWaitBefore=h"};
    options.fill_down = {"routes.Tool"};
    options.defaults = {"routes.Route=Main"};
    const SheetOutcome line = convert_files(files, options);
    VERIFY_CONVERTED(line);
    QCOMPARE(line.route().name, "Main");
    QCOMPARE(line.route().operations, (Texts{"10", "20", "30"}));
    QCOMPARE(line.recipe(2).process_ms, 90 * 60'000);
    QCOMPARE(line.recipe(3).name, "Ofen-Sued.30");
    QCOMPARE(line.spec(2).instructions,
             "Tool: Ofen Süd\nTemperatur: 950\nKommentar: x\nStep time: 1,5 h");
    QVERIFY(line.route().queue_limits.at(0) == (stations::QueueLimit{1, 2, 30 * 60'000}));
    VERIFY_MENTIONS(line.warnings, "column 'Kommentar' is not understood");
  }

  void reads_several_routes_and_tool_groups() {
    const SheetOutcome line = convert_files(
        {{"a.csv",
          "Equipment ID,Family,Qty,Lots per "
          "batch\nTUBE,Furnace,2,4\nRTP,Furnace,,1\nSEM,,,\nTotal,,4,\n"},
         {"b.csv",
          "Flow,Op,Tool,Recipe,Time,Max wait since,Max wait before (h)\n,,,,min,,\n"
          "A,010,Furnace,OX,30,,\n,020,SEM,CD,0:10:00,,\na,030,TUBE,SINTER,1 h,10,2\n"
          "B,010,sem,CD,,,\n"},
         {"c.csv", "Flow,Op,Parameter,Nominal,Tol,Unit\nA,20,cd,1,0.1,um\n,,angle,90,2,deg\n"}});
    VERIFY_CONVERTED(line);
    QCOMPARE(line.model.stations.size(), 4U);
    QCOMPARE(line.model.routes.size(), 2U);
    QCOMPARE(line.model.products.size(), 2U);
    QCOMPARE(line.model.recipes.size(), 3U);
    QCOMPARE(line.recipe(1).max_batch_lots, 1);
    QCOMPARE(line.recipe(2).process_ms, 10 * 60'000);
    QCOMPARE(line.recipe(3).qualified_tools, (Texts{"TUBE-1", "TUBE-2"}));
    QVERIFY(line.route().queue_limits.at(0) == (stations::QueueLimit{1, 3, 2 * 3'600'000}));
    QCOMPARE(line.spec(2).measures.at(1).quantity.high, 92.0);
  }

  void reads_a_workbook() {
    const table::SampleWorkbook book{worksheet_rows(
        {{"Tool", "Op", "Recipe", "Instructions"}, {"WB", "1", "DIP", "Say \"when\"\nC:\\x"}})};
    const SheetOutcome line = convert_files({{"line.xlsx", book.bytes()}});
    VERIFY_CONVERTED(line);
    QCOMPARE(line.spec(1).instructions, "Say \"when\"\nC:\\x");
    VERIFY_MENTIONS(line.warnings, "line.xlsx[Cover]: not used");
    VERIFY_MENTIONS(line.warnings, "no process time for DIP");
  }

  void splits_a_recipe_with_two_tools_or_times() {
    const SheetOutcome line = convert_files({{"routes.csv",
                                              "Op,Tool,Recipe,Time (min)\n1,A,DRY,5\n2,B,DRY,5\n"
                                              "3,F,BAKE,30\n4,F,BAKE,90\n5,A,DRY,5\n"}});
    VERIFY_CONVERTED(line);
    Texts names;
    for (std::uint16_t step = 1; step <= 5; ++step) names.push_back(line.recipe(step).name);
    QCOMPARE(names, (Texts{"DRY.A", "DRY.B", "BAKE.30min", "BAKE.90min", "DRY.A"}));
    VERIFY_MENTIONS(line.warnings, "routes.csv:3:C: recipe DRY has other tools");
    VERIFY_MENTIONS(line.warnings, "routes.csv:5:C: recipe BAKE has another time");
  }

  void rejects_data() {
    QTest::addColumn<QString>("routes");
    QTest::addColumn<QString>("error");
    QTest::newRow("label twice") << "Op,Tool\n1,A\n1,A\n" << "routes.csv:3:A: route main already";
    QTest::newRow("no label") << "Op,Tool\n,A\n2,B\n"
                              << "routes.csv:2:A: the operation has no label";
    QTest::newRow("formula") << "Op,Tool\n1,#REF!\n" << "routes.csv:2:B: the spreadsheet's formula";
    QTest::newRow("shifted") << "Op,Tool,Details\n1,A,wash, dry\n"
                             << "routes.csv:2:D: the row has more";
    QTest::newRow("same name") << "Op,Tool,Recipe\n1,A,a b\n2,A,a/b\n" << "both become a-b";
    QTest::newRow("clock") << "Op,Tool,Max wait\n1,A,\n2,A,1:30\n"
                           << "routes.csv:3:C: '1:30' is not a clear";
    QTest::newRow("limits") << "Op,Tool,Parameter,Min,Max\n1,A,x,5,4\n"
                            << "routes.csv:2:D: the lower";
    QTest::newRow("units") << "Op,Tool,Parameter,Min,Max\n1,A,x,5 nm,6 um\n" << "'nm' and 'um'";
    QTest::newRow("two limits") << "Op,Tool,Parameter,Spec\n1,A,x,100 (90-110)\n"
                                << "routes.csv:2:D: ";
    QTest::newRow("unused limits") << "Op,Tool,Check,Spec,Kunde\n1,A,cd,1-3,2 +/- 1\n"
                                   << "--column 'routes.Spec=Kunde'";
    QTest::newRow("unused numbers") << "Op,Tool,Check,UG,OG\n1,A,cd,1,3\n"
                                    << "--column 'routes.LSL=UG'";
    QTest::newRow("material") << "Op,Tool,Material\n1,A,a=b\n" << "routes.csv:2:C: materials";
    QTest::newRow("zero wait") << "Op,Tool,Max wait (h)\n1,A,\n2,A,0\n"
                               << "routes.csv:3:C: a queue";
    QTest::newRow("empty") << "Op,Tool\n" << "no operations";
  }
  void rejects() {
    QFETCH(QString, routes);
    QFETCH(QString, error);
    const SheetOutcome line = convert_files({{"routes.csv", routes.toStdString()}});
    QVERIFY(!line.is_ok);
    VERIFY_MENTIONS(line.errors, error);
  }

  void rejects_references_and_options_that_match_nothing() {
    SheetFiles files = example_sheets();
    VERIFY_MENTIONS(convert_files(files, {.columns = {"routes.Mask=Maske"}}).errors,
                    "selects no column");
    VERIFY_MENTIONS(convert_files(files, {.columns = {"routes.Maks=Mask"}}).errors,
                    "unknown column");
    VERIFY_MENTIONS(convert_files(files, {.sheets = {"routes=flow"}}).errors, "no such sheet");
    files["routes old.csv"] = files["routes.csv"];
    VERIFY_MENTIONS(convert_files(files).errors, "route Diode is also in");
    const SheetOptions newest{.sheets = {"routes=routes.csv"}};
    VERIFY_CONVERTED(convert_files(files, newest));
    replace_first(files["measurements.csv"], "\n30,", "\n35,");
    VERIFY_MENTIONS(convert_files(files, newest).errors, "measurements.csv:2:A: operation '35'");
    replace_first(files["routes.csv"], "ELLIPSO", "ELIPSO");
    VERIFY_MENTIONS(convert_files(files, newest).errors, "routes.csv:4:D: tool 'ELIPSO'");
  }

  void update_changes_only_what_the_sheets_own() {
    SheetFiles files = example_sheets();
    std::string text = convert_files(files).text;
    replace_first(text, "[fab]\n",
                  "[[sites]]\nnumber = 2\nname = \"beta\"\naddress = \"127.0.0.1\"\nport = 7402\n\n"
                  "[people]\nsession_minutes = 60 # [[stations]]\n\n[fab]\n");
    replace_first(text, "\"scheduling\", sites = [1]", "\"scheduling\", sites = [1, 2]");
    replace_first(
        text, "family = \"COATER\"\nmanual = true\n",
        "family = 'COATER' # ours\n# Connected in May.\naddress = \"10.0.0.9\"\nport = 5000\n"
        "profile = \"coater.toml\"\n");
    replace_first(
        text, "max_lots = 4\n",
        "max_lots = 4\n[[fab.families.pm]]\nname = \"tube\"\nevery_hours = 500\nminutes = 60\n");
    text += "\n[[fab.recipes]]\nname = \"OWN\"\nfamily = \"STRIP\"\nminutes = 5\n# The end.\n";
    const SheetOutcome same = convert_files(files, {}, text);
    VERIFY_CONVERTED(same);
    QCOMPARE(same.changes, Texts{});
    replace_first(text, "'COATER'", "\"COATER\"");
    QCOMPARE(same.text, text);

    replace_first(files["routes.csv"], "Diode,240", "Diode,235,Test,SEM,CD,Look.,10,,,\nDiode,240");
    replace_first(files["routes.csv"], "20 min.,70", "20 min.,75");
    files["tools.csv"] += "SEM,,Basement,1\n";
    const SheetOutcome edited = convert_files(files, {}, text);
    VERIFY_CONVERTED(edited);
    QCOMPARE(edited.route().operation_at(24), "235");
    QCOMPARE(edited.recipe(23).process_ms, 75 * 60'000);
    QVERIFY(!edited.model.station("COATER")->is_manual && edited.model.station("SEM")->is_manual);
    VERIFY_MENTIONS(join_messages(edited.changes), "SINTER");
    // Undoing the edit restores the file, byte for byte.
    QCOMPARE(convert_files(example_sheets(), {}, edited.text, true).text, text);
  }

  void update_keeps_old_recipes_and_tools_for_lots_in_wip() {
    const std::string first =
        convert_files({{"routes.csv", "Op,Tool,Recipe\n1,A/B,WET\n2,C,OLD\n3,D,DRY\n"}}).text;
    const SheetFiles files{{"routes.csv", "Op,Tool,Recipe\n1,A,WET\n2,D/C,NEW\n3,D,DRY\n"}};
    const SheetOutcome kept = convert_files(files, {}, first);
    VERIFY_CONVERTED(kept);
    QVERIFY(kept.model.station("B") != nullptr);
    QCOMPARE(kept.recipe(1).qualified_tools, Texts{"A"});
    const auto old = std::ranges::find(kept.model.recipes, "OLD", &stations::Recipe::name);
    QVERIFY(old != kept.model.recipes.end());
    QCOMPARE(old->qualified_tools, Texts{"C"});
    QCOMPARE(old->family, kept.model.station("C")->family);
    VERIFY_MENTIONS(kept.warnings, "--prune");
    QCOMPARE(convert_files(files, {}, kept.text).text, kept.text);

    const SheetOutcome pruned = convert_files(files, {}, kept.text, true);
    VERIFY_CONVERTED(pruned);
    QVERIFY(pruned.model.station("B") == nullptr);
    QCOMPARE(pruned.model.recipes.size(), 3U);
    QCOMPARE(pruned.model.families.size(), 2U);
  }

  void update_leaves_unmarked_tables_and_foreign_files_alone() {
    const SheetFiles files{{"routes.csv", "Op,Tool,Recipe,Time (min)\n1,A,WET,5\n"}};
    std::string text = convert_files(files).text;
    replace_first(text, "[[fab.recipes]]  # from the sheets", "[[fab.recipes]]");
    replace_first(text, "minutes = 5", "minutes = 7");
    const SheetOutcome line = convert_files(files, {}, text);
    QCOMPARE(line.text, text);
    VERIFY_MENTIONS(line.warnings, "WET is not updated");
    VERIFY_MENTIONS(convert_files(files, {}, "[plant]\n").errors, "not written from sheets");
    VERIFY_MENTIONS(convert_files(files, {}, text + "oops").errors, "until its errors are fixed");
  }

  void update_reuses_the_last_options() {
    const SheetFiles files{{"routes.csv", "Op,Anlage,Rezept,Jo's Text\n1,A,WET,x\n"}};
    const SheetOutcome first = convert_files(
        files, {.columns = {"routes.Tool=Anlage", "routes.Mask=Rezept", "routes.Title=Jo's Text"}});
    QCOMPARE(convert_files(files, {}, first.text).text, first.text);
    const SheetOutcome line =
        convert_files(files, {.columns = {"routes.Recipe=Rezept"}}, first.text);
    VERIFY_CONVERTED(line);
    QCOMPARE(line.recipe(1).name, "WET");
    QCOMPARE(line.spec(1).mask, "");
    QCOMPARE(line.spec(1).instructions, "x");
    services::sheets::ConversionLog log;
    QVERIFY(!convert_sheets(files, {},
                            {.path = "/line.toml",
                             .plant_name = "line",
                             .old_text = line.text,
                             .forgets_options = true},
                            log));
  }

  void update_keeps_the_route_name_of_a_renamed_sheet() {
    const std::string rows = "Op,Tool\n1,A\n";
    const std::string first = convert_files({{"rev A.csv", rows}}).text;
    QCOMPARE(convert_files({{"rev B.csv", rows}}, {}, first).text, first);
  }

  void infers_compound_headings_and_skips_the_footer() {
    const SheetOutcome line = convert_files(
        {{"flow.csv",
          "Product:,PS-200,Tool set:,Bay 2\n"
          "Step #,Process Step,Primary tool,Recipe / Program,Est. time [h],Check,Target / "
          "Spec,Temp (C),Comments\n"
          "Module 1,,,,,,,,\n"
          "10,Oxidize,Furnace 2,WET 1000,3,,,1000,Flats up\n"
          "20,Measure,F50,SiO2,0.5,Oxide,500 ± 25 nm,,5 days\n"
          "Approved:,J. Ortiz,Date: 12 March,,,,,,\nUncontrolled when printed,,,,,,,,\n"}});
    VERIFY_CONVERTED(line);
    QCOMPARE(line.warnings, QString());
    QCOMPARE(line.route().steps.size(), 2U);
    QCOMPARE(line.recipe(1).name, "WET-1000");
    QCOMPARE(line.recipe(1).process_ms, 3 * 3'600'000);
    QCOMPARE(line.spec(1).instructions, "Oxidize\nFlats up\nTemp (C): 1000\nStep time: 3 h");
    QCOMPARE(line.spec(2).instructions, "Measure\n5 days\nStep time: 0.5 h");
    QVERIFY(line.spec(2).measures.at(0).quantity ==
            (stations::Measurement{"Oxide", "nm", 475, 525}));
    VERIFY_MENTIONS(line.inferences, "'Target / Spec' as Spec");
    VERIFY_MENTIONS(line.notes, "rows 6, 7: not used (below the last operation)");
  }

  void labels_the_steps_below_a_merged_label() {
    const SheetOutcome line = convert_files(
        {{"flow.csv",
          "Op,Area,Tool\n,LITHO,\n10,a,Coater\n,a,Aligner\n20,b,RIE\nNotes:,1. PPE,\n,2. Log,\n"}});
    VERIFY_CONVERTED(line);
    QCOMPARE(line.route().operations, (Texts{"10", "10-2", "20"}));
    QCOMPARE(line.spec(3).module, "LITHO");
    VERIFY_MENTIONS(line.warnings, "flow.csv:4:A: the operation has no label, so it becomes 10-2");
    VERIFY_MENTIONS(line.notes, "rows 6, 7: not used");
  }

  void tells_a_control_plan_and_a_mask_list_from_a_route() {
    const SheetOutcome line =
        convert_files({{"a.csv", "Step,Tool,Minutes\n10,SEM,5\n"},
                       {"b.csv", "Step,Tool,Characteristic,Min,Max\n10,SEM,cd,1,2\n"},
                       {"c.csv", "Mask,Layer name,Exposure tool\nM1,Mesa,MA6\n"}});
    VERIFY_CONVERTED(line);
    QCOMPARE(line.model.routes.size(), 1U);
    QCOMPARE(line.spec(1).measures.size(), 1U);
  }

  void plant_without_an_edition_infers_columns_from_their_cells() {
    const SheetOutcome line =
        convert_files({{"flow.csv",
                        "Lfd,Was,Tool,Dauer,Wert,Soll\n"
                        "1,Clean,WB,1 h 30 min,,\n2,Oxidize,TUBE,2 h,Tox,90-110 nm\n"}},
                      {}, without_edition(convert_files({{"flow.csv", "Tool\nWB\n"}}).text));
    VERIFY_CONVERTED(line);
    QCOMPARE(line.route().operations, (Texts{"1", "2"}));
    QCOMPARE(line.spec(1).instructions, "Clean");
    QCOMPARE(line.recipe(1).process_ms, 90 * 60'000);
    QVERIFY(line.spec(2).measures.at(0).quantity == (stations::Measurement{"Tox", "nm", 90, 110}));
  }

  void reads_limits_in_words_data() {
    QTest::addColumn<QString>("cell");
    QTest::addColumn<QString>("measurements");
    const auto add = [](const char* cell, const char* measurements) {
      QTest::newRow(cell) << cell << measurements;
    };
    add("90nm-110nm", "Etch 90 110 nm;");
    add("Tox = 25 ± 2 nm; n 1.4 to 1.5", "Tox 23 27 nm;n 1.4 1.5 ;");
    add("Rs 45-55, TTV < 3 um", "Rs 45 55 ;TTV -inf 3 um;");
    add("2 ± 5% um", "Etch 1.9 2.1 um;");
    add("8e15 ± 10% cm-3", "Etch 7.2e+15 8.8e+15 cm-3;");
    add("500 nm ± 10 % of target", "Etch 450 550 nm;");
    add("45 ± 5 %RH", "Etch 40 50 %RH;");
    add("Overlay ±0.25 um", "Overlay -0.25 0.25 um;");
    add("Uniformity ±3%", "Uniformity -3 3 %;");
    add("120 +10/-5 um", "Etch 115 130 um;");
    add("Depth 2 um -0.1 +0.3", "Depth 1.9 2.3 um;");
    add("-0.5 to +0.5 V", "Etch -0.5 0.5 V;");
    add("record", "Etch -inf inf ;");
    add("0.5 um max", "Etch -inf 0.5 um;");
    add("Yield at least 80 %", "Yield 80 inf %;");
    add("≤ 20 adders @ 0.2 um", "Etch -inf 20 adders;");
    add("Leakage < 1e-9 A", "Leakage -inf 1e-09 A;");
    add("-0.8 to -0.6 V", "Etch -0.8 -0.6 V;");
    add("No defects > 5 um", "No defects > 5 um 1 1 pass/fail;");
  }
  void reads_limits_in_words() {
    QFETCH(QString, cell);
    const SheetOutcome line =
        convert_files({{"flow.csv", "Op,Title,Tool,Acceptance criteria\n1,Etch,A,\"" +
                                        cell.toStdString() + "\"\n"}});
    VERIFY_CONVERTED(line);
    QString found;
    for (const stations::PlannedMeasurement& planned : line.spec(1).measures) {
      const stations::Measurement& each = planned.quantity;
      found += QString("%1 %2 %3 %4;")
                   .arg(each.name.c_str(), each.low_limit() ? QString::number(each.low) : "-inf",
                        each.high_limit() ? QString::number(each.high) : "inf", each.unit.c_str());
    }
    QTEST(found, "measurements");
  }

  void refuses_an_oversized_sheet() {
    const auto errors_for = [](const QString& row, int count) {
      const std::string text = "Op,Tool,Instructions\n" + row.repeated(count).toStdString();
      return convert_files({{"routes.csv", text}}).errors;
    };
    QCOMPARE(errors_for("1,A,x\n", 200'001), "routes.csv: a sheet can have at most 200000 rows\n");
    QCOMPARE(errors_for("1,A," + QString(34'000, 'x') + "\n", 1'000),
             "routes.csv: a sheet can have at most 32 MiB of text\n");
  }

  void finds_rules_in_the_instructions() {
    const SheetOutcome line = convert_files(
        {{"flow.csv",
          "Op,Tool,Instructions,Spec\n1,A,Map 5 sites,Tox < 9\n2,B,Coat within 2 h,\n"}});
    VERIFY_CONVERTED(line);
    QCOMPARE(int{line.spec(1).measures.at(0).sites}, 5);
    VERIFY_MENTIONS(line.warnings, "not enforced");
  }

  void reads_two_header_rows_and_an_untidy_route() {
    const SheetOutcome line = convert_files(
        {{"Equipment.csv", "Tool ID,Tool name\nF-01,Oxide furnace\nM-01,Ellipsometer\n"},
         {"flow.csv",
          "No.,Step,Equipment,Time,Measurement,Spec,,Sampling\n,,,,,Min,Max,\n"
          "1,Front end,,,,,,\n1.1,Pick wafers,-,5,,,,\n1.2,Grow oxide,Oxide furnace,overnight,,,,\n"
          "1.3,Measure it,Ellipsometer,10,Tox,9,11,2 wafers x 5 pts\n1.4,Implant,Vendor,,,,,\n"}});
    VERIFY_CONVERTED(line);
    QCOMPARE(line.route().operations, (Texts{"1.1", "1.2", "1.3", "1.4"}));
    QCOMPARE(line.spec(1).module, "Front end");
    QCOMPARE(line.model.stations.size(), 4U);
    QVERIFY(line.model.station("Oxide-furnace") != nullptr &&
            line.model.station("Manual") != nullptr);
    QVERIFY(line.spec(3).measures.at(0) ==
            (stations::PlannedMeasurement{{"Tox", "", 9, 11}, std::nullopt, 2, 5}));
    for (const char* text : {"Minutes are assumed", "'overnight'", "'Vendor'", "row 4: no tool"}) {
      VERIFY_MENTIONS(line.warnings, text);
    }
  }
};

QTEST_GUILESS_MAIN(PlantSheetsTest)
#include "tst_plant_sheets.moc"
