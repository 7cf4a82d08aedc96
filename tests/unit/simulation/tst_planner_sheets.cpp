// Goal: spreadsheet exports are parsed correctly, and every error is reported with its location.
// Method: parse small tables in each common format.
#include "program/paths.h"
#include "services/planning/simulation/config/fab_writer.h"
#include "services/planning/simulation/sheets/planner_sheets.h"
#include "unit/simulation/small_fab.h"

using namespace cohort::services::simulation;

namespace {

constexpr const char* kTools = "group,tools,lots\nEtch,2,1\nFurnace,1,3\n";
constexpr const char* kRoutes = "route,group,minutes\nchip,Etch,12.5\nchip,Furnace,60\n";
constexpr const char* kLots = "product,weekly lots,route\nA,84,chip\n";

struct PlannerSheets {
  std::string tools = kTools;
  std::string routes = kRoutes;
  std::string lots = kLots;
};

cohort::Result<Fab> read_csv(const PlannerSheets& sheets, InputReport* report = nullptr) {
  return read_sheets(
      {{"tools.csv", sheets.tools}, {"routes.csv", sheets.routes}, {"lots.csv", sheets.lots}},
      report);
}

/// Returns the tools table with additional columns for Etch.
std::string tools_with(const std::string& headings, const std::string& cells) {
  return "group,tools,lots," + headings + "\nEtch,2,1," + cells + "\nFurnace,1,3\n";
}

/// Returns a route of one step with additional columns.
std::string step_with(const std::string& headings, const std::string& cells) {
  return "route,group,minutes," + headings + "\nchip,Etch,10," + cells + "\n";
}

QString faults_of(const PlannerSheets& sheets) {
  const auto fab = read_csv(sheets);
  return fab ? QString() : QString::fromStdString(fab.error().text);
}

}  // namespace

class TestPlannerSheets : public QObject {
  Q_OBJECT

 private slots:
  void plainTables_becomeAFab() {
    const auto fab = read_csv({.tools = kTools, .routes = kRoutes, .lots = kLots});
    QVERIFY2(fab, fab ? "" : fab.error().text.c_str());
    QCOMPARE(fab->groups.size(), 2U);
    QCOMPARE(fab->groups[1].kind, GroupKind::kBatch);
    QCOMPARE(fab->steps[0].process.mean, 12 * kMinute + kMinute / 2);
    QCOMPARE(fab->steps[1].max_batch_wafers, 75);
    QCOMPARE(fab->lots[0].between.mean, 2 * kHour);
    QVERIFY(run(*fab, {.days = 30}));
  }

  void batchSizeHeadings_acceptBothSpellings() {
    for (const char* tools : {"group,tools,max lots,min lots\nEtch,2,1,1\nFurnace,1,3,2\n",
                              "group,tools,lots most,lots least\nEtch,2,1,1\nFurnace,1,3,2\n"}) {
      const auto fab = read_csv({.tools = tools, .routes = kRoutes, .lots = kLots});
      QVERIFY2(fab, fab ? "" : fab.error().text.c_str());
      QCOMPARE(fab->steps[1].min_batch_wafers, 50);
      QCOMPARE(fab->steps[1].max_batch_wafers, 75);
    }
  }

  void titleSemicolonsAndDecimalCommas_areUnderstood() {
    const auto fab = read_csv({.tools = kTools,
                               .routes = "\xef\xbb\xbfOur routes, spring;;\r\n;;\r\n"
                                         "Route;Tool Group;Process Time (min)\r\n"
                                         "chip;\"Etch\";12,5\r\n;;\r\nchip;Furnace;60\r\n",
                               .lots = kLots});
    QVERIFY2(fab, fab ? "" : fab.error().text.c_str());
    QCOMPARE(fab->steps[0].process.mean, 12 * kMinute + kMinute / 2);
    QCOMPARE(fab->routes[0].steps, 2U);
  }

  void errors_includeFileLineAndColumn() {
    const QString faults =
        faults_of({.tools = "group,tools,lots,lots least\nEtch,2,1,1\nFurnace,1,3,4\n",
                   .routes = "route,group,minutes\nchip,Etsch,12\nchip,Furnace,soon\n",
                   .lots = "product,weekly lots,route\nA,many,chip\nB,3,chop\n"});
    for (const char* fault :
         {"tools.csv:3:D: min batch: 4 exceeds",
          "routes.csv:2:B: group: the tools table has no group",
          "routes.csv:3:C: process time: 'soon'", "lots.csv:2:B: starts: 'many'",
          "lots.csv:3:C: route: the routes table has no route 'chop'"}) {
      QVERIFY2(faults.contains(fault), qPrintable(faults));
    }
  }

  void durations_useTheHeadingOrCellUnit() {
    for (const char* routes : {"route,group,Process Time (h)\nchip,Etch,0.5\nchip,Furnace,2\n",
                               "route,group,Time [sec]\nchip,Etch,1800\nchip,Furnace,7200\n",
                               "route,group,time\n,,h\nchip,Etch,0.5\nchip,Furnace,2\n",
                               "route,group,minutes\nchip,Etch,30 min\nchip,Furnace,2 h\n"}) {
      const auto fab = read_csv({.tools = kTools, .routes = routes, .lots = kLots});
      QVERIFY2(fab, fab ? "" : fab.error().text.c_str());
      QCOMPARE(fab->steps[0].process.mean, 30 * kMinute);
      QCOMPARE(fab->steps[1].process.mean, 2 * kHour);
    }
  }

  void time_withoutAnyUnit_isRefusedByName() {
    const QString faults = faults_of({.tools = "group,tools,MTBF,MTTR (h)\nEtch,2,150,1.5\n",
                                      .routes = "route,group,Process Time\nchip,Etch,12\n",
                                      .lots = kLots});
    QVERIFY2(faults.contains("tools.csv:1:C: 'MTBF' has no unit"), qPrintable(faults));
    QVERIFY2(faults.contains("routes.csv:1:C: 'Process Time' has no unit"), qPrintable(faults));
    QVERIFY2(!faults.contains("MTTR"), qPrintable(faults));
  }

  void setup_isANameOrATimeByItsHeading() {
    const auto fab = read_csv({.tools = kTools,
                               .routes = "route,group,minutes,Setup (min),Setup\n"
                                         "chip,Etch,12,10,Recipe A\nchip,Etch,12,10,recipe a\n",
                               .lots = kLots});
    QVERIFY2(fab, fab ? "" : fab.error().text.c_str());
    QVERIFY(fab->steps[0].setup != 0);
    QCOMPARE(fab->steps[1].setup, fab->steps[0].setup);
    QCOMPARE(fab->steps[0].setup_ms, 10 * kMinute);
  }

  void shares_arePercentOnlyWhereTheTableSaysSo() {
    for (const char* routes : {"route,group,minutes,percent\nchip,ETCH,12,50\n",
                               "route,group,minutes,sampling\nchip,etch ,12,0.5\n",
                               "route,group,minutes,sampling (%)\nchip,Etch,12,50\n",
                               "route,group,minutes,sampling\nchip,Etch,12,50%\n"}) {
      const auto fab = read_csv({.tools = kTools, .routes = routes, .lots = kLots});
      QVERIFY2(fab, fab ? "" : fab.error().text.c_str());
      QCOMPARE(fab->steps[0].share, 500'000U);
    }
    const QString faults = faults_of({.tools = kTools,
                                      .routes = "route,group,minutes,sampling\nchip,Etch,12,50\n",
                                      .lots = kLots});
    QVERIFY2(faults.contains("'50' must be between 0 and 1; write percentages with a % sign"),
             qPrintable(faults));
  }

  void placeholdersAreAccepted_formulaErrorsAreNot() {
    const auto fab =
        read_csv({.tools = "group,tools,lots,load minutes\nEtch,2,n/a,-\nFurnace,1,3,2\n",
                  .routes = kRoutes,
                  .lots = kLots});
    QVERIFY2(fab, fab ? "" : fab.error().text.c_str());
    const QString faults = faults_of(
        {.tools = "group,tools,load minutes\nEtch,2,#DIV/0!\n", .routes = kRoutes, .lots = kLots});
    QVERIFY2(faults.contains("tools.csv:2:C: load: '#DIV/0!': the spreadsheet's formula failed"),
             qPrintable(faults));
  }

  void batchInLots_holdsThatManyLotsOfAnySize() {
    for (const std::string wafers : {"13", "24", "25", "48"}) {
      const auto fab = read_csv({.routes = "route,group,minutes\nchip,Furnace,120\n",
                                 .lots = "product,weekly lots,wafers\nchip,168," + wafers});
      QVERIFY(fab);
      QCOMPARE(cycle_minutes(*fab), std::vector<double>{180});
    }
  }

  void batchInWafers_startsWhenNoFurtherLotFits() {
    for (const std::string wafers : {"19", "24", "25"}) {
      const auto fab = read_csv({.tools = "group,tools,Batch size (wafers)\nFurnace,1,75\n",
                                 .routes = "route,group,minutes\nchip,Furnace,120\n",
                                 .lots = "product,weekly lots,wafers\nchip,168," + wafers});
      QVERIFY(fab);
      QCOMPARE(cycle_minutes(*fab), std::vector<double>{180});
    }
  }

  /// Each case lists the plant-file text that the sheets must produce.
  void columns_meanWhatTheirHeadingsSay() {
    const char* const kFailures = "hours_between = 9, repair_minutes = 180 }";
    const std::vector<std::pair<PlannerSheets, const char*>> cases = {
        {{.tools = tools_with("Mean time between failures (h),Avg repair (h)", "9,3")}, kFailures},
        {{.tools = tools_with("Availability %,MTTR", "75,3 h")}, kFailures},
        {{.tools = tools_with("Uptime,Hours between failures", "0.75,9")}, kFailures},
        {{.tools = tools_with("PM every (d),PM duration (h)", "2,6")},
         "every_hours = 48, minutes = 360"},
        {{.tools = tools_with("PM every (d),PM (h)", "900 wafers,6")}, "every_wafers = 900,"},
        {{.tools = tools_with("Hours/day,Days per week", "16,5")},
         "hours_per_day = 16\ndays_per_week = 5"},
        {{.tools = tools_with("Shifts,Shift length (h)", "2,7.5")}, "hours_per_day = 15\n"},
        {{.tools = "group,tools,Batch size (min),Batch size (max)\nEtch,1\nFurnace,1,2,4\n"},
         "min_batch = 50, max_batch = 100"},
        {{.routes = step_with("Minutes (per wafer)", "1.8")},
         "minutes = 10, minutes_per_wafer = 1.8 }"},
        {{.routes = "route,group,time\nchip,Etch,26:05:30\n"}, "minutes = 1565.5 }"},
        {{.tools = tools_with("PM hrs/week,Price (k$)", "4,900")},
         "every_hours = 168, minutes = 240"},
        {{.routes = "Device,Workcenter,Run time (min),Sec/wfr\nchip,Etch,7,60\n"},
         "minutes = 7, minutes_per_wafer = 1 }"},
        {{.lots = "Device,WSPW\nchip,2100\n"}, "\nminutes = 120\n"},
        {{.routes = step_with("Time per wafer (s)", "90")}, "minutes_per_wafer = 1.5 }"},
        {{.routes = "route,group,time\nchip,Etch,30 s/wafer\n"},
         "\"Etch\", minutes_per_wafer = 0.5 }"},
        {{.routes = "route,group,Process time (min/lot)\nchip,Etch,35\n"}, "minutes = 35 }"},
        {{.routes = "route;group;minutes\nchip;Etch;1.380\nchip;Etch;20,5\n"}, "minutes = 1380 }"},
        {{.routes = step_with("Sampling rate %,Rework %,Scrap %", "40,20,2")},
         "percent = 40, rework_percent = 20, rework_to = 1, yield_percent = 98 }"},
        {{.routes = "route,step,group,minutes,rework,rework "
                    "to\nchip,100,Etch,3,5%,20\nchip,20,Etch,2\nchip,5,Etch,1\n"},
         "minutes = 3, rework_percent = 5, rework_to = 2 },\n]"},
        {{.lots = "product,Starts per week (wafers),Lot size\nchip,840,10\n"}, "\nminutes = 120\n"},
        {{.lots = "product,Wafer starts/day\nchip,300\n"}, "\nminutes = 120\n"},
        {{.lots = "product,starts\n,lots/day\nchip,12\n"}, "\nminutes = 120\n"},
        {{.lots = "product,weekly lots,Line yield\nchip,84,95 %\n"}, "\nyield_percent = 95\n"}};
    for (const auto& [sheets, expected] : cases) {
      InputReport report;
      const auto fab = read_csv(sheets, &report);
      QVERIFY2(fab, qPrintable(faults_of(sheets)));
      const std::string text = write_fab(*fab, "fab");
      QVERIFY2(text.contains(expected), (expected + ("\n" + text)).c_str());
      QVERIFY2(report.warnings.empty(), report.warnings.empty() ? "" : report.warnings[0].c_str());
    }
  }

  void ignoredInputAndAssumptions_produceOneWarningEach() {
    const std::vector<std::pair<PlannerSheets, const char*>> cases = {
        {{.tools = std::string(kTools) + "Total,3,4\n"}, "tools.csv:4:A: group: this looks like"},
        {{.routes = "Workcenter,route,group,minutes\nBay,chip,Etch,5\n"},
         "another column is read as 'group'"},
        {{.tools = tools_with("OEE", "80")}, "tools.csv:1:D: column 'OEE' is not used"},
        {{.tools = tools_with("Shift pattern", "days")}, "'Shift pattern' is not used"},
        {{.tools = tools_with("PM (h/day)", "4")}, "'PM (h/day)' is not used"},
        {{.tools = tools_with("Load (s/wafer)", "4")}, "'Load (s/wafer)' is not used"},
        {{.tools = tools_with("Quantity", "3")}, "column B is already read as 'tools'"},
        {{.tools = tools_with("Machine", "E1")}, "column A is already read as 'group'"},
        {{.tools = tools_with("MTBF (h)", "7")}, "tools.csv:2: MTTR: no repair time"},
        {{.tools = tools_with("MTTR (h)", "7")}, "tools.csv:2:D: MTTR: ignored"},
        {{.tools = tools_with("MTBF (h),MTTR (h),Uptime", "9,1,80%")}, "MTBF and MTTR give 90.0 %"},
        {{.tools = tools_with("PM every (h)", "40")}, "no PM duration"},
        {{.tools = tools_with("Shifts", "2")}, "assuming 8 hours"},
        {{.tools = "group,tools\nEtch,n/a\nFurnace,1\n"}, "tools.csv:2:B: tools: no value"},
        {{.routes = step_with("Setup time (min)", "12")}, "applied to every lot"},
        {{.routes = step_with("Yield %", "0.98")}, "read as only 0.98 %"},
        {{.routes = step_with("Step", "1\nchip,Etch,5,1")},
         "routes.csv:3:D: step: '1' is used twice"},
        {{.routes = std::string(kRoutes) + ",Etch,5\n"}, "assuming 'chip' from the row above"},
        {{.routes = std::string(kRoutes) + "chpi,Etch,5\n"}, "route 'chpi' is not used"},
        {{.lots = std::string(kLots) + "B,,chip\n"},
         "lots.csv:3:B: starts: no value, so B is left out"},
        {{.lots = "product,Lots per week (thousands)\nchip,2\n"}, "'thousands' in the heading"}};
    for (const auto& [sheets, expected] : cases) {
      InputReport report;
      QVERIFY2(read_csv(sheets, &report), qPrintable(faults_of(sheets)));
      QVERIFY2(report.warnings.size() == 1, expected);
      QVERIFY2(report.warnings[0].contains(expected), report.warnings[0].c_str());
    }
  }

  void valuesThatCannotBeInterpreted_areRejected() {
    const std::vector<std::pair<PlannerSheets, const char*>> cases = {
        {{.tools = tools_with("Load (min)", "3 kg")}, "tools.csv:2:D: load: '3 kg' has a unit"},
        {{.tools = "Kit,tools\nEtch,2\n"}, "tools.csv:1: the column 'group' is missing"},
        {{.routes = "route,group,Bake (min),Sec/wfr\nchip,Etch,7,0\n"}, "the step takes no time"},
        {{.tools = tools_with("Min wafers", "30")}, "one batch limit is in lots"},
        {{.tools = tools_with("Availability", "0")}, "availability: must be greater than 0"},
        {{.routes = "route,group,time\nchip,Etch,3 h\nchip,Etch,4\n"},
         "routes.csv:3:C: process time: '4' has no unit"},
        {{.routes = "route,group,minutes\nchip,Etch,60 wafers/h\n"},
         "has a unit that is not valid"},
        {{.routes = "route,group,minutes\nchip,Etch,\"1,200\"\n"}, "specify --decimal"},
        {{.routes = step_with("Rework %,Rework to", "5,2")}, "'2' is not this step or an earlier"},
        {{.lots = "product,starts\nchip,12\n"}, "write 'starts (lots/week)'"}};
    for (const auto& [sheets, expected] : cases) {
      QVERIFY2(faults_of(sheets).contains(expected),
               qPrintable(faults_of(sheets) + " lacks " + expected));
    }
  }

  void workbookAndCapitalizedFiles_giveTheSameFab() {
    const auto csv = read_folder(cohort::tests::source_path("tests/unit/simulation/sample_sheets"));
    const auto workbook =
        read_folder(cohort::tests::source_path("tests/unit/simulation/sample_sheets.xlsx"));
    QVERIFY(csv && workbook);
    const auto expected = read_sheets(*csv);
    QVERIFY(expected);
    const Files capitalized = {{"Tools.csv", csv->at("tools.csv")},
                               {"ROUTES.CSV", csv->at("routes.csv")},
                               {"Lots.txt", csv->at("lots.csv")}};
    for (const Files& files : {*workbook, capitalized}) {
      InputReport report;
      const auto fab = read_sheets(files, &report);
      QVERIFY2(fab, fab ? "" : fab.error().text.c_str());
      QCOMPARE(write_fab(*fab, "fab"), write_fab(*expected, "fab"));
      QCOMPARE(report.files.size(), files.size());
      QCOMPARE(std::ranges::count(report.notes,
                                  "  B 'Wafer starts per week': starts, in wafers per week"),
               1);
      QVERIFY(report.warnings.empty());
    }
  }

  void emptyTable_isReported() {
    const QString faults = faults_of({.tools = "group,tools\n", .routes = kRoutes, .lots = kLots});
    QVERIFY2(faults.contains("tools.csv: no data rows below the header"), qPrintable(faults));
  }

  void missingHeader_isReported() {
    const QString faults = faults_of({.tools = "a,b\n1,2\n", .routes = kRoutes, .lots = kLots});
    QVERIFY2(
        faults.contains("tools.csv: no header found; the required columns are 'group', 'tools'"),
        qPrintable(faults));
  }
};

QTEST_GUILESS_MAIN(TestPlannerSheets)
#include "tst_planner_sheets.moc"
