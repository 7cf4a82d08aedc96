// Goal: `cohort simulate` and `cohort-plan` behave as documented.
// Method: run the real programs on the bundled plant files and on temporary files.
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

#include "program/paths.h"

namespace {

const char* const kMiniFab = cohort::tests::source_path("deploy/config/minifab.toml");
const char* const kWithOperators =
    cohort::tests::source_path("deploy/config/simulated/minifab.toml");
const char* const kSheets = cohort::tests::source_path("deploy/config/simulated/sheets");

struct ProcessResult {
  int status = -1;
  QByteArray out;
  QByteArray errors;

  QJsonValue json() const { return QJsonDocument::fromJson(out).object(); }
};

ProcessResult run(const QString& program, const QStringList& words) {
  QProcess process;
  process.start(cohort::tests::build_path("bin/") + program, words);
  if (!process.waitForFinished(200'000) || process.exitStatus() != QProcess::NormalExit) return {};
  return {process.exitCode(), process.readAllStandardOutput(), process.readAllStandardError()};
}

/// Simulates three runs of 60 days, with JSON output.
ProcessResult simulate(const QStringList& words) {
  return run("cohort", QStringList{"--json", "simulate", "--days", "60", "--seeds", "3"} + words);
}

QByteArray text_of(const QString& path) {
  QFile file(path);
  return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

double mean_of(const QJsonValue& estimate) {
  return estimate["mean"].toDouble(-1);
}

}  // namespace

class TstSimulateCommand : public QObject {
  Q_OBJECT

  QTemporaryDir folder_;

  QString write(const QString& name, const QByteArray& text) const {
    QFile file(folder_.filePath(name));
    if (!file.open(QIODevice::WriteOnly) || file.write(text) != text.size()) qFatal("not written");
    return file.fileName();
  }

  /// Writes a copy of the Mini-Fab with its policy line replaced by `line`.
  QString mini_fab_with(const QString& line) const {
    QString text = text_of(kMiniFab);
    text.remove(QRegularExpression("(?m)^\\[fab\\]\\npolicy = .*\\n"));
    text.replace("[fab.layout]", "[fab]\n" + line + "\n[fab.layout]");
    return write("policy.toml", text.toUtf8());
  }

 private slots:
  void json_hasEveryMeanWithItsInterval() {
    const QJsonValue json = simulate({kWithOperators}).json();
    QCOMPARE(json["days"].toInt(), 60);
    QCOMPARE(json["seeds"].toInt(), 3);
    const QJsonValue lot = json["lots"][0];
    QCOMPARE(lot["lot_type"].toString(), "Pa");
    const QJsonValue group = json["groups"][2];
    QCOMPARE(group["group"].toString(), "implant");
    QCOMPARE(group["tools"].toInt(), 2);
    for (const QJsonValue& share :
         {lot["on_time"], group["busy"], group["set_up"], group["down"]}) {
      QVERIFY(mean_of(share) >= 0 && mean_of(share) <= 1 && share["ci95"].isDouble());
    }
    for (const QJsonValue& value : {lot["cycle_time_days"], lot["finished_a_day"],
                                    group["queue_hours"], json["scrapped_a_day"]}) {
      QVERIFY(mean_of(value) > 0 && value["ci95"].toDouble() > 0);
    }
  }

  void result_onAnyNumberOfThreads_isTheSame() {
    const QStringList words{kWithOperators, "--compare", "fifo,atcs:k=3+nach", "--threads"};
    const ProcessResult one = simulate(words + QStringList{"1"});
    QCOMPARE(one.json()["rules"][1]["rule"].toString(), "atcs:k=3+nach");
    QCOMPARE(simulate(words + QStringList{"3"}).out, one.out);
    QVERIFY(simulate(words + QStringList{"3", "--first-seed", "2"}).out != one.out);
  }

  void writtenPlant_passesItsCheck_andGivesTheSameResult_data() {
    QTest::addColumn<QStringList>("source");
    QTest::newRow("plant file") << QStringList{kMiniFab};
    QTest::newRow("testbed") << QStringList{
        "--smt2020", qEnvironmentVariable("COHORT_TEST_DATA") + "/smt2020/SMT2020_HVLM"};
  }
  void writtenPlant_passesItsCheck_andGivesTheSameResult() {
    QFETCH(QStringList, source);
    if (!QFile::exists(source.back()))
      QSKIP("set COHORT_TEST_DATA to a folder with the SMT2020 data (tests/README.md)");
    const QString file = folder_.filePath(QString(QTest::currentDataTag()) + ".toml");
    QCOMPARE(simulate(source + QStringList{"--write-plant", file}).status, 0);
    QCOMPARE(run("cohort", {"plant", "check", "--simulation", file}).status, 0);
    const ProcessResult live = run("cohort", {"plant", "check", file});
    QVERIFY2(live.status == 2 && live.errors.contains("cohort plant convert"),
             live.errors.constData());
    const ProcessResult first = simulate(source);
    QCOMPARE(first.status, 0);
    QCOMPARE(simulate({file}).out, first.out);
  }

  void spreadsheetExports_runAndPrintWarnings() {
    write("tools.csv", "Our tools;\r\nTool group;Quantity\r\nEtch;1\r\nSpare;1\r\nOven;1\r\n");
    write("routes.csv", "Route;Tool group;Process time (min)\r\nA;Etch;12,5\r\nB;Oven;90\r\n");
    write("lots.csv", "product,weekly lots\nA,84\nB,168\n");
    const ProcessResult ran = simulate({"--sheets", folder_.path()});
    QVERIFY2(ran.status == 0, ran.errors.constData());
    QCOMPARE(mean_of(ran.json()["lots"][0]["cycle_time_days"]), 12.5 / (24 * 60));
    QVERIFY2(ran.errors.contains("tools.csv:4: group Spare: not used by any started lot"),
             ran.errors.constData());
    QVERIFY2(
        ran.errors.contains("tools.csv:5: group Oven: overloaded: the planned starts need 150.0 %"),
        ran.errors.constData());
  }

  void report_isSelfContained_andNamesTheBottleneck() {
    const QString page = folder_.filePath("fab.html");
    const QString tables = folder_.filePath("tables");
    QCOMPARE(simulate({kMiniFab, "--report", page, "--tables", tables}).status, 0);
    const QString html = text_of(page);
    QVERIFY(html.count("<svg") >= 5);
    QVERIFY(html.contains(QRegularExpression("bottleneck[^.]*lithography")));
    QVERIFY(!html.contains("src=") && !html.contains("href="));
    QCOMPARE(text_of(tables + "/lots.csv").count('\n'), 4);
    QVERIFY(text_of(tables + "/groups.csv").contains("lithography"));
  }

  void planningQuestions_takeOneCommandEach() {
    const auto ask = [](const QStringList& words) {
      return simulate(QStringList{"--sheets", kSheets} + words).json();
    };
    // Three tools that are up for 60 of every 64 hours, with 25,600 minutes of work per 155 lots.
    const double max_lots = 155 * 3 * 10'080 * 60.0 / 64 / 25'600;
    QVERIFY(qAbs(ask({"--capacity"})["max_lots_per_week"].toDouble() - max_lots) < 0.001);
    QCOMPARE(ask({"--capacity", "--with", "tools Litho +1"})["bottleneck"]["name"], "Etch");
    const QJsonValue ranked = ask({"--next-tool", "--with", "starts +15%"})["cases"];
    QCOMPARE(ranked[0]["settled"], false);
    QCOMPARE(ranked[1]["case"], "tools Litho +1");
    const QJsonValue curve = ask({"--curve", "--rates", "170/week,80%"})["cases"];
    QCOMPARE(curve[0]["case"], "starts 80%");
    QVERIFY(mean_of(curve[0]["total"]["x_factor"]) < mean_of(curve[1]["total"]["x_factor"]));
    const QJsonValue mix =
        ask({"--with", "starts Logic 70/week", "--with", "starts Power 0"})["cases"][1];
    QVERIFY(qAbs(mean_of(mix["total"]["wafer_outs_change"]) - (70.0 / 155 - 1)) < 0.01);
    const QJsonValue logic = ask({})["lots"][0];
    QVERIFY(logic["p95_days"].toDouble() > mean_of(logic["cycle_time_days"]));
  }

  void staffedMiniFab_settles() {
    // In one of these runs, a job starts in the same millisecond in which its tool's PM ends.
    const QJsonValue rules = run("cohort", {"--json", "simulate", kWithOperators, "--seeds", "6",
                                            "--compare", "as-given,planned-clock"})
                                 .json()["rules"];
    for (const QJsonValue& rule : {rules[0], rules[1]}) {
      QCOMPARE(rule["settled"], true);
      QVERIFY(mean_of(rule["total"]["wip_lots"]) < 20);
    }
  }

  void outputs_neverReplaceTheModel_andGuardFormulas() {
    write("tools.csv", "group,tools\n=2+5,1\n");
    write("routes.csv", "route,group,minutes\nA,=2+5,30\n");
    const QString lots = write("lots.csv", "product,weekly lots\nA,84\n");
    const QString plant = mini_fab_with("");
    const QByteArray before = text_of(lots) + text_of(plant);
    const QString sheets = folder_.path();
    for (const QStringList& words : {QStringList{"--sheets", sheets, "--tables", sheets + "/."},
                                     {"--sheets", sheets, "--capacity", "--report", lots},
                                     {plant, "--write-plant", plant}}) {
      const ProcessResult ran = simulate(words);
      QVERIFY2(ran.status == 2 && ran.out.isEmpty(), ran.errors.constData());
      QCOMPARE(text_of(lots) + text_of(plant), before);
    }
    const QString out = folder_.filePath("guarded");
    QCOMPARE(simulate({"--sheets", sheets, "--tables", out}).status, 0);
    QVERIFY(text_of(out + "/groups.csv").contains(",'=2+5,"));
    QCOMPARE(simulate({"--sheets", sheets, "--tables", out, "--raw"}).status, 0);
    QVERIFY(text_of(out + "/groups.csv").contains(",=2+5,"));
    for (QStringList words : {QStringList(), QStringList{"--capacity"}}) {
      words += QStringList{"--sheets", sheets, "--tables", out};
      const ProcessResult guarded = simulate(words);
      QVERIFY(guarded.json()["guarded_cells"].toInt() > 0 && guarded.errors.contains("--raw"));
      const ProcessResult raw = simulate(words << "--raw");
      QVERIFY(raw.json()["guarded_cells"].toInt(-1) == 0 && !raw.errors.contains("--raw"));
    }
  }

  void optionsWithoutEffect_warn_andFailWithStrict() {
    const QStringList strict{"--strict", "simulate", "--sheets", kSheets, "--days", "9"};
    QCOMPARE(run("cohort", strict).status, 0);
    for (const QStringList& words : {QStringList{"--raw"},
                                     {"--scrap"},
                                     {"--rates", "90%"},
                                     {"--threads", "1", "--capacity"},
                                     {"--rule", "fifo", "--compare", "slack"}}) {
      const ProcessResult ran = simulate(QStringList{"--sheets", kSheets} + words);
      QVERIFY2(ran.status == 0 && ran.errors.contains(words[0].toUtf8() + " has no effect"),
               ran.errors.constData());
      QCOMPARE(run("cohort", strict + words).status, 2);
    }
  }

  void fab_of4000StationsAnd100000Lots_runs() {
    QByteArray text = "[plant]\nname = 'large'\n[simulation]\nin_process = [\n";
    for (int lot = 0; lot < 100'000; ++lot) {
      text += "{ route = 'r', step = " + QByteArray::number(1 + lot % 400) + " },\n";
    }
    text += "]\n";
    QByteArray steps;
    for (int group = 0; group < 400; ++group) {
      const QByteArray name = "'g" + QByteArray::number(group) + "'";
      text += "[[simulation.groups]]\ntools = 10\nname = " + name + "\n";
      steps += "{ minutes = 60, spread_minutes = 9, group = " + name + " },\n";
    }
    text += "[[simulation.routes]]\nname = 'r'\nsteps = [\n" + steps + "]\n";
    text += "[[simulation.lots]]\nname = 'new'\nroute = 'r'\nminutes = 6.5\n";
    const ProcessResult ran = run("cohort", {"--json", "simulate", write("large.toml", text),
                                             "--days", "10", "--seeds", "1"});
    QVERIFY2(ran.status == 0, ran.errors.constData());
    const QJsonArray groups = ran.json()["groups"].toArray();
    QCOMPARE(groups.size(), 400);
    // 250 lots are queued for ten tools, and each lot takes one hour.
    QVERIFY(qAbs(mean_of(groups.at(200)["queue_hours"]) - 24) < 1);
    QCOMPARE(mean_of(groups.at(200)["busy"]), 1.0);
  }

  void everyListedRule_runsOrNamesItsParameter_andLivePlantsRefuseTheOthers() {
    const QJsonArray rules =
        run("cohort", {"--json", "simulate", "--rules"}).json()["rules"].toArray();
    QVERIFY(rules.size() > 30);
    for (const QJsonValue rule : rules) {
      const QString name = rule["rule"].toString();
      const ProcessResult ran = simulate({kMiniFab, "--rule", name});
      const bool needs = rule["parameters"].toString().contains("NUMBER");
      QVERIFY2(needs ? ran.errors.contains("needs a parameter") : ran.status == 0,
               ran.errors.constData());
      if (rule["live"].toBool()) continue;
      const ProcessResult set = run("cohort", {"--config", kMiniFab, "lots", "policy", name});
      QVERIFY2(set.status == 2 && set.errors.contains("' is available only in simulation"),
               set.errors.constData());
    }
  }

  void shippedPlants_defaultToPlannedClock() {
    for (const char* name : {"minifab", "bay", "one-tool"}) {
      const QString file = QString(cohort::tests::source_path("deploy/config/%1.toml")).arg(name);
      const ProcessResult ran = simulate({file, "--compare", "as-given"});
      QVERIFY2(ran.json()["rules"][0]["rule"] == "planned-clock", ran.errors.constData());
    }
  }

  void policyKey_appliesToPlansAndSimulations_unlessOverridden() {
    const auto planned = [](const QString& file, const QStringList& more) {
      return run("cohort-plan", QStringList{"--json", "--config", file} + more).json()["policy"];
    };
    const auto simulated = [](const QString& file) {
      return simulate({file, "--compare", "as-given"}).json()["rules"][0]["rule"];
    };
    QString file = mini_fab_with("policy = 'slack'");
    QCOMPARE(planned(file, {}).toString(), "slack");
    QCOMPARE(planned(file, {"--policy", "least-setup"}).toString(), "least-setup");
    QCOMPARE(planned(file, {"--rule", "least-setup"}).toString(), "least-setup");
    QCOMPARE(simulated(file).toString(), "slack");
    const QString written = folder_.filePath("written.toml");
    QCOMPARE(simulate({file, "--write-plant", written}).status, 0);
    QCOMPARE(simulated(written).toString(), "slack");
    file = mini_fab_with("");
    QCOMPARE(planned(file, {}).toString(), "fifo");
    QCOMPARE(simulate({file}).out, simulate({file, "--rule", "fifo"}).out);
    const ProcessResult refused =
        run("cohort", {"plant", "check", mini_fab_with("policy = 'atc'")});
    QVERIFY2(refused.status == 2 && refused.errors.contains("key 'fab.policy': 'atc'"),
             refused.errors.constData());
  }
};

QTEST_GUILESS_MAIN(TstSimulateCommand)
#include "tst_simulate_command.moc"
