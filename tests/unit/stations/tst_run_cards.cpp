// Run cards convert as laboratories write them.
#include <QtTest>
#include <algorithm>

#include "stations/model/step_matching.h"
#include "unit/stations/sheet_outcome.h"

using namespace cohort;
using namespace cohort::test_sheets;

class RunCardsTest : public QObject {
  Q_OBJECT

 private slots:
  void operator_sees_every_setting() {
    const SheetOutcome line = convert_files(
        {{"flow.csv",
          "Step,Tool,Description,Recipe,Temperature,Focus,Time\n,,,,°C,um,s\n"
          "1,HOTPLATE,Soft bake,N2/vacuum,105,,75\n2,ALIGNER,Expose,,,-0.2,until clear\n"}});
    VERIFY_CONVERTED(line);
    QCOMPARE(line.spec(1).instructions,
             "Soft bake\nN2/vacuum\nTemperature: 105 °C\nStep time: 75 s");
    QCOMPARE(line.spec(2).instructions, "Expose\nFocus: -0.2 um\nStep time: until clear");
    VERIFY_MENTIONS(line.warnings, "column 'Focus' is not understood, so it is only shown");
  }

  void time_is_content_but_not_identity() {
    const SheetOutcome before = convert_files({{"routes.csv", "Op,Tool,Minutes\n1,A,5\n2,A,9\n"}});
    const SheetOutcome after = convert_files({{"routes.csv", "Op,Tool,Minutes\n1,A,9\n2,A,7\n"}});
    QVERIFY(stations::match_steps(before.model, before.route(), after.model, after.route()) ==
            stations::same_steps(before.route()));
    QCOMPARE(before.spec(1).instructions, "Step time: 5 minutes");
  }

  void numbers_may_restart_in_each_module() {
    const std::string routes =
        "Module,Step,Tool,Max wait since,Max wait before (h)\nLitho,1,A,,\n,2,B,,\nWet "
        "etch,1,C,,\n,2,C,,\n,3,D,1,4\nLitho,1,A,,\n";
    const SheetOutcome line = convert_files(
        {{"routes.csv", routes},
         {"limits.csv", "Module,Op,Parameter,Max\nWet etch,2,Depth,5\n,Litho-2.1,CD,1\n"}});
    VERIFY_CONVERTED(line);
    QCOMPARE(line.route().operations,
             (Texts{"Litho.1", "Litho.2", "Wet-etch.1", "Wet-etch.2", "Wet-etch.3", "Litho-2.1"}));
    QVERIFY(line.route().queue_limits.at(0) == (stations::QueueLimit{3, 5, 4 * 3'600'000}));
    QCOMPARE(line.spec(4).measures.at(0).quantity.name, "Depth");
    QCOMPARE(line.spec(6).measures.at(0).quantity.name, "CD");
    VERIFY_MENTIONS(convert_files({{"routes.csv", routes},
                                   {"limits.csv", "Module,Op,Parameter,Max\nLitho,1,CD,1\n"}})
                        .errors,
                    "write MODULE.1");
    VERIFY_MENTIONS(convert_files({{"routes.csv", routes + ",1,B,,\n"}}).errors,
                    "already has an operation 1");
    // A label that is repeated in the middle of a module is a typing mistake.
    VERIFY_MENTIONS(
        convert_files({{"routes.csv", "Module,Step,Tool\nM,10,A\nN,20,B\nN,10,C\n"}}).errors,
        "already has an operation 10");
  }

  void equal_steps_of_different_routes_share_a_load() {
    const SheetOutcome line = convert_files(
        {{"routes.csv",
          "Route,Step,Tool,Title\nFlow,10,TUBE,Dry oxide\nMonitor,10,TUBE,Dry oxide\n"},
         {"tools.csv", "Tool,Max lots\nTUBE,4\n"}});
    VERIFY_CONVERTED(line);
    QVERIFY(line.recipe(1).mixes_products);
    QCOMPARE(line.model.recipes.size(), 1U);
  }

  void names_may_be_in_any_script() {
    const SheetOutcome line =
        convert_files({{"routes.csv",
                        "Product,Step,Tool,Recipe\n二极管,1,光刻机,曝光\n二极管,2,Печь 1 / Печь "
                        "2,\n二极管,3,ASML 5500/100D,\n"},
                       {"limits.csv", "Product,Op,Parameter,Max\n二极管,2,膜厚,5\n"}});
    VERIFY_CONVERTED(line);
    QCOMPARE(line.model.products.at(0).name, "er-ji-guan");
    Texts tools;
    for (const stations::Station& station : line.model.stations) tools.push_back(station.name);
    std::ranges::sort(tools);
    QCOMPARE(tools, (Texts{"ASML-5500-100D", "Pec-1", "Pec-2", "guang-ke-ji"}));
    QCOMPARE(line.spec(1).instructions, "Tool: 光刻机\n曝光");
    QCOMPARE(line.spec(2).measures.at(0).quantity.name, "膜厚");
    VERIFY_MENTIONS(convert_files({{"routes.csv", "Step,Tool\n1,炉\n2,路\n"}}).errors,
                    "would both be spelled lu");
  }

  void brackets_do_not_separate_tools() {
    const SheetOutcome line =
        convert_files({{"routes.csv", "Step,Tool\n1,\"Bench (SC-1, SC-2) / B\",-\n"}},
                      {.unclear = {"routes.Tool=alternatives"}});
    VERIFY_CONVERTED(line);
    QCOMPARE(line.model.stations.size(), 2U);
    VERIFY_MENTIONS(line.notes, "tool 'Bench (SC-1, SC-2)' is not a valid name");
  }

  void description_of_a_tool_is_not_a_list() {
    const SheetFiles files{
        {"routes.csv",
         "Op,Title,Tool,Minutes\n1,Mold,Hot or cold press,5\n2,Bake,\"Oven, 120 °C\",5\n"
         "3,Rinse,WB 1 or WB 2,5\n4,Clean,SC-1/SC-2,5\n5,Dry,Spin dryer,5\n"}};
    const SheetOutcome line = convert_files(files);
    VERIFY_CONVERTED(line);
    QCOMPARE(line.recipe(1).name, "Hot-or-cold-press.1");
    QCOMPARE(line.model.stations.size(), 7U);
    QCOMPARE(line.spec(2).instructions, "Bake\nTool: Oven, 120 °C\nStep time: 5 minutes");
    QCOMPARE(line.spec(5).instructions, "Dry\nStep time: 5 minutes");
    VERIFY_MENTIONS(line.warnings,
                    "'Oven, 120 °C' is read as one tool; confirm this with --unclear");
    VERIFY_MENTIONS(line.warnings, "'SC-1/SC-2' is read as alternative tools");
    for (const auto& [reading, tools] :
         {std::pair("routes.Tool=one", 5U), {"routes.Tool=alternatives", 9U}}) {
      const SheetOutcome settled = convert_files(files, {.unclear = {reading}});
      QCOMPARE(settled.warnings, QString());
      QCOMPARE(settled.model.stations.size(), tools);
      QCOMPARE(convert_files(files, {}, settled.text).text, settled.text);
    }
    VERIFY_MENTIONS(convert_files(files, {.unclear = {"routes.Tool=warn"}}).errors, "is invalid");
  }

  void listed_tools_are_alternatives() {
    const SheetOutcome line = convert_files(
        {{"routes.csv", "Op,Tool,Minutes\n1,Tube / RTP,5\n"}, {"tools.csv", "Tool\nTube\nRTP\n"}});
    VERIFY_CONVERTED(line);
    QCOMPARE(line.warnings, QString());
    QCOMPARE(line.model.families.size(), 1U);
  }

  void unknown_columns_are_shown_until_one_option_names_them() {
    const SheetFiles files{{"routes.csv",
                            "Folge,Was,Tool,Dauer,\"Ofen, innen\",Soll\nOP10,Clean,WB,5 min,,\n"
                            "OP20,Oxidize,TUBE,1-2 h,900-950 °C,Tox 90-110 nm\n"}};
    const SheetOutcome shown = convert_files(files);
    VERIFY_CONVERTED(shown);
    QCOMPARE(shown.spec(1).instructions, "Folge: OP10\nWas: Clean\nDauer: 5 min");
    QVERIFY(shown.spec(2).measures.empty());
    VERIFY_MENTIONS(shown.warnings, "routes.csv:3:F: 'Tox 90-110 nm' looks like a limit");
    VERIFY_MENTIONS(shown.warnings, "--column 'routes.Instructions=Folge,Instructions=Was,");
    const SheetOutcome line = convert_files(
        files,
        {.columns = {"routes.Op=Folge,Title=Was, Time=Dauer,Instructions=Ofen, innen,Spec=Soll"}});
    VERIFY_CONVERTED(line);
    QCOMPARE(line.warnings, QString());
    QCOMPARE(line.route().operations, (Texts{"OP10", "OP20"}));
    QCOMPARE(line.spec(2).instructions, "Oxidize\nOfen, innen: 900-950 °C\nStep time: 1-2 h");
    QVERIFY(line.spec(2).measures.at(0).quantity == (stations::Measurement{"Tox", "nm", 90, 110}));
    // A later option replaces only its own part of the recorded one.
    const SheetOutcome later =
        convert_files(files, {.columns = {"routes.Instructions=Soll"}}, line.text);
    QCOMPARE(later.route().operations, line.route().operations);
    QVERIFY(later.spec(2).measures.empty());
  }

  void settings_do_not_become_measurements() {
    for (const char* column :
         {"Parameter\n1,A,O2 50 sccm", "Parameter\n1,A,950 °C", "Key parameter\n1,A,Dose",
          "Pressure range\n1,A,5-10 mTorr", "Max power\n1,A,300", "Quality check\n1,A,No haze"}) {
      const SheetOutcome line = convert_files({{"routes.csv", std::string("Op,Tool,") + column}});
      VERIFY_CONVERTED(line);
      QVERIFY2(line.spec(1).measures.empty() && line.spec(1).instructions.contains(": "), column);
    }
    QCOMPARE(convert_files({{"routes.csv", "Op,Tool,Parameter,Max\n1,A,Leak at 5 V,2\n"}})
                 .spec(1)
                 .measures.at(0)
                 .quantity.name,
             "Leak at 5 V");
  }

  void row_without_a_label_or_tool_can_be_a_step() {
    const SheetOutcome line = convert_files(
        {{"routes.csv",
          "Check,Tool,Spec (proposed)\nDepth,A,1-2 um\nWidth,,3-4 um\nHaze (edge),-,Clear\n"}});
    VERIFY_CONVERTED(line);
    QCOMPARE(line.route().steps.size(), 2U);
    QCOMPARE(line.spec(1).measures.at(1).quantity.unit, "um");
    QCOMPARE(line.spec(2).instructions, "Spec: Clear\nMeasure: Haze (edge)");
  }

  void last_row_with_totals_is_no_step() {
    const std::string rows =
        "Op,Title,Tool,Time\n1,Total strip,,5 min\n2,Dry,A,5 min\n3,Bake,A,1 h\n4,Pack,A,1 h\n";
    const SheetOutcome line = convert_files({{"routes.csv", rows + "-,Total per lot,,130 min\n"}});
    VERIFY_CONVERTED(line);
    QCOMPARE(line.route().operations, (Texts{"1", "2", "3", "4"}));
    VERIFY_MENTIONS(line.warnings, "row 6: read as totals");
  }

  void transliterated_cell_does_not_leak_into_later_rows() {
    const SheetOutcome line =
        convert_files({{"routes.csv", "Op,Tool,Recipe\n1,Печь,Отжиг\n2,Sink,RINSE\n"}});
    QCOMPARE(line.spec(1).instructions, "Tool: Печь\nОтжиг");
    QCOMPARE(line.spec(2).instructions, "");
  }

  void tolerance_with_complete_limits_offers_the_spec_column() {
    VERIFY_MENTIONS(convert_files({{"routes.csv", "Op,Tool,Tolerance\n1,A,Bow < 5 um\n"}}).errors,
                    "--column 'routes.Spec=Tolerance'");
    VERIFY_MENTIONS(
        convert_files({{"routes.csv", "Op,Tool,Parameter,Target,Tolerance\n1,A,Angle,87,85-90\n"}})
            .errors,
        "--column 'routes.Spec=Tolerance'");
  }

  void remark_in_a_title_is_no_unit() {
    const SheetOutcome line = convert_files(
        {{"routes.csv", "Op,Title,Tool,Spec\n1,Etch (2 um),A,< 5\n2,Bow (um),A,< 5\n"}});
    QCOMPARE(line.spec(1).measures.at(0).quantity.unit, "");
    QCOMPARE(line.spec(2).measures.at(0).quantity.unit, "um");
  }

  void stage_that_numbers_the_rows_is_their_label() {
    const SheetOutcome line = convert_files({{"routes.csv", "Stage,Tool\n1,A\n2,B\n"}});
    QCOMPARE(line.route().operations, (Texts{"1", "2"}));
    QCOMPARE(line.spec(1).module, "");
    QCOMPARE(convert_files({{"routes.csv", "Stage,Tool\n1,A\n1,B\n"}}).spec(2).module, "1");
  }

  void unclear_time_names_the_time_that_is_planned() {
    const SheetFiles files{{"routes.csv",
                            "Op,Tool,Time\n1,A,\"10 min, 60 °C\"\n2,A,\"10 min, twice\"\n3,A,\"5-8 "
                            "min, 60-70 °C\"\n"}};
    const SheetOutcome line = convert_files(files);
    QCOMPARE(line.recipe(1).process_ms, 10 * 60'000);
    QCOMPARE(line.recipe(3).process_ms, 8 * 60'000);
    VERIFY_MENTIONS(line.warnings, "s, min, h or d. Forecasts assume 60 min");
    const SheetOutcome given = convert_files(files, {.defaults = {"routes.Time=20 min"}});
    QCOMPARE(given.recipe(2).process_ms, 20 * 60'000);
    QCOMPARE(given.spec(2).instructions, "Step time: 10 min, twice");
  }

  void last_steps_are_not_taken_for_a_footer() {
    const SheetOutcome line = convert_files(
        {{"routes.csv",
          "Op,Title,Details\nG1-OX,Oxidize,Dry\nPLY-DP,Deposit,LPCVD\nRevisions\nA,First,2026\n"}},
        {.defaults = {"routes.Tool=Bench"}});
    VERIFY_CONVERTED(line);
    QCOMPARE(line.route().operations, (Texts{"G1-OX", "PLY-DP"}));
    VERIFY_MENTIONS(line.warnings, "row 5: not used");
  }

  void time_is_understood_as_a_whole() {
    const SheetOutcome line =
        convert_files({{"routes.csv",
                        "Op,Tool,Time\n1,A,5 min (300 s)\n2,A,5 min (20 "
                        "s)\n3,A,5 min 10 min\n4,A,1 h / 30 min\n5,A,1-2 h\n"}});
    QCOMPARE(line.recipe(1).process_ms, 5 * 60'000);
    QCOMPARE(line.recipe(5).process_ms, 120 * 60'000);
    for (const char* cell : {"3:C", "4:C", "5:C"})
      VERIFY_MENTIONS(line.warnings, cell + QString(": the time is not used"));
  }

  void stacked_tables_are_modules() {
    const SheetOutcome line =
        convert_files({{"routes.csv", "Film\nOp,Tool\n1,A\nPads\nOp,Tool\n1,B\n"}});
    VERIFY_CONVERTED(line);
    QCOMPARE(line.route().operations, (Texts{"Film.1", "Pads.1"}));
  }

  void doubtful_columns_name_their_option() {
    QVERIFY(convert_files({{"routes.csv", "Op,Tool,Material & thickness\n1,A,Si\n"}})
                .spec(1)
                .materials.empty());
    VERIFY_MENTIONS(convert_files({{"routes.csv", "Op,Tool,Material\n1,A,2 um\n"}}).warnings,
                    "'routes.Instructions=Material'");
    VERIFY_MENTIONS(convert_files({{"routes.csv", "Op,Tool,Soll\n1,A,RT 1-5e3\n"}}).warnings,
                    "'routes.Instructions=Soll'");
  }

  void word_in_a_row_does_not_make_it_the_header() {
    const SheetOutcome line = convert_files(
        {{"routes.csv", "工程,内容,備考\nSIN,Nitride,CVD\nPH,Pattern,Field Mask\nET,Etch,RIE\n"}},
        {.defaults = {"routes.Tool=Line"}});
    VERIFY_CONVERTED(line);
    QCOMPARE(line.route().steps.size(), 3U);
    VERIFY_MENTIONS(
        convert_files({{"routes.csv", "工序,设备,工时\nCMP,CMP_Tool,1.5\nTest,Prober,0.8\n"}})
            .errors,
        "routes.csv:1: no heading is recognized as Tool");
  }

  void dropped_rows_and_limits_are_reported() {
    VERIFY_MENTIONS(
        convert_files(
            {{"routes.csv",
              "Was,Wie,Wo\nA,B,C\nSeal step,Leak test system,Visual inspection\nX,Y,Z\n"}})
            .errors,
        "routes.csv:3: this row is read as the header");
    VERIFY_MENTIONS(
        convert_files({{"routes.csv", "Op,Tool,Parameter,Max\n1,A,Leak < 5,\n"}}).warnings,
        "routes.csv:2:C: 'Leak < 5' looks like a limit");
  }

  void sheet_without_a_tool_column_names_the_default() {
    const SheetFiles files{{"routes.csv",
                            "Step,Description,Settings\nReceive,Take the lot,200 mm\n"
                            "Measure particles,Particle scan,Laser scatter tool\nDry,Spin,N2\n"}};
    VERIFY_MENTIONS(convert_files(files).errors, "--default routes.Tool=NAME");
    QCOMPARE(convert_files(files, {.defaults = {"routes.Tool=Fab"}}).route().steps.size(), 3U);
  }

  void named_heading_selects_the_header() {
    const SheetOutcome line =
        convert_files({{"routes.csv",
                        "Was,Wie,Womit\nReceive,Take the lot,Box\nClean,Dip,HF\n"
                        "Measure epi,Thickness,Laser tool\nDry,Spin,N2\n"}},
                      {.columns = {"routes.Title=Was"}, .defaults = {"routes.Tool=Fab"}});
    VERIFY_CONVERTED(line);
    QCOMPARE(line.route().steps.size(), 4U);
  }

  void other_sheet_is_no_route_because_of_words_in_its_rows() {
    const SheetOutcome line = convert_files(
        {{"routes.csv", "Op,Tool\n1,A\n"},
         {"pm.csv",
          "Event,Applies to,Every,Units\nClean,toolgroup,30,day\nSwap,toolgroup,9,day\n"}});
    VERIFY_CONVERTED(line);
    QCOMPARE(line.model.routes.size(), 1U);
    VERIFY_MENTIONS(line.warnings, "pm.csv: not used");
  }

  void setup_time_is_not_the_process_time() {
    const SheetOutcome line = convert_files({{"routes.csv", "Op,Tool,Setup time\n1,A,7 min\n"}});
    QCOMPARE(line.spec(1).instructions, "Setup time: 7 min");
  }

  void plant_of_release4_stays_unchanged() {
    const std::string text =
        without_edition(convert_files({{"routes.csv", "Step,Tool\n1,T1\n"}}).text);
    QCOMPARE(convert_files({{"routes.csv", "Step,Tool,Focus,Minutes\n1,Печь 1,2,60\n"}}, {}, text)
                 .changes,
             Texts{});
    const SheetOutcome list = convert_files({{"routes.csv", "Step,Tool\n1,T1 / Oven\n"}}, {}, text);
    QCOMPARE(list.model.stations.size(), 2U);
    QCOMPARE(list.spec(1).instructions, "");
  }

  void tool_that_only_measures_is_metrology() {
    const SheetOutcome line =
        convert_files({{"routes.csv",
                        "Step,Tool,Description,Parameter,Spec\n1,TUBE,Oxidize,Tox,90-110\n2,F50,"
                        "Measure the oxide,Tox,90-110\n"
                        "3,Ellipsometer,Oxid,Tox,90-110\n4,BENCH,Inspect,,\n5,BENCH,Rinse,,\n6,RIE,"
                        "Etch and measure,Depth,1-2\n"}});
    VERIFY_CONVERTED(line);
    Texts metrology;
    for (const stations::Family& family : line.model.families) {
      if (family.kind == stations::EquipmentKind::kMetrology) metrology.push_back(family.name);
    }
    QCOMPARE(metrology, (Texts{"F50", "Ellipsometer"}));
  }
};

QTEST_GUILESS_MAIN(RunCardsTest)
#include "tst_run_cards.moc"
