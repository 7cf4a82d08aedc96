// Goal: SMT2020 folders are parsed correctly, errors are reported with their locations, and the
// simulation matches the published results.
// Method: load a small synthetic folder, and also the real testbed if it is available in
// COHORT_TEST_DATA.
#include <cmath>
#include <sstream>

#include "services/planning/simulation/config/fab_writer.h"
#include "services/planning/simulation/summary.h"
#include "services/planning/simulation/tables/smt2020.h"
#include "services/plant_book/dispatching/loads.h"
#include "unit/simulation/small_fab.h"

using namespace cohort::services::simulation;
using cohort::Result;

namespace {

/// Converts space-separated columns to tab-separated ones. "-" marks an empty cell.
std::string table(const std::string& text) {
  std::istringstream lines(text);
  std::string made;
  for (std::string line; std::getline(lines, line);) {
    std::istringstream cells(line);
    std::string row;
    for (std::string cell; cells >> cell;) row += (cell == "-" ? "" : cell) + "\t";
    made += row + "\r\n";
  }
  return made;
}

/// Replaces the underscores in dates with spaces.
std::string with_dates(std::string text) {
  std::ranges::replace(text, '_', ' ');
  return text;
}

Files small_folder() {
  Files files;
  files["fromto.txt"] =
      table("FROMLOC TOLOC DDIST DTIME DTIME2 DUNITS\nFab Fab uniform 7.5 2.5 min");
  files["tool.txt.1l"] = table(
      "STNFAM STNQTY FWLRANK LTIME LTUNITS ULTIME ULTUNITS STNGRP STNFAMLOC STNCAP BATCHCRITF\n"
      "Etch 2.0 rank_HP;rank_FIFO 1 min 1 min Dry Fab - -\n"
      "Furnace 1 rank_HP;rank_FIFO 1 min 1 min Hot Fab - crit_sameroutestep\n"
      "Wet 1 rank_HP;rank_FIFO 1 min 1 min Wet Fab 2 -");
  files["part.txt"] = table("PART ROUTEFILE\nchip route.txt");
  files["order.txt"] =
      with_dates(table("LOT PART PRIOR PIECES START REPEAT RUNITS DUE\n"
                       "Lots chip 10 25 01/01/18_00:00:00 120 min 01/03/18_12:00:00"));
  files["route.txt"] = table(
      "ROUTE STEP STNFAM PDIST PTIME PTIME2 PTUNITS PTPER PartInterval PartIntUnits BATCHMN "
      "BATCHMX "
      "StepPercent\n"
      "r 1 Etch uniform 2 0.1 min per_piece - - - - -\n"
      "r 2 Furnace uniform 60 3 min per_batch - - 50 75 -\n"
      "r 3 Wet uniform 1 0.05 min per_piece 0.8 min - - 40");
  return files;
}

/// Adds an engineering part whose lots are listed individually, as in data sets 3 and 4.
Files engineering_folder() {
  Files files = small_folder();
  std::string& tools = files["tool.txt.1l"];
  tools.replace(tools.find("sameroutestep"), 13, "samepartfam|crit_samestepname");
  files["options.def"] = table("ORDER_FILES file order.txt\n- file ~old.txt\n- file trials.txt");
  files["old.txt"] = files["order.txt"];
  files["part.txt"] = table("PART PARTFAM ROUTEFILE\nchip logic route.txt\ntrial logic route.txt");
  files["trials.txt"] =
      with_dates(table("LOT PART PRIOR PIECES START DUE ORDER\n"
                       "T2 trial 10 7 01/02/18_08:00:00 01/04/18_08:00:00 Trials\n"
                       "T1 trial 10 1 01/01/18_08:00:00 01/02/18_08:00:00 Trials\n"
                       "~T3 trial 10 1 01/01/18_08:00:00 01/02/18_08:00:00 Trials\n"
                       "T4 trial 20 2 01/01/18_09:00:00 01/02/18_08:00:00 Trials"));
  return files;
}

QString faults_of(const Files& files) {
  const auto fab = read_smt2020(files);
  return fab ? QString() : QString::fromStdString(fab.error().text);
}

/// Returns the testbed's folder, or an empty path if it is missing.
std::filesystem::path testbed() {
  const QByteArray data = qgetenv("COHORT_TEST_DATA");
  const std::filesystem::path folder = std::filesystem::path(data.toStdString()) / "smt2020";
  return !data.isEmpty() && std::filesystem::exists(folder) ? folder : std::filesystem::path();
}

constexpr const char* kNoData =
    "set COHORT_TEST_DATA to a folder with the SMT2020 data (tests/README.md)";

Result<Fab> read_testbed(const char* name) {
  const auto files = read_folder(testbed() / name);
  if (!files) return std::unexpected(files.error());
  return read_smt2020(*files);
}

/// Reads the published percentages per tool group: available, busy, repair, PM and setup.
std::map<std::string, std::vector<double>> published_groups() {
  std::map<std::string, std::vector<double>> groups;
  const auto files = read_folder(testbed());
  std::istringstream lines(files->at("machines_SMT2020_HVLM.txt"));
  std::string line;
  std::getline(lines, line);
  while (std::getline(lines, line)) {
    std::istringstream cells(line);
    std::string name;
    cells >> name;
    for (double value = 0; cells >> value;) groups[name].push_back(value);
  }
  return groups;
}

}  // namespace

class TestSmt2020 : public QObject {
  Q_OBJECT
 private slots:
  void validFolder_isParsed() {
    const auto fab = read_smt2020(small_folder());
    QVERIFY2(fab, qPrintable(faults_of(small_folder())));
    QCOMPARE(fab->groups.size(), 3U);
    QCOMPARE(fab->groups[0].tools, 2);
    QCOMPARE(fab->steps[0].process.mean, 50 * kMinute);
    QCOMPARE(fab->steps[0].process.half, 150'000);
    QCOMPARE(fab->steps[1].min_batch_wafers, 50);
    QVERIFY(fab->groups[2].kind == GroupKind::kCascading);
    // The process time for the first wafer, plus 24 wafer intervals.
    QCOMPARE(fab->steps[2].process.mean, 1'212'000);
    QCOMPARE(fab->steps[2].process.half, 3'000);
    QCOMPARE(fab->steps[2].interval, 20 * kMinute);
    QCOMPARE(fab->steps[2].share, 400'000U);
    QCOMPARE(fab->lots[0].due_after, 60 * kHour);
    QVERIFY(run(*fab, {.days = 10}));
  }

  void errorsInSeveralFiles_areReportedWithLocations() {
    Files files = small_folder();
    files["order.txt"] =
        with_dates(table("LOT PART PRIOR PIECES START REPEAT RUNITS DUE\n"
                         "Lots chip 10 25 01/01/18_00:00:00 51,69 min 13/03/18_12:00:00\n"
                         "More plate 10 25 01/01/18_00:00:00 60 min 01/03/18_12:00:00"));
    files["route.txt"] = table(
        "ROUTE STEP STNFAM PDIST PTIME PTIME2 PTUNITS PTPER BATCHMN BATCHMX\n"
        "r 1 Etsch uniform 2 0.1 min per_piece - -\n"
        "r 2 Furnace uniform 60 3 min per_batch 75 50\n"
        "r 4 Etch uniform -1 0 min per_lot - -");
    const QString faults = faults_of(files);
    for (const char* const expected :
         {"order.txt:2:F: REPEAT: '51,69' is not a number; use a decimal point",
          "order.txt:2:H: DUE: '13/03/18 12:00:00' is not a date",
          "order.txt:3:B: PART: unknown part 'plate'",
          "route.txt:2:C: STNFAM: unknown tool group 'Etsch'",
          "route.txt:3:J: BATCHMX: the maximum batch size (50) is below the minimum (75)",
          "route.txt:4:B: STEP: expected step 3, found '4'",
          "route.txt:4:E: PTIME: '-1' is not a valid duration"}) {
      QVERIFY2(faults.contains(expected), qPrintable(faults + "\nlacks: " + expected));
    }
  }

  void publishedLayout_givesTheSameFab() {
    Files files = small_folder();
    std::string& tools = files["tool.txt.1l"];
    tools.erase(tools.rfind(";rank_FIFO"), 10);
    tools += table("- - rank_RSETUP\n- - rank_FIFO");
    for (auto& [name, text] : files) {
      std::string utf16 = "\xff\xfe";
      for (const char letter : text + "\t\t\t\r\n") utf16 += {letter, '\0'};
      text = utf16;
    }
    QCOMPARE(faults_of(files), QString());
    QCOMPARE(write_fab(*read_smt2020(files), "fab"),
             write_fab(*read_smt2020(small_folder()), "fab"));
  }

  void listedLots_keepTheirSizesAndShareBatches() {
    InputReport report;
    const auto fab = read_smt2020(engineering_folder(), &report);
    QVERIFY2(fab, qPrintable(faults_of(engineering_folder())));
    QVERIFY(report.warnings.empty());
    QCOMPARE(report.notes.back(), "files not used: old.txt");
    QCOMPARE(fab->lots.size(), 3U);
    QCOMPARE(fab->lots[1].name, "Trials");
    QCOMPARE(fab->lots[2].name, "trial_priority_20");
    QCOMPARE(fab->lots[1].listed.size(), 2U);
    const ListedLot& second = fab->lots[1].listed[1];
    QCOMPARE(std::tuple(second.start, second.due_after, int{second.wafers}),
             std::tuple(32 * kHour, 2 * kDay, 7));
    QCOMPARE(process_time(fab->steps[3], 7).mean, 14 * kMinute);
    QCOMPARE(fab->steps[4].batch_with, 1U);
    // For a full lot, the times per wafer must equal the production route's times per lot.
    for (std::size_t at = 0; at < 3; ++at) {
      QCOMPARE(process_time(fab->steps[at + 3], 25).mean, fab->steps[at].process.mean);
      QCOMPARE(process_time(fab->steps[at + 3], 25).half, fab->steps[at].process.half);
      QCOMPARE(interval_ms(fab->steps[at + 3], 25), fab->steps[at].interval);
    }
  }

  void setupForEveryLot_isRead() {
    Files files = small_folder();
    files["route.txt"] = table(
        "STEP STNFAM PDIST PTIME PTUNITS PTPER SETUP WHEN\n1 Etch constant 5 min per_lot S always");
    files["setup.txt"] = table("CURSETUP NEWSETUP SDIST STIME STIME2 STUNITS\n- S uniform 9 4 min");
    const auto fab = read_smt2020(files);
    QVERIFY(fab && fab->steps[0].setup_always);
    QCOMPARE(fab->changeovers.at(0).half_width, 4 * kMinute);
  }

  void twoBreakdownCalendars_addUp() {
    Files files = small_folder();
    files["downcal.txt"] = table(
        "DOWNCALNAME MTTFDIST MTTF MTTFUNITS MTTRDIST MTTR MTTRUNITS\n"
        "A exponential 30 hr exponential 1 hr\nB exponential 60 hr exponential 4 hr");
    files["attach.txt"] =
        table("CALNAME CALTYPE RESTYPE RESNAME FOA\nA down stngrp Dry\nB down stnfam Etch");
    const auto fab = read_smt2020(files);
    QVERIFY2(fab, qPrintable(faults_of(files)));
    QCOMPARE(fab->groups[0].breakdowns.between, 20 * kHour);
    QCOMPARE(fab->groups[0].breakdowns.repair, 2 * kHour);
  }

  void ignoredInput_producesAWarning() {
    const std::vector<std::array<const char*, 3>> cases = {
        {"options.def", "ORDER_FILES file ~order.txt\n- file big.txt",
         "big.txt not found; using order.txt"},
        {"options.def", "ORDER_FILES file order.txt\n- file big.txt", "the model is incomplete"},
        {"options.def", "OPERATOR_FILES file staff.txt", "'staff.txt' is not supported"},
        {"E_order.txt", "LOT PART", "E_order.txt is not used"},
        {"setupgrp.txt", "SETUP MINRUN MAXQUEUE\nS 2 9", "column 'MAXQUEUE' is not used"},
        {"fromto.txt", "FROMLOC TOLOC DDIST DTIME DUNITS\nFab Fab normal 7 min",
         "DDIST: 'normal'"}};
    for (const auto& [name, content, expected] : cases) {
      Files files = small_folder();
      files[name] = table(content);
      InputReport report;
      QVERIFY2(read_smt2020(files, &report), qPrintable(faults_of(files)));
      QVERIFY2(report.warnings.size() == 1, expected);
      QVERIFY2(report.warnings[0].contains(expected), report.warnings[0].c_str());
    }
  }

  void publishedSets_matchTheirUtf8Copies() {
    if (testbed().empty() || !std::filesystem::exists(testbed() / "../smt2020-as-published"))
      QSKIP(kNoData);
    for (const std::string name : {"HVLM", "LVHM"}) {
      auto published = read_testbed(("../smt2020-as-published/" + name + "_Model").c_str());
      const auto copy = read_testbed(("SMT2020_" + name).c_str());
      QVERIFY2(published && copy, published ? "" : published.error().text.c_str());
      if (name == "HVLM") {
        // The copy lacks the first WIP lot and renames one lot type.
        published->initial.erase(published->initial.begin());
        published->lots.back().name += "_3";
      }
      QVERIFY2(write_fab(*published, "fab") == write_fab(*copy, "fab"), name.c_str());
    }
  }

  void missingFile_isReported() {
    Files files = small_folder();
    files.erase("part.txt");
    QVERIFY(faults_of(files).contains("part.txt: file not found"));
  }

  void tooManySetups_areRefused() {
    std::string route = "ROUTE STEP STNFAM PDIST PTIME PTIME2 PTUNITS PTPER SETUP\n";
    for (int step = 1; step <= 70'000; ++step) {
      const std::string number = std::to_string(step);
      route += "r " + number + " Etch uniform 2 0.1 min per_piece S" + number + "\n";
    }
    Files files = small_folder();
    files["route.txt"] = table(route);
    files["setup.txt"] = table("CURSETUP NEWSETUP STIME STUNITS\n- S1 5 min");
    const QString faults = faults_of(files);
    QVERIFY2(faults.contains("at most 60000 tools, 200000 steps and 60000 setups"),
             qPrintable(faults));
  }

  void titleAboveTheHeader_isSkipped() {
    Files files = small_folder();
    files["part.txt"] = "Parts of the year\r\n\r\n" + files["part.txt"];
    QCOMPARE(faults_of(files), QString());
  }

  void unusedAndOverloadedGroups_produceWarnings() {
    Files files = small_folder();
    files["order.txt"].replace(files["order.txt"].find("120"), 3, "24");
    files["tool.txt.1l"] += "Spare\t1\trank_FIFO\t1\tmin\t1\tmin\tDry\tFab";
    const auto fab = read_smt2020(files);
    QVERIFY(fab);
    const auto remarks = load_warnings(*fab, analyze_capacity(*fab));
    QCOMPARE(remarks.size(), 2U);
    QVERIFY2(remarks[0].contains("Etch: overloaded: the planned starts need 108.3 %"),
             remarks[0].c_str());
    QVERIFY(remarks[1].ends_with("Spare: not used by any started lot"));
  }

  void testbed_ofBothKinds_hasTheKnownLoad() {
    if (testbed().empty()) QSKIP(kNoData);
    const std::map<const char*, double> starts = {{"SMT2020_HVLM", 23'755.615},
                                                  {"SMT2020_LVHM", 20'526.036}};
    for (const auto& [name, expected] : starts) {
      const auto fab = read_testbed(name);
      QVERIFY2(fab, fab ? "" : fab.error().text.c_str());
      double a_day = 0;
      // The known figures include delay steps and exclude rework.
      Fab plain = *fab;
      for (Step& step : plain.steps) step.rework = 0;
      for (ToolGroup& group : plain.groups) group.kind = GroupKind::kSingle;
      const Capacity capacity = analyze_capacity(plain);
      for (const ResourceLoad& load : capacity.resources) a_day += load.lots_per_day;
      QVERIFY2(std::abs(a_day - expected) < 0.01, qPrintable(QString::number(a_day, 'f', 4)));
    }
  }

  /// Two random seeds are enough to detect a faulty rule, but not to achieve the accuracy stated in
  /// services/planning/README.md.
  void testbed_inTwoYears_isNearThePublishedResults() {
    if (testbed().empty()) QSKIP(kNoData);
    const auto fab = read_testbed("SMT2020_HVLM");
    QVERIFY(fab);
    std::vector<RunResult> runs;
    for (const std::uint64_t seed : {1U, 2U}) {
      const auto result = run(*fab, {.days = 730, .seed = seed, .measured_from = 365});
      QVERIFY2(result, result ? "" : result.error().text.c_str());
      runs.push_back(*result);
    }
    const Summary summary = summarise(*fab, runs);
    const Capacity capacity = analyze_capacity(*fab);
    QCOMPARE_LT(std::abs(*capacity.max_factor() * capacity.wafers_per_week / 10'200 - 1), 0.02);
    const std::vector<double> days = {51.21, 28.38, 31.73, 18.46};
    for (std::size_t at = 0; at < days.size(); ++at) {
      const double difference = *summary.lots[at].cycle_time_days.mean / days[at] - 1;
      QVERIFY2(std::abs(difference) < 0.04, qPrintable(QString::number(difference)));
    }
    const auto published = published_groups();
    double busy = 0;
    for (const GroupSummary& group : summary.groups) {
      busy += std::abs(*group.busy.mean * 100 - published.at(group.group)[1]);
    }
    QVERIFY(busy / static_cast<double>(summary.groups.size()) < 0.5);
  }
};

QTEST_GUILESS_MAIN(TestSmt2020)
#include "tst_smt2020.moc"
